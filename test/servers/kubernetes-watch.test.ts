import assert from 'node:assert/strict';
import { LiveCluster } from '../../src/app/browse/live-cluster.ts';
import { judgeAsked } from '../../src/app/judge.ts';
import { factsOfOpen } from '../../src/app/kubernetes/facts-of.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import type { Collected } from '../../src/engine/collect.ts';
import { findingsOf } from '../../src/engine/report.ts';
import { watchedNames } from '../../src/model/kubernetes-resources.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { pause } from '../support/odd-api-server.ts';
import { controlPlaneOf, grantOf } from '../support/quorum-kubernetes.ts';
import { VisibleCluster } from '../support/watched-api.ts';

const { signal } = new AbortController();
const host = { env: {}, timeoutMs: 10_000, keepsEvents: () => false, onMessage: () => {}, onChange: () => {} };
const isComplete = ({ facts, gaps }: Collected) => facts.apiServerHealth && Object.keys(gaps).length === 0;
const namespaceOf = (name: string) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
const hasNamespace = (name: string, { facts }: Collected) =>
	facts.namespaces?.objects.some(({ metadata }) => metadata.name === name);

// No controller runs, so the tests write the status that a kubelet or a controller would.
describe('The watched lists of a real API server', function () {
	this.timeout(240_000);
	let server: KubeApiServer;
	let visible: VisibleCluster;
	const open = (user: string) =>
		new VisibleCluster(new LiveCluster(user, { file: server.kubeconfig({ user }), context: user }, host));

	before(async () => {
		server = await startKubeApiServer({ users: ['reader'] });
		await server.createAll(controlPlaneOf('cp-1'));
		visible = open('admin');
		await visible.pollUntil(isComplete);
	});
	after(async () => {
		visible?.cluster.close();
		await server?.close();
	});

	async function untilChecks(only: readonly string[], failing: readonly string[]): Promise<void> {
		for (const deadline = Date.now() + 30_000; ; await visible.cluster.untilChange(AbortSignal.timeout(1000))) {
			const judging = { settings: defaultSettings, only };
			const { report } = await judgeAsked(await visible.poll(), [], { name: '' }, judging, Date.now(), signal);
			const found = [...new Set(findingsOf(report).map(({ check }) => check))].sort();
			const isKnown = report.verdicts.every(({ verdict }) => verdict.kind !== 'unknown');
			if (isKnown && found.join() === failing.join()) return;
			assert.ok(Date.now() < deadline, JSON.stringify(report.verdicts));
		}
	}

	it('show a node that dies and returns', async () => {
		const only = ['kubernetes/node-not-ready'];
		const statusOf = (status: string) => ({ conditions: [{ type: 'Ready', status, reason: 'Kubelet' }] });
		await server.create({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'worker' }, status: statusOf('True') });
		await untilChecks(only, []);
		await server.request('PATCH', '/api/v1/nodes/worker/status', { status: statusOf('Unknown') });
		await untilChecks(only, only);
		await server.request('PATCH', '/api/v1/nodes/worker/status', { status: statusOf('True') });
		await untilChecks(only, []);
	});

	it('show a Deployment that fails and is repaired', async () => {
		const only = ['kubernetes/configuration-missing', 'kubernetes/container-waiting'];
		const [metadata, labels] = [{ name: 'web', namespace: 'default' }, { app: 'web' }];
		const spec = { containers: [{ name: 'web', image: 'web', envFrom: [{ configMapRef: { name: 'web' } }] }] };
		const template = { metadata: { labels }, spec };
		const statusOf = (state: Record<string, Record<string, string> | undefined>) => ({
			containerStatuses: [{ name: 'web', image: 'web', imageID: '', ready: false, restartCount: 0, state }],
		});
		await server.createAll([
			{ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } },
			{
				apiVersion: 'v1',
				kind: 'Pod',
				metadata,
				spec,
				status: statusOf({ waiting: { reason: 'CreateContainerConfigError' } }),
			},
		]);
		await untilChecks(only, only);
		await server.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { setting: 'CANARY' } });
		await server.request('PATCH', '/api/v1/namespaces/default/pods/web/status', { status: statusOf({ running: {} }) });
		await untilChecks(only, []);
		assert.doesNotMatch(JSON.stringify(await visible.poll()), /CANARY/);
	});

	it('are those of a diagnosis after these changes', async () => {
		const names = watchedNames.filter(name => name !== 'leases' && name !== 'kubeEvents');
		const { facts } = await factsOfOpen(await visible.cluster.open(), names, { signal, bug: assert.ifError });
		const polled = await visible.poll();
		names.forEach(name => assert.deepEqual(polled.facts[name], facts[name], name));
	});

	it('end with the polls, and then bring what has changed meanwhile', async () => {
		// The API server does not watch this kind itself.
		const pattern = /^apiserver_longrunning_requests\{.*resource="horizontalpodautoscalers".*verb="WATCH".* (\d+)$/m;
		const untilWatches = async (count: number) => {
			while (Number(pattern.exec((await server.request('GET', '/metrics')).body)?.[1]) !== count) await pause(100);
		};
		await untilWatches(1);
		visible.hide();
		await untilWatches(0);
		await server.create(namespaceOf('hidden'));
		assert.ok(hasNamespace('hidden', await visible.pollUntil(isComplete)));
		await untilWatches(1);
	});

	it('leave the pods of the control plane to a user who may read only kube-system', async () => {
		const metadata = { name: 'reader', namespace: 'kube-system' };
		const rbac = 'rbac.authorization.k8s.io';
		await server.createAll([
			...grantOf('reader', [{ apiGroups: [''], resources: ['nodes'], verbs: ['list'] }]),
			{
				apiVersion: `${rbac}/v1`,
				kind: 'Role',
				metadata,
				rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['list'] }],
			},
			{
				apiVersion: `${rbac}/v1`,
				kind: 'RoleBinding',
				metadata,
				roleRef: { apiGroup: rbac, kind: 'Role', name: 'reader' },
				subjects: [{ kind: 'User', name: 'reader' }],
			},
		]);
		const reader = open('reader');
		try {
			const { facts, gaps } = await reader.pollUntil(polled => polled.facts.nodes && polled.refused?.pods);
			assert.deepEqual(
				facts.pods?.objects.map(each => each.metadata.name),
				['etcd-cp-1', 'kube-apiserver-cp-1'],
			);
			assert.match(gaps.pods ?? '', /list pods in all namespaces/);
		} finally {
			reader.cluster.close();
		}
	});

	it('are missing while the API server is down, and are read again if their history was compacted', async () => {
		const { etcd } = server;
		await server.stop();
		const down = await visible.pollUntil(({ facts }) => facts.apiServerHealth?.silence);
		assert.deepEqual([down.facts.nodes, down.gaps.nodes], [undefined, 'The API server is not responding.']);
		// Deletes an object and compacts the history, as after an hour of downtime.
		await etcd.etcdctl(['del', '/registry/namespaces/hidden']);
		for (let round = 0; round < 5; round++) await etcd.etcdctl(['put', `/quorum-test/${round}`, 'x']);
		await etcd.etcdctl(['compact', await etcd.revision()]);
		await server.start();
		await server.create(namespaceOf('later'));
		const back = await visible.pollUntil(polled => isComplete(polled) && hasNamespace('later', polled), 60_000);
		assert.equal(hasNamespace('hidden', back), false);
	});
});
