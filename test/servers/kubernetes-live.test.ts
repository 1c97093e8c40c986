import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { LiveCluster } from '../../src/app/browse/live-cluster.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { explain } from '../../src/engine/explain.ts';
import { hasLostEtcd } from '../../src/kubernetes/analysis/state.ts';
import { headlineOf } from '../../src/report/headline.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { controlPlaneOf, grantOf } from '../support/quorum-kubernetes.ts';

describe('Clusters in the sidebar @release', function () {
	this.timeout(120_000);
	let server: KubeApiServer;

	before(async () => {
		server = await startKubeApiServer({ users: ['reader', 'nobody'] });
		await server.createAll(grantOf('reader', [{ apiGroups: [''], resources: ['nodes'], verbs: ['list'] }]));
		await server.createAll(controlPlaneOf('cp-1'));
	});
	after(() => server?.close());

	const liveOf = (name: string, file: string, timeoutMs = 20_000) =>
		new LiveCluster(
			name,
			{ file, context: name },
			{
				env: {},
				timeoutMs,
				keepsEvents: () => false,
				onMessage: () => undefined,
				onChange: () => undefined,
			},
		);

	it('do not wait for a cluster that does not respond', async () => {
		const hanging = createServer(socket => socket.on('error', () => socket.destroy()));
		hanging.listen(0, '127.0.0.1');
		await once(hanging, 'listening');
		// It listens on an address with a port.
		const { port } = hanging.address() as AddressInfo;
		const hung = liveOf('hung', server.kubeconfig({ name: 'hung', server: `https://127.0.0.1:${port}` }), 15_000);
		const healthy = liveOf('admin', server.kubeconfig());
		try {
			const waiting = hung.connect();
			assert.equal((await healthy.connect()).kind, 'connected');
			assert.equal(hung.state.kind, 'connecting');
			const state = await waiting;
			assert.equal(state.kind, 'unreachable');
			assert.match('reason' in state ? state.reason : '', /The request timed out/);
			assert.equal(healthy.state.kind, 'connected');
		} finally {
			hung.close();
			healthy.close();
			hanging.close();
		}
	});

	it('have independent states, and can be canceled', async () => {
		const states = await Promise.all(
			[
				liveOf('reader', server.kubeconfig({ user: 'reader' })),
				liveOf('nobody', server.kubeconfig({ user: 'nobody' })),
				liveOf('wrong', server.kubeconfig({ name: 'wrong', token: 'wrong' })),
				liveOf('dead', server.kubeconfig({ name: 'dead', server: 'https://127.0.0.1:1' })),
			].map(async cluster => {
				const { kind } = await cluster.connect();
				cluster.close();
				return kind;
			}),
		);
		assert.deepEqual(states, ['connected', 'denied', 'needs-sign-in', 'unreachable']);
		const canceled = liveOf('admin', server.kubeconfig());
		const connecting = canceled.connect();
		canceled.close();
		await connecting;
		assert.equal(canceled.state.kind, 'closed');
	});

	const { signal } = new AbortController();
	const etcdUrls = ['https://127.0.0.1:2379'];
	const poll = (cluster: LiveCluster) => cluster.pollHealth({ route: 'api', etcdUrls }, signal);
	const pollUntil = async (cluster: LiveCluster, holds: (facts: Awaited<ReturnType<typeof poll>>) => unknown) => {
		for (const end = Date.now() + 60_000; Date.now() < end; await setTimeout(100)) {
			const facts = await poll(cluster);
			if (holds(facts)) return facts;
		}
		throw new Error(`No poll has ${String(holds)}`);
	};
	const diagnose = async (cluster: LiveCluster) => {
		const steps: string[] = [];
		const options = { timeoutMs: 5000, windowMs: 0, deep: false, settings: defaultSettings, only: [], etcdUrls };
		const progress = (_done: number, _all: number, step: string) => steps.push(step);
		const run = await cluster.diagnose([], { ...options, route: 'api' }, { signal, progress, bug: assert.ifError });
		assert.ok(run);
		return { explained: explain(run.report), steps };
	};

	it('report in a poll why the user must act', async () => {
		const wrong = liveOf('wrong', server.kubeconfig({ name: 'wrong', token: 'wrong' }));
		await assert
			.rejects(
				pollUntil(wrong, () => false),
				/rejected the credentials/,
			)
			.finally(() => wrong.close());
	});

	it('show that etcd hangs, in a diagnosis right after it and in a poll', async () => {
		const cluster = liveOf('admin', server.kubeconfig(), 5000);
		try {
			const healthy = await pollUntil(cluster, ({ pods }) => pods);
			assert.deepEqual(
				healthy.pods?.objects.map(({ metadata }) => metadata.name),
				['etcd-cp-1', 'kube-apiserver-cp-1'],
			);
			assert.deepEqual([healthy.apiServerHealth?.readyz.ok, healthy.pods.cached], [true, undefined]);
			server.etcd.member(0).pause();
			const { explained, steps } = await diagnose(cluster);
			assert.match(headlineOf(explained) ?? '', /is not ready because it cannot reach etcd/);
			assert.ok(
				steps.some(step => /So far: .*etcd/.test(step)),
				steps.join('\n'),
			);
			assert.ok(!steps.some(step => /API server is up/.test(step)));
			const { pods } = await pollUntil(cluster, ({ apiServerHealth: health }) => health && hasLostEtcd(health));
			assert.equal(pods?.cached, true);
		} finally {
			server.etcd.member(0).resume();
			cluster.close();
		}
	});

	it('name the outage of the API server and the addresses of etcd, and connect again after it', async () => {
		const [connected, fresh] = [liveOf('admin', server.kubeconfig(), 5000), liveOf('admin', server.kubeconfig(), 1000)];
		try {
			await pollUntil(connected, ({ apiServerHealth }) => apiServerHealth?.readyz.ok);
			server.pause();
			assert.deepEqual((await poll(connected)).apiServerHealth?.silence?.etcdUrls, etcdUrls);
			for (const { explained } of await Promise.all([connected, fresh].map(diagnose))) {
				assert.equal(headlineOf(explained), 'The API server is not responding.');
				assert.match(explained.causes[0]?.action ?? '', /quorum diagnose --endpoints https:\/\/127\.0\.0\.1:2379/);
				assert.deepEqual(explained.risks, []);
			}
			server.resume();
			await pollUntil(fresh, () => fresh.state.kind === 'connected');
		} finally {
			server.resume();
			connected.close();
			fresh.close();
		}
	});
});
