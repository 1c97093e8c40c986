import { groupOf } from '../../model/anchor.ts';
import apiData from './data/kubernetes-apis.json' with { type: 'json' };

type MinorsByName = ReadonlyMap<string, readonly number[]>;

/**
 * The minor versions of Kubernetes 1.x whose API server accepts a group version in `--runtime-config`. It need not serve
 * it. Both tables are without the core group, and come from `scripts/update-kubernetes.ts`.
 */
export const registeredApis: MinorsByName = new Map(Object.entries(apiData.registered));

/** Those that can serve a kind, by names such as `batch/v1 CronJob`. */
export const servedKinds: MinorsByName = new Map(Object.entries(apiData.served));

/** The most stable and newest API version in which a release serves a kind of a group. */
export function findBestVersion(group: string, kind: string, minor: number): string | undefined {
	const versions = [...servedKinds].flatMap(([name, minors]) => {
		const [apiVersion = '', own] = name.split(' ');
		return groupOf(apiVersion) === group && own === kind && minors.includes(minor) ? apiVersion : [];
	});
	return versions.sort((a, b) => stabilityOf(b) - stabilityOf(a) || b.localeCompare(a))[0];
}

function stabilityOf(apiVersion: string): number {
	return apiVersion.includes('alpha') ? 0 : apiVersion.includes('beta') ? 1 : 2;
}
