import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { LiveCluster } from '../../src/app/browse/live-cluster.ts';
import { createContextPoller } from '../../src/app/kubernetes/context-poller.ts';
import { findingsOf } from '../../src/engine/report.ts';
import { answersOf } from '../../src/model/reply.ts';
import { describeLapse } from '../../src/report/live-member.ts';
import { causesIn, FollowedCluster } from '../support/followed-cluster.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet, type KubeletDouble } from '../support/kubelet-double.ts';
import { controlPlaneOf } from '../support/quorum-kubernetes.ts';

const portOf = (url: string | undefined): number => Number(new URL(url ?? '').port);

describe('A context that is only visible, and never diagnosed @release', function () {
	this.timeout(180_000);
	let server: KubeApiServer;
	let kubelet: KubeletDouble;
	let cluster: LiveCluster;
	const live = new FollowedCluster();
	const show = route =>
		live.show(
			createContextPoller({
				poll: (signal, onWaiting) => cluster.poll({ route, onWaiting }, signal),
				untilChange: signal => cluster.untilChange(signal),
				readLists: () => cluster.readLists(),
				opened: () => cluster.opened(),
				options: async () => ({ route }),
			}),
		);

	before(async () => {
		const names = ['cp-1', 'cp-2', 'cp-3'];
		server = await startKubeApiServer({ etcd: { size: 3, names, tls: true, metricsUrls: true }, isStacked: true });
		// A real kubelet needs a container runtime.
		kubelet = await startKubelet(server.pki);
		const { pki, members } = server.etcd;
		for (const { clientUrl, metricsUrl, name, binaries } of members) {
			const etcdFlags = [
				...[`--advertise-client-urls=${clientUrl}`, `--listen-client-urls=${clientUrl}`],
				`--listen-metrics-urls=${metricsUrl}`,
				...[`--cert-file=${pki.server.cert}`, `--key-file=${pki.server.key}`, `--trusted-ca-file=${pki.ca.cert}`],
			];
			await server.createAll(controlPlaneOf(name, { kubeletPort: kubelet.port, etcdFlags }));
			const ports = Object.fromEntries([clientUrl, metricsUrl].map(url => [portOf(url), portOf(url)]));
			kubelet.pods.set(`etcd-${name}`, { ports, commands: { etcdctl: binaries.etcdctl } });
		}
		const host = { env: {}, timeoutMs: 20_000, keepsEvents: () => false, onMessage() {}, onChange() {} };
		cluster = new LiveCluster('admin', { file: server.kubeconfig(), context: 'admin' }, host);
	});

	after(async () => {
		await live.hide();
		cluster?.close();
		await kubelet?.close();
		await server?.close();
	});

	it('shows a dead worker and a bad image with their steps, and then their end', async () => {
		show('metrics');
		await live.until(({ facts }) => facts.apiServerVersion && answersOf(facts.metrics ?? []).length === 3);
		const nodeStatus = (status, reason) => ({
			conditions: [{ type: 'Ready', status, reason, lastTransitionTime: '2020-01-01T00:00:00Z' }],
		});
		const podStatus = state => ({
			phase: state.running ? 'Running' : 'Pending',
			conditions: [{ type: 'Ready', status: state.running ? 'True' : 'False' }],
			containerStatuses: [{ name: 'web', image: 'web:2', imageID: '', ready: !!state.running, restartCount: 0, state }],
		});
		const waiting = { reason: 'ErrImagePull', message: 'failed to pull image "web:2": web:2: not found' };
		await server.createAll([
			{
				apiVersion: 'v1',
				kind: 'Node',
				metadata: { name: 'worker' },
				status: nodeStatus('Unknown', 'NodeStatusUnknown'),
			},
			{
				...{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web', namespace: 'default' } },
				spec: { nodeName: 'cp-1', containers: [{ name: 'web', image: 'web:2' }] },
				status: podStatus({ waiting }),
			},
		]);
		assert.match((await live.untilSteps('kubernetes/image-pull-fails')).action, /web:2|image/);
		assert.match((await live.untilSteps('kubernetes/kubelet-stopped')).action, /worker/);
		await server.request('PATCH', '/api/v1/nodes/worker/status', { status: nodeStatus('True', 'KubeletReady') });
		await server.request('PATCH', '/api/v1/namespaces/default/pods/web/status', { status: podStatus({ running: {} }) });
		const isAboutThem = ({ subject }) => subject.name === 'web' || subject.name === 'worker';
		const { health } = await live.until(state => !causesIn(state).some(({ findings }) => findings.some(isAboutThem)));
		assert.match(health.steadySentence, /4 of 4 nodes are ready/);
		assert.deepEqual(kubelet.ran, []);
	});

	it('sends no request while it is hidden', async () => {
		await live.hide();
		const readRequests = async () => {
			const lines = (await server.request('GET', '/metrics')).body.split('\n');
			return lines.filter(line =>
				/^apiserver_request_total.*(?:readyz|livez|portforward|resource="cronjobs")/.test(line),
			);
		};
		await setTimeout(1000);
		const before = await readRequests();
		assert.ok(before.length > 1);
		await setTimeout(4000);
		assert.deepEqual(await readRequests(), before);
	});

	it('keeps the last values of the members, and says that the second failure has probably lost quorum', async () => {
		live.forget();
		show('exec');
		const { members } = await live.until(
			({ members }) => members.length === 3 && members.every(({ version }) => version),
		);
		// The API server uses the first member.
		const follower = members.findLast(({ role, name }) => role === 'follower' && name !== 'cp-1').name;
		const [first, second] = server.etcd.members
			.slice(1)
			.toSorted((a, b) => +(b.name === follower) - +(a.name === follower));
		await first.kill();
		const oneDown = await live.until(state =>
			causesIn(state).some(({ impact, isUnconfirmed }) => impact === 'redundancy' && !isUnconfirmed),
		);
		assert.match(oneDown.health.steadySentence, /one more failure loses quorum/);
		assert.equal(oneDown.members.filter(({ version, dbSizeBytes }) => version && dbSizeBytes).length, 2);
		assert.equal(oneDown.members.filter(({ role }) => role === 'leader').length, 1);
		await second.kill();
		const lost = await live.until(({ health }) => health.short === 'quorum probably lost');
		assert.match(lost.health.sentence, new RegExp(`${first.name} .*already down; quorum is probably lost\\.`));
		assert.deepEqual(
			lost.members.map(member =>
				/^\d+ (sec|min) ago: (leader|follower), 3\./.test(describeLapse(member, lost.health, Date.now()).last),
			),
			[true, true, true],
		);
		assert.deepEqual(
			kubelet.ran.filter(words => words.some(word => /hashkv|alarm/.test(word))),
			[],
		);
		await Promise.all([first.restart(), second.restart()]);
		await live.until(({ health, facts }) => health.short === '3/3 healthy' && facts.statuses);
	});

	it('keeps nothing of an API server that was killed', async () => {
		const before = await live.until(({ facts }) => facts.apiServerMetrics);
		const startOf = ({ facts }) =>
			facts.apiServerMetrics?.find(({ name }) => name === 'process_start_time_seconds').value;
		await server.stop();
		const silent = await live.until(({ health }) => health.short === 'API server is not responding');
		assert.deepEqual(
			findingsOf(silent.shown.report).filter(({ check }) => check === 'kubernetes/etcd-calls-slow'),
			[],
		);
		await live.untilSteps('kubernetes/api-server-silent');
		const from = live.states.length;
		await server.start();
		const { health } = await live.until(state => startOf(state) && state.health.short === '3/3 healthy');
		assert.doesNotMatch(health.steadySentence, /p99 latency/);
		assert.ok(live.states.slice(from).every(state => startOf(state) !== startOf(before)));
	});
});
