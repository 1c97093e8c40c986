import { formatBytes } from '../../../base/bytes.ts';
import { parseQuantity } from '../../../base/formats/kubernetes-quantity.ts';
import { t } from '../../../base/localize.ts';
import type { Proposed } from '../../../engine/candidate.ts';
import { locateOn } from '../../../host/analysis/locate.ts';
import { componentIn, filesOf, machinesOf, type Machine, type Place } from '../../../host/analysis/machine.ts';
import { byHand, startAgain } from '../../../host/analysis/steps.ts';
import type { HostComponent, HostReply } from '../../../model/host.ts';

/** Usual thresholds are far below this share of the memory. Quorum default. */
const ampleShare = 0.25;

/** A node that reports MemoryPressure while its host has ample memory, and whose kubelet asks for even more. */
export function explainThreshold(hosts: readonly HostReply[], nodes: readonly string[]): Partial<Proposed> | undefined {
	const found = machinesOf(hosts)
		.filter(({ state }) => nodes.includes(state.nodeName ?? ''))
		.flatMap(machine => findHighThreshold(machine) ?? []);
	const [first] = found;
	if (!first || found.length < nodes.length) {
		return undefined;
	}
	const { machine, place, value, availableBytes } = first;
	const text = t('Lower memory.available in evictionHard or evictionSoft. Its default is 100Mi.');
	return {
		because: t('the eviction threshold memory.available of the kubelet is {0}', value),
		evidence: [t('{0} has {1} of memory available.', machine.name, formatBytes(availableBytes))],
		action: found.flatMap(each => [byHand(each.machine, text), ...startAgain(each.kubelet, each.machine)]),
		location: locateOn(machine, place),
		isProved: true,
	};
}

interface HighThreshold {
	readonly machine: Machine;
	readonly kubelet: HostComponent;
	readonly place: Place;
	readonly value: string;
	readonly availableBytes: number;
}

function findHighThreshold(machine: Machine): HighThreshold | undefined {
	const { state } = machine;
	const kubelet = componentIn(state, 'kubelet');
	const { totalBytes = 0, availableBytes = 0 } = state.memory ?? {};
	if (!kubelet || availableBytes <= ampleShare * totalBytes) {
		return undefined;
	}
	for (const { path, text } of filesOf(kubelet, state)) {
		for (const [written, value = ''] of text
			.replace(/#.*/g, '')
			.matchAll(/memory\.available["']?(?:: *|<)["']?([\w.%]{1,20})/g)) {
			const bytes = value.endsWith('%') ? (parseFloat(value) / 100) * totalBytes : (parseQuantity(value) ?? 0);
			if (bytes > availableBytes) {
				return { machine, kubelet, place: { path, text: written }, value, availableBytes };
			}
		}
	}
	return undefined;
}
