import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import type { Facts, From, Health } from '../../../model/facts.ts';
import { hasLeader } from '../../analysis/leadership.ts';
import { answered, answersOf, isAnswered, isOmitted, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Probes and load balancers use these endpoints: a member that fails one is restarted or gets no more requests. */
export default check({
	id: 'etcd/health-failing',
	title: 'Member reports that it is unhealthy',
	remedy: 'The reason names the failing check. Look for the cause in the etcd log from that time.',
	// Source: etcd's health.go. /livez and /readyz exist since etcd 3.4.29 and 3.5.11.
	severity: 'error',
	symptomOf: ['outage', 'waiting', 'noQuorum'],
	needs: ['health'],
	helps: ['statuses', 'memberLists', 'serializableReads', 'linearizableReads'],
	*run(facts) {
		for (const reply of yield* answered(facts.health, 'health')) {
			const failing = failingPages(reply.answer);
			const pages = failing.filter(({ reason }) => !isReportedElsewhere(reason, reply, facts));
			if (failing.length > 0 && pages.length === 0) {
				const reasons = new Set(failing.map(({ reason }) => reason));
				yield {
					notApplicable: t(
						'{0} reports "{1}", which is covered by another check.',
						labelOf(reply),
						[...reasons].join('; '),
					),
				};
			} else if (pages.length > 0) {
				yield {
					message: t(
						'{0} reports that it is unhealthy: {1}',
						labelOf(reply),
						pages.map(({ name, reason }) => (reason === '' ? `/${name}` : `/${name}: ${reason}`)).join('; '),
					),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['data-dir'], reply),
				};
			}
		}
	},
});

/** An endpoint that this version does not have is ignored. */
function failingPages({ health, livez, readyz }: Health): { readonly name: string; readonly reason: string }[] {
	return Object.entries({ health, livez, readyz }).flatMap(([name, page]) =>
		page && !page.ok ? [{ name, reason: page.reason }] : [],
	);
}

/** Whether other checks report every reason: an alarm, a missing leader, or a read that also failed for us. */
function isReportedElsewhere(reason: string, from: From, facts: ReadFacts): boolean {
	if (facts.statuses.every(isOmitted)) {
		// Those checks need the status.
		return false;
	}
	const own = answersOf(facts.statuses).find(({ endpoint }) => endpoint === from.endpoint);
	const reads = own === undefined || !hasLeader(own.answer, facts) || hasReadFailed(from, facts);
	if (reason === '') {
		// etcd 3.4 reports no reason; it can be an alarm or a failed read.
		return reads || (own?.answer.errors.length ?? 0) > 0;
	}
	return reason
		.split('; ')
		.every(
			each =>
				/alarm|data_corruption|corrupt|no leader|non_learner|learner/i.test(each) ||
				(reads && /range|read/i.test(each)),
		);
}

type ReadFacts = Pick<Facts, 'statuses' | 'memberLists' | 'serializableReads' | 'linearizableReads'>;

function hasReadFailed({ endpoint }: From, { serializableReads, linearizableReads }: ReadFacts): boolean {
	return [...serializableReads, ...linearizableReads].some(read => read.endpoint === endpoint && !isAnswered(read));
}
