import { fieldAt, itemSites, scalarOf, textAt, type Site } from '../analysis/config-tree.ts';
import { argumentPlaces } from './argument-places.ts';
import { argumentsAt, itemSetting, type Setting } from './settings.ts';

/** The arguments that each operation of a JSON patch (RFC 6902) adds to a kubeadm configuration. */
export function jsonPatchArguments(
	patch: Site,
): { readonly component: string; readonly settings: readonly Setting[] }[] {
	const places = ['Cluster', 'Init'].flatMap(kind => argumentPlaces[`kubeadm/${kind}Configuration`] ?? []);
	return itemSites(patch).flatMap(operation => {
		const [path, value] = [scalarOf(fieldAt(operation, 'path')), fieldAt(operation, 'value')];
		const [, field = '', key] = /^\/([\w/]+Args)(?:\/([\w-]+))?$/.exec(path?.text ?? '') ?? [];
		const { component } = places.find(({ fields }) => fields.includes(field.replaceAll('/', '.'))) ?? {};
		if (!component || !path || !value || !['add', 'replace'].includes(textAt(operation, 'op') ?? '')) {
			return [];
		}
		if (key === undefined || /^(?:-|\d+)$/.test(key)) {
			return [
				{
					component,
					settings:
						key === undefined ? argumentsAt(value) : itemSetting(value).map(each => ({ ...each, whole: operation })),
				},
			];
		}
		// The name is a part of the path, so quick fixes cannot replace it.
		const place = {
			nameSite: path,
			namePart: 'value',
			site: value,
			whole: operation,
			isWord: true,
			isInScript: true,
		} as const;
		const text = scalarOf(value)?.text;
		return [
			{ component, settings: [{ flag: key, written: `--${key}`, ...(text !== undefined && { text }), ...place }] },
		];
	});
}
