import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { readText } from '../../../base/node/read-file.ts';
import { writeOwnFile } from '../../../base/node/write-file.ts';
import type { HostSecrets, SshHost } from '../../../net/ssh/ssh-host.ts';
import type { Executor, StepRun } from '../../executor.ts';
import { patchOfConfig, type ConfigAction } from '../../rollout/config-step.ts';
import { digestOf, toRealText } from '../changes/hosts/new-texts.ts';
import { openRoute } from './api-route.ts';
import { confirmAccess } from './executor.ts';
import { changingManager, findWrite, sendWrite } from './object-write.ts';
import { fileOfConfig, keptConfigPath, readConfigMap } from '../rollout/config-maps.ts';

/** Updates kubeadm's ConfigMaps, and puts them back from a private file in `folder`. Only the plan runner may use it. */
export function configExecutor(
	hosts: readonly SshHost[],
	secrets: Readonly<Record<string, HostSecrets>>,
	folder: string,
): Pick<Executor<ConfigAction, never>, 'act'> {
	const logins = hosts.map(ssh => ({ ssh, secrets: secrets[ssh.name] }));
	const act = async (action: ConfigAction, { deadline }: StepRun): Promise<string | undefined> => {
		const cluster = await openRoute(action.route, logins, deadline);
		try {
			const access = await confirmAccess(cluster, action.route.clusterId, deadline);
			const { text: present } = await readConfigMap(action, access.live);
			const next = await findNextText(action, present, keptConfigPath(folder, action.salt));
			if (next === undefined) {
				return t('The object is already in this state.');
			}
			const patch = patchOfConfig(action, present, next);
			await sendWrite(
				() => findWrite(patch, false, access.live),
				({ body }) => access.change('json-patch', patch.object, body, changingManager),
			);
			return undefined;
		} finally {
			cluster.close();
		}
	};
	return { act };
}

/** Undefined if the ConfigMap has it already. Keeps the text that it replaces. */
async function findNextText(action: ConfigAction, present: string, keptPath: string): Promise<string | undefined> {
	const { name, salt, before, after, text, isUndo } = action;
	const [from, to] = isUndo ? [after, before] : [before, after];
	const digest = digestOf(salt, present);
	if (digest === to) {
		return undefined;
	}
	if (digest !== from) {
		throw new ExpectedError(t('{0} was changed meanwhile, so Quorum has left it as it is.', `ConfigMap ${name}`));
	}
	if (!isUndo) {
		await writeOwnFile(keptPath, present);
		return toRealText(fileOfConfig(name), text, present, { salt, after });
	}
	const kept = await readText(keptPath);
	if (digestOf(salt, kept) !== before) {
		throw new ExpectedError(t('{0} no longer has the old text of the ConfigMap {1}.', keptPath, name));
	}
	return kept;
}
