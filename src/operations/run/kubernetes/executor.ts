import { ExpectedError, messageOf } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { readKubernetesClusterId } from '../../../kubernetes/client/cluster-id.ts';
import { openCluster, signInMs, type ClusterChoice } from '../../../kubernetes/client/open-cluster.ts';
import type { Executor, StepRun } from '../../executor.ts';
import type { KubernetesAction, KubernetesCondition } from '../../kubernetes-step.ts';
import type { ObjectRequest } from './client-node.ts';

/** Applies objects to exactly one cluster. Only the plan runner may use it. */
export function kubernetesExecutor(
	choice: ClusterChoice,
	clusterId: string,
): Executor<KubernetesAction, KubernetesCondition> {
	const apply = async (
		{ object }: KubernetesAction | KubernetesCondition,
		isDryRun: boolean,
		{ deadline, timeoutMs }: StepRun,
	) => {
		const cluster = await openCluster(choice, { env: process.env, timeoutMs: signInMs, requestMs: timeoutMs });
		try {
			const id = await readKubernetesClusterId(cluster, deadline);
			if (id !== clusterId) {
				throw new ExpectedError(t('{0} belongs to cluster {1}, not {2}.', cluster.client.server.href, id, clusterId));
			}
			const { applyObject } = await import('./client-node.ts');
			await applyObject(object, isDryRun, async ({ verb, ...request }) => {
				const { text } = await cluster.client.text({ verb: allowed(verb), ...request }, deadline);
				return text;
			});
		} finally {
			cluster.close();
		}
	};
	return {
		act: async (action, run) => {
			await apply(action, false, run);
			return undefined;
		},
		ask: async (condition, run) => {
			try {
				await apply(condition, true, run);
				return { holds: true, reported: t('The API server accepts the object.') };
			} catch (error) {
				if (error instanceof ExpectedError) {
					return { holds: false, reported: messageOf(error) };
				}
				throw error;
			}
		},
	};
}

/** The library reads how a kind is served, and applies the object. Both can be repeated. */
function allowed(verb: ObjectRequest['verb']): 'GET' | 'PATCH' {
	if (verb !== 'GET' && verb !== 'PATCH') {
		throw new Error(`${verb} is not expected.`);
	}
	return verb;
}
