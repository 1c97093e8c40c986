import { ExpectedError } from '../../../../base/errors.ts';
import { sleep } from '../../../../base/node/wait.ts';
import type { MemberState } from '../../../../host/leader.ts';
import { runScript } from '../../../../host/node/ask-host.ts';
import { probeMembers } from '../../../../host/node/collect.ts';
import type { HostShell } from '../../../../host/node/shell.ts';
import type { MemberProbe, VoteCondition } from '../../../changes/hosts/node-action.ts';
import { liveMembers } from '../../../changes/hosts/restart-script.ts';
import { findVoteObstacle, type VoteCount } from '../../../changes/hosts/votes.ts';

/** Gets the name of a host in the plan. */
export type OpenShell = (host: string, signal: AbortSignal) => HostShell;

/** A member gets 5 s to respond, and its host as long for the login. */
const otherHostMs = 10_000;

/** Each host asks its own member. Voters on other hosts are asked from the host that is to change. */
export async function countVotes(
	{ own, ownId, others, voters }: VoteCondition,
	open: OpenShell,
	signal: AbortSignal,
): Promise<VoteCount> {
	const shell = open(own.host, signal);
	const urls = voters.filter(({ id }) => id !== ownId).flatMap(({ clientUrls }) => clientUrls.slice(0, 1));
	const soon = AbortSignal.any([signal, AbortSignal.timeout(otherHostMs)]);
	const [pids, ownStates, ...answers] = await Promise.all([
		runScript(shell, `${liveMembers}\nlive_members; :`, []),
		askMembers(shell, own),
		askMembers(shell, { ...own, urls }),
		...others.map(probe => askMembers(open(probe.host, soon), probe).catch(asSilence)),
	]);
	// Its advertised URL can lead to another member.
	const state = ownStates.find(({ id }) => ownId === undefined || id === ownId);
	const isOther = ({ id }: MemberState): boolean => id !== ownId && id !== state?.id;
	return { isRunning: pids.trim() !== '', own: state, others: answers.flat().filter(isOther) };
}

export async function askMembers(shell: HostShell, { flags, urls }: MemberProbe): Promise<MemberState[]> {
	const answers = urls.length === 0 ? [] : await probeMembers(shell, { flags }, urls);
	return answers.toSorted(([a], [b]) => urls.indexOf(a) - urls.indexOf(b)).map(([, state]) => state);
}

function asSilence(error: unknown): MemberState[] {
	if (error instanceof ExpectedError || (error instanceof Error && error.name === 'TimeoutError')) {
		return [];
	}
	throw error;
}

/** An election can be in progress after the member before has restarted. Quorum default. */
const retryMs = 4000;

/** Why the member must not be interrupted now. */
export async function askForVoteObstacle(
	condition: VoteCondition,
	open: OpenShell,
	signal: AbortSignal,
): Promise<string | undefined> {
	const end = Date.now() + retryMs;
	for (;;) {
		const obstacle = findVoteObstacle(condition, await countVotes(condition, open, signal));
		if (obstacle === undefined || Date.now() > end) {
			return obstacle;
		}
		await sleep(1000, signal);
	}
}
