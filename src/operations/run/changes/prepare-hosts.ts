import { ExpectedError } from '../../../base/errors.ts';
import { machinesOf } from '../../../host/analysis/machine.ts';
import { memberComponents } from '../../changes/hosts/member-probe.ts';
import { listWaysBack } from '../../changes/hosts/node-notes.ts';
import { trialOf } from '../../changes/hosts/node-steps.ts';
import type { ChangeContext, PreparedChanges } from '../../changes/request.ts';
import { planHostWork, type HostChange, type HostPlanning, type PlannedHost } from './hosts/plan-host-work.ts';
import { surveyVotes } from './hosts/survey-votes.ts';
import { logInToNode, type NodeLogin } from './node-login.ts';

/**
 * The steps for changes on hosts. Reads the hosts, and changes nothing. Throws `ExpectedError` if a change is not safe.
 * `timerSeconds` replaces the time after which a host puts its old state back.
 */
export async function prepareHostChanges(
	changes: readonly HostChange[],
	context: ChangeContext,
	{ timerSeconds }: { readonly timerSeconds?: number } = {},
): Promise<PreparedChanges> {
	const { target, run, signal } = context;
	const logins = new Map<string, Promise<NodeLogin>>();
	const logIn = (name: string): Promise<NodeLogin> => {
		const login = logins.get(name) ?? logInToNode(target, run, name, signal);
		logins.set(name, login);
		return login;
	};
	const withMember = machinesOf(run.collected.facts.hosts ?? []).filter(
		({ state }) => memberComponents(state).length > 0,
	);
	const planning: HostPlanning = {
		...context,
		timerSeconds,
		surveyVotes: async login =>
			surveyVotes(login, await reached(withMember.map(({ name }) => logIn(name))), run, signal),
	};
	const byHost = [...Map.groupBy(changes, ({ host }) => host)];
	const planned = await Promise.all(byHost.map(async ([name, own]) => planHostWork(await logIn(name), own, planning)));
	const groups = groupIntoTrials(planned);
	assertVotes(groups);
	return {
		trials: groups.map(trialOf),
		hosts: (await reached([...logins.values()])).map(({ ssh }) => ssh),
		diffs: planned.flatMap(({ diffs }) => diffs),
		notes: [
			...new Set([...planned.flatMap(({ notes }) => notes), ...planned.flatMap(({ work }) => listWaysBack(work))]),
		],
	};
}

/** The member of a host that cannot be reached is asked over its client port. */
async function reached(logins: readonly Promise<NodeLogin>[]): Promise<NodeLogin[]> {
	const orNone = (error: unknown): Promise<NodeLogin[]> =>
		error instanceof ExpectedError ? Promise.resolve([]) : Promise.reject(error);
	return (await Promise.all(logins.map(login => login.then(each => [each], orNone)))).flat();
}

/**
 * Hosts on which the components are down come first, and together. Of these, those with a process are first, because the start of
 * the others can give them a vote. Each other host has its own trial, and the leader has the last.
 */
function groupIntoTrials(planned: readonly PlannedHost[]): PlannedHost[][] {
	const down = planned.filter(({ isDown }) => isDown).toSorted((a, b) => Number(b.isRunning) - Number(a.isRunning));
	const working = planned.filter(({ isDown }) => !isDown).toSorted((a, b) => Number(a.isLeader) - Number(b.isLeader));
	return [...(down.length > 0 ? [down] : []), ...working.map(host => [host])];
}

/** If the plan first repairs a member, only the count before each later step can tell. */
function assertVotes(groups: readonly (readonly PlannedHost[])[]): void {
	const all = groups.flat();
	const obstacle = all.find(({ voteObstacle }) => voteObstacle !== undefined)?.voteObstacle;
	if (obstacle !== undefined && !all.some(({ isDown, work }) => isDown && work.member)) {
		throw new ExpectedError(obstacle);
	}
}
