import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import { check } from '../../../engine/check.ts';
import { findLostPeers } from '../../analysis/etcd/lost-peers.ts';
import { listMemberPods } from '../../analysis/etcd/member-pods.ts';
import { subjectOfObject } from '../../analysis/problem.ts';

/** If the members cannot be queried, their logs show which of them is missing. Its pod can still be listed as ready. */
export default check({
	id: 'kubernetes/etcd-peer-lost',
	title: 'etcd logs show a missing member',
	remedy: 'Check whether etcd runs on that host, and the path to its peer port. Keep the other members running.',
	severity: 'error',
	symptomOf: ['nodeDown'],
	needs: ['pods', 'now'],
	uses: ['nodes', 'podLogs', 'statuses'],
	acceptsPartial: true,
	*run(facts) {
		const { podLogs = [], statuses } = facts;
		const members = listMemberPods(facts);
		const lost = findLostPeers(facts);
		for (const { pod, name, host, reports } of lost) {
			const names = namesOf(reports.map(({ witness }) => witness.pod.memberName));
			const error = wholeMessage(reports[0]?.error.text ?? '');
			yield {
				message: t('etcd on {0} keeps failing to connect to its peer {1}: {2}', names, name, error),
				subject: pod
					? subjectOfObject({
							apiVersion: 'v1',
							kind: 'Pod',
							...(pod.namespace !== '' && { namespace: pod.namespace }),
							name: pod.name,
						})
					: { kind: 'member', endpoint: reports[0]?.error.address ?? host },
				data: { peer: name },
			};
		}
		if (members.length === 0 || statuses?.length) {
			yield { notApplicable: t('There is no pod of etcd, or its members were queried.') };
		} else if (!podLogs.some(log => members.some(({ name }) => name === log.pod))) {
			yield { unknown: t('No log of etcd was read.'), missing: ['podLogs'] };
		}
	},
});
