import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { withoutSecretsIn } from '../../../base/secrets.ts';
import { readHostState } from '../../../host/node/read-state.ts';
import { lookMs, shellOn, type HostShell } from '../../../host/node/shell.ts';
import type { HostSecrets } from '../../../net/ssh/ssh-host.ts';
import { outputOf, type Ran } from '../../../net/route/command.ts';
import {
	changeScript,
	haltedFolder,
	haltScript,
	keepScript,
	putBackScript,
	refusals,
	stateScript,
	type WorkState,
} from '../../changes/hosts/change-script.ts';
import { memberComponents } from '../../changes/hosts/member-probe.ts';
import {
	backupFolder,
	savedFilesFolder,
	type ChangeAction,
	type GuardCondition,
	type NodeAction,
	type NodeService,
	type NodeWork,
} from '../../changes/hosts/node-action.ts';
import { minutesOf } from '../../changes/hosts/node-notes.ts';
import { interruptsOnWayBack, listChangedAfter } from '../../changes/hosts/node-steps.ts';
import { errorOf } from '../../changes/hosts/script-error.ts';
import { NothingChanged, PlanOutdated, type Executor, type StepRun } from '../../executor.ts';
import { findWayBack, startOf, StartRefused, type MemberStart } from '../../guard/member-start.ts';
import type { Plan } from '../../plan.ts';
import type { HostScript } from '../../recovery/host-script.ts';
import { awaitStart } from '../changes/hosts/await-start.ts';
import { changedMeanwhile, completeText } from '../changes/hosts/new-texts.ts';
import { readOldTexts } from '../changes/hosts/old-texts.ts';
import type { GuardRun } from '../guard/assess-start.ts';
import { guardTimeoutMs, type GuardHosts, type MemberHost } from '../guard/read-cluster.ts';
import { findPlanHost } from './ssh-executor.ts';
import { StepGuard } from './step-guard.ts';

interface Job {
	readonly plan: Plan;
	readonly work: NodeWork;
	readonly shell: HostShell;
	readonly run: StepRun;
	readonly guard: StepGuard;
	/** Gets the name of a host in the plan. */
	open(host: string): HostShell;
}

/** Changes the hosts of the plan, and puts them back. Each start of etcd first passes the guard. Only the plan runner may use it. */
export function nodeExecutor(
	plan: Plan,
	secrets: Readonly<Record<string, HostSecrets>>,
): Executor<NodeAction, GuardCondition> {
	const { hosts = [], diagnosis } = plan;
	const hostsOf = ({ own, others }: GuardCondition): GuardHosts => ({
		logins: [own, ...others].map(({ host }) => ({
			ssh: findPlanHost(hosts, host),
			secrets: secrets[host],
			unit: diagnosis?.route.logins?.find(({ ssh }) => ssh.name === host)?.unit,
		})),
		timeoutMs: diagnosis?.route.timeoutMs ?? guardTimeoutMs,
	});
	const guard = new StepGuard(plan.id, hostsOf);
	return {
		act: async (action, run) => {
			const open = (host: string): HostShell =>
				shellOn(findPlanHost(hosts, host), { secrets: secrets[host], signal: run.deadline });
			const job = { plan, work: action.work, shell: open(action.host), open, run, guard };
			switch (action.operation) {
				case 'change':
					return change(job, action);
				case 'await':
					return awaitChange(job);
				case 'keep':
					return keep(job);
				case 'put-back':
					return putBack(job, action.wasMade === true);
			}
		},
		// For a step that is no work on a node. Before such work, a plan of version 0.5 asks only for the votes.
		ask: async (condition, run) => {
			const start = startOf(condition, new Map(), condition.isIndirect ? 'forward' : 'stop');
			await untilCancelled(run, guardRun => guard.demand(condition, async () => [start], guardRun));
			return { holds: true, reported: t('etcd on {0} may start.', condition.name) };
		},
		close: () => guard.close(),
	};
}

/** The guard only reads, so the user can cancel it. */
async function untilCancelled(run: StepRun, work: (run: GuardRun) => Promise<void>): Promise<void> {
	const signal = AbortSignal.any([run.deadline, run.cancelled]);
	try {
		await work({ signal, tell: message => run.tell(message) });
		signal.throwIfAborted();
	} catch (error) {
		throw signal.aborted ? new ExpectedError(t('Canceled before this step.')) : error;
	}
}

