import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { hasPeer, listsPeers, newestOf } from '../../../etcd/analysis/counters.ts';
import {
	historyFacts,
	readHistories,
	type HistoryFacts,
	type MemberHistory,
} from '../../../etcd/analysis/history/member-history.ts';
import { findingsAbout, findingsOfMember, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { cause } from '../../../engine/cause.ts';
import { formatRoughly } from '../../../base/rough-duration.ts';
import { t } from '../../../base/localize.ts';
import type { CheckId } from '../../../model/check-ids.ts';
import type { Finding } from '../../../model/finding.ts';
import { settledMs } from '../../../model/history.ts';
import { answersOf } from '../../../model/reply.ts';

/** A start leaves these for some seconds. */
const afterStart: readonly CheckId[] = [
	'etcd/peer-inactive',
	'etcd/peer-failures',
	'etcd/snapshot-transfer-failing',
	'etcd/member-lagging',
];

/** These count what failed in the window. While a member is away, that happens on all members. */
const whileAway: readonly CheckId[] = [
	'etcd/health-check-failures',
	'etcd/heartbeats-late',
	'etcd/leader-changes',
	'etcd/proposals-failing',
	'etcd/read-indexes-failing',
	'etcd/requests-failing',
	'etcd/slow-requests',
];

/** A member was down during the diagnosis and is back, or has just started, so connections and leadership have changed. */
export default cause({
	id: 'etcd/member-restarted',
	title: 'Member has just restarted',
	needs: [],
	uses: historyFacts,
	explains: outageSymptoms,
	isFallback: true,
	*find(facts, findings) {
		const returns = findings.filter(
			({ check, severity }) => check === 'etcd/member-was-down' && severity !== 'warning',
		);
		const ofStarts = findings.filter(each => afterStart.includes(each.check) && !isStillApart(each, facts));
		const working = readHistories(facts).filter(({ now, state }) => now === 'working' && state !== 'crash-loop');
		const back = working.filter(({ member }) => findingsOfMember(returns, member).length > 0);
		const started = working.filter(
			({ member, at, lastStart = -Infinity }) =>
				at - lastStart < settledMs && findingsAbout(ofStarts, [member]).length > 0,
		);
		const recent = back.length > 0 ? back : started;
		const [first] = recent;
		if (!first) {
			return;
		}
		const members = recent.map(({ member }) => member);
		const text =
			back.length > 0
				? t('Change nothing. If this was not planned, the log of {0} shows why it was down.', nameOf(first.member))
				: t(
						'Run the diagnosis again in a minute. If {0} restarts again, the end of its previous log shows why.',
						nameOf(first.member),
					);
		yield {
			...(back.length > 0 && { variant: { id: 'etcd/member-restarted', title: t('Member was down, and is back') } }),
			because: back.length > 0 ? describeReturn(back) : describeStart(first, recent),
			evidence: returns.map(({ message }) => message),
			action: [{ kind: 'wait', text }],
			impact: 'load',
			anchor: etcdFlagAnchor(['data-dir'], first.member),
			explains: [
				...returns,
				...findingsAbout(ofStarts, members),
				...findings.filter(({ check }) => back.length > 0 && whileAway.includes(check)),
			],
		};
	},
});

/** A member that responds has had the time to connect, so its start does not explain a connection that is still missing. */
function isStillApart({ subject, peerId }: Finding, { metrics = [] }: HistoryFacts): boolean {
	const page = answersOf(metrics).find(({ endpoint }) => subject.kind === 'member' && subject.endpoint === endpoint);
	return page !== undefined && peerId !== undefined && listsPeers(newestOf(page)) && !hasPeer(newestOf(page), peerId);
}

function describeReturn(back: readonly MemberHistory[]): string {
	const names = namesOf(back.map(({ member }) => nameOf(member)));
	return back.length === 1 ? t('{0} was down and is back', names) : t('{0} were down and are back', names);
}

function describeStart({ at, lastStart = at }: MemberHistory, all: readonly MemberHistory[]): string {
	const names = namesOf(all.map(({ member }) => nameOf(member)));
	return all.length > 1
		? t('{0} have just restarted', names)
		: t('{0} restarted {1} ago', names, formatRoughly(at - lastStart));
}
