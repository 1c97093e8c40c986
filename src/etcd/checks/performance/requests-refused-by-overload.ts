import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { increasesOf, totalOf, sampleValue, watchOf } from '../../analysis/counters.ts';
import type { Sample } from '../../../model/facts.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Source: maxGapBetweenApplyAndCommitIndex in etcd's v3_server.go. */
const maxBehind = 5000;

/** A member with more than 5,000 committed entries that are not applied rejects all writes with "too many requests". */
export default check({
	id: 'etcd/requests-refused-by-overload',
	title: 'Overloaded member rejects writes',
	remedy:
		'Reduce the load from the clients that write the most. Then check disk latency, and look for requests that are slow to apply.',
	// The backlog is what etcd compares; the code ResourceExhausted can also mean a full quota.
	severity: 'error',
	needs: ['metrics'],
	*run({ metrics }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const { first, second } = reply.answer;
			const gaps = [first, ...(second ? [second] : [])].map(gapOf).filter(gap => gap !== undefined);
			if (gaps.length === 0) {
				yield { unknown: t('The number of unapplied entries on {0} is not known.', labelOf(reply)) };
				continue;
			}
			const watch = watchOf(reply);
			const refused = watch ? totalOf(increasesOf(watch, 'grpc_server_handled_total').filter(isRefusal)) : 0;
			const isBehind = refused > 0 ? Math.max(...gaps) > maxBehind : Math.min(...gaps) > maxBehind;
			if (isBehind) {
				yield {
					message:
						refused > 0
							? t(
									'{0} has {1} committed entries that are not yet applied, and rejects writes ({2} rejected requests).',
									labelOf(reply),
									Math.max(...gaps),
									refused,
								)
							: t(
									'{0} has {1} committed entries that are not yet applied. Above {2}, it rejects writes.',
									labelOf(reply),
									Math.max(...gaps),
									maxBehind,
								),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['data-dir'], reply),
				};
			}
		}
	},
});

function gapOf(samples: readonly Sample[]): number | undefined {
	const committed = sampleValue(samples, 'etcd_server_proposals_committed_total');
	const applied = sampleValue(samples, 'etcd_server_proposals_applied_total');
	return committed === undefined || applied === undefined ? undefined : committed - applied;
}

function isRefusal({ labels }: Sample): boolean {
	return labels['grpc_code'] === 'ResourceExhausted';
}
