import { howToRead } from '../../procedures/node-remedies.ts';
import { composed } from '../../procedures/remedy.ts';
import { rulesOf, type LogRule } from './rule.ts';

const ofEtcd = {
	layer: 'etcd',
	counts: 'if-lasting',
	endedBy: /service\[etcd\]\(Running\): Health check successful/,
} as const;

/** Source: messages of machined, which runs the services of Talos. */
export const talosRules: readonly LogRule[] = rulesOf(
	['machined'],
	[
		{
			...ofEtcd,
			id: 'talos-etcd-waits',
			pattern: /etcd is waiting to join the cluster, if this node is the first/,
			kind: 'symptom',
			because: 'etcd on this node waits to join a cluster, or to be bootstrapped',
			remedy:
				'Check `talosctl --nodes=NODE etcd members` on the other control plane nodes, and that this node reaches their port 2379. Only for a new cluster in which no node has ever had data, run `talosctl --nodes=NODE bootstrap`, once and on one node: otherwise it creates a second, empty cluster.',
		},
		{
			...ofEtcd,
			id: 'talos-etcd-learner',
			pattern: /Health check failed: etcdserver: rpc not supported for learner/,
			target: 'etcd-peer',
			because: 'etcd on this node is still a learner',
			remedy: composed(
				'Talos promotes it when it has caught up. Check that port 2380 is open in both directions, and the peer URLs in `talosctl --nodes=NODE etcd members`.',
				howToRead('etcd'),
			),
		},
		{
			...ofEtcd,
			id: 'talos-etcd-unhealthy',
			pattern: /(?:service\[etcd\]\(Running\):| etcd +Running +Fail .{1,40}) Health check failed: (.+)/,
			kind: 'vague',
			target: 'etcd',
			because: 'etcd on this node fails its health check: {1}',
			remedy: composed(
				'The check needs quorum, so compare `talosctl --nodes=NODE service etcd` of all control plane nodes.',
				howToRead('etcd'),
			),
		},
	],
);
