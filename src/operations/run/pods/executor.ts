import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { sleep } from '../../../base/node/wait.ts';
import type { EtcdPods } from '../../../connect/members-of-pods.ts';
import { calls } from '../../../etcd/client/calls.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import type { Executor, StepRun } from '../../executor.ts';
import { isPodCall } from '../../in-pods.ts';
import type { EtcdAction, EtcdCondition } from '../../plan.ts';
import { seenOf } from '../etcd/conditions.ts';
import { inWords, measureFreed, readOwnStatus } from '../etcd/executor.ts';
import { change, UnknownResult } from './changing-calls.ts';
import { PodClient } from './pod-client.ts';
import { saveOnNode, verifyOnNode } from './snapshot.ts';

/** For each command that reads. A condition needs up to three in a row, and has 15 s. */
const readMs = 4000;

/** Runs the calls of a plan with etcdctl in the pods of exactly one cluster. Only the plan runner may use it. */
export function podExecutor(pods: EtcdPods, clusterId: string): Executor<EtcdAction, EtcdCondition> {
	// A changing command is not interrupted when the user cancels.
	const open = (endpoint: string, { deadline }: StepRun) =>
		new PodClient(pods, endpoint, { timeoutMs: readMs, signal: deadline }, clusterId);
	return {
		act: (action, run) => {
			const client = open(action.endpoint, run);
			return inWords(() => act(action, client, run), [client]);
		},
		ask: ({ endpoints, question }, run) => {
			const clients = endpoints.map(endpoint => open(endpoint, run));
			return inWords(() => seenOf(question, clients, { open: url => open(url, run) }), clients);
		},
	};
}

async function act(action: EtcdAction, client: PodClient, run: StepRun): Promise<string | undefined> {
	const { call } = action;
	if (!isPodCall(call)) {
		throw new ExpectedError(t('Steps of type {0} cannot run here. Do this step manually.', call.name));
	}
	const { dbSizeBytes } = await readOwnStatus(action, client);
	switch (call.name) {
		case 'defragment':
			return defragment(client, dbSizeBytes, run);
		case 'compact':
			return change(client, ['compact', String(call.revision), ...(call.physical ? ['--physical'] : [])], run);
		case 'disarm':
			return change(client, ['alarm', 'disarm'], run);
		case 'move-leader':
			return change(client, ['move-leader', call.targetId], run);
		case 'snapshot-on-node':
			return saveOnNode(client, call, run);
		case 'verify-on-node':
			return verifyOnNode(client, call, run);
	}
}

/** The API server can go away during this step, because it needs the member that is blocked. */
async function defragment(client: PodClient, beforeBytes: number, run: StepRun): Promise<string> {
	try {
		await change(client, ['defrag'], run);
	} catch (error) {
		if (!(error instanceof UnknownResult && (await hasShrunk(client, beforeBytes, run)))) {
			throw error;
		}
	}
	return measureFreed(client, beforeBytes, run);
}

/** Answers of a member that serves reads and has its old size, one second apart, after which the plan gives up. */
const maxUnchanged = 5;

/**
 * Only a smaller file proves that a defragmentation has ended. A member that responds does not, because the command may be
 * about to start, and the next step would block a second member.
 */
async function hasShrunk(client: PodClient, beforeBytes: number, run: StepRun): Promise<boolean> {
	const stop = AbortSignal.any([run.deadline, run.cancelled]);
	for (let unchanged = 0; unchanged < maxUnchanged && !stop.aborted; await sleep(1000, stop)) {
		run.tell(t('The connection to the pod was lost. Waiting for the result…'));
		try {
			await client.call(calls.read(false));
			if ((await client.call(calls.status)).dbSizeBytes < beforeBytes) {
				return true;
			}
			unchanged++;
		} catch (error) {
			if (!(error instanceof ProbeError)) {
				throw error;
			}
		}
	}
	return false;
}
