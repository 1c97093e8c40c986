import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { cureWith } from '../../support/machine-cures.ts';
import { openChanges, until } from '../../support/node-changes.ts';
import { Machines } from '../machines.ts';
import { findQuorum } from '../quorum.ts';
import { writeScript } from '../targets/service.ts';
import { bootNodes, installCluster } from './cluster.ts';
import { paths } from './node-files.ts';
import { controlStaticPods } from './services.ts';

const ssl = '/etc/kubernetes/ssl';
const kubeletConfig = '/etc/kubernetes/kubelet-config.yaml';
const newName = 'api.shop.test';

/** The kubelet gets files of its own. Those of kubeadm stay, and are not used. */
const moveKubelet = [
	`cp ${paths.kubeletConfig} ${kubeletConfig}`,
	writeScript(
		'/etc/kubernetes/kubelet.env',
		`KUBELET_ARGS="--config=${kubeletConfig} \\\n--kubeconfig=/etc/kubernetes/kubelet.conf \\\n "\n`,
	),
	`rm ${paths.kubeletDropIn}`,
	`sed -i 's,^ExecStart=.*,EnvironmentFile=-/etc/kubernetes/kubelet.env\\n& $KUBELET_ARGS,' /etc/systemd/system/kubelet.service`,
	'systemctl daemon-reload; systemctl restart kubelet',
].join('\n');

// No playbook runs: kubeadm installs the cluster, with the paths that Kubespray uses.
describe('A cluster with the layout of Kubespray', function () {
	this.timeout(600_000);
	let machines, cluster, folder, consent;

	const quorum = (args: string) =>
		machines.run(
			`cd ${folder}; XDG_STATE_HOME=${folder} ${findQuorum()} ${args} --ssh-config=${machines.sshConfig} --ssh cp-1 worker-1 2>&1 || echo "exit $?"`,
		);
	const readConfig = async (name: string, key: string) =>
		parse((await cluster.read(`/api/v1/namespaces/kube-system/configmaps/${name}`)).data[key]);

	before(async () => {
		machines = new Machines({ deadlineSeconds: 900, usesCgroupV1: true });
		const nodes = await bootNodes(machines, 1);
		await Promise.all(nodes.hosts.map(host => host.run(`mkdir ${ssl}; ln -s ${ssl} /etc/kubernetes/pki`)));
		cluster = await installCluster(nodes, { isPlain: true, certificatesDir: ssl });
		await Promise.all(nodes.hosts.map(host => host.run(moveKubelet)));
		await Promise.all(nodes.hosts.map(host => until(host, 'curl -fs http://127.0.0.1:10248/healthz')));
		await cluster.kubectl('wait --for=condition=Ready --timeout=90s node --all');
		folder = join(machines.dir, 'work');
		mkdirSync(folder);
		consent = `--unlock --yes --cluster=${(await cluster.read('/api/v1/namespaces/kube-system')).metadata.uid}`;
	});

	after(() => machines?.close());

	it('rolls out a SAN and serving certificates, and names the inventory variables', async () => {
		const [config, kubelet] = [
			await readConfig('kubeadm-config', 'ClusterConfiguration'),
			await readConfig('kubelet-config', 'kubelet'),
		];
		const documents = [
			{ ...config, apiServer: { certSANs: [newName] } },
			{ ...kubelet, serverTLSBootstrap: true },
		];
		writeFileSync(join(folder, 'kubeadm.yaml'), documents.map(each => stringify(each)).join('---\n'));
		const output = await quorum(`apply kubeadm.yaml --timeout=20s ${consent}`);
		assert.doesNotMatch(output, /exit \d|upgrades and new nodes/, output);
		assert.match(output, /kubelet-config\.yaml.*kubelet_rotate_server_certificates/);
		assert.match(output, /supplementary_addresses_in_ssl_keys/);

		const [first] = cluster.hosts;
		const ask = (name: string, port: number) =>
			`curl -sS -o /dev/null -w '%{http_code}' --cacert ${ssl}/ca.crt --resolve ${name}:${port}:127.0.0.1 https://${name}:${port}/healthz`;
		assert.equal(await first.run(ask(newName, 6443)), '200');
		for (const host of cluster.hosts) {
			assert.equal(await host.run(ask(host.name, 10_250)), '401');
			assert.equal(await cluster.request(`/api/v1/nodes/${host.name}/proxy/healthz`), 'ok');
		}
		const { items } = await cluster.read('/apis/certificates.k8s.io/v1/certificatesigningrequests');
		const serving = items.filter(({ spec }) => spec.signerName === 'kubernetes.io/kubelet-serving');
		assert.deepEqual(serving.map(({ spec, status }) => [spec.username, status.conditions?.[0].reason]).sort(), [
			['system:node:cp-1', 'QuorumApprove'],
			['system:node:worker-1', 'QuorumApprove'],
		]);
	});

	it('plans a renewal in that folder', async () => {
		const output = await quorum('certs renew --dry-run');
		assert.match(output, new RegExp(`kubeadm certs renew all --cert-dir=${ssl}`));
	});

	it('reissues a damaged certificate', async () => {
		const [first] = cluster.hosts;
		const changes = await openChanges(machines);
		const server = controlStaticPods(cluster, ['kube-apiserver']);
		await server.stop(first);
		await first.run(`: >${ssl}/apiserver.crt`);
		await server.start(first);
		await cureWith(changes, 'remake-credentials');
		assert.match(await cluster.kubectl('get nodes'), /worker-1/);
	});
});
