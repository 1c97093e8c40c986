import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { quorumOf } from '../../model/members.ts';
import { canStart } from '../../storage/analysis/disk-comparison.ts';
import { dataStateOf, isAssessed, type Assessment, type HostRank } from '../recovery/assessment.ts';
import { isOutdated, isSafeToStart, listOtherWrites, listStartable, type Decision } from '../recovery/decide.ts';
import { membersOf } from '../recovery/stored-members.ts';
import { StartRefused, type Risk } from './member-start.ts';
import { adviseAssessment } from './next-commands.ts';

/** The assessment of a recovery has refused any start. */
const refusals = ['wrong-hosts', 'stop-new-cluster', 'choose-source'];

/**
 * Whether the members of these hosts may start in a cluster without quorum. Throws `StartRefused`. A voter whose data was not read
 * counts as one that can start, and is a risk.
 */
export function judgeCopies(hosts: readonly string[], assessments: readonly Assessment[], decision: Decision): Risk[] {
	const reasons = findObstacles(hosts, assessments, decision);
	if (reasons.length > 0) {
		const refusal = t('Without quorum, Quorum does not start etcd on {0}.', allNamesOf(hosts));
		throw new StartRefused([refusal, ...reasons, adviseAssessment()]);
	}
	const unread = decision.unread.map(({ name }): Risk => ({
		id: `unread ${name}`,
		warning: t('etcd has no quorum, and the data of {0} was not read. It can be newer than that of the others.', name),
		loss: t('Keys that only {0} has.', name),
	}));
	const otherWrites = listOtherWrites(assessments.filter(isAssessed), decision.ranking).map((loss): Risk => ({
		id: 'other-writes',
		warning: t('A host has data that the members which start do not have.'),
		loss,
	}));
	return [...unread, ...otherWrites];
}

function findObstacles(hosts: readonly string[], assessments: readonly Assessment[], decision: Decision): string[] {
	const { ways, ranking, comparison, unread } = decision;
	const [first] = ways;
	if (first && refusals.includes(first.kind)) {
		return [...first.reasons];
	}
	const seen = assessments.filter(isAssessed);
	const startable = listStartable(seen, decision);
	const unfit = assessments.filter(({ host }) => hosts.includes(host.name) && !isAmong(host.name, startable));
	if (unfit.length > 0) {
		return unfit.map(each => t('{0}: {1}', each.host.name, describeUnfit(each, ranking)));
	}
	const voters = membersOf(assessments, comparison.members).filter(({ isLearner }) => !isLearner).length;
	const needed = quorumOf(voters);
	if (startable.length + unread.length < needed) {
		return [
			t(
				'{0} of {1} {1|voter|voters} {0|has|have} usable files, {2} {2|is|are} required.',
				startable.length,
				voters,
				needed,
			),
		];
	}
	// A member that runs without usable files votes, too, and has none of the entries.
	const blank = seen.filter(({ host, look }) => look?.process && !isAmong(host.name, startable));
	const outdated = startable.filter(({ rank }) => isOutdated(rank));
	const isOutvoted = outdated.length > 0 && outdated.length + blank.length >= needed;
	if (isSafeToStart(startable, needed, ranking, seen) && !isOutvoted) {
		return [];
	}
	const behind = outdated.map(({ host, rank }) =>
		t('{0} is {1} committed {1|entry|entries} behind.', host, rank.behind),
	);
	return [
		...behind,
		t('A member with old or different data could become the leader, and acknowledged keys would be lost.'),
	];
}

function isAmong(name: string, ranks: readonly HostRank[]): boolean {
	return ranks.some(({ host }) => host === name);
}

function describeUnfit(assessment: Assessment, ranking: readonly HostRank[]): string {
	const rank = ranking.find(({ host }) => host === assessment.host.name)?.rank;
	if (rank && !canStart(rank)) {
		return [...rank.obstacles, ...(rank.onlyAlone ?? [])].map(({ message }) => message).join(' ');
	}
	const data = dataStateOf(assessment);
	if (data.kind === 'unknown') {
		return data.reason;
	}
	return data.kind === 'none' ? t('No readable database found.') : t('It is no longer a member of the cluster.');
}
