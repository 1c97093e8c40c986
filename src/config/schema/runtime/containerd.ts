import { fieldAt, isSet, itemSites, scalarOf, textAt, type ScalarSite, type Site } from '../../analysis/config-tree.ts';

/** The plugins that the CRI consists of. containerd 1 has only the first. */
export const criPlugins = {
	service: 'io.containerd.grpc.v1.cri',
	images: 'io.containerd.cri.v1.images',
	runtime: 'io.containerd.cri.v1.runtime',
} as const;

/** A file without a version has version 1. */
export function configVersionOf(root: Site): number {
	return Number(textAt(root, 'version')) || 1;
}

/** The table with these settings of the CRI. Each version of the format has its own. */
export function criTableOf(root: Site, part: 'images' | 'runtime'): Site | undefined {
	const version = configVersionOf(root);
	const short = version === 1 ? fieldAt(root, 'plugins', 'cri') : undefined;
	return short ?? fieldAt(root, 'plugins', version < 3 ? criPlugins.service : criPlugins[part]);
}

/** The strings of a top-level array. */
export function stringsOf(root: Site, key: string): ScalarSite[] {
	const list = fieldAt(root, key);
	return (list ? itemSites(list) : []).flatMap(item => scalarOf(item) ?? []);
}

/** The item of `disabled_plugins` that turns off the CRI. */
export function criDisablerOf(root: Site): ScalarSite | undefined {
	const names: readonly string[] =
		configVersionOf(root) === 1 ? ['cri', criPlugins.service] : Object.values(criPlugins);
	return stringsOf(root, 'disabled_plugins').find(({ text }) => names.includes(text));
}

/** A file in a folder such as `conf.d`. It takes its version and the missing settings from the file that imports it. */
export function isDropIn({ document }: Site): boolean {
	return document.folder?.endsWith('.d') === true;
}

/** Whether nothing suggests that containerd reads other files with this one. */
export function standsAlone(root: Site): boolean {
	return !isDropIn(root) && !isSet(fieldAt(root, 'imports'));
}
