/** A folder or file that a container sees at `path`. Without `hostPath`, it is no folder of the host. */
export interface Mount {
	readonly path: string;
	readonly hostPath?: string | undefined;
}

/** An absolute POSIX path without `.`, repeated slashes and a slash at its end. `..` stays, because of links. */
export function absolutePath(path: string, directory = '/'): string {
	const parts = (path.startsWith('/') ? path : `${directory}/${path}`).split('/');
	return `/${parts.filter(part => part !== '' && part !== '.').join('/')}`;
}

export function folderOf(path: string): string {
	return path.slice(0, path.lastIndexOf('/')) || '/';
}

/** The path that a file has after it was moved into the folder. */
export function pathIn(folder: string, file: string): string {
	return absolutePath(file.slice(file.lastIndexOf('/') + 1), folder);
}

/** Whether a path is the folder or below it. */
export function isInside(path: string, folder: string): boolean {
	return folder === '/' || `${path}/`.startsWith(`${folder}/`);
}

/** Where a path of etcd is on the host; undefined if it exists only in its container. */
export function hostPathOf(
	{ mounts }: { readonly mounts?: readonly Mount[] | undefined },
	path: string,
): string | undefined {
	const absolute = absolutePath(path);
	if (mounts === undefined) {
		return absolute;
	}
	const [mount] = mounts
		.filter(each => isInside(absolute, each.path))
		.toSorted((a, b) => b.path.length - a.path.length);
	return mount?.hostPath === undefined
		? undefined
		: absolutePath(`${mount.hostPath}/${absolute.slice(mount.path.length)}`);
}
