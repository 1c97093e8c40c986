import { askAll } from '../etcd/client/ask.ts';
import { calls } from '../etcd/client/calls.ts';
import type { Connection } from '../etcd/analysis/connection.ts';
import type { Facts } from '../model/facts.ts';
import { identify, summarizeMembers, type MemberSummary } from '../model/members.ts';
import { t } from '../base/localize.ts';
import { accessOf, clientsOf, type Secrets } from './connect.ts';
import type { Run } from './diagnose.ts';
import { answersOf } from '../model/reply.ts';

/** The members of a run as they are now. */
export interface LiveMembers {
	readonly members: readonly MemberSummary[];
	readonly facts: Partial<Facts>;
	/** What the report does not contain, such as a member that stopped. */
	readonly changes: readonly string[];
}

/** Asks each member of a run once for its status, and nothing else. */
export async function pollMembers(
	connection: Connection,
	secrets: Secrets,
	{ report, collected }: Run,
	timeoutMs: number,
	signal: AbortSignal,
): Promise<LiveMembers> {
	const budget = { timeoutMs, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) };
	const open = clientsOf(await accessOf(connection, secrets), budget);
	try {
		const asked = report.members.filter(member => member.asked);
		const statuses = await askAll(
			asked.map(({ endpoint }) => open.clientOf(endpoint)),
			client => client.call(calls.status),
		);
		const facts = identify({ ...collected.facts, statuses });
		const members = summarizeMembers(facts);
		return { members, facts, changes: [...changesIn(report.members, members), ...newAlarms(collected.facts, facts)] };
	} finally {
		open.close();
	}
}

function changesIn(before: readonly MemberSummary[], now: readonly MemberSummary[]): string[] {
	const nameOf = ({ name, endpoint }: MemberSummary) => name || endpoint;
	const leaderOf = (members: readonly MemberSummary[]) => members.find(({ role }) => role === 'leader');
	const changed = now.flatMap(member => {
		const former = before.find(({ endpoint }) => endpoint === member.endpoint);
		if (member.isLeaderless && !former?.isLeaderless) {
			return [t('{0} has lost its leader.', nameOf(member))];
		}
		return former === undefined || former.reachable === member.reachable
			? []
			: [member.reachable ? t('{0} responds again.', nameOf(member)) : t('{0} no longer responds.', nameOf(member))];
	});
	const [old, leader] = [leaderOf(before), leaderOf(now)];
	return leader && old && leader.id !== old.id ? [...changed, t('{0} is the new leader.', nameOf(leader))] : changed;
}

function newAlarms(before: Partial<Facts>, now: Partial<Facts>): string[] {
	const has = ({ statuses = [] }: Partial<Facts>, alarm: string) =>
		answersOf(statuses).some(({ answer }) => answer.errors.some(error => error.includes(alarm)));
	return ['NOSPACE', 'CORRUPT']
		.filter(alarm => has(now, alarm) && !has(before, alarm))
		.map(alarm => t('The {0} alarm is now active.', alarm));
}
