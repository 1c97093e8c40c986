import type { Proposed } from '../../engine/candidate.ts';
import type { Facts } from '../../model/facts.ts';
import { itemsOf, textOf } from '../../model/kubernetes.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import type { LogReason } from '../../logs/reason.ts';
import type { Target } from '../../logs/rules/rule.ts';

const servers: Readonly<Partial<Record<Target, string>>> = {
	etcd: 'etcd',
	'etcd-peer': 'etcd',
	'api-server': 'kube-apiserver',
	kubelet: 'kubelet',
};

/** The server that has not responded, if that is all that a line shows. */
export function missServer(
	{ reason, log }: { readonly reason: LogReason; readonly log: LogDigest },
	{ nodes }: Partial<Facts>,
): Pick<Proposed, 'misses' | 'span'> {
	const { id, isSymptom, target, address } = reason;
	const program = target && servers[target];
	if (!isSymptom || program === undefined) {
		return {};
	}
	const span = { since: log.first };
	// A command also fails if only another member does.
	if (['kubectl', 'etcdctl'].includes(log.program ?? '')) {
		return { misses: [{ program }], span };
	}
	if (!id.endsWith('/refused') || address === undefined) {
		return {};
	}
	const node = nodes?.objects.find(each =>
		itemsOf(each, 'status', 'addresses').some(entry => address.startsWith(`${textOf(entry, 'address')}:`)),
	);
	return { misses: [{ program, node: node?.metadata.name ?? address }], span };
}
