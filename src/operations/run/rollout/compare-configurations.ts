import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { isObject } from '../../../base/shapes.ts';
import { isVersionLabel } from '../../../config/kubeadm/changed-fields.ts';
import { yamlObjectOf } from '../../../host/etcd-setup.ts';
import type { Configuration, KubeadmFile } from '../../rollout/kubeadm-file.ts';
import { mergeSettings } from '../../rollout/merge-settings.ts';
import type { Rendered } from '../../rollout/setting-change.ts';
import { refuseFixedFields } from '../../rollout/refusals.ts';
import { readSettings, type Settings } from '../../rollout/settings.ts';
import { writeSettings } from '../../rollout/write-settings.ts';
import type { Kubeadm } from './render.ts';

/** The ClusterConfigurations for `Rendered`, as kubeadm prints them. */
export type ClusterTexts = Readonly<Record<keyof Rendered, string>>;

/** Each part is missing if the file does not have its document. */
export interface Compared {
	readonly cluster?: ClusterTexts;
	readonly kubelet?: Rendered;
	/** What the ConfigMaps are to have. */
	readonly next: Configuration;
}

/** Lets kubeadm fill in the defaults of both sides, so that only real differences remain. Throws `ExpectedError`. */
export async function compareConfigurations(
	present: Configuration,
	file: KubeadmFile,
	name: string,
	kubeadm: Kubeadm,
): Promise<Compared> {
	const old = await kubeadm.normalize(present.cluster, '');
	const wanted = file.cluster === undefined ? old : await kubeadm.normalize(withVersion(file.cluster, old, name), name);
	refuseFixedFields(old, wanted);
	const kubelet =
		file.kubelet === undefined ? undefined : await renderKubelet(old, present, file.kubelet, name, kubeadm);
	return {
		...(file.cluster !== undefined && { cluster: { old, wanted, plain: withoutExtras(wanted) } }),
		...(kubelet && { kubelet }),
		next: {
			cluster: wanted === old ? present.cluster : wanted,
			kubelet: kubelet ? updateKubeletConfig(present.kubelet, kubelet) : present.kubelet,
		},
	};
}

/** Without a version, or with a label such as `stable`, kubeadm would ask the internet for the newest one. */
function withVersion(cluster: string, old: string, name: string): string {
	const key = 'kubernetesVersion';
	const own = readSettings(cluster, '').get(key)?.value;
	if (own !== undefined && !isVersionLabel(String(own))) {
		return cluster;
	}
	const settings = readSettings(old, '');
	const change = { key, to: settings.get(key), reason: 'changed' } as const;
	return writeSettings({ name, component: '', text: cluster }, [change], settings);
}

function withoutExtras(cluster: string): string {
	return JSON.stringify(yamlObjectOf(cluster), (key, value: unknown) =>
		/^extra(?:Args|Envs|Volumes)$/.test(key) ? undefined : value,
	);
}

/** kubeadm fills these in for the machine on which it runs, and they need not fit the other nodes. */
const ofMachine = ['resolvConf', 'containerRuntimeEndpoint'];

async function renderKubelet(
	cluster: string,
	present: Configuration,
	wanted: string,
	name: string,
	kubeadm: Kubeadm,
): Promise<Rendered> {
	const render = async (text: string, source: string): Promise<Settings> => {
		const written = readSettings(await kubeadm.writeKubeletFile(cluster, text, source), 'kubelet');
		return new Map([
			...[...written].filter(([key]) => !ofMachine.includes(key)),
			...[...readSettings(text, 'kubelet')].filter(([key]) => ofMachine.includes(key)),
		]);
	};
	const document = yamlObjectOf(present.kubelet);
	if (!isObject(document)) {
		throw new ExpectedError(t('The ConfigMap {0} has no valid {1}.', 'kubelet-config', 'KubeletConfiguration'));
	}
	const empty = JSON.stringify({ apiVersion: document['apiVersion'], kind: document['kind'] });
	return { old: await render(present.kubelet, ''), wanted: await render(wanted, name), plain: await render(empty, '') };
}

function updateKubeletConfig(text: string, rendered: Rendered): string {
	const changes = mergeSettings(rendered.old, rendered);
	const present = readSettings(text, 'kubelet');
	const needed = changes.filter(({ key, to }) => to !== undefined || present.has(key));
	return writeSettings({ name: 'kubelet-config', component: 'kubelet', text }, needed, rendered.wanted);
}
