import assert from 'node:assert/strict';
import { stringify } from 'yaml';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import { judgeRecorded } from '../../../support/judged-drills.ts';
import { check } from '../../../support/upgrade-report.ts';
import { clusterOfVersion } from '../../config/kubeadm/files.ts';

const name = 'kube-scheduler';
const own = {
	env: [{ name: 'GOGC', value: '50' }],
	resources: { requests: { cpu: '500m', memory: '1Gi' }, limits: { memory: '1Gi' } },
	livenessProbe: { failureThreshold: 20, timeoutSeconds: 30 },
};
const patch = (cpu: number) => ({
	'overrides/kube-scheduler+strategic.yaml': stringify({
		spec: { containers: [{ name, ...own, resources: { requests: { cpu }, limits: { memory: '1024Mi' } } }] },
	}),
});
const listUndone = ({ items }) => items.filter(({ stage }) => stage === 'undone');
const fieldsIn = items => items.flatMap(({ message }) => /GOGC|(?:resources|\w+Probe)\.[\w.]+/.exec(message) ?? []);

function checkCluster(edit: (pod: KubeObject) => void, texts: Record<string, string> = {}) {
	const { report, facts } = judgeRecorded('kubeadm-4-004/kubeconfig', changed => {
		const data = { ClusterConfiguration: clusterOfVersion('v1.34.3') };
		const metadata = { name: 'kubeadm-config', namespace: 'kube-system', uid: '' };
		changed.configMaps = { ...changed.pods, objects: [{ apiVersion: 'v1', kind: 'ConfigMap', metadata, data }] };
		changed.pods.objects.filter(pod => pod.metadata.name.startsWith(name)).forEach(edit);
	});
	return listUndone(check('1.35', texts, { report, collected: { facts, gaps: {} } }));
}

describe('what an upgrade undoes in a container', () => {
	it('is not what a patch of the kubeadm file sets', () => {
		const init = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\npatches: {directory: /overrides}\n';
		const container = { name, image: `registry.k8s.io/${name}:v1.34.3`, command: [name], ...own };
		const files = {
			'k.yaml': `${init}---\n${clusterOfVersion('v1.34.3')}`,
			[`manifests/${name}.yaml`]: stringify({
				apiVersion: 'v1',
				kind: 'Pod',
				metadata: { name, labels: { component: name, tier: 'control-plane' } },
				spec: { containers: [container] },
			}),
		};
		const find = (patches: object) => fieldsIn(listUndone(check('1.35', { ...files, ...patches })));
		assert.equal(find({}).length, 6);
		assert.deepEqual([find(patch(0.5)), find(patch(2))], [[], ['resources.requests.cpu']]);
	});

	it('needs only --patches in a cluster, if a patch of the user sets it', () => {
		const edit = pod => Object.assign(pod.spec.containers[0], own);
		const find = (patches: Record<string, string>) =>
			fieldsIn(checkCluster(edit, patches).filter(({ remedy }) => !remedy.startsWith('Give --patches')));
		assert.equal(find({}).length, 6);
		assert.deepEqual([find(patch(0.5)), find(patch(2))], [[], ['resources.requests.cpu']]);
	});

	it('includes the flags of a pod that is not ready, without a fix that would keep its fault', () => {
		const edit = pod => {
			pod.spec.containers[0].command.push('--profiling=false', '--v=2');
			pod.status.conditions.find(({ type }) => type === 'Ready').status = 'False';
		};
		const found = checkCluster(edit, { 'k.yaml': clusterOfVersion('v1.34.3') }).filter(each =>
			each.message.includes(name),
		);
		assert.deepEqual(
			found.map(({ message, fix }) => [/--\w+/.exec(message)?.[0], fix]),
			[
				['--profiling', undefined],
				['--v', undefined],
			],
		);
	});
});
