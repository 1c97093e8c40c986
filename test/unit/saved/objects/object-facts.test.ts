import assert from 'node:assert/strict';
import { findingsOf } from '../../../../src/engine/report.ts';
import { covers, type Json, type KubeObject } from '../../../../src/model/kubernetes.ts';
import type { Saved, SavedObject } from '../../../../src/saved/saved.ts';
import { collectSaved, judge, origin } from './judge.ts';

const created = '2026-01-01T00:00:00Z';
const collectedAt = Date.parse('2026-01-01T01:00:00Z');

function saved(type: string, path: string, fields: Record<string, Json> = {}, detail: SavedObject['detail'] = 'whole') {
	const [apiVersion = '', kind = ''] = type.split(' ');
	const [name = '', namespace] = path.split('/').reverse();
	const uid = detail === 'whole' ? `u-${name}` : '';
	const metadata = {
		name,
		...(namespace && { namespace }),
		uid,
		creationTimestamp: created,
		...Object(fields['metadata']),
	};
	const object: KubeObject = { ...fields, apiVersion, kind, metadata };
	return { object, origin, detail };
}

const all = (kind: string, namespace?: string, group = '') => ({ group, kind, namespace });
const checksIn = (...parts: Partial<Saved>[]): string[] =>
	findingsOf(judge(collectSaved({ collectedAt }, ...parts))).map(({ check }) => check);

describe('Facts from saved objects', () => {
	it('keep the copy with the most detail, and of those the newest', () => {
		const copy = (phase: string, resourceVersion: string, detail?: 'row') =>
			saved('v1 Pod', 'shop/web', { metadata: { resourceVersion }, status: { phase } }, detail);
		const { pods } = collectSaved({
			objects: [copy('Running', '10'), copy('Pending', '9'), copy('Failed', '11', 'row')],
		}).facts;
		assert.deepEqual(
			pods?.objects.map(pod => pod['status']),
			[{ phase: 'Running' }],
		);
	});

	it('link rows to their owners and events to described objects', () => {
		const involvedObject = { kind: 'Pod', namespace: 'shop', name: 'web-5d8f7-bcdfg', uid: '1-2' };
		const objects = [
			saved('apps/v1 ReplicaSet', 'shop/web-5d8f7'),
			saved('v1 Pod', 'shop/web-5d8f7-bcdfg', {}, 'row'),
			saved('v1 Event', 'shop/e', { involvedObject }),
		];
		const { pods, kubeEvents } = collectSaved({ objects }).facts;
		const { uid, ownerReferences } = pods?.objects[0]?.metadata ?? {};
		assert.equal(ownerReferences?.[0]?.uid, 'u-web-5d8f7');
		assert.deepEqual(kubeEvents?.objects[0]?.['involvedObject'], { ...involvedObject, uid });
	});

	it('have no data of Secrets and no values of variables', () => {
		const objects = [
			saved('v1 Secret', 'shop/db', { data: { a: 'hunter2' } }),
			saved('v1 ConfigMap', 'shop/db', { data: { a: 'hunter2' } }),
			saved('v1 Pod', 'shop/web', { spec: { containers: [{ env: [{ name: 'A', value: 'hunter2' }] }] } }),
		];
		assert.doesNotMatch(JSON.stringify(collectSaved({ objects })), /hunter2/);
	});

	it('cover only what was listed', () => {
		const { facts, gaps } = collectSaved({ objects: [saved('v1 Pod', 'shop/web')], listings: [all('Pod', 'shop')] });
		assert.deepEqual(
			[covers(facts.pods, 'shop'), covers(facts.pods, 'bank'), covers(facts.pods)],
			[true, false, false],
		);
		assert.deepEqual([facts.nodes, gaps.nodes], [undefined, 'nodes were not saved.']);
	});

	it('report the Service of a webhook as missing only if its namespace was saved', () => {
		const webhooks = [{ name: 'a.example', clientConfig: { service: { namespace: 'policy', name: 'hook' } } }];
		const objects = [saved('admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration', 'a', { webhooks })];
		assert.deepEqual(checksIn({ objects, listings: [all('Service', 'shop')] }), []);
		assert.deepEqual(checksIn({ objects, listings: [all('Service', 'policy')] }), [
			'kubernetes/webhook-without-endpoints',
		]);
	});

	it('read Endpoints as EndpointSlices', () => {
		const objects = [saved('v1 Endpoints', 'shop/web', { subsets: [{ notReadyAddresses: [{ ip: '10.0.0.1' }] }] })];
		const { endpointSlices } = collectSaved({ objects, listings: [all('Endpoints', 'shop')] }).facts;
		assert.match(
			JSON.stringify(endpointSlices?.objects[0]?.['endpoints']),
			/"10.0.0.1"\],"conditions":\{"ready":false/,
		);
		assert.ok(covers(endpointSlices, 'shop'));
	});

	it('do not take a Lease that was saved early for stale', () => {
		const lease = (name: string, renewTime: string) =>
			saved('coordination.k8s.io/v1 Lease', `kube-system/${name}`, { spec: { renewTime } });
		const manager = lease('kube-controller-manager', '2026-01-01T00:55:00Z');
		assert.deepEqual(checksIn({ objects: [manager, lease('kube-scheduler', '2026-01-01T00:54:58Z')] }), []);
		assert.deepEqual(checksIn({ objects: [manager, lease('kube-scheduler', created)] }), ['kubernetes/leader-lost']);
	});

	it('do not compare masked values', () => {
		const conditions = [{ type: 'Ready', status: 'True' }];
		const run = (podCIDR: string) => {
			const objects = ['a', 'b'].map(name => saved('v1 Node', name, { spec: { podCIDR }, status: { conditions } }));
			return checksIn({ objects, listings: [all('Node'), all('Pod', 'kube-system')] });
		};
		assert.deepEqual([run('10.0.0.0/24'), run('***HIDDEN***/24')], [['kubernetes/pod-cidr-missing'], []]);
	});

	it('find the cause in nodes alone, although the fault is the newest thing in them', () => {
		const message = 'container runtime network not ready: cni plugin not initialized';
		const conditions = [{ type: 'Ready', status: 'False', message, lastTransitionTime: created }];
		const { causes } = judge(collectSaved({ objects: [saved('v1 Node', 'a', { status: { conditions } })] }));
		assert.deepEqual(
			causes?.map(({ because }) => because),
			['no network plugin is working on a'],
		);
	});

	it('name no reason for a node of which only the row says NotReady', () => {
		const node = saved('v1 Node', 'a', { status: { conditions: [{ type: 'Ready', status: 'False' }] } }, 'row');
		const report = judge(collectSaved({ objects: [node] }));
		assert.deepEqual(
			[report.causes?.filter(({ isFallback }) => !isFallback), findingsOf(report).map(({ message }) => message)],
			[[], ['Node/a is not ready.']],
		);
	});

	it('report elections only until a leader lasts', () => {
		const run = (firstTimestamp: string, lastTimestamp: string) => {
			const fields = { involvedObject: { kind: 'Lease', name: 'a' }, reason: 'LeaderElection', count: 6 };
			return checksIn({ objects: [saved('v1 Event', 'shop/e', { ...fields, firstTimestamp, lastTimestamp })] });
		};
		assert.deepEqual(run('2026-01-01T00:05:00Z', '2026-01-01T00:55:00Z'), ['kubernetes/leader-flaps']);
		assert.deepEqual(run('2026-01-01T00:05:00Z', '2026-01-01T00:25:00Z'), []);
	});
});
