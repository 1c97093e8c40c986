import { rootOf } from '../../src/config/analysis/config-tree.ts';
import { parseFile } from '../../src/config/parse/index.ts';
import { readKubeletFields } from '../../src/config/upgrade/kubelet-settings.ts';
import { keptFolder, readDrill } from '../drills/store.ts';

export const kubeletFileOf = (facts, node: string) =>
	facts.hosts.find(({ name }) => name === node).state.files.find(({ use }) => use === 'kubelet-config');

export const podOf = (facts, component: string) =>
	facts.pods.objects.find(({ metadata }) => metadata.name === `${component}-cp-1`);

export const containerOf = (facts, component: string) => podOf(facts, component).spec.containers[0];

const readAccess = (access: string) =>
	JSON.parse(readDrill(keptFolder, 'kubeadm-4-004').evidence[access].recording).facts;

/** The recording lacks the ConfigMap kubelet-config. This is the file that kubeadm wrote from it, without a patched field. */
export const readKubeletText = (): string =>
	kubeletFileOf(readAccess('ssh'), 'worker-1').text.replace(/^containerLogMaxSize.*\n/m, '');

/** The recorded facts of a healthy kubeadm 1.34.3 with cp-1 and worker-1, which have patches. A test that edits them makes them a model. */
export function readKubeadmCluster(access: 'kubeconfig' | 'ssh') {
	const facts = readAccess(access);
	const [document] = parseFile({ path: 'kubelet.yaml', text: readKubeletText() }).configs;
	facts.kubeadmConfig.config.kubeletFields = readKubeletFields(rootOf(document));
	return facts;
}
