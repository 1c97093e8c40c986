import { formatBytes } from '../../base/bytes.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { assertQuorum, isLive, leaderOf, missingVotes, type ClusterState } from '../cluster-state.ts';
import type { Plan } from '../plan.ts';
import { quotaStep, type NospaceOptions } from './alarms.ts';
import { needsEveryVoter, planFor } from './parts.ts';

/** Guides through a restart of each member whose quota is smaller, the leader last. It changes no data. */
export function raiseQuotaPlan(state: ClusterState, quotaBytes: number, placeOf: NospaceOptions['placeOf']): Plan {
	assertQuorum(state);
	const missing = missingVotes(state);
	if (missing.length > 0) {
		const message = t(
			'Cannot restart a member while another one is down. Repair that one first. {0}',
			missing.join(' '),
		);
		throw new ExpectedError(message, { next: 'diagnose' });
	}
	const leaderId = leaderOf(state)?.id;
	const members = state.members
		.filter(isLive)
		.filter(member => (member.quotaBytes ?? 0) < quotaBytes)
		.sort((a, b) => Number(a.id === leaderId) - Number(b.id === leaderId));
	if (members.length === 0) {
		throw new ExpectedError(t('No member that responds has a space quota below {0}.', formatBytes(quotaBytes)));
	}
	return planFor(state, 'raise-quota', {
		title: t('Raise the space quota to {0}', formatBytes(quotaBytes)),
		notes: needsEveryVoter(state)
			? [t('The cluster has no redundancy, so it is unavailable while a member restarts with the new quota.')]
			: [],
		steps: members.map(member => quotaStep(state, member, quotaBytes, { placeOf })),
		losses: [],
	});
}
