import type { FoundCause } from '../model/shapes/cause-shape.ts';

/** Sources have public IDs of their own for these faults. */
const sharedFaults: Readonly<Record<string, readonly string[]>> = {
	'peers-unreachable': [
		'etcd/peer-link-broken',
		'host/peer-connections-fail',
		'kubernetes/etcd-peer-lost',
		'log/peers-lost',
	],
	'component-fails': ['kubernetes/component-exits', 'kubernetes/etcd-exits', 'log/member-exits', 'log/process-ended'],
	'certificate-unusable': ['etcd/certificate-unloadable'],
	'certificate-expired': ['etcd/ca-expired', 'kubernetes/access-expired'],
	'file-refused': ['config/manifest-refused'],
	'out-of-memory': ['kubernetes/memory-exceeded'],
	'quota-used-up': ['etcd/space-used-up'],
	'slow-disk': ['host/disk-stalls'],
};

/** What is wrong, whichever source shows it. By default, it is the ID of the cause without its source. */
export function identifyFault({ cause, fault }: Pick<FoundCause, 'cause' | 'fault'>): string {
	const shared = Object.keys(sharedFaults).find(id => sharedFaults[id]?.includes(cause));
	return fault ?? shared ?? cause.replace(/^.*\//, '');
}
