import assert from 'node:assert/strict';
import { explainCopied } from '../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { decideVerdict } from '../../../src/engine/verdict.ts';
import { toFindingsText } from '../../../src/report/text.ts';
import { now } from '../../support/facts.ts';

async function judge(lines: readonly string[]) {
	const report = await explainCopied(lines.join('\n'), 'paste', { settings: defaultSettings, targets: {}, now });
	const { exitCode, explained } = decideVerdict(report, { source: 'files' });
	const text = toFindingsText(report, {}).replace(/\s+/g, ' ');
	return { exitCode, causes: explained.causes.map(({ because }) => because), text };
}

const iso = (second: number) => new Date(Date.parse('2026-03-02T10:00:00Z') + second * 1000).toISOString();
const klog = (level: string, second: number, message: string, file = 'kubelet.go') =>
	`${level}${iso(second).slice(5, 10).replace('-', '')} ${iso(second).slice(11, 23)}000       1 ${file}:1] ${message}`;
const journal = (unit: string, second: number, message: string) =>
	`Mar ${iso(second).slice(8, 10)} ${iso(second).slice(11, 19)} cp1 ${unit}[7]: ${message}`;
const logrus = (level: string, second: number, message: string) =>
	`time="${iso(second)}" level=${level} msg="${message}"`;
const every = (period: number, count: number, from = 0) => Array.from({ length: count }, (_, n) => from + n * period);

describe('An error in a single log', () => {
	const started = klog('I', 0, '"Started kubelet"');
	const works = (second: number) => klog('I', second, '"SyncLoop (PLEG): event for pod" pod="a/b"');
	const backOff = (second: number) =>
		klog(
			'E',
			second,
			'"Error syncing pod, skipping" err="failed to \\"StartContainer\\" for \\"etcd\\" with CrashLoopBackOff: \\"back-off 10s restarting failed container=etcd pod=etcd-cp1_kube-system(1)\\"" pod="kube-system/etcd-cp1"',
		);
	const manifest = (second: number) =>
		klog(
			'E',
			second,
			'"Could not process manifest file" err="/etc/kubernetes/manifests/a.yaml: couldn\'t parse as pod(Object Kind is missing), please check config file" path="/etc/kubernetes/manifests/a.yaml"',
		);

	it('is history if the log goes on without it', async () => {
		for (const errors of [every(3, 6, 2).map(backOff), [manifest(2)]]) {
			const { causes, exitCode, text } = await judge([started, ...errors, works(3000), works(97_000)]);
			assert.deepEqual([causes, exitCode], [[], 0]);
			assert.match(text, /The error does not recur later in the log/);
			assert.equal((await judge([started, ...errors, works(20)])).exitCode, 1);
		}
	});

	it('has ended if the program works again after its exit', async () => {
		const exit = [
			journal('kube-proxy', 0, klog('F', 0, 'open /etc/kubeproxyconfig: no such file or directory', 'server.go')),
			journal('systemd', 0, 'kube-proxy.service: Main process exited, code=exited, status=255/n/a'),
		];
		const synced = (second: number) =>
			journal('kube-proxy', second, klog('I', second, 'Caches are synced for service config', 'informer.go'));
		assert.deepEqual((await judge([...exit, synced(10)])).causes, []);
		assert.match((await judge([exit[0], synced(0.01)])).causes[0], /cannot read \/etc\/kubeproxyconfig/);
	});

	it('has ended if it is from the start, and the start succeeded', async () => {
		const denied = (second: number) =>
			klog(
				'E',
				second,
				'"Failed to watch" err="nodes is forbidden: User \\"system:kube-scheduler\\" cannot list resource \\"nodes\\""',
				'reflector.go',
			);
		const lines = [klog('I', 0, '"Starting Kubernetes Scheduler"', 'server.go'), ...every(1, 6, 1).map(denied)];
		assert.match((await judge(lines)).causes[0], /denies a request of kube-scheduler/);
		assert.deepEqual((await judge([...lines, klog('I', 8, 'Caches are synced', 'informer.go')])).causes, []);
	});

	describe('of a program that keeps restarting', () => {
		const etcd = (second: number, level: string, msg: string, fields: object) =>
			JSON.stringify({ level, ts: iso(second), caller: 'rafthttp/a.go:1', msg, ...fields });
		const start = (second: number) => [
			logrus('info', second, 'Starting k3s v1.30.2+k3s1 (aa)'),
			etcd(second + 1, 'info', 'serving client traffic insecurely; this is strongly discouraged!', {
				address: '127.0.0.1:2399',
			}),
		];
		const probe = (second: number) =>
			etcd(second, 'warn', 'prober detected unhealthy status', {
				'remote-peer-id': 'aa',
				error: 'dial tcp 10.0.0.2:2380: connect: connection refused',
			});

		it('is not wiped out by the next start', async () => {
			const runs = every(120, 30).flatMap(second => [...start(second), ...every(5, 12, second + 10).map(probe)]);
			const { causes, text } = await judge([
				...runs,
				...start(3600),
				logrus('info', 3609, 'Reconciling bootstrap data'),
			]);
			assert.equal(causes[0], '10.0.0.2:2380 is not reachable: connection refused');
			assert.doesNotMatch(text, /Use TLS/);
		});

		it('has not ended with a start that the earlier runs completed, too', async () => {
			const serving = (second: number) => klog('I', second, 'Serving securely on [::]:10257', 'controllermanager.go');
			const runs = every(40, 4)
				.flatMap(second => [
					serving(second),
					klog('F', second + 20, 'error starting controllers: cidr 10.1.0.0/24 is out the range of cluster cidr'),
				])
				.map(line => line.replace('kubelet.go', 'controllermanager.go'));
			assert.match((await judge([...runs, serving(160)])).causes[0], /--cluster-cidr/);
			const later = klog('I', 900, 'Caches are synced', 'controllermanager.go');
			assert.deepEqual((await judge([...runs, serving(160), later])).causes, []);
		});
	});
});

