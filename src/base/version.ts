/** An etcd version, such as `3.5.16`. A suffix after a dash is ignored when comparing. */
export interface Version {
	readonly major: number;
	readonly minor: number;
	readonly patch: number;
}

export function parseVersion(text: string): Version | undefined {
	const match = /^v?(\d+)\.(\d+)(?:\.(\d+))?/.exec(text);
	return match ? { major: Number(match[1]), minor: Number(match[2]), patch: Number(match[3] ?? 0) } : undefined;
}

/** Negative if `a` is older. */
export function compareVersions(a: Version, b: Version): number {
	return a.major - b.major || a.minor - b.minor || a.patch - b.patch;
}

/** `3.5` of `3.5.16`. */
export function minorOf(version: Version): string {
	return `${version.major}.${version.minor}`;
}

export function formatVersion(version: Version): string {
	return `${minorOf(version)}.${version.patch}`;
}
