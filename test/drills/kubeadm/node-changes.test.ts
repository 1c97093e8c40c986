import assert from 'node:assert/strict';
import { restartControlPlane } from '../../../src/host/renewal-scripts.ts';
import { openChanges, until } from '../../support/node-changes.ts';
import { Machines } from '../machines.ts';
import { bootNodes, installCluster } from './cluster.ts';
import { openShop } from './shop.ts';

const manifests = '/etc/kubernetes/manifests';
const apiServer = `${manifests}/kube-apiserver.yaml`;
const kubeletConfig = '/var/lib/kubelet/config.yaml';
const kubeletFlags = '/var/lib/kubelet/kubeadm-flags.env';

const withOtherFolder = (text: string) => text.replace(/^staticPodPath: .*/m, 'staticPodPath:\n  /etc/kubernetes/pods');

describe('A change to a kubeadm node', function () {
	this.timeout(400_000);
	let machines, cluster, changes, controlPlane, worker, healthy;

	const read = (host, path: string) => host.run(`cat ${path}`);
	const pidOf = (host, program: string) => host.run(`pgrep -x ${program}`);
	const planEdit = async (host, path: string, edit) =>
		changes.plan(healthy, [await changes.edit(healthy, host, path, edit)]);
	const stepOf = (plan, kind: string) => plan.steps.find(({ id }) => id.startsWith(`${kind}-`));

	/** Returns the error that the user sees. */
	async function assertPutBack(host, path: string, edit): Promise<string> {
		const original = await read(host, path);
		const end = await changes.run(await planEdit(host, path, edit));
		assert.deepEqual([end.outcome, end.restored, end.failures], ['put-back', 1, []], end.reported);
		assert.equal(await read(host, path), original);
		return end.reported;
	}

	before(async () => {
		machines = new Machines({ deadlineSeconds: 240, usesCgroupV1: true });
		cluster = await installCluster(await bootNodes(machines, 1));
		await openShop(cluster);
		await cluster.kubectl('wait -A --for=condition=Available --timeout=120s deployment --all');
		[controlPlane, worker] = cluster.hosts;
		changes = await openChanges(machines);
		healthy = await changes.diagnose();
	});

	after(() => machines?.close());

	it('counts the votes for the settings of the kubelet that replace the etcd pod, and for no others', async () => {
		const edits = [
			[kubeletConfig, withOtherFolder],
			[kubeletFlags, text => text.replace('ARGS="', '$&--hostname-override=other ')],
			[kubeletFlags, text => text.replace('ARGS="', '$&--v=1 ')],
		];
		const plans = await Promise.all(edits.map(([path, edit]) => planEdit(controlPlane, path, edit)));
		assert.deepEqual(
			plans.map(plan => [
				stepOf(plan, 'change').action.work.votes?.kind,
				/etcd is unavailable/.test(plan.notes.join()),
			]),
			[
				['node', true],
				['node', true],
				[undefined, false],
			],
		);
	});

	it('restarts the kubelet with a new setting, and leaves the pods running', async () => {
		const edit = text => `${text}containerLogMaxFiles: 7\n`;
		const [original, kubelet, pods] = await Promise.all([
			read(worker, kubeletConfig),
			pidOf(worker, 'kubelet'),
			pidOf(worker, 'kube-proxy'),
		]);
		await changes.complete(await planEdit(worker, kubeletConfig, edit));
		assert.equal(await read(worker, kubeletConfig), edit(original));
		assert.notEqual(await pidOf(worker, 'kubelet'), kubelet);
		assert.equal(await pidOf(worker, 'kube-proxy'), pods);
	});

	it('is put back if the kubelet exits, and shows its error', async () => {
		const edit = text => `${text}tlsCertFile: /etc/hostname\ntlsPrivateKeyFile: /etc/hostname\n`;
		assert.match(await assertPutBack(worker, kubeletConfig, edit), /^kubelet on worker-1 exited.*Its error: .*PEM/);
		await worker.run('curl -fs http://127.0.0.1:10248/healthz');
	});

	it('replaces a static pod, and leaves no other file among the manifests', async () => {
		const listed = await controlPlane.run(`ls -A ${manifests}`);
		const edit = text => text.replace(/^( +- )etcd\n/m, '$&$1--max-wals=7\n');
		await changes.complete(await planEdit(controlPlane, `${manifests}/etcd.yaml`, edit));
		assert.match(await controlPlane.run('pgrep -ax etcd'), /--max-wals=7/);
		assert.equal(await controlPlane.run(`ls -A ${manifests}`), listed);
		assert.equal(await cluster.request('/readyz'), 'ok');
	});

	it('is put back if the API server exits, and shows its error', async () => {
		// Lint cannot know what is in that file.
		const edit = text => text.replace(/(--audit-policy-file=).*/, '$1/etc/kubernetes/pki/ca.crt');
		const error = await assertPutBack(controlPlane, apiServer, edit);
		assert.match(error, /^kube-apiserver on cp-1 exited after its start\. Its error: .*audit policy/);
		assert.equal(await cluster.request('/readyz'), 'ok');
		assert.doesNotMatch(await controlPlane.run('pgrep -ax kube-apiserver'), /audit-policy-file=\S+ca\.crt/);
	});

	it('lets a working API server serve for its shutdown delay, in an edit, a restart and a renewal', async () => {
		const withFlag = (flag: string) => (text: string) => text.replace(/^( +- )kube-apiserver\n/m, `$&$1${flag}\n`);
		const ask = (page: string) => `curl -sk -m 5 https://127.0.0.1:6443/${page}`;
		const measure = `until ${ask('readyz')} | grep -q 'shutdown failed'; do sleep 0.5; done; begin=$(date +%s)
			while ${ask('livez')} >/dev/null; do sleep 0.5; done; echo $(($(date +%s) - begin))`;
		async function assertGraceful(restart: () => Promise<unknown>): Promise<void> {
			const old = await pidOf(controlPlane, 'kube-apiserver');
			const [seconds] = await Promise.all([controlPlane.run(measure), restart()]);
			assert.ok(Number(seconds) >= 17, `It served for ${seconds} s.`);
			await until(controlPlane, `${ask('readyz')} | grep -x ok`);
			assert.notEqual(await pidOf(controlPlane, 'kube-apiserver'), old);
		}
		const longerGrace = (text: string) => text.replace(/^spec:\n/m, '$&  terminationGracePeriodSeconds: 35\n');
		const delay = withFlag('--shutdown-delay-duration=20s');
		await changes.complete(await planEdit(controlPlane, apiServer, text => longerGrace(delay(text))));
		healthy = await changes.diagnose();

		const edit = await planEdit(controlPlane, apiServer, withFlag('--v=1'));
		await assertGraceful(() => changes.complete(edit));
		healthy = await changes.diagnose();

		const change = { kind: 'run-service', host: controlPlane.name, components: ['kube-apiserver'], action: 'restart' };
		const restart = await changes.plan(healthy, [change]);
		assert.equal(stepOf(restart, 'change').action.work.services[0].graceSeconds, 35);
		await assertGraceful(() => changes.complete(restart));

		await assertGraceful(() => controlPlane.run('sh -s 35', restartControlPlane));
		await until(controlPlane, 'curl -fsk https://127.0.0.1:10257/healthz https://127.0.0.1:10259/healthz');
		healthy = await changes.diagnose();
	}).timeout(600_000);

	it('is put back if the kubelet no longer finds the static pods', async () => {
		await assertPutBack(controlPlane, kubeletConfig, withOtherFolder);
		await until(controlPlane, 'curl -fsk -m 2 https://127.0.0.1:6443/readyz');
	});
});
