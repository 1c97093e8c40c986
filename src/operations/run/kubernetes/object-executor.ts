import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { OpenCluster } from '../../../kubernetes/client/open-cluster.ts';
import type { HostSecrets, SshHost } from '../../../net/ssh/ssh-host.ts';
import type { ApiRoute, ObjectAction, ObjectCondition } from '../../changes/object-step.ts';
import type { Executor, Seen, StepRun } from '../../executor.ts';
import { openRoute } from './api-route.ts';
import { confirmAccess } from './executor.ts';
import { keptOpen } from './kept-open.ts';
import { readResult } from './object-result.ts';
import { changingManager, findWrite, sendWrite, tryChange } from './object-write.ts';

/** Makes the changes of objects that a diagnosis has proposed, and takes them back. Only the plan runner may use it. */
export function objectExecutor(
	hosts: readonly SshHost[],
	secrets: Readonly<Record<string, HostSecrets>>,
): Executor<ObjectAction, ObjectCondition> {
	const logins = hosts.map(ssh => ({ ssh, secrets: secrets[ssh.name] }));
	// All steps of a plan have the same route.
	const withCluster = keptOpen<OpenCluster>();
	const inCluster = <T>(route: ApiRoute, { deadline }: StepRun, work: (cluster: OpenCluster) => Promise<T>) =>
		withCluster(() => openRoute(route, logins, deadline), work);
	const act = ({ route, change, isUndo = false }: ObjectAction, run: StepRun) =>
		inCluster(route, run, async cluster => {
			const access = await confirmAccess(cluster, route.clusterId, run.deadline);
			const remove = async (body: string) =>
				cluster.client.text({ verb: 'DELETE', path: await access.live.locate(change.object), body }, run.deadline);
			const sent = await sendWrite<unknown>(
				() => findWrite(change, isUndo, access.live),
				({ how, body }) => (how === 'delete' ? remove(body) : access.change(how, change.object, body, changingManager)),
			);
			return sent ? undefined : t('The object is already in this state.');
		});
	const ask = ({ route, change, question }: ObjectCondition, run: StepRun) =>
		inCluster(route, run, async (cluster): Promise<Seen> => {
			if (question === 'working') {
				return readResult(change, cluster, run.deadline);
			}
			await tryChange(change, (await confirmAccess(cluster, route.clusterId, run.deadline)).live);
			return { holds: true, reported: t('The API server accepts the object.') };
		}).catch((error: unknown) => {
			if (error instanceof ExpectedError) {
				return { holds: false, reported: error.message };
			}
			throw error;
		});
	return { act, ask };
}
