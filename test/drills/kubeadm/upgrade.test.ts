import assert from 'node:assert/strict';
import { Machines } from '../machines.ts';
import { findQuorum } from '../quorum.ts';
import { bootNodes, installCluster } from './cluster.ts';

const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
const config = '/var/lib/kubelet/config.yaml';
const kubectl = 'kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system';

describe('An upgrade of a real node', function () {
	this.timeout(500_000);
	const machines = new Machines({ deadlineSeconds: 240, usesCgroupV1: true });
	after(() => machines.close());

	it('undoes the announced settings, and none that was kept as the report says', async () => {
		const {
			controlPlanes: [node],
			installed,
			kubeconfig,
			read,
			request,
		} = await installCluster(await bootNodes(machines, 1));
		const announce = async () => {
			const { items, unseen } = JSON.parse(
				await node.run(`quorum upgrade-check --local --timeout 20s --to ${installed.version} --format json || true`),
			);
			assert.doesNotMatch(unseen.join(), /ConfigMap/);
			assert.deepEqual(
				items.filter(({ stage }) => stage === 'removed'),
				[],
			);
			const places = items.filter(({ stage }) => stage === 'undone').map(({ location }) => location);
			return Promise.all(
				places.map(async ({ file, line }) => (await node.run(`sed -n ${line}p ${file.replace(/^[^/]*/, '')}`)).trim()),
			);
		};
		const change = async (name, key, edit) => {
			const path = `/api/v1/namespaces/kube-system/configmaps/${name}`;
			await request(path, { method: 'PATCH', body: { data: { [key]: edit((await read(path)).data[key]) } } });
		};
		const readLines = async () =>
			new Set((await node.run(`cat ${manifest} ${config}`)).split('\n').map(line => line.trim()));

		await node.run(`printf 'maxPods: 150\\npodPidsLimit: 4096\\n' >>${config}
			sed -i 's/^    - kube-scheduler$/&\\n    - --kube-api-qps=80\\n    - --profiling=false/' ${manifest}
			until ${kubectl} get pod kube-scheduler-cp-1 -o yaml | grep -q kube-api-qps; do sleep 1; done
			${kubectl} wait --for=condition=Ready --timeout=120s pod -l tier=control-plane`);
		assert.deepEqual(await announce(), [
			'- --kube-api-qps=80',
			'- --profiling=false',
			'maxPods: 150',
			'podPidsLimit: 4096',
		]);

		const countFromWorkstation = async flags => {
			const command = `${findQuorum()} upgrade-check --timeout 20s --to ${installed.version} --format json ${flags}`;
			const { items } = JSON.parse(await machines.run(`${command} || true`));
			return items.filter(({ stage }) => stage === 'undone').length;
		};
		assert.equal(await countFromWorkstation(`--ssh-config ${machines.sshConfig} --ssh ${node.name}`), 4);
		assert.equal(await countFromWorkstation(`--kubeconfig ${kubeconfig}`), 2);

		await change('kubelet-config', 'kubelet', text => `${text}maxPods: 150\n`);
		await change('kubeadm-config', 'ClusterConfiguration', text =>
			text.replace(
				/^scheduler:(?: \{\}|\n {2}extraArgs:)$/m,
				'scheduler:\n  extraArgs:\n  - {name: profiling, value: "false"}',
			),
		);
		const announced = await announce();
		assert.deepEqual(announced, ['- --kube-api-qps=80', 'podPidsLimit: 4096']);

		const before = await readLines();
		await node.run('kubeadm upgrade node --certificate-renewal=false --skip-phases=preflight,addon');
		assert.deepEqual([...before.difference(await readLines())], announced);
	});
});