/** A resumed plan finds the change made, half made, or put back by the timer. */
async function change(job: Job, action: ChangeAction): Promise<undefined> {
	const { work } = job;
	const found = await readState(job).catch(asUnchanged);
	if (found.state === 'applied' || found.state === 'kept') {
		return;
	}
	if (found.state === 'begun') {
		await restore(job, found);
	}
	const real = await prepareChange(job, action).catch(asUnchanged);
	const stdin = real.map(text => `${Buffer.from(text).toString('base64')}\n`).join('');
	const ran = await runWork(job, { ...changeScript(work), stdin });
	if (ran.code === refusals.changed) {
		asUnchanged(changedMeanwhile(ran.stdout.trim(), work.name));
	}
	if (ran.code === refusals.notSaved) {
		throw new NothingChanged(
			t('Nothing was changed on {0}, because a file could not be written: {1}', work.name, errorOf(ran)),
		);
	}
	if (ran.code === refusals.failed) {
		throw new NothingChanged(
			t('The change failed on {0}, which has its old state again: {1}', work.name, errorOf(ran)),
		);
	}
	outputOf(work.name, ran);
}

function asUnchanged(error: unknown): never {
	throw error instanceof ExpectedError ? new NothingChanged(error.message, { next: error.next }) : error;
}

/** Returns the real texts, once the guard has passed them. */
async function prepareChange({ plan, run, guard, open }: Job, action: ChangeAction): Promise<string[]> {
	const readTexts = ({ host, work, texts }: ChangeAction): Promise<string[]> =>
		Promise.all(texts.map(text => completeText(open(host), work, text)));
	const toStart = (votes: GuardCondition, { texts }: ChangeAction, real: readonly string[]): MemberStart =>
		startOf(votes, new Map(texts.map(({ path }, index) => [path, real[index] ?? ''])), 'forward');
	const real = await readTexts(action);
	const { votes } = action.work;
	if (votes) {
		const listStarts = async (): Promise<[MemberStart, ...MemberStart[]]> => {
			const later: MemberStart[] = [];
			for (const other of listChangedAfter(plan.steps, action)) {
				later.push(...(other.work.votes ? [toStart(other.work.votes, other, await readTexts(other))] : []));
			}
			return [toStart(votes, action, real), ...later];
		};
		await untilCancelled(run, guardRun => guard.demand(votes, listStarts, guardRun));
	}
	return real;
}

async function awaitChange(job: Job): Promise<string | undefined> {
	const { work, shell, run } = job;
	const { state, since } = await readState(job);
	if (state !== 'applied' && state !== 'kept') {
		throw alreadyPutBack(work);
	}
	const tell = (message: string): void => run.tell(message);
	const failure = await awaitStart(work.services, { shell, work, since, signal: run.cancelled, tell });
	await haltIfDifferent(job);
	return failure;
}

/** A member that serves other data than the rest does harm with each read, so it is stopped again. */
async function haltIfDifferent(job: Job): Promise<void> {
	const { work, shell, run, guard } = job;
	const differences = work.votes ? await guard.findDifference(work.votes, run.deadline) : [];
	if (differences.length === 0) {
		return;
	}
	const unit = work.services.find(({ component }) => component === 'etcd')?.unit;
	const members = memberComponents(await readHostState(shell, { timeoutMs: lookMs, unit }));
	for (const member of members) {
		outputOf(work.name, await runWork(job, haltScript(work, member)));
	}
	const moved = members.some(one => !one.unit) ? [t('Its manifest is now in {0}.', haltedFolder(work))] : [];
	const halted = t('etcd on {0} had other data than the rest after its start, so Quorum has stopped it.', work.name);
	throw new ExpectedError([halted, ...moved, ...differences].join('\n'));
}

async function keep(job: Job): Promise<undefined> {
	const ran = await runWork(job, keepScript(job.work));
	if (ran.code === refusals.notApplied) {
		throw alreadyPutBack(job.work);
	}
	outputOf(job.work.name, ran);
}

function alreadyPutBack({ name }: NodeWork): ExpectedError {
	return new ExpectedError(
		t('{0} got no confirmation in time, and has put its old state back. Create a new plan to try again.', name),
	);
}

