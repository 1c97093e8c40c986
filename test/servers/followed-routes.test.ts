import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { diagnose, idsOf } from '../support/command-line.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet, type KubeletDouble } from '../support/kubelet-double.ts';
import { controlPlaneOf } from '../support/quorum-kubernetes.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';

const [windowMs, timeoutMs] = [12_000, 5000];

/** A diagnosis in whose window `change` happens. */
async function diagnoseDuring(args: readonly string[], afterMs: number, change: () => unknown, env = {}) {
	const [ran] = await Promise.all([
		diagnose([...args, '--window', `${windowMs}ms`], [], env),
		setTimeout(afterMs).then(change),
	]);
	// The rest is for the start of Node.js on a busy machine.
	assert.ok(ran.ms < windowMs + timeoutMs + 3000, `${ran.ms} ms`);
	const causes = ran.report.causes.map(({ cause }) => cause);
	const shown = JSON.stringify([ran.report.summary, causes, idsOf(ran.report), ran.report.members]);
	return { ...ran, causes, shown };
}

function assertIsBack({ report, causes, shown }: Awaited<ReturnType<typeof diagnoseDuring>>): void {
	assert.deepEqual(causes, ['etcd/member-restarted'], shown);
	assert.match(report.summary ?? '', /cp-3 was down and is back/, shown);
	assert.ok(!idsOf(report).includes('etcd/member-unreachable'), shown);
}

describe('Members are followed through their hosts @alone @release', function () {
	this.timeout(120_000);
	let cluster: StaticPodCluster;
	before(async () => {
		cluster = await startStaticPodCluster({ supervisor: 'systemd' });
		// These hosts run only etcd.
		const removeKubelet = `systemctl stop kubelet
			rm -r /etc/systemd/system/kubelet.service /var/lib/kubelet /etc/kubernetes; systemctl daemon-reload`;
		await Promise.all(cluster.members.map(({ host }) => cluster.hosts.run(host, removeKubelet)));
	});
	after(() => cluster?.close());

	const run = (script: string) => cluster.hosts.run('cp-3', script);
	function look(afterMs: number, script: string) {
		const { configFile, dir } = cluster.hosts;
		const args = [...cluster.members.flatMap(({ host }) => ['--ssh', host]), '--ssh-config', configFile];
		return diagnoseDuring(args, afterMs, () => run(script), { XDG_STATE_HOME: dir });
	}

	it('says that a member is back, and no longer that its unit is stopped', async () => {
		await run('systemctl stop etcd');
		const ran = await look(8000, 'systemctl start etcd');
		assertIsBack(ran);
		assert.ok(!idsOf(ran.report).includes('host/component-down'), ran.shown);
	});

	it('reads the host of a member again that ends in the window', async () => {
		const { causes, shown } = await look(8000, 'systemctl stop etcd');
		assert.deepEqual(causes, ['host/service-stopped'], shown);
	});
});

describe('Members are followed through the API server @release', function () {
	this.timeout(120_000);
	let server: KubeApiServer;
	let kubelet: KubeletDouble;

	before(async () => {
		const names = ['cp-1', 'cp-2', 'cp-3'];
		server = await startKubeApiServer({ etcd: { size: 3, names, tls: true, metricsUrls: true }, isStacked: true });
		kubelet = await startKubelet(server.pki);
		const { pki, members } = server.etcd;
		assert.ok(pki);
		for (const { clientUrl, metricsUrl = '', name, binaries } of members) {
			const etcdFlags = [
				...[`--advertise-client-urls=${clientUrl}`, `--listen-client-urls=${clientUrl}`],
				...[`--listen-metrics-urls=${metricsUrl}`, `--trusted-ca-file=${pki.ca.cert}`],
				...[`--cert-file=${pki.server.cert}`, `--key-file=${pki.server.key}`],
			];
			await server.createAll(controlPlaneOf(name, { kubeletPort: kubelet.port, etcdFlags }));
			const ports = [clientUrl, metricsUrl].map(url => Number(new URL(url).port)).map(port => [port, port]);
			kubelet.pods.set(`etcd-${name}`, { ports: Object.fromEntries(ports), commands: { etcdctl: binaries.etcdctl } });
		}
	});
	after(async () => {
		await kubelet?.close();
		await server?.close();
	});

	function look(route: string, afterMs: number, change: () => unknown) {
		const { ca = '', cert = '', key = '' } = server.etcd.tls ?? {};
		const files = route === 'direct' ? ['--cacert', ca, '--cert', cert, '--key', key] : [];
		const args = ['--kubeconfig', server.kubeconfig(), '--route', route, ...files];
		return diagnoseDuring(args, afterMs, change);
	}

	for (const route of ['metrics', 'exec', 'direct']) {
		it(`${route}: says that a member is back`, async () => {
			const member = server.etcd.member(2);
			await member.kill();
			assertIsBack(await look(route, 7000, () => member.launch()));
		});
	}

	it('asks a silent member again', async () => {
		const member = server.etcd.member(2);
		member.pause();
		const { report, shown } = await look('direct', 9500, () => member.resume());
		assert.deepEqual(
			report.members.map(({ reachable }) => reachable),
			[true, true, true],
			shown,
		);
	});
});
