import { ExpectedError } from '../../../base/errors.ts';
import { machinesOf } from '../../../host/analysis/machine.ts';
import type { SshHost } from '../../../net/ssh/ssh-host.ts';
import { joinRisks } from '../../changes/effects/edit-effects.ts';
import { memberComponents } from '../../changes/hosts/member-probe.ts';
import { listWaysBack } from '../../changes/hosts/node-notes.ts';
import { trialInStages, trialOf } from '../../changes/hosts/node-steps.ts';
import type { ChangeContext, PreparedChanges } from '../../changes/request.ts';
import { describeRisks } from '../../guard/member-start.ts';
import { countVotes } from '../guard/count-votes.ts';
import { guardTimeoutMs, readCluster } from '../guard/read-cluster.ts';
import { guardTrials } from './hosts/guard-plan.ts';
import { planHostWork, type HostChange, type HostPlanning, type PlannedHost } from './hosts/plan-host-work.ts';
import type { SeenMembers } from './hosts/see-member.ts';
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
	await using hosts = openHosts(context, timerSeconds);
	const byHost = [...Map.groupBy(changes, ({ host }) => host)];
	const planned = await Promise.all(
		byHost.map(async ([name, own]) => planHostWork(await hosts.logIn(name), own, hosts.planning)),
	);
	const groups = await guardTrials(groupIntoTrials(planned), hosts.planning);
	return {
		trials: groups.map(trialOf),
		hosts: await hosts.list(),
		...describePlanned(
			groups.flat(),
			context,
			planned.flatMap(({ effects }) => effects?.upgradeNotes ?? []),
		),
	};
}

/** Changes of one host that are made one after the other. */
export interface StagedHost {
	readonly host: string;
	readonly stages: readonly (readonly HostChange[])[];
}

/** `prepareHostChanges` with one trial for each host, whatever its state. The leader of etcd has the last. */
export async function prepareStages(staged: readonly StagedHost[], context: ChangeContext): Promise<PreparedChanges> {
	await using hosts = openHosts(context, undefined);
	const planStages = async ({ host, stages }: StagedHost): Promise<PlannedHost[]> => {
		const planned: PlannedHost[] = [];
		for (const [index, changes] of stages.entries()) {
			// Each stage has its own folder on the host.
			const planning = { ...hosts.planning, planId: `${context.planId}.${index + 1}` };
			planned.push(await planHostWork(await hosts.logIn(host), changes, planning));
		}
		return planned;
	};
	const leads = (planned: readonly PlannedHost[]): number => Number(planned.some(({ isLeader }) => isLeader));
	const ordered = (await Promise.all(staged.map(planStages))).toSorted((a, b) => leads(a) - leads(b));
	const groups = await guardTrials(ordered, hosts.planning);
	return {
		trials: groups.map(trialInStages),
		hosts: await hosts.list(),
		...describePlanned(groups.flat(), { planId: `${context.planId}.*` }),
	};
}

function describePlanned(
	planned: readonly PlannedHost[],
	{ planId }: Pick<ChangeContext, 'planId'>,
	upgradeNotes: readonly string[] = [],
): Omit<PreparedChanges, 'trials' | 'hosts'> {
	const effects = planned.flatMap(each => each.effects ?? []);
	const ofGuard = planned.map(({ risks = [] }) => describeRisks(risks));
	// The summary of a plan shows only its first notes.
	const notes = [
		...effects.flatMap(each => each.notes),
		...upgradeNotes,
		...planned.flatMap(({ interruptions }) => interruptions),
		...planned.flatMap(({ work }) => listWaysBack({ ...work, planId })),
	];
	return {
		diffs: planned.flatMap(({ diffs }) => diffs),
		notes: [...new Set(notes)],
		...joinRisks([...ofGuard, ...effects]),
		lowersSecurity: effects.some(each => each.lowersSecurity),
		ofUndo: joinRisks(effects.map(each => each.ofUndo)),
	};
}

interface OpenHosts extends AsyncDisposable {
	readonly planning: HostPlanning;
	logIn(name: string): Promise<NodeLogin>;
	/** Those to which a login has worked. */
	list(): Promise<SshHost[]>;
}

function openHosts(context: ChangeContext, timerSeconds: number | undefined): OpenHosts {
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
	let seen: Promise<SeenMembers> | undefined;
	const readMembers = async (): Promise<SeenMembers> => {
		const members = (await reached(withMember.map(({ name }) => logIn(name)))).map(({ login }) => login);
		const given = { logins: members, timeoutMs: target.timeoutMs ?? guardTimeoutMs };
		const cluster = await readCluster(given, signal);
		return { cluster, votes: await countVotes(cluster) };
	};
	return {
		planning: { ...context, timerSeconds, seeMembers: () => (seen ??= readMembers()) },
		logIn,
		list: async () => (await reached([...logins.values()])).map(({ ssh }) => ssh),
		async [Symbol.asyncDispose]() {
			// Those who waited for it have its error.
			const [read] = await Promise.allSettled(seen ? [seen] : []);
			if (read?.status === 'fulfilled') {
				read.value.cluster[Symbol.dispose]();
			}
		},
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
