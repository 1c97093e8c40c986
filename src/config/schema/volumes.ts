import { fieldAt, scalarOf, textAt, type Site } from '../analysis/config-tree.ts';

/** The volume mount that contains a path of the container. Of nested mounts, it is the innermost. */
export function mountOf(path: string, mounts: readonly Site[]): Site | undefined {
	const lengthOf = (mount: Site): number => textAt(mount, 'mountPath')?.length ?? 0;
	return mounts
		.toSorted((a, b) => lengthOf(b) - lengthOf(a))
		.find(mount => {
			const at = fieldAt(mount, 'mountPath');
			const folder = scalarOf(at)?.text.replace(/(?<!\/)\/+$/, '');
			// A placeholder can be any folder.
			return (
				(at && folder === undefined) || (folder !== undefined && (path === folder || path.startsWith(`${folder}/`)))
			);
		});
}
