import { t } from '../../base/localize.ts';
import type { Fix, FixEdit, PlainValue } from '../../model/fix.ts';
import { fieldAt, isSet, itemSites, type Site } from '../analysis/config-tree.ts';
import { sections } from '../kubeadm/static-pods.ts';
import { canHideFields } from '../kubeadm/value.ts';
import { argumentsAt } from '../schema/settings.ts';
import type { LostSetting } from './lost-settings.ts';

/** What a ClusterConfiguration gets for a flag or a volume. */
export type AddedSetting = Pick<LostSetting, 'kind' | 'items'>;

export function findSection({ component }: Pick<LostSetting, 'component'>): string {
	return Object.entries(sections).find(([name]) => name === component)?.[1] ?? '';
}

const fields = { flag: 'extraArgs', volume: 'extraVolumes' } as const;

/** An upgrade reads the ConfigMap, and does not remember the patches of `kubeadm init`. */
export function describeKeeping(lost: LostSetting): string {
	return lost.needsPatch
		? t('If you need it, put it in a kubeadm patch on that node, and give --patches to each upgrade.')
		: t(
				'If all control plane nodes need it, add it to {0} of ClusterConfiguration, also in the ConfigMap kubeadm-config. If a patch sets it, give --patches to each upgrade.',
				`${findSection(lost)}.${fields[lost.kind]}`,
			);
}

/** The settings of the first node that all nodes have. Any other can need a file that some nodes lack. */
export function listCommon([first = [], ...others]: readonly (readonly LostSetting[])[]): LostSetting[] {
	return first.filter(({ items }) =>
		others.every(all => all.some(each => JSON.stringify(each.items) === JSON.stringify(items))),
	);
}

/** Adds a setting to a ClusterConfiguration, with all others of its manifest: a flag can need a volume, or a second flag. */
export function keepSettingsFix(lost: LostSetting, ofManifest: readonly LostSetting[], cluster: Site): Fix | undefined {
	const path = findSection(lost).split('.');
	const section = fieldAt(cluster, ...path);
	const document = cluster.document.id;
	const isMap = hasArgumentMaps(cluster);
	const canKeep = ({ needsPatch, items }: LostSetting): boolean =>
		!needsPatch && items.length > 0 && (!isMap || items.length === 1);
	const listWritten = ({ kind, name }: LostSetting) =>
		argumentsAt(section && fieldAt(section, fields[kind])).filter(({ written }) => written === name);
	const title = lost.kind === 'flag' ? t('Add to extraArgs') : t('Add extraVolumes');
	const [written, again] = listWritten(lost);
	if (!canKeep(lost) || canHideFields(section ?? cluster)) {
		return undefined;
	}
	if (written) {
		const value = lost.items[0]?.['value'];
		const isSimple = value !== undefined && value !== written.text && !again && lost.items.length === 1;
		return isSimple
			? { title: t('Use "{0}"', String(value)), edits: [{ document, kind: 'set', path: written.site.path, value }] }
			: undefined;
	}
	const added = ofManifest.filter(each => canKeep(each) && listWritten(each).length === 0);
	return { title, edits: addSettings(cluster, path, added) };
}

/** Before v1beta4, `extraArgs` is a map, and so has each flag once. */
export function hasArgumentMaps({ document }: Site): boolean {
	return /\/v1beta[123]$/.test(document.apiVersion);
}

/** Adds flags and volumes to the section of a ClusterConfiguration at `path`, which must not have them. */
export function addSettings(cluster: Site, path: readonly string[], added: readonly AddedSetting[]): FixEdit[] {
	const section = fieldAt(cluster, ...path);
	const isMap = hasArgumentMaps(cluster);
	const lists = [...Map.groupBy(added, ({ kind }) => kind)].map(([kind, same]): readonly [string, PlainValue] => {
		const items = same.flatMap(each => each.items);
		return [
			fields[kind],
			isMap && kind === 'flag' ? Object.fromEntries(items.map(({ name, value }) => [name, value])) : items,
		];
	});
	if (!section || !isSet(section)) {
		return addTo(cluster, path, Object.fromEntries(lists));
	}
	// A new field goes below the new items of the last one.
	const inOrder = lists.toSorted(([a], [b]) => Number(!fieldAt(section, a)) - Number(!fieldAt(section, b)));
	return inOrder.flatMap(([key, value]) => addTo(cluster, [...path, key], value));
}

/** Adds items to a list or fields to a map, which can be missing or empty. */
function addTo(root: Site, path: readonly string[], added: PlainValue): FixEdit[] {
	const document = root.document.id;
	const site = fieldAt(root, ...path);
	if (!site) {
		return [{ document, kind: 'insert', path: path.slice(0, -1), key: path.at(-1) ?? '', value: added }];
	}
	if (!isSet(site)) {
		return [{ document, kind: 'replace', path, value: added }];
	}
	const last = itemSites(site).at(-1);
	return Object.entries(added).map(([key, value]): FixEdit =>
		last ? { document, kind: 'insertItem', path: last.path, value } : { document, kind: 'insert', path, key, value },
	);
}
