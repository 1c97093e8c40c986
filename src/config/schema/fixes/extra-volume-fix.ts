import { t } from '../../../base/localize.ts';
import type { Fix, FixEdit, PlainScalar } from '../../../model/fix.ts';
import { fieldAt, itemSites, textAt, type Site } from '../../analysis/config-tree.ts';

/** Mounts the file of a flag in a section of a ClusterConfiguration. */
export function addExtraVolumeFix(root: Site, section: string, flag: string, file: string): Fix | undefined {
	const list = fieldAt(root, section, 'extraVolumes');
	const items = list ? itemSites(list) : [];
	const names = items.map(item => textAt(item, 'name') ?? '');
	const volume = createVolume(flag, file, names);
	if (!volume) {
		return undefined;
	}
	const document = root.document.id;
	const last = items.at(-1);
	const edit: FixEdit = last
		? { document, kind: 'insertItem', path: last.path, value: volume }
		: list
			? { document, kind: 'replace', path: list.path, value: [volume] }
			: { document, kind: 'insert', path: [section], key: 'extraVolumes', value: [volume] };
	return { title: t('Add extraVolumes'), edits: [edit] };
}

/** An input is mounted alone and read-only. A log needs its folder, where it is rotated. Undefined if no mount is safe. */
export function createVolume(
	flag: string,
	file: string,
	taken: readonly string[],
): Record<string, PlainScalar> | undefined {
	const isLog = flag === 'audit-log-path';
	const path = isLog ? file.slice(0, file.lastIndexOf('/')) : file;
	// A writable mount of a system folder would hide the files of the image, or give access to all of the node's.
	if (file.includes(',') || (isLog && /^(?:\/[^/]*|\/etc\/kubernetes|\/var\/lib)?$/.test(path))) {
		return undefined;
	}
	return {
		name: findFreeVolumeName(flag, taken),
		hostPath: path,
		mountPath: path,
		readOnly: !isLog,
		pathType: isLog ? 'DirectoryOrCreate' : 'File',
	};
}

/** For the volume of a flag's file. kubeadm keeps only the last volume of a name. */
export function findFreeVolumeName(flag: string, taken: readonly string[]): string {
	const base = flag.replace(/-(?:file|path)$/, '');
	let name = base;
	for (let count = 2; taken.includes(name); count++) {
		name = `${base}-${count}`;
	}
	return name;
}