/** It does not end when the user cancels, because that is a reason to put back. */
async function putBack(job: Job, wasMade: boolean): Promise<string | undefined> {
	const { work, shell, run } = job;
	const found = await readState(job).catch((error: unknown) => Promise.reject(withTimer(error, work)));
	if (found.state === 'none' && wasMade) {
		throw new PlanOutdated(t('{0} is gone from {1}, so nothing was put back.', backupFolder(work), work.name));
	}
	if (found.state === 'none') {
		return t('Nothing had been changed on {0}.', work.name);
	}
	if (found.state !== 'undone') {
		await restore(job, found);
	}
	const isLeftStopped = ({ unit = '', back }: NodeService): boolean =>
		back.startsWith('restart') && found.stopped.includes(unit);
	const awaited = work.services
		.filter(service => service.worked && !isLeftStopped(service))
		.map((service): NodeService => ({ ...service, action: service.back === 'restart' ? 'restart' : 'none' }));
	const { since } = await readState(job);
	const failure = await awaitStart(awaited, {
		shell,
		work,
		since,
		signal: run.deadline,
		tell: message => run.tell(message),
	});
	if (awaited.some(({ component }) => component === work.member?.component)) {
		await haltIfDifferent(job);
	}
	const sentences = [
		...(found.state === 'undone' ? [t('{0} had already put its old state back.', work.name)] : []),
		...work.services.filter(isLeftStopped).map(({ unit = '' }) => t('{0} is stopped, and was not started.', unit)),
		...(failure === undefined ? [] : [failure]),
	];
	return sentences.join(' ') || undefined;
}

/** The way back is judged like the way there. After a refusal, the timer must not take it either. */
async function guardWayBack(job: Job, { stopped }: FoundState): Promise<void> {
	const { work, run, guard } = job;
	const { votes } = work;
	if (!votes || votes.isIndirect || !interruptsOnWayBack(work)) {
		return;
	}
	const way = findWayBack(work, stopped);
	const listStarts = async (host: MemberHost): Promise<[MemberStart]> => [
		startOf(votes, way === 'stop' ? new Map() : await readOldTexts(host, work), way),
	];
	try {
		await guard.demand(votes, listStarts, { signal: run.deadline, tell: message => run.tell(message) });
	} catch (error) {
		if (error instanceof StartRefused) {
			await runWork(job, keepScript(work));
		}
		throw error;
	}
}

function withTimer(error: unknown, { name, timerSeconds, member }: NodeWork): unknown {
	if (!(error instanceof ExpectedError) || timerSeconds === undefined) {
		return error;
	}
	const timer = t(
		'Unless the change was confirmed, {0} puts its old state back within {1} min.',
		name,
		minutesOf(timerSeconds),
	);
	const sentences = [error.message.replace(/\.?$/, '.'), timer, member && t('A healthy etcd member keeps the change.')];
	return new ExpectedError(sentences.filter(Boolean).join(' '));
}

async function restore(job: Job, found: FoundState): Promise<void> {
	const { work } = job;
	await guardWayBack(job, found);
	const ran = await runWork(job, putBackScript(work));
	if (ran.code === refusals.changed) {
		throw new PlanOutdated(
			t(
				'{0} on {1} has changed since Quorum wrote it, so nothing was put back. The old files are in {2}.',
				ran.stdout.trim(),
				work.name,
				savedFilesFolder(work),
			),
		);
	}
	if (ran.code === refusals.quota) {
		throw new PlanOutdated(
			t(
				'The database on {0} is larger than its old space quota, so nothing was put back. Edit the file instead, and keep the new quota.',
				work.name,
			),
		);
	}
	outputOf(work.name, ran);
}

interface FoundState {
	readonly state: WorkState;
	/** The last restart, by the clock of the host. */
	readonly since: number;
	/** The units of the work that someone has stopped. The way back does not start them. */
	readonly stopped: readonly string[];
}

async function readState(job: Job): Promise<FoundState> {
	const [state, seconds, ...units] = outputOf(job.work.name, await runWork(job, stateScript(job.work))).split('\n');
	const known = (['none', 'applied', 'kept', 'undone'] as const).find(each => each === state);
	return { state: known ?? 'begun', since: Number(seconds) * 1000, stopped: units.filter(Boolean) };
}

async function runWork({ shell, work }: Job, { argv, stdin }: HostScript): Promise<Ran> {
	const ran = await shell.run(argv, { stdin });
	if (ran.code === refusals.otherHost) {
		throw new NothingChanged(t('{0} is not the host for which the plan was made, or has rebooted since.', work.name));
	}
	return { ...ran, stderr: withoutSecretsIn(ran.stderr) };
}
