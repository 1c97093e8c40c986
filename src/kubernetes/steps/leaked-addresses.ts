import { parseAddress } from '../../base/formats/ip.ts';
import { t } from '../../base/localize.ts';
import { manual, onHost, type Step } from '../../model/action.ts';

/** The plugin host-local keeps a file for each address here. It has the name of the address, and contains the ID of the sandbox. */
const folder = '/var/lib/cni/networks';

/** Prints the files that name no sandbox of the runtime. Without a sandbox, it prints none. */
const listDead = `live=$(crictl pods -q) && grep -LF -e "$live" ${folder}/*/"$0"*`;

/** Pods that start or end also hold addresses. Quorum default. */
const inTransit = 10;

export interface AddressLeak {
	readonly evidence: string;
	readonly steps: readonly Step[];
}

/** For an error of host-local: undefined unless the pods of the node hold clearly less than half of its range. */
export function findAddressLeak(message: string, node: string, holders: number): AddressLeak | undefined {
	const [, from = '', to = ''] = /available in range set: ([\d.]{7,15})-([\d.]{7,15})(?![\d.,])/.exec(message) ?? [];
	const [first, last] = [parseAddress(from), parseAddress(to)];
	const size = first && last ? Number(last.bits - first.bits) + 1 : 0;
	if (holders * 2 + inTransit >= size) {
		return undefined;
	}
	const parts = from.split('.');
	const shared = parts.slice(
		0,
		parts.findIndex((part, index) => part !== to.split('.')[index]),
	);
	const list = t('List the files in {0} that reserve an address for a pod that no longer exists.', folder);
	const move = t('Move only these files out of that folder. The waiting pods get an address at their next attempt.');
	return {
		evidence: t('The range has {0} addresses, and pods on {1} use {2}. The others have leaked.', size, node, holders),
		steps: [
			manual(list, { host: node, calls: [onHost('sh', '-c', listDead, shared.map(part => `${part}.`).join(''))] }),
			manual(move, { host: node }),
		],
	};
}
