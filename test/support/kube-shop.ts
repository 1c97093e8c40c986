import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { ensureHelm } from '../../scripts/setup/helm.mjs';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { parseExactJson } from '../../src/base/formats/exact-json.ts';
import type { KubeObject } from '../../src/model/kubernetes.ts';
import { startKubeApiServer, type KubeApiServer } from './kube-apiserver.ts';
import { ServerProcess } from './server-process.ts';

const manifest = join(import.meta.dirname, '..', 'fixtures', 'undelete', 'shop.yaml');

/** The namespace `shop` in a real API server with its controller manager. The methods stand in for kubelets and a provisioner. */
export class Shop {
	readonly server: KubeApiServer;
	readonly kubeconfig: string;
	readonly #controllers: ServerProcess;
	readonly #path: string;

	constructor(server: KubeApiServer, manager: string, programs: readonly string[]) {
		this.server = server;
		this.kubeconfig = server.kubeconfig();
		this.#path = [...programs.map(dirname), process.env['PATH']].join(':');
		this.#controllers = new ServerProcess('kube-controller-manager', manager, [
			...[`--kubeconfig=${this.kubeconfig}`, '--leader-elect=false', '--secure-port=0', '--kube-api-qps=500'],
			`--root-ca-file=${server.pki.ca.cert}`,
			`--service-account-private-key-file=${join(server.dir, 'service-accounts.key')}`,
			'--pvclaimbinder-sync-period=1s',
		]);
	}

	/** Runs a shell script that has kubectl and Helm. Throws if a command fails. */
	async sh(script: string): Promise<string> {
		const env = { PATH: this.#path, HOME: this.server.dir, KUBECONFIG: this.kubeconfig };
		const options = { env, cwd: this.server.dir, maxBuffer: 2 ** 26 };
		return (await promisify(execFile)('sh', ['-ec', script], options)).stdout;
	}

	async objects(kinds: string): Promise<KubeObject[]> {
		const text = await this.sh(`kubectl -n shop get ${kinds} -o json --show-managed-fields`);
		return (parseExactJson(text) as { items: KubeObject[] }).items;
	}

	async until(state: string, ...objects: readonly string[]): Promise<void> {
		await this.sh(`kubectl -n shop wait '--for=${state}' --timeout=120s ${objects.join(' ')}`);
	}

	async snapshot(name: string): Promise<string> {
		await this.server.etcd.etcdctl(['snapshot', 'save', join(this.server.dir, name)]);
		return join(this.server.dir, name);
	}

	/** Applies the shop, and a Helm release with a claim. */
	async install(): Promise<void> {
		await this.sh(`kubectl apply -f ${manifest} || true; kubectl wait --for=condition=Established crd --all`);
		this.#controllers.launch();
		await this.sh(`kubectl apply -f ${manifest}; helm create web`);
		const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
		const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'web-cache' }, spec };
		writeFileSync(join(this.server.dir, 'web', 'templates', 'claim.yaml'), JSON.stringify(claim));
		await this.sh('helm install web ./web -n shop');
		await this.provision('web-cache');
		for (const pod of ['db-0', 'db-1']) {
			await this.provision(`data-${pod}`);
			await this.until('create', `pod/${pod}`);
			await this.#report(pod, { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] });
		}
		await this.until('jsonpath={.status.active}=1', 'job/reset-schema');
		const [job] = await this.objects('pods -l job-name=reset-schema');
		await this.#report(job?.metadata.name ?? '', { phase: 'Succeeded' });
		await this.until('condition=Complete', 'job/reset-schema');
	}

	async provision(name: string): Promise<void> {
		await this.until('create', `pvc/${name}`);
		const { metadata, spec } = JSON.parse(await this.sh(`kubectl -n shop get pvc ${name} -o json`));
		await this.server.create({
			apiVersion: 'v1',
			kind: 'PersistentVolume',
			metadata: { name: `pvc-${metadata.uid}` },
			spec: {
				capacity: spec.resources.requests,
				accessModes: spec.accessModes,
				storageClassName: spec.storageClassName,
				persistentVolumeReclaimPolicy: 'Retain',
				nfs: { server: 'files.example', path: `/${metadata.uid}` },
				claimRef: { namespace: 'shop', name, uid: metadata.uid },
			},
		});
		await this.until('jsonpath={.status.phase}=Bound', `pvc/${name}`);
	}

	async #report(pod: string, status: object): Promise<void> {
		await this.server.request('PATCH', `/api/v1/namespaces/shop/pods/${pod}/status`, { status });
	}

	async close(): Promise<void> {
		await this.#controllers.end('SIGKILL');
		await this.server.close();
	}
}

export async function startShop(): Promise<Shop> {
	const programs = [await ensureKubernetes('kubectl'), await ensureHelm()].map(({ file }) => file);
	const { file: manager } = await ensureKubernetes('kube-controller-manager');
	const server = await startKubeApiServer({
		admitsAccounts: true,
		users: ['dev'],
		flags: ['--etcd-compaction-interval=0'],
	});
	return new Shop(server, manager, programs);
}