describe('The cause of a paste', () => {
	const cni = klog('E', 1, '"Container runtime network not ready" networkReady="reason:NetworkPluginNotReady"');
	const missing = klog('E', 1, '"Could not read" err="open /etc/a.conf: no such file or directory"');

	it('is only likely if it follows from the last words of an error that the program survives', async () => {
		assert.deepEqual((await judge([missing])).causes, [
			'most likely, kubelet cannot read /etc/a.conf: no such file or directory',
		]);
		assert.match((await judge([missing.replace('E0', 'F0')])).causes[0], /^kubelet cannot read/);
	});

	it('is that of a rule, if there is one', async () => {
		const { causes } = await judge([
			missing,
			klog('E', 2, 'node IP: "10.0.0.9" not found in the host\'s network interfaces'),
		]);
		assert.deepEqual(causes, ['this host does not have the address 10.0.0.9 of kubelet']);
	});

	it('is not the consequence of an error of a lower layer', async () => {
		assert.deepEqual((await judge([cni, klog('F', 2, 'the widget is upside down')])).causes, [
			'kubelet stopped: the widget is upside down',
		]);
		const refused = klog('E', 1, '"Unable to register node with API server" err="Node \\"W\\" is invalid: bad name"');
		assert.deepEqual((await judge([cni, refused])).causes, ['the API server refuses to register the node: bad name']);
	});

	it('names no program that the text does not show', async () => {
		assert.match(
			(await judge([klog('F', 0, 'leaderelection lost', 'server.go')])).causes[0],
			/^the component lost its lease/,
		);
	});

	it('is not the warning of a K3s agent about its short token', async () => {
		const warning =
			'Cluster CA certificate is not trusted by the host CA bundle, but the token does not include a CA hash.';
		assert.deepEqual(
			(await judge([logrus('info', 0, 'Starting k3s agent v1.30.2'), logrus('warning', 1, warning)])).causes,
			[],
		);
	});

	it('is not a wait for etcd that is short or over', async () => {
		const waits = every(30, 4).map(second => logrus('info', second, 'Waiting for etcd server to become available'));
		assert.equal((await judge(waits)).causes.length, 1);
		assert.deepEqual((await judge(waits.slice(0, 1))).causes, []);
		assert.deepEqual((await judge([...waits, logrus('info', 95, 'etcd data store connection OK')])).causes, []);
	});

	it('counts errors that differ in the port of the client as one', async () => {
		const lines = every(1, 30).map(n =>
			logrus('error', n, `Sending HTTP/1.1 500 response to 10.0.0.5:${41_000 + 37 * n}: etcd is odd`),
		);
		const { text } = await judge(lines);
		assert.match(text, /30 times/);
		assert.doesNotMatch(text, /more types/);
	});

	it('is not a test of Quorum between hosts', async () => {
		const rejected = (port: number) =>
			every(1, 6).map(second =>
				JSON.stringify({
					level: 'warn',
					ts: iso(second),
					caller: 'embed/config_logging.go:1',
					msg: 'rejected connection on client endpoint',
					'remote-addr': `10.0.0.2:${port}`,
					error: "tls: client didn't provide a certificate",
				}),
			);
		assert.equal((await judge(rejected(41_000))).causes.length, 1);
		assert.deepEqual((await judge(rejected(60_800))).causes, []);
	});
});
