import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Machines } from '../machines.ts';
import { findQuorum } from '../quorum.ts';
import { bootNodes, installCluster, type Cluster } from './cluster.ts';
import { podRangeOf, writeRoutes } from './node-files.ts';
import { deployments, openShop } from './shop.ts';

const flowControl = '/apis/flowcontrol.apiserver.k8s.io/v1';

describe('A change that breaks a kubeadm cluster', function () {
	this.timeout(500_000);
	let machines: Machines;
	let cluster: Cluster;
	let overSsh, withKubeconfig;

	const quorum = (args: string) => `XDG_STATE_HOME=${machines.dir} ${findQuorum()} ${args} --timeout=20s --window=2s`;
	const type = async (args: string) => (await machines.run(`${quorum(args)} 2>&1 || true`)).replace(/\s+/g, ' ');

	/** Diagnoses until the report has the pattern, and leaves its recording for a look. */
	async function awaitReport(name: string, access: string, pattern: RegExp): Promise<string> {
		const recording = join(machines.dir, `${name}.json`);
		for (let attempt = 1; ; attempt++, await setTimeout(5000)) {
			const text = await type(`diagnose ${access} --record=${recording}`);
			if (!pattern.test(text) && attempt < 8) continue;
			mkdirSync(join('out', 'changes'), { recursive: true });
			writeFileSync(join('out', 'changes', `${name}.json`), await machines.run(`cat ${recording}`));
			assert.match(text, pattern);
			return text;
		}
	}
	const awaitShop = () =>
		cluster.kubectl('wait --for=condition=Available deployments --all --all-namespaces --timeout=180s');

	before(async () => {
		machines = new Machines({ deadlineSeconds: 240, usesCgroupV1: true });
		cluster = await installCluster(await bootNodes(machines, 1));
		await openShop(cluster);
		overSsh = `--ssh-config=${machines.sshConfig} --ssh cp-1 worker-1`;
		withKubeconfig = `--kubeconfig=${cluster.kubeconfig}`;
	});
	beforeEach(async () => {
		await awaitShop();
		await type(`diagnose ${overSsh}`);
	});
	after(() => machines?.close());

	it('is named if it deletes a binding of kubeadm, which quorum fix creates again after a question', async () => {
		const binding = '-n kube-public rolebinding kubeadm:bootstrap-signer-clusterinfo';
		const readAsStranger = () => cluster.kubectl('-n kube-public get configmap cluster-info --as=system:anonymous');
		await cluster.kubectl(`delete ${binding}`);
		await assert.rejects(readAsStranger());
		for (const access of [overSsh, withKubeconfig]) {
			await awaitReport('binding', access, /^New nodes cannot join because the RoleBinding.* was deleted/);
		}
		const printed = await machines.answerOnce(quorum(`fix ${overSsh} --unlock`));
		assert.match(printed, /Changed:\n- Repair RoleBinding/);
		await readAsStranger();
	});

	it('is named if it deletes the routes of a node', async () => {
		const { hosts } = cluster;
		await hosts[1].run(`ip route del ${podRangeOf(hosts, hosts[0])}`);
		try {
			await awaitReport('routes', overSsh, /because worker-1 has no route to 10\.244\.0\.0\/24.*Routes on worker-1/);
		} finally {
			await hosts[1].run(writeRoutes(hosts, hosts[1]));
		}
	});

	it('is named if it is a FlowSchema that starves the controllers, and put back as a guess', async () => {
		const { request, hosts } = cluster;
		const limited = { nominalConcurrencyShares: 0, borrowingLimitPercent: 0, limitResponse: { type: 'Reject' } };
		await request(`${flowControl}/prioritylevelconfigurations`, {
			body: { metadata: { name: 'jail' }, spec: { type: 'Limited', limited } },
		});
		const subjects = [
			{ kind: 'ServiceAccount', serviceAccount: { namespace: 'kube-system', name: 'replicaset-controller' } },
			{ kind: 'User', user: { name: 'kubernetes-admin' } },
		];
		const resourceRules = [{ verbs: ['create'], apiGroups: [''], resources: ['pods'], namespaces: ['*'] }];
		const spec = {
			matchingPrecedence: 50,
			priorityLevelConfiguration: { name: 'jail' },
			rules: [{ subjects, resourceRules }],
		};
		await request(`${flowControl}/flowschemas`, { body: { metadata: { name: 'jail' }, spec } });
		// A level without shares still has one seat. A client whose body never ends holds it for a minute.
		await hosts[0].run(`cd /run; for part in certificate key; do
			grep client-$part-data /etc/kubernetes/admin.conf | awk '{print $2}' | base64 -d; done >admin.pem
			systemd-run --unit=slow-client -p Restart=always -p StartLimitIntervalSec=0 sh -c 'sleep 50 | curl -sk -m 50 -E /run/admin.pem \\
				-X POST -T - -H "Content-Type: application/json" https://127.0.0.1:6443/api/v1/namespaces/shop/pods'`);
		await setTimeout(3000);
		await request(`${deployments}/web`, { method: 'PATCH', body: { spec: { replicas: 2 } } });
		for (const access of [withKubeconfig, overSsh]) {
			await awaitReport(
				'flow',
				access,
				/the FlowSchema jail rejects.*What changed [^:]*: ?[\d:]*[^:]*: FlowSchema jail was created/,
			);
		}
		const printed = await machines.answerOnce(quorum(`fix ${overSsh} --unlock`));
		assert.match(printed, /Changed:\n- Put back FlowSchema jail/);
		await awaitShop();
	});
});
