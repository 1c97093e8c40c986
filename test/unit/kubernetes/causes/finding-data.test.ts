import assert from 'node:assert/strict';
import { allCauses } from '../../../../src/app/checks-for.ts';
import { locatorOf } from '../../../../src/config/parse/locate-in-object.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose, findingsOf } from '../../../../src/engine/diagnose.ts';
import { aboutNode } from '../../../../src/kubernetes/analysis/node-symptoms.ts';
import { clusterChecks } from '../../../../src/kubernetes/checks/index.ts';
import { findingKey, type Finding } from '../../../../src/model/finding.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import { seenObjectText } from '../../../../src/vscode/documents/seen-object.ts';
import { stagedFacts, type Staging } from '../../../scenes/scene.ts';
import { now } from '../../../support/facts.ts';
import { kubeObjectOf } from '../../../support/kubernetes-facts.ts';
import { crashing, nodeOf, podOf } from '../../../support/kubernetes-objects.ts';

function diagnoseObjects(given: Staging) {
	const about = { name: '', takenAt: now, causes: allCauses };
	return diagnose(clusterChecks, { facts: stagedFacts(given), gaps: {} }, defaultSettings, about);
}

/** The data of the findings of a check that each cause with this ID explains. */
function listExplained(given: Staging, id: string, check: Finding['check']) {
	const report = diagnoseObjects(given);
	const findings = findingsOf(report).filter(each => each.check === check);
	return (report.causes ?? [])
		.filter(({ cause }) => cause === id)
		.map(({ explains }) => findings.filter(each => explains.includes(findingKey(each))).map(({ data }) => data));
}

describe('A cause and a name that begins like another', () => {
	it('leaves the finding about another missing Secret', () => {
		const envFrom = ['db', 'db-admin'].map(name => ({ secretRef: { name } }));
		const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'main', envFrom }] } };
		const web = kubeObjectOf(
			'apps/v1',
			'Deployment',
			{ namespace: 'default', name: 'web' },
			{ spec: { replicas: 1, template }, status: {} },
		);
		const pod = podOf('web-abc-x', {
			phase: 'Pending',
			states: { Ready: 'False' },
			meta: {
				labels: { app: 'web', 'pod-template-hash': 'abc' },
				ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-abc', uid: 'r', controller: true }],
			},
			running: {
				ready: false,
				state: { waiting: { reason: 'CreateContainerConfigError', message: 'secret "db" not found' } },
			},
		});
		const given = { nodes: [nodeOf('w-1')], deployments: [web], pods: [pod] };
		assert.deepEqual(listExplained(given, 'kubernetes/object-missing', 'kubernetes/reference-missing'), [
			[{ kind: 'Secret', name: 'db' }],
		]);
	});

	it('explains each missing StorageClass by its own cause', () => {
		const persistentVolumeClaims = ['fast', 'fast-ssd'].map(name =>
			kubeObjectOf(
				'v1',
				'PersistentVolumeClaim',
				{ namespace: 'default', name },
				{ spec: { storageClassName: name }, status: { phase: 'Pending' } },
			),
		);
		assert.deepEqual(
			listExplained({ persistentVolumeClaims }, 'kubernetes/storage-fails', 'kubernetes/storage-class-missing'),
			[[{ storageClass: 'fast' }], [{ storageClass: 'fast-ssd' }]],
		);
	});
});

describe('A finding about a member', () => {
	const subject = { kind: 'member', name: 'cp1', endpoint: 'https://10.0.0.1:2379' };
	const finding = { subject, message: 'cp3', data: { peer: 'cp2' } } as unknown as Finding;

	it('is about its node, its address and its peer, and not about a word of its message', () => {
		const nodes = ['cp1', '10.0.0.1', 'cp2', 'cp3'].filter(node => aboutNode(finding, node));
		assert.deepEqual(nodes, ['cp1', '10.0.0.1', 'cp2']);
	});
});

describe('The line of a finding in its object', () => {
	/** The marked line and the one before it. */
	function markIn(object: KubeObject, given: Staging, check: Finding['check']): string {
		const finding = findingsOf(diagnoseObjects(given)).find(each => each.check === check) ?? assert.fail(check);
		const text = seenObjectText(object, '');
		const { line } = locatorOf(text)(finding);
		return text
			.split('\n')
			.slice(line - 2, line)
			.map(each => each.trim())
			.join(' | ');
	}

	it('is that of its condition, also if the message quotes another', () => {
		const node = nodeOf('w-1', { states: { Ready: 'True', DiskPressure: ['True', 'Full', 'Ready to evict'] } });
		assert.match(markIn(node, { nodes: [node] }, 'kubernetes/node-under-pressure'), /type: DiskPressure \| status/);
	});

	it('is that of the state of its container', () => {
		const pod = podOf('web', { running: crashing() });
		assert.match(markIn(pod, { pods: [pod] }, 'kubernetes/container-waiting'), /\| reason: CrashLoopBackOff$/);
	});
});
