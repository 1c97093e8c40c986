import { isMasked } from '../../../base/masks.ts';
import { isPlaceholder } from '../../../base/placeholder.ts';
import { removed } from '../../../base/secrets.ts';
import type { Site } from '../../../config/analysis/config-tree.ts';
import { isKubeletDefault, isSameValue, isUnsetValue } from '../../../config/kubeadm/kubelet-values.ts';
import { findLines } from '../../../config/kubeadm/render.ts';
import type { Change, NodeChanges } from '../../../config/kubeadm/rendered.ts';
import type { ParsedFile } from '../../../config/parse/manifest-set.ts';
import {
	isWrittenAnyway,
	kubeletDefaults,
	listLeaves,
	readKubeletFields,
} from '../../../config/upgrade/kubelet-settings.ts';
import { findOwnValue, isFieldLeftOut, isRead, lacksField, type RunningKubelet } from './running-kubelets.ts';

type Fields = Readonly<Record<string, string>>;

/** A field of the file or of the ConfigMap. */
interface Wanted {
	readonly name: string;
	/** Undefined if the file removes it. */
	readonly value: string | undefined;
	readonly lines: readonly number[];
	/** The value in the ConfigMap. */
	readonly former: string | undefined;
}

/** What a rollout of a KubeletConfiguration would change. A kubelet that was not read is taken to run with the ConfigMap. */
export function compareWithKubelets(
	file: ParsedFile,
	root: Site,
	configured: Fields,
	kubelets: readonly RunningKubelet[],
): NodeChanges[] {
	const wanted = listWanted(file, root, configured);
	return kubelets.map(each => compareKubelet(wanted, isRead(each) ? each : { ...each, written: configured }));
}

function listWanted(file: ParsedFile, root: Site, configured: Fields): Wanted[] {
	const inFile = readKubeletFields(root);
	const sites = new Map(listLeaves(root).map(site => [site.path.join('.'), site]));
	const dropped = Object.entries(configured).filter(
		([name, value]) => !(name in inFile) && !isWrittenAnyway(name, value),
	);
	const set = Object.entries(inFile).map(([name, value]): Wanted => {
		const site = sites.get(name);
		return { name, value, lines: findLines(file, site ? [site] : []), former: configured[name] };
	});
	return [...set, ...dropped.map(([name, former]) => ({ name, value: kubeletDefaults.get(name), lines: [], former }))];
}

function compareKubelet(wanted: readonly Wanted[], kubelet: RunningKubelet): NodeChanges {
	const changes: Change[] = [];
	const kept: Change[] = [];
	for (const field of wanted) {
		const { name, value, lines } = field;
		if (hasValue(kubelet, name, value)) {
			continue;
		}
		const own = findOwnValue(kubelet, name);
		const from = own ?? kubelet.served?.[name];
		const change: Change = {
			component: 'kubelet',
			kind: 'field',
			name,
			...(from !== undefined && { from: isMasked(from) ? removed : from }),
			...(value !== undefined && { to: value }),
			lines,
		};
		if (isApplied(field, kubelet)) {
			changes.push(change);
		} else if (own !== undefined && !isMasked(own) && !isWrittenAnyway(name, value ?? '')) {
			kept.push(change);
		}
	}
	return { node: kubelet.node, components: ['kubelet'], changes, kept };
}

function isApplied({ name, value, former }: Wanted, kubelet: RunningKubelet): boolean {
	const own = findOwnValue(kubelet, name);
	if (value === undefined) {
		// Another value than that of the ConfigMap was set on the node.
		return isSameValue(own ?? '', former ?? '');
	}
	const isEdited = former === undefined ? !isUnsetValue(name, value) : !isMasked(former) && !isSameValue(former, value);
	const isMissing = own === undefined ? lacksField(kubelet, name, value) : own === kubeletDefaults.get(name);
	return isEdited || (isMissing && !isFieldLeftOut(name, value, own));
}

/** Without a value, the default is wanted. A placeholder can be any value. */
function hasValue(kubelet: RunningKubelet, name: string, value: string | undefined): boolean {
	const own = findOwnValue(kubelet, name);
	if (own === undefined) {
		return value === undefined || isKubeletDefault(name, value, kubelet.minor);
	}
	return value !== undefined && (isPlaceholder(value) || isSameValue(own, value));
}
