import { isMasked } from '../../../base/masks.ts';
import { isPlaceholder } from '../../../base/placeholder.ts';
import { parseVersion } from '../../../base/version.ts';
import { rootOf } from '../../../config/analysis/config-tree.ts';
import { isFixedSetting } from '../../../config/kubeadm/changed-fields.ts';
import { isKubeletDefault, isSameValue, isUnsetValue } from '../../../config/kubeadm/kubelet-values.ts';
import { parseFile } from '../../../config/parse/parse.ts';
import { flagFieldsOf } from '../../../config/schema/flags/kubernetes-flags.ts';
import { isWrittenAnyway, readKubeletFields } from '../../../config/upgrade/kubelet-settings.ts';
import { isWrittenByKubeadm } from '../../../config/upgrade/own-configuration.ts';
import { componentIn, machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import { lowersSafety } from '../../../host/changes/propose/safe-corrections.ts';
import type { ConfigDocument, Facts } from '../../../model/facts.ts';
import type { Flags } from '../../../model/flags.ts';
import { hostFileName } from '../../../model/host.ts';
import { kubeletVersionOf, labelsOf } from '../nodes.ts';

type Fields = Readonly<Record<string, string>>;

/** What was read of the kubelet on a node. */
export interface RunningKubelet {
	readonly node: string;
	readonly minor: number | undefined;
	/** The fields of its file and its drop-ins. */
	readonly written: Fields | undefined;
	/** The fields of its `configz`, which has the defaults, too. */
	readonly served: Fields | undefined;
	readonly flags: Flags;
}

/** The configuration files of the kubelet on a host, if it works. */
export function parseKubeletFiles(machine: Machine): ConfigDocument[] {
	const runs = componentIn(machine.state, 'kubelet')?.health?.outcome === 'ok';
	return machine.state.files
		.filter(({ use }) => runs && use === 'kubelet-config')
		.flatMap(({ path, text }) => parseFile({ path: hostFileName(machine, path), text }).configs);
}

/** One for each Linux node, also if nothing was read of it. A kubelet with another file than that of kubeadm is left out. */
export function listKubelets({ nodes, hosts = [], kubeletAccess = [] }: Partial<Facts>): RunningKubelet[] {
	const machines = new Map(machinesOf(hosts).map(machine => [machine.state.nodeName ?? machine.name, machine]));
	return (nodes?.objects ?? [])
		.filter(node => labelsOf(node)['kubernetes.io/os'] !== 'windows')
		.flatMap(node => {
			const { name } = node.metadata;
			const machine = machines.get(name);
			const documents = machine ? parseKubeletFiles(machine) : [];
			if (documents.length > 0 && !documents.some(isWrittenByKubeadm)) {
				return [];
			}
			const isReadable = documents.length > 0 && documents.every(({ errors }) => errors.length === 0);
			const fields = documents.flatMap(each => Object.entries(readKubeletFields(rootOf(each))));
			return {
				node: name,
				minor: parseVersion(kubeletVersionOf(node))?.minor,
				written: isReadable ? Object.fromEntries(fields) : undefined,
				served: kubeletAccess.find(each => each.node === name)?.config,
				flags: (machine && componentIn(machine.state, 'kubelet')?.process?.flags) ?? {},
			};
		});
}

export function isRead({ written, served }: RunningKubelet): boolean {
	return written !== undefined || served !== undefined;
}

/** The value that was set on the node. Undefined for a default, and if nothing was read. */
export function findOwnValue({ written, served, minor }: RunningKubelet, field: string): string | undefined {
	const value = (written ?? served)?.[field];
	if (value === undefined) {
		return undefined;
	}
	const isUnset = written ? isUnsetValue(field, value) : isKubeletDefault(field, value, minor);
	return isUnset ? undefined : value;
}

/** Whether a rollout does not add this field of the ConfigMap to a node, which can lack it on purpose. */
export function isFieldLeftOut(field: string, wanted: string, present?: string): boolean {
	return isFixedSetting('kubelet', field) || lowersSafety(field, present, wanted);
}

/** The container runtime can decide the first, and the second is a number or a duration. */
const incomparable = ['cgroupDriver', 'logging.flushFrequency'];

/** Whether the facts show that a kubelet has no value for a field, and so runs with another one than `wanted`. */
export function lacksField(kubelet: RunningKubelet, field: string, wanted: string): boolean {
	const { written, served, flags, minor } = kubelet;
	// kubeadm drops most zeros when it writes the file of a node.
	const isUsual = wanted === '0' || isWrittenAnyway(field, wanted) || isKubeletDefault(field, wanted, minor);
	if (isUsual || incomparable.includes(field) || isPlaceholder(wanted) || isMasked(wanted)) {
		return false;
	}
	const hasFlag = flagFieldsOf('kubelet').some(each => each.flag in flags && `${field}.`.startsWith(`${each.field}.`));
	const isServed = isSameValue(served?.[field] ?? '', wanted);
	// Lists of objects, whose values have `key=value`, are not read from `configz`.
	const isShown = written !== undefined || (served !== undefined && !wanted.includes('='));
	return isShown && !hasFlag && !isServed && findOwnValue(kubelet, field) === undefined;
}
