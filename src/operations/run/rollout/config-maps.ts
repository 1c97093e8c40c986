import { randomBytes } from 'node:crypto';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { stateFolder } from '../../../base/node/state-folder.ts';
import { hideSecrets } from '../../../host/mask/placeholders.ts';
import { onObject } from '../../../kubernetes/steps/object-steps.ts';
import { objectLabel, textOf } from '../../../model/kubernetes.ts';
import { printCalls } from '../../changes/object-plan.ts';
import type { ApiRoute } from '../../changes/object-step.ts';
import type { ChangeContext, PreparedChanges } from '../../changes/request.ts';
import { callMs } from '../../maintenance/parts.ts';
import type { FileDiff, Step } from '../../plan.ts';
import { kubeadmConfigMaps, patchOfConfig, referenceOfConfig, type ConfigAction } from '../../rollout/config-step.ts';
import type { Configuration } from '../../rollout/kubeadm-file.ts';
import { digestOf, toNewText } from '../changes/hosts/new-texts.ts';
import { withLiveObjects } from '../changes/prepare-objects.ts';
import { describeKeptFile } from '../kept-file-note.ts';
import type { LiveObjects } from '../kubernetes/live-objects.ts';
import { tryChange } from '../kubernetes/object-write.ts';
import { planFile } from '../plan-file.ts';

/** One of kubeadm's ConfigMaps, with its real text. */
export interface StoredConfig extends Pick<ConfigAction, 'name' | 'key' | 'uid'> {
	readonly text: string;
}

export type StoredConfigs = Readonly<Record<keyof Configuration, StoredConfig>>;

/** Throws `ExpectedError` if it is missing. */
export async function readConfigMap(
	{ name, key }: Pick<ConfigAction, 'name' | 'key'>,
	live: LiveObjects,
): Promise<StoredConfig> {
	const object = await live.read(referenceOfConfig(name));
	const text = textOf(object, 'data', key);
	if (!object || text === undefined) {
		throw new ExpectedError(t('The cluster has no ConfigMap {0} with the key {1}, which kubeadm creates.', name, key));
	}
	return { name, key, uid: object.metadata.uid, text };
}

export function readConfigMaps(context: ChangeContext): Promise<StoredConfigs> {
	return withLiveObjects(context, async live => ({
		cluster: await readConfigMap(kubeadmConfigMaps.cluster, live),
		kubelet: await readConfigMap(kubeadmConfigMaps.kubelet, live),
	}));
}

/** Tries the updates in a dry run, so that a missing permission shows before a node changes. Undefined if there are none. */
export async function prepareConfigMaps(
	stored: StoredConfigs,
	next: Configuration,
	context: ChangeContext,
	hasInstaller: boolean,
): Promise<PreparedChanges | undefined> {
	const updates = (['cluster', 'kubelet'] as const)
		.map(part => ({ config: stored[part], text: next[part] }))
		.filter(({ config, text }) => config.text !== text);
	if (updates.length === 0) {
		return undefined;
	}
	return withLiveObjects(context, async (live, route, hosts) => {
		for (const { config, text } of updates) {
			await tryChange(patchOfConfig(config, config.text, text), live);
		}
		const planned = updates.map(({ config, text }) => planUpdate(config, text, route, hasInstaller));
		return {
			trials: [{ steps: planned.map(({ step }) => step), keep: [] }],
			hosts,
			diffs: planned.map(({ diff }) => diff),
			notes: planned.map(({ salt }) => describeKeptFile(keptConfigPath(stateFolder(), salt))),
		};
	});
}

/** The text that a rollout replaces in a ConfigMap. */
export function keptConfigPath(folder: string, salt: string): string {
	return planFile(folder, 'old-configs', salt, 'yaml');
}

/** What the placeholders of its secrets are made from. */
export function fileOfConfig(name: string): { readonly host: string; readonly path: string } {
	return { host: 'kube-system', path: `${name}.yaml` };
}

function planUpdate(
	{ text: before, ...config }: StoredConfig,
	after: string,
	route: ApiRoute,
	hasInstaller: boolean,
): { readonly step: Step; readonly diff: FileDiff; readonly salt: string } {
	const { name } = config;
	const file = fileOfConfig(name);
	const salt = randomBytes(16).toString('hex');
	const { text } = toNewText(file.host, salt, { path: file.path, target: file.path, before, after });
	const digests = { salt, before: digestOf(salt, before), after: digestOf(salt, after) };
	const action: ConfigAction = { kind: 'config', route, ...config, ...digests, text };
	const command = printCalls([onObject('edit', referenceOfConfig(name))], route);
	const step: Step = {
		id: `update-${name}`,
		title: hasInstaller
			? t('Update the ConfigMap {0}', name)
			: t('Update the ConfigMap {0}, so that upgrades and new nodes keep the change', name),
		action,
		command,
		putBack: {
			title: t('Put back the ConfigMap {0}', name),
			action: { ...action, isUndo: true },
			command,
			timeoutMs: callMs,
		},
		canRepeat: true,
		timeoutMs: callMs,
	};
	return {
		step,
		salt,
		diff: { name: objectLabel(referenceOfConfig(name)), before: hideSecrets(file, before), after: text },
	};
}
