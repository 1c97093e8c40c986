import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import type { FactName, Reply, Status, TimedRead } from '../../../model/facts.ts';
import type { Outcome } from '../../../model/finding.ts';
import { answered, isOmitted, labelOf, failedReplies, subjectOf, type FailedReply } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Clients and load balancers keep using a member that responds but cannot read. */
export default check({
	id: 'etcd/read-fails',
	title: 'Member responds, but reads fail',
	remedy:
		'Check its log, its disk and its connection to the leader. Remove it from the client endpoints until reads succeed.',
	severity: 'error',
	symptomOf: ['outage', 'waiting', 'noQuorum'],
	needs: [],
	helps: ['statuses', 'serializableReads', 'linearizableReads'],
	*run(facts) {
		const known = new Set(facts.statuses.filter(reply => !isOmitted(reply)).map(({ endpoint }) => endpoint));
		for (const read of failedReplies(facts.linearizableReads)) {
			// The saved data contains only health checks of this member.
			if (known.has(read.endpoint)) {
				continue;
			}
			if (!isFailure(read)) {
				yield { unknown: t('{0}: {1}', labelOf(read), read.silence.message), missing: ['linearizableReads'] };
			} else {
				yield {
					message: t('Linearizable reads from {0} fail: {1}', labelOf(read), read.silence.message),
					subject: subjectOf(read),
					anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'data-dir'], read),
				};
			}
		}
		if (facts.statuses.length === 0 && facts.linearizableReads.length > 0) {
			return;
		}
		for (const silent of failedReplies(facts.statuses).filter(isError)) {
			yield {
				message: t('{0} returned an error to the status request: {1}', labelOf(silent), silent.silence.message),
				subject: subjectOf(silent),
				anchor: etcdFlagAnchor(['data-dir'], silent),
			};
		}
		for (const status of yield* answered(facts.statuses, 'statuses')) {
			const local = yield* failureOf(facts.serializableReads, status, 'serializableReads');
			const confirmed = yield* failureOf(facts.linearizableReads, status, 'linearizableReads');
			if (local) {
				yield {
					message: t('Serializable reads from {0} fail: {1}', labelOf(status), local.silence.message),
					subject: subjectOf(status),
					anchor: etcdFlagAnchor(['data-dir'], status),
				};
			} else if (confirmed) {
				yield {
					message: t(
						'{0} serves serializable reads, but linearizable reads fail: {1}',
						labelOf(status),
						confirmed.silence.message,
					),
					subject: subjectOf(status),
					anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'data-dir'], status),
				};
			}
		}
	},
});

/** Not a failure: an imported file omits the read, a learner does not serve it, or the client has no credentials. */
function isFailure({ silence }: FailedReply): boolean {
	return silence.cause === undefined && silence.stage !== 'authentication' && silence.stage !== 'permission';
}

function isError({ silence }: FailedReply): boolean {
	return silence.stage === 'etcd' && silence.cause === undefined;
}

function* failureOf(
	reads: readonly Reply<TimedRead>[],
	status: Reply<Status>,
	fact: FactName,
): Generator<Outcome, FailedReply | undefined> {
	const own = reads.filter(read => read.endpoint === status.endpoint);
	const [silent] = failedReplies(own).filter(({ silence }) => silence.cause !== 'unsupported');
	if (own.length === 0 || (silent && !isFailure(silent))) {
		const reason = silent?.silence.message ?? t('No read was attempted.');
		yield { unknown: t('{0}: {1}', labelOf(status), reason), missing: [fact] };
		return undefined;
	}
	return silent;
}
