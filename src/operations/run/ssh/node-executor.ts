import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { withoutSecretsIn } from '../../../base/secrets.ts';
import { shellOn, type HostShell } from '../../../host/node/shell.ts';
import type { HostSecrets, SshHost } from '../../../net/ssh/ssh-host.ts';
import { outputOf, type Ran } from '../../../net/ssh/ssh.ts';
import {
	changeScript,
	keepScript,
	putBackScript,
	refusals,
	stateScript,
	type WorkState,
} from '../../changes/hosts/change-script.ts';
import {
	savedFilesFolder,
	type NewText,
	type NodeAction,
	type NodeService,
	type NodeWork,
	type VoteCondition,
} from '../../changes/hosts/node-action.ts';
import { minutesOf } from '../../changes/hosts/node-notes.ts';
import { interruptsOnWayBack } from '../../changes/hosts/node-steps.ts';
import { errorOf } from '../../changes/hosts/script-error.ts';
import type { Executor, StepRun } from '../../executor.ts';
import type { HostScript } from '../../recovery/host-script.ts';
import { awaitStart } from '../changes/hosts/await-start.ts';
import { askForVoteObstacle, type OpenShell } from '../changes/hosts/count-votes.ts';
import { changedMeanwhile, completeText } from '../changes/hosts/new-texts.ts';
import { findPlanHost } from './ssh-executor.ts';

interface Job {
	readonly work: NodeWork;
	readonly shell: HostShell;
	readonly open: OpenShell;
	readonly run: StepRun;
}

/** Changes the hosts of the plan, and puts them back. Only the plan runner may use it. */
export function nodeExecutor(
	hosts: readonly SshHost[],
	secrets: Readonly<Record<string, HostSecrets>>,
	sharing: string,
): Executor<NodeAction, VoteCondition> {
	const open: OpenShell = (host, signal) =>
		shellOn(findPlanHost(hosts, host), { secrets: secrets[host], signal, sharing });
	return {
		act: async (action, run) => {
			const job = { work: action.work, shell: open(action.host, run.deadline), open, run };
			switch (action.operation) {
				case 'change':
					return change(job, action.texts);
				case 'await':
					return awaitChange(job);
				case 'keep':
					return keep(job);
				case 'put-back':
					return putBack(job);
			}
		},
		ask: async (condition, { deadline }) => {
			const obstacle = await askForVoteObstacle(condition, open, deadline);
			return { holds: obstacle === undefined, reported: obstacle ?? t('The quorum does not depend on this member.') };
		},
	};
}

/** A resumed plan finds the change made, half made, or put back by the timer. */
async function change(job: Job, texts: readonly NewText[]): Promise<undefined> {
	const { work, shell } = job;
	const { state } = await readState(job);
	if (state === 'applied' || state === 'kept') {
		return;
	}
	if (state === 'begun') {
		await restore(job);
	}
	const real = await Promise.all(texts.map(text => completeText(shell, work, text)));
	const stdin = real.map(text => `${Buffer.from(text).toString('base64')}\n`).join('');
	const ran = await runWork(job, { ...changeScript(work), stdin });
	if (ran.code === refusals.changed) {
		throw changedMeanwhile(ran.stdout.trim(), work.name);
	}
	if (ran.code === refusals.notSaved) {
		throw new ExpectedError(
			t('Nothing was changed on {0}, because a file could not be written: {1}', work.name, errorOf(ran)),
		);
	}
	if (ran.code === refusals.failed) {
		throw new ExpectedError(t('The change failed on {0}, which has its old state again: {1}', work.name, errorOf(ran)));
	}
	outputOf(work.name, ran);
}

async function awaitChange(job: Job): Promise<string | undefined> {
	const { work, shell, run } = job;
	const { state, since } = await readState(job);
	if (state !== 'applied' && state !== 'kept') {
		throw alreadyPutBack(work);
	}
	return awaitStart(work.services, { shell, work, since, signal: run.cancelled, tell: message => run.tell(message) });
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
async function putBack(job: Job): Promise<string | undefined> {
	const { work, shell, open, run } = job;
	const { state } = await readState(job).catch((error: unknown) => Promise.reject(withTimer(error, work)));
	if (state === 'none') {
		return undefined;
	}
	if (state !== 'undone') {
		// Another member can have failed since the change. That is also a reason for which the plan puts back.
		const votes = interruptsOnWayBack(work) ? work.votes : undefined;
		const obstacle = votes && (await askForVoteObstacle(votes, open, run.deadline));
		if (obstacle !== undefined) {
			throw new ExpectedError(obstacle);
		}
		await restore(job);
	}
	const awaited = work.services
		.filter(({ worked }) => worked)
		.map((service): NodeService => ({ ...service, action: service.back === 'restart' ? 'restart' : 'none' }));
	const { since } = await readState(job);
	return awaitStart(awaited, { shell, work, since, signal: run.deadline, tell: message => run.tell(message) });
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

async function restore(job: Job): Promise<void> {
	const { work } = job;
	const ran = await runWork(job, putBackScript(work));
	if (ran.code === refusals.changed) {
		throw new ExpectedError(
			t(
				'{0} on {1} has changed since Quorum wrote it, so nothing was put back. The old files are in {2}.',
				ran.stdout.trim(),
				work.name,
				savedFilesFolder(work),
			),
		);
	}
	if (ran.code === refusals.quota) {
		throw new ExpectedError(
			t(
				'The database on {0} is larger than its old space quota, so nothing was put back. Edit the file instead, and keep the new quota.',
				work.name,
			),
		);
	}
	outputOf(work.name, ran);
}

async function readState(job: Job): Promise<{ state: WorkState; since: number }> {
	const [state, seconds] = outputOf(job.work.name, await runWork(job, stateScript(job.work))).split('\n');
	const known = (['none', 'applied', 'kept', 'undone'] as const).find(each => each === state);
	return { state: known ?? 'begun', since: Number(seconds) * 1000 };
}

async function runWork({ shell, work }: Job, { argv, stdin }: HostScript): Promise<Ran> {
	const ran = await shell.run(argv, { stdin });
	if (ran.code === refusals.otherHost) {
		throw new ExpectedError(t('{0} is not the host for which the plan was made.', work.name));
	}
	return { ...ran, stderr: withoutSecretsIn(ran.stderr) };
}
