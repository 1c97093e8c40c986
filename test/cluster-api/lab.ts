import { execFile } from 'node:child_process';
import { copyFileSync, readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseAllDocuments } from 'yaml';
import { ensureClusterApi } from '../../scripts/setup/cluster-api.mjs';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { ServerProcess } from '../support/server-process.ts';
import { ControllerNode, nodeName } from './controller-node.ts';

const webhookPorts = { capi: 9443, 'capi-kubeadm-bootstrap': 9444, 'capi-kubeadm-control-plane': 9445, capd: 9446 };

/** A management cluster: real etcd, API server, controller manager and controllers of Cluster API. Machines are in memory. */
export interface Lab {
	readonly kubeconfig: string;
	/** The ClusterClass `in-memory` with its templates. */
	readonly clusterClass: string;
	/** Runs a line in a shell that finds kubectl and the cluster. */
	shell(command: string, input?: string, env?: NodeJS.ProcessEnv): Promise<string>;
	close(): Promise<void>;
}

/** Tries until `attempt` does not throw; after the time limit, throws its last error. */
export async function eventually<T>(seconds: number, attempt: () => Promise<T>, pauseMs = 2000): Promise<T> {
	const deadline = Date.now() + seconds * 1000;
	for (;;) {
		try {
			return await attempt();
		} catch (error) {
			if (Date.now() > deadline) throw error;
			await sleep(pauseMs);
		}
	}
}

export function shellFor(kubectl: string, kubeconfig: string): Lab['shell'] {
	const PATH = `${dirname(kubectl)}:${process.env['PATH']}`;
	const own = { PATH, KUBECONFIG: kubeconfig, KUBECACHEDIR: join(dirname(kubeconfig), 'cache') };
	return (command, input = '', env = {}) =>
		new Promise((resolve, reject) => {
			const options = { env: { ...own, ...env }, timeout: 300_000, maxBuffer: 2 ** 26 };
			const child = execFile('sh', ['-ec', command], options, (error, stdout) =>
				error ? reject(error) : resolve(stdout),
			);
			if (input === '') child.stdin?.destroy();
			else child.stdin?.end(input);
		});
}

export async function startLab(): Promise<Lab> {
	if (Object.keys(networkInterfaces()).some(name => name !== 'lo')) {
		throw new Error('The controllers listen on all interfaces. Run `npm run test:lab -- cluster-api`.');
	}
	const { dir } = await ensureClusterApi();
	const { file: managerFile } = await ensureKubernetes('kube-controller-manager', '1.36');
	const server = await startKubeApiServer({ minor: '1.36', flags: ['--advertise-address=10.96.255.1'] });
	const kubeconfig = server.kubeconfig();
	const shell = shellFor((await ensureKubernetes('kubectl', '1.36')).file, kubeconfig);
	const manager = new ServerProcess('kube-controller-manager', managerFile, [
		`--kubeconfig=${kubeconfig}`,
		`--root-ca-file=${server.pki.ca.cert}`,
		'--secure-port=0',
		'--leader-elect=false',
		'--controllers=deployment,replicaset,endpointslice,garbagecollector,namespace,serviceaccount,root-ca-cert-publisher',
	]);
	const node = new ControllerNode(server);
	const close = async () => {
		await node.stop();
		await manager.end('SIGKILL');
		await server.close();
	};
	try {
		const dnsNames = Object.keys(webhookPorts).map(name => `${name}-webhook-service.${name}-system.svc`);
		const { cert, key } = await server.pki.issue('webhooks', { dnsNames });
		copyFileSync(cert, join(server.dir, 'tls.crt'));
		copyFileSync(key, join(server.dir, 'tls.key'));
		for (const [name, port] of Object.entries(webhookPorts)) {
			const items = manifestsOf(join(dir, name), port, server, kubeconfig);
			await shell('kubectl apply --server-side -f -', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
		}
		manager.launch();
		await node.start();
		await eventually(120, () => shell('kubectl wait deployments --all -A --for=condition=Available --timeout=5s'));
	} catch (error) {
		await close();
		throw error;
	}
	return { kubeconfig, clusterClass: readFileSync(join(dir, 'class.yaml'), 'utf8'), shell, close };
}

/** What `clusterctl init` installs, without cert-manager, and with the program on this machine in place of the image. */
function manifestsOf(program: string, port: number, server: KubeApiServer, kubeconfig: string): unknown[] {
	const text = readFileSync(`${program}.yaml`, 'utf8').replaceAll(/\$\{\w+:=([^}]*)\}/g, '$1');
	const objects = parseAllDocuments(text)
		.map(document => document.toJS())
		.filter(({ apiVersion }) => !apiVersion.startsWith('cert-manager'));
	for (const { kind, spec, webhooks = [] } of objects) {
		for (const { clientConfig } of spec?.conversion?.webhook ? [spec.conversion.webhook] : webhooks) {
			clientConfig.caBundle = readFileSync(server.pki.ca.cert, 'base64');
			clientConfig.service.port = port;
		}
		if (kind === 'Service') spec.ports[0].port = port;
		if (kind === 'Deployment') {
			const [{ name, image, ports }] = spec.template.spec.containers;
			const command = ['env', 'POD_IP=127.0.0.1', `DOCKER_HOST=unix://${server.dir}/no-docker.sock`, program];
			const args = [
				`--kubeconfig=${kubeconfig}`,
				`--webhook-port=${port}`,
				`--webhook-cert-dir=${server.dir}`,
				'--health-addr=0',
				'--diagnostics-address=0',
				'--feature-gates=ClusterTopology=true',
			];
			// Two pods would need the same port.
			spec.strategy = { type: 'Recreate' };
			spec.template.spec = { nodeName, containers: [{ name, image, ports, command, args }] };
		}
	}
	return objects;
}
