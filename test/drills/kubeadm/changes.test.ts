import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Machines } from '../machines.ts';
import { findQuorum } from '../quorum.ts';
import { bootNodes, installCluster, type Cluster } from './cluster.ts';
import { podRangeOf, writeRoutes } from './node-files.ts';
import { deployments, openShop } from './shop.ts';

const scheduler = '/etc/kubernetes/manifests/kube-scheduler.yaml';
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

	it('is put back if it deletes a manifest', async () => {
		const [host] = cluster.hosts;
		const original = await host.run(`cat ${scheduler}`);
		await host.run(`rm ${scheduler}; while pgrep -x kube-scheduler; do sleep 1; done`);
		const report = await awaitReport('manifest', overSsh, /the manifest of kube-scheduler is missing/);
		assert.doesNotMatch(report, /scheduler\.conf/);
		assert.match(await machines.answerOnce(quorum(`fix ${overSsh} --unlock`)), /Changed:\n- Put back \S+scheduler/);
		assert.equal(await host.run(`cat ${scheduler}`), original);
	});

	it('is named through a kubeconfig if it is in a volume of a static pod', async () => {
		const [host] = cluster.hosts;
		const replace = (from, to) =>
			host.run(`sed 's,mountPath: ${from},mountPath: ${to},' ${scheduler} >/run/new; cp /run/new ${scheduler}`);
		await replace('/etc/kubernetes/scheduler', '/etc/other');
		try {
			await awaitReport('mount', withKubeconfig, /What changed.*kube-scheduler on cp-1, volumeMounts.*\/etc\/other/);
		} finally {
			await replace('/etc/other', '/etc/kubernetes/scheduler');
			await host.run('until curl -fsk -m 2 https://127.0.0.1:10259/healthz; do sleep 1; done');
		}
	});

	it('is named if it deletes the routes of a node, and put back as a guess', async () => {
		const { hosts } = cluster;
		// A node gets two minutes for its routes.
		const { metadata } = await cluster.read('/api/v1/nodes/worker-1');
		await setTimeout(Math.max(0, Date.parse(metadata.creationTimestamp) + 120_000 - Date.now()));
		await hosts[1].run(`ip route del ${podRangeOf(hosts, hosts[0])}`);
		try {
			await awaitReport(
				'routes',
				overSsh,
				/because worker-1 has no route to 10\.244\.0\.0\/24.*worker-1 lost the route/,
			);
			assert.match(await machines.answerOnce(quorum(`fix ${overSsh} --unlock`)), /Changed:\n- Put back routes/);
			assert.match(await hosts[1].run('ip route'), /^10\.244\.0\.0\/24 via/m);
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
