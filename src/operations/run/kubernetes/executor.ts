import { ExpectedError, messageOf } from '../../../base/errors.ts';
import { parseExactJson } from '../../../base/formats/exact-json.ts';
import { t } from '../../../base/localize.ts';
import { readKubernetesClusterId } from '../../../kubernetes/client/cluster-id.ts';
import {
	openCluster,
	signInMs,
	type ClusterChoice,
	type OpenCluster,
} from '../../../kubernetes/client/open-cluster.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import type { Executor, StepRun } from '../../executor.ts';
import type { KubernetesAction, KubernetesCondition } from '../../kubernetes-step.ts';
import { objectLoader } from './backup-objects.ts';
import type { ObjectRequest } from './client-node.ts';
import { keptOpen } from './kept-open.ts';
import { LiveObjects } from './live-objects.ts';
import { adoptObject, releaseVolume, restoreObject, restoringManager, type Target } from './restore-object.ts';

interface Access extends Target {
	send(request: ObjectRequest): Promise<string>;
}

/** Changes objects in exactly one cluster. Only the plan runner may use it. */
export function kubernetesExecutor(
	choice: ClusterChoice,
	clusterId: string,
): Executor<KubernetesAction, KubernetesCondition> {
	const loadObject = objectLoader();
	// Each connection runs the credential plugin of the kubeconfig again.
	const withCluster = keptOpen<OpenCluster>();
	const inCluster = <T>({ deadline }: StepRun, work: (access: Access) => Promise<T>) =>
		withCluster(
			() => openCluster(choice, { env: process.env, timeoutMs: signInMs, requestMs: signInMs }),
			async cluster => work(await confirmAccess(cluster, clusterId, deadline)),
		);
	const act = (action: KubernetesAction, run: StepRun) =>
		inCluster(run, async access => {
			if ('restore' in action) {
				return restoreObject(action, await loadObject(action, run.deadline), access);
			}
			if ('object' in action) {
				await (await import('./client-node.ts')).applyObject(action.object, false, access.send);
				return undefined;
			}
			return 'release' in action ? releaseVolume(action, access) : adoptObject(action, access);
		});
	const ask = (condition: KubernetesCondition, run: StepRun) =>
		inCluster(run, async ({ live, send }) => {
			if ('serves' in condition) {
				const holds = await live.serves(condition.serves);
				return { holds, reported: holds ? t('The kind is served.') : t('The kind is not served yet.') };
			}
			await (await import('./client-node.ts')).applyObject(condition.object, true, send);
			return { holds: true, reported: t('The API server accepts the object.') };
		}).catch((error: unknown) => {
			if (error instanceof ExpectedError) {
				return { holds: false, reported: messageOf(error) };
			}
			throw error;
		});
	return { act, ask };
}

/** Throws if the server belongs to another cluster by now. */
export async function confirmAccess(cluster: OpenCluster, clusterId: string, deadline: AbortSignal): Promise<Access> {
	const id = await readKubernetesClusterId(cluster, deadline);
	if (id !== clusterId) {
		throw new ExpectedError(t('{0} belongs to cluster {1}, not {2}.', cluster.client.server.href, id, clusterId));
	}
	const send: Access['send'] = async ({ verb, ...request }) =>
		(await cluster.client.text({ verb: allowed(verb), ...request }, deadline)).text;
	const change: Access['change'] = async (how, { apiVersion, kind, ...metadata }, body, manager) => {
		const { changeObject } = await import('./client-node.ts');
		const fieldManager = manager ?? (how === 'create' ? restoringManager : 'quorum');
		// An API server returns the changed object.
		return parseExactJson(
			await changeObject({ how, target: { apiVersion, kind, metadata }, body, fieldManager }, send),
		) as KubeObject;
	};
	return { live: new LiveObjects(cluster.client, deadline), send, change };
}

/** The library replaces and deletes no object. */
function allowed(verb: ObjectRequest['verb']): 'GET' | 'PATCH' | 'POST' {
	if (verb !== 'GET' && verb !== 'PATCH' && verb !== 'POST') {
		throw new Error(`${verb} is not expected.`);
	}
	return verb;
}
