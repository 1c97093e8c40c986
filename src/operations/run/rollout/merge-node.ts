import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { sections } from '../../../config/kubeadm/static-pods.ts';
import { ofOneStart } from '../../../config/upgrade/lost-settings.ts';
import { componentIn } from '../../../host/analysis/machine.ts';
import type { NodeInCluster } from '../../../host/changes/kubeadm-settings.ts';
import { hostFileName } from '../../../model/host.ts';
import type { TextChange } from '../../changes/request.ts';
import { planCertificate } from '../../rollout/certificate.ts';
import { listLeftOut, mergeSettings } from '../../rollout/merge-settings.ts';
import type { Rendered } from '../../rollout/setting-change.ts';
import { listNamedFiles } from '../../rollout/named-files.ts';
import type { MergedFile } from '../../rollout/notes.ts';
import { allowChanges, isOfNode } from '../../rollout/refusals.ts';
import { isControlPlane } from '../../rollout/rollout-nodes.ts';
import { isFlag, isSame, readSettings, valueOfFlag, type Settings } from '../../rollout/settings.ts';
import { writeSettings } from '../../rollout/write-settings.ts';
import type { HostChange } from '../changes/hosts/plan-host-work.ts';
import { readRealFile } from '../changes/node-file.ts';
import type { NodeLogin } from '../changes/node-login.ts';
import type { ClusterTexts, Compared } from './compare-configurations.ts';
import { planCopies, type Beside } from './copy-files.ts';
import { Kubeadm } from './render.ts';

/** What a rollout does on one node. */
export interface MergedNode {
	readonly host: string;
	/** One after the other. Each restarts one component at most, so that no two starts disturb each other. */
	readonly stages: readonly (readonly HostChange[])[];
	readonly files: readonly MergedFile[];
	readonly notes: readonly string[];
	/** The node still lacks a setting of the file afterward. */
	readonly isIncomplete: boolean;
}

interface Merged {
	readonly file: MergedFile;
	/** Empty if the component stays as it is. */
	readonly changes: readonly TextChange[];
}

/** Reads the real files of a node, and applies the difference between the configurations in memory. Throws `ExpectedError`. */
export async function mergeNode(
	login: NodeLogin,
	node: NodeInCluster,
	{ cluster, kubelet }: Compared,
	beside: Beside,
): Promise<MergedNode> {
	const ofControlPlane = isControlPlane(node.machine) ? cluster : undefined;
	const merged = [
		...(ofControlPlane ? await mergeManifests(login, ofControlPlane, beside) : []),
		...(kubelet ? [await mergeKubelet(login, kubelet)] : []),
	];
	const certificate =
		ofControlPlane &&
		planCertificate(node, readSettings(ofControlPlane.old, ''), readSettings(ofControlPlane.wanted, ''));
	const stages = merged.flatMap(({ file, changes }): (readonly HostChange[])[] => {
		if (file.component !== 'kube-apiserver' || !certificate?.change) {
			return [changes];
		}
		// One restart serves both.
		return [[changes.length > 0 ? { ...certificate.change, components: [] } : certificate.change], changes];
	});
	return {
		host: login.machine.name,
		stages: stages.filter(changes => changes.length > 0),
		files: merged.map(({ file }) => file),
		notes: certificate?.notes ?? [],
		isIncomplete: certificate?.isSkipped === true || merged.some(({ file }) => file.skipped.length > 0),
	};
}

async function mergeManifests(login: NodeLogin, cluster: ClusterTexts, beside: Beside): Promise<Merged[]> {
	const kubeadm = new Kubeadm(login);
	const old = await kubeadm.writeManifests(cluster.old, '');
	const wanted = await kubeadm.writeManifests(cluster.wanted, beside.name);
	const plain = await kubeadm.writeManifests(cluster.plain, '');
	const merged: Merged[] = [];
	for (const component of Object.keys(sections).filter(name => wanted.has(name))) {
		const read = (manifests: typeof old): Settings => readSettings(manifests.get(component) ?? '', component);
		const rendered = { old: read(old), wanted: read(wanted), plain: read(plain) };
		const path = findManifest(login, component);
		const { file, changes, result } = await mergeFile(login, component, path, rendered);
		const copies = await planCopies(login, component, listNamedFiles(component, rendered.wanted, result), beside);
		// The files come first, because the kubelet starts the pod as soon as its manifest changes.
		merged.push({ file, changes: [...copies, ...changes] });
	}
	return merged;
}

function findManifest({ machine: { name, state } }: NodeLogin, component: string): string {
	const [path, copy] = componentIn(state, component)?.manifests ?? [];
	if (path === undefined || copy !== undefined) {
		throw new ExpectedError(
			t('{0} needs exactly one manifest of {1}. Diagnose the node, and fix that first.', name, component),
		);
	}
	return path;
}

function mergeKubelet(login: NodeLogin, rendered: Rendered): Promise<Merged> {
	const { name, state } = login.machine;
	const kubelet = componentIn(state, 'kubelet');
	const path = (kubelet?.process ?? kubelet)?.flags['config'];
	if (path === undefined) {
		throw new ExpectedError(t('The kubelet on {0} has no configuration file.', name));
	}
	return mergeFile(login, 'kubelet', path, rendered);
}

async function mergeFile(
	{ machine, shell }: NodeLogin,
	component: string,
	path: string,
	rendered: Rendered,
): Promise<Merged & { readonly result: Settings }> {
	const { name: host } = machine;
	const name = hostFileName(machine, path);
	const { text: original } = await readRealFile(shell, host, path);
	const real = readSettings(original, component);
	if (!real.has(component === 'kubelet' ? 'kind' : 'command')) {
		throw new ExpectedError(
			t('{0} is not a valid file of {1}. Diagnose the node, and fix that first.', name, component),
		);
	}
	const { changes, skipped } = allowChanges(mergeSettings(real, rendered), real, { component, host });
	const text = writeSettings({ name, component, text: original }, changes, rendered.wanted);
	const result = readSettings(text, component);
	const handFlags = findOwnFlags(component, result, rendered.wanted, skipped);
	const leftOut = listLeftOut(changes, rendered, component);
	return {
		file: { machine, component, path, changes, skipped, leftOut, handFlags },
		changes: changes.length > 0 ? [{ kind: 'write-file', host, path, original, text }] : [],
		result,
	};
}

function findOwnFlags(
	component: string,
	real: Settings,
	wanted: Settings,
	skipped: readonly string[],
): MergedFile['handFlags'] {
	return [...real.values()]
		.filter(({ key }) => isFlag(key) && !isOfNode(component, key) && !skipped.includes(key))
		.filter(setting => !isSame(setting, wanted.get(setting.key)) && !ofOneStart.test(setting.key.slice(2)))
		.map(setting => ({ name: setting.key.slice(2), value: valueOfFlag(setting) }));
}
