import assert from 'node:assert/strict';
import { shellCommand } from '../../../src/base/shell/shell-command.ts';
import { machinesOf } from '../../../src/host/analysis/machine.ts';
import { listKubeadmFiles } from '../../../src/host/changes/kubeadm-files.ts';
import { workOf } from '../../../src/host/changes/machine-work.ts';
import { remakeCredentials } from '../../../src/host/changes/remake-credentials.ts';
import { cureWith } from '../../support/machine-cures.ts';
import { openChanges, until } from '../../support/node-changes.ts';
import { Machines } from '../machines.ts';
import { bootNodes, installCluster } from './cluster.ts';
import { controlStaticPods } from './services.ts';
import { openShop } from './shop.ts';

const folder = '/etc/kubernetes';

describe('The change of a cause on a node of kubeadm', function () {
	this.timeout(300_000);
	let machines, cluster, changes, host, worker;

	const isReady = 'curl -fsk -m 2 https://127.0.0.1:6443/readyz';
	const restartWith = async (program: string, script: string) => {
		const service = controlStaticPods(cluster, [program]);
		await service.stop(host);
		await host.run(script);
		await service.start(host);
	};

	before(async () => {
		machines = new Machines({ deadlineSeconds: 240, usesCgroupV1: true });
		cluster = await installCluster(await bootNodes(machines, 1));
		await openShop(cluster);
		await cluster.kubectl('-n shop rollout status deployment/web --timeout=90s');
		[host, worker] = cluster.hosts;
		changes = await openChanges(machines);
	});

	after(() => machines?.close());

	it('issues each file of kubeadm with its old subject and names, and touches no CA', async () => {
		const { facts } = (await changes.diagnose()).collected;
		const [machine, ...others] = machinesOf(facts.hosts);
		const authorities = `cd ${folder}/pki; sha256sum *ca.* etcd/ca.* sa.*`;
		const sums = await host.run(authorities);
		await host.run(`cp -a ${folder} /var/lib/kubelet/pki /root`);
		for (const file of listKubeadmFiles(machine.state)) {
			const [path] = file.paths;
			const embedded = `sed -n 's/.*client-certificate-data: //p' ${path} | base64 -d`;
			const ofKubeconfig = file.user === 'kubelet' ? 'cat /var/lib/kubelet/pki/kubelet-client-current.pem' : embedded;
			const read = file.phase[0] === 'certs' ? `cat ${path}` : ofKubeconfig;
			const show = (options: string) => host.run(`${read} | openssl x509 -noout ${options} 2>/dev/null`);
			const identity = async () => [
				(await show('-subject -ext subjectAltName,extendedKeyUsage')).split(/[,\n] */).sort(),
				await host.run(`grep server: ${path} || true`),
			];
			const [before, serial] = [await identity(), await show('-serial')];
			const change = remakeCredentials(file, { machine, others, facts });
			assert.ok(change, path);
			await host.run(workOf(change).commands.map(shellCommand).join('\n'));
			assert.deepEqual(await identity(), before, path);
			assert.notEqual(await show('-serial'), serial, path);
			await host.run(`${read} | openssl verify -CAfile ${file.authority}`);
		}
		assert.equal(await host.run(authorities), sums);
		await host.run(`cp -a /root/kubernetes/pki /root/kubernetes/*.conf ${folder}; cp -a /root/pki /var/lib/kubelet`);
	});

	it('turns on IP forwarding, also for the next boot, and takes that back', async () => {
		const file = '/etc/sysctl.d/99-hardening.conf';
		const state = () => worker.run(`cat /proc/sys/net/ipv4/ip_forward ${file}`);
		await worker.run(`mkdir -p /etc/sysctl.d; echo 'net.ipv4.ip_forward = 0' >${file}; sysctl -p ${file}`);
		const undo = await cureWith(changes, 'set-kernel-parameter');
		assert.equal(await state(), '1\nnet.ipv4.ip_forward = 1\n');
		await undo();
		assert.equal(await state(), '0\nnet.ipv4.ip_forward = 0\n');
		await worker.run(`rm ${file}; sysctl -w net.ipv4.ip_forward=1`);
	});

	it('moves a manifest back, and takes that back', async () => {
		const [parked, path] = [`${folder}/kube-scheduler.yaml`, `${folder}/manifests/kube-scheduler.yaml`];
		await host.run(`mv ${path} ${parked}`);
		await until(host, '! pgrep -x kube-scheduler');
		const undo = await cureWith(changes, 'move-manifests');
		await host.run(`pgrep -x kube-scheduler; test -f ${path} -a ! -e ${parked}`);
		await undo();
		await host.run(`test -f ${parked} -a ! -e ${path}; mv ${parked} ${path}`);
		await until(host, 'pgrep -x kube-scheduler');
	});

	it('restores the certificate of the CA from a kubeconfig', async () => {
		const path = `${folder}/pki/ca.crt`;
		const original = await host.run(`cat ${path}`);
		await restartWith('kube-apiserver', `truncate -s 500 ${path}`);
		await cureWith(changes, 'restore-authority');
		await host.run(isReady);
		assert.equal(await host.run(`cat ${path}`), original);
	});

	it('issues the certificate of the API server again, and takes that back', async () => {
		const path = `${folder}/pki/apiserver`;
		await restartWith('kube-apiserver', `: >${path}.crt`);
		const read = () => host.run(`sha256sum ${path}.*`);
		const broken = await read();
		const undo = await cureWith(changes, 'remake-credentials');
		assert.match(await cluster.kubectl('get nodes'), /worker-1/);
		await undo();
		assert.equal(await read(), broken);
	});
});
