import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import { ensureDrillNodes } from '../../../scripts/setup/cluster.mjs';
import type { Host } from '../drill.ts';
import { workstationAddress, type Machines } from '../machines.ts';
import { findQuorum } from '../quorum.ts';
import { writeScript } from '../targets/service.ts';
import { sendRequest, type Request } from './api.ts';
import { paths, writeKubeadmFile, writeNodeFiles, writeRoutes } from './node-files.ts';

export interface Nodes {
	readonly machines: Machines;
	readonly hosts: readonly Host[];
	readonly controlPlanes: readonly Host[];
	readonly installed: Awaited<ReturnType<typeof ensureDrillNodes>>;
}

/** Kubernetes on the hosts of a lab, and how its administrator reaches it from the workstation. */
export interface Cluster extends Nodes {
	readonly kubeconfig: string;
	request(path: string, options?: Request): Promise<string>;
	read(path: string, options?: Request): Promise<ReturnType<typeof JSON.parse>>;
	kubectl(args: string): Promise<string>;
	etcdctl(at: Host, args: string): Promise<string>;
}

/** This many control planes and a worker, ready for kubeadm. */
export async function bootNodes(machines: Machines, size: number, { withOlder = false } = {}): Promise<Nodes> {
	const { hosts } = machines;
	const installed = await ensureDrillNodes({ withOlder });
	await machines.start({
		names: [...Array.from({ length: size }, (_, index) => `cp-${index + 1}`), 'worker-1'],
		script: join(import.meta.dirname, 'node.sh'),
		args: [installed.root, dirname(findQuorum())],
		programs: { quorum: findQuorum() },
		hasNames: false,
	});
	await Promise.all(hosts.map(host => prepareNode(hosts, host)));
	return { machines, hosts, controlPlanes: hosts.slice(0, size), installed };
}

/** Runs kubeadm on each node. `isPlain`: without an audit log. */
export async function installCluster(
	nodes: Nodes,
	{ isPlain = false, certificatesDir = '/etc/kubernetes/pki' } = {},
): Promise<Cluster> {
	const { machines, hosts, controlPlanes, installed } = nodes;
	const { dir } = machines;
	const size = controlPlanes.length;
	const [first] = hosts;
	const endpoint = size > 1 ? workstationAddress : first.address;
	const addresses = controlPlanes.map(({ address }) => address);
	machines.launch(process.execPath, join(import.meta.dirname, 'relay.ts'), dir, workstationAddress, ...addresses);
	if (size > 1) {
		const balancer = join(import.meta.dirname, '..', '..', 'cluster', 'lab', 'balancer.ts');
		machines.launch(process.execPath, balancer, workstationAddress, ...addresses);
	}
	const key = randomBytes(32).toString('hex');
	const choices = { isPlain, certificatesDir, ...(size > 1 && { endpoint }) };
	await first.run('cat >/root/kubeadm.yaml', writeKubeadmFile(first, installed, key, choices));
	if (isPlain) await Promise.all(hosts.map(host => host.run('rm -r /etc/kubernetes/audit')));
	const ignored = '--ignore-preflight-errors=SystemVerification,NumCPU,Mem,Swap,ImagePull';
	await first.run(`kubeadm init --config /root/kubeadm.yaml --upload-certs ${ignored}`);
	await copyCredentials(first, dir);
	const command = (await first.run('kubeadm token create --print-join-command')).trim();
	const joinAll = async (some: readonly Host[], flags: string) => {
		for (const host of some) await host.run(`${command} ${ignored} --patches ${paths.patches} ${flags}`);
	};
	await Promise.all([
		joinAll(controlPlanes.slice(1), `--control-plane --certificate-key ${key}`),
		joinAll(hosts.slice(size), ''),
	]);

	const request: Cluster['request'] = (path, options) => sendRequest(dir, endpoint, path, options);
	const etcdFlags = `--cacert=${dir}/etcd-ca.crt --cert=${dir}/etcd.pem --key=${dir}/etcd.pem --command-timeout=3s`;
	return {
		...nodes,
		kubeconfig: join(dir, 'admin.conf'),
		request,
		read: async (path, options) => JSON.parse(await request(path, options)),
		kubectl: args => machines.run(`nice ${installed.root}/usr/bin/kubectl --kubeconfig=${dir}/admin.conf ${args}`),
		etcdctl: (at, args) =>
			machines.run(`${installed.etcd.etcdctl} --endpoints=${at.address}:2379 ${etcdFlags} ${args}`),
	};
}

async function prepareNode(hosts: readonly Host[], host: Host): Promise<void> {
	const files = Object.entries(writeNodeFiles(hosts, host)).map(([path, text]) => writeScript(path, text));
	const network = [writeRoutes(hosts, host), 'echo 1 >/proc/sys/net/ipv4/ip_forward'];
	const units = [
		'systemctl daemon-reload',
		'systemctl enable --quiet containerd kubelet',
		'systemctl start containerd',
	];
	await host.run([...files, `mkdir ${paths.patches}`, ...network, ...units].join('\n'));
}

async function copyCredentials(first: Host, dir: string): Promise<void> {
	await first.run(`cd /etc/kubernetes; cp admin.conf pki/ca.crt ${dir}; cp pki/etcd/ca.crt ${dir}/etcd-ca.crt
		cat pki/etcd/healthcheck-client.* >${dir}/etcd.pem`);
	for (const name of ['admin', 'super-admin']) {
		const [{ user }] = parse(await first.run(`cat /etc/kubernetes/${name}.conf`)).users;
		writeFileSync(join(dir, `${name}.pem`), atob(user['client-certificate-data']) + atob(user['client-key-data']));
	}
}
