import type { FoundCause } from '../model/shapes/cause-shape.ts';

/** Sources have public IDs of their own for these faults. */
const sharedFaults: Readonly<Record<string, readonly string[]>> = {
	'peers-unreachable': [
		'etcd/peer-link-broken',
		'host/peer-connections-fail',
		'kubernetes/etcd-peer-lost',
		'log/peer-lost',
		'log/peers-lost',
	],
	'component-fails': ['kubernetes/component-exits', 'kubernetes/etcd-exits', 'log/member-exits', 'log/process-ended'],
	'certificate-unusable': ['etcd/certificate-unloadable', 'etcd/peer-certificate'],
	'certificate-expired': ['etcd/ca-expired', 'kubernetes/access-expired'],
	'file-refused': ['config/manifest-refused', 'log/manifest-invalid'],
	'clock-wrong': ['log/clock-drift'],
	'data-corrupt': ['log/snapshot-damaged', 'log/wal-damaged'],
	'data-not-decrypted': ['log/decryption-failing'],
	'out-of-memory': ['kubernetes/memory-exceeded'],
	'quota-used-up': ['etcd/space-used-up', 'log/space-exhausted'],
	'slow-disk': ['host/disk-stalls'],
};

/** What is wrong, whichever source shows it. `fault` can be the ID of a check. An ID in no row only loses its source. */
export function identifyFault({ cause, fault = cause }: Pick<FoundCause, 'cause' | 'fault'>): string {
	return Object.keys(sharedFaults).find(id => sharedFaults[id]?.includes(fault)) ?? fault.replace(/^.*\//, '');
}
