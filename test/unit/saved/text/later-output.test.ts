import assert from 'node:assert/strict';
import { runInProcess } from '../../../support/run-in-process.ts';
import { savedList, savedPod, writeBundle } from '../../../support/saved-bundle.ts';
import { ago, judgeBundle } from '../evidence/bundle.ts';

const nodes = [
	'$ kubectl get nodes',
	'NAME   STATUS   ROLES           AGE   VERSION',
	'cp-1   Ready    control-plane   9d    v1.36.3',
];
const podsOf = (command: string, ...rows: string[]) => [command, 'NAME   READY   STATUS   RESTARTS   AGE', ...rows];
const ready = (name: string): string => `${name}   1/1   Running   0   30m`;
const crashing = (name: string): string => `${name}   0/1   CrashLoopBackOff   9 (20s ago)   30m`;
const judge = (...lines: string[]) => judgeBundle({ 'terminal.txt': lines });

describe('A later output in a transcript', () => {
	it('removes a pod that the same selector no longer lists', async () => {
		const failedAfter = async (first: string, second: string) =>
			(
				await judge(
					...podsOf(`$ kubectl -n shop get pods -l ${first}`, crashing('agent-b2x9z')),
					...podsOf(`  PS C:\\work> kubectl -n shop get pods -l ${second}`, ready('agent-k7p4q')),
				)
			).failed;
		assert.deepEqual(await failedAfter('app=agent', 'app=agent'), []);
		assert.deepEqual(await failedAfter('app=agent', 'tier=web'), ['kubernetes/pod-not-healthy']);
		assert.deepEqual(await failedAfter('app=$APP', 'app=$APP'), ['kubernetes/pod-not-healthy']);
	});

	it('completes a workload only if it shows all of its pods', async () => {
		const set = ['$ kubectl -n shop get sts', 'NAME   READY   AGE', 'db     1/2     40m'];
		const pods = (...names: string[]) => podsOf('$ kubectl -n shop get pods', ...names.map(ready));
		assert.deepEqual((await judge(...set, ...pods('db-0', 'db-1'))).failed, []);
		assert.notDeepEqual((await judge(...set, ...pods('db-0'))).failed, []);
	});

	it('ends the error of an installation that then worked', async () => {
		const error = 'error execution phase wait-control-plane: could not initialize a Kubernetes cluster';
		for (const [start, ...success] of [
			['$ sudo kubeadm init', '$ sudo kubeadm init', 'Your Kubernetes control-plane has initialized successfully!'],
			['! initialization failed, will try again: wait', '* Done! kubectl is now configured to use "minikube"'],
		] as const) {
			assert.equal((await judge(start, error, ...nodes)).isUrgent, true, start);
			assert.equal((await judge(start, error, ...success, ...nodes)).isUrgent, false, start);
		}
	});
});

describe('Saved output with only a part of the state', () => {
	it('is read although its JSON has lost the indentation', async () => {
		const flat = JSON.stringify(savedList('Pod', [savedPod('shop', 'web-0', true)]), null, 1).replace(/^ +/gm, '');
		const { facts } = await judge('$ kubectl get pods -A -o json', flat, ...nodes);
		assert.deepEqual([facts.pods?.objects.length, facts.nodes?.objects.length], [1, 1]);
	});

	it('names a failing pod of the control plane before those of applications', async () => {
		const { causes } = await judge(
			'$ kubectl get pods -A',
			'NAMESPACE   NAME   READY   STATUS   RESTARTS   AGE',
			`a-shop   ${crashing('web-0')}`,
			`kube-system   ${crashing('kube-scheduler-cp-1')}`,
		);
		assert.match(causes[0]?.because ?? '', /^the pod kube-system\/kube-scheduler-cp-1 /);
	});

	it('gives a log that is named after a workload to its pod, unless another pod works', async () => {
		const log = ['starting', 'invalid setting: cache.size', '', 'Run with --debug to see the whole error.'];
		const judgeWith = (...others: ReturnType<typeof savedPod>[]) =>
			judgeBundle({
				'pods.json': JSON.stringify(savedList('Pod', [savedPod('shop', 'web-0', true), ...others])),
				'web_logs.txt': log,
			});
		const [cause] = (await judgeWith()).causes;
		assert.match(cause?.because ?? '', /invalid setting: cache\.size/);
		assert.equal(cause?.location?.line, 2);
		assert.equal((await judgeWith(savedPod('shop', 'web-1'))).facts.podLogs, undefined);
	});

	it('without pods has a crash loop that the kubelet still logs', async () => {
		const judgeUntil = (end: number) =>
			judgeBundle({
				'terminal.txt': [
					...nodes,
					'root@cp-1:~# journalctl -u kubelet -o short-iso',
					...Array.from({ length: 20 }, (_, index) => ago(end + (19 - index) * 15)).map(
						time =>
							`${time} cp-1 kubelet[7]: E${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 19)}.000000 7 pod_workers.go:1301] "Error syncing pod, skipping" err="failed to \\"StartContainer\\" for \\"app\\" with CrashLoopBackOff: \\"back-off 5m0s restarting failed container=app pod=web-0_shop(1)\\"" pod="shop/web-0"`,
					),
					`${ago(0)} cp-1 kubelet[7]: idle`,
				],
			});
		assert.match((await judgeUntil(5)).causes[0]?.evidence.join() ?? '', /shop\/web-0/);
		assert.deepEqual((await judgeUntil(1800)).causes, []);
	});

	it('without events has a quota of pods that is used up', async () => {
		const quota = ['$ kubectl -n shop get quota', 'NAME   AGE   REQUEST     LIMIT', 'main   9d    pods: 4/4'];
		const events = ['$ kubectl -n shop get events', 'No resources found in shop namespace.'];
		assert.deepEqual((await judge(...quota)).failed, ['kubernetes/quota-used-up']);
		assert.deepEqual((await judge(...quota, ...events)).failed, []);
	});

	it('of etcdctl counts no answers of members that nobody asked, and is short', async () => {
		const started = (id: number) =>
			`a${id}a1b2c3d4e5f607, started, cp-${id}, https://10.0.0.${id}:2380, https://10.0.0.${id}:2379, false`;
		for (const ids of [[1], [1, 2]]) {
			const lines = [
				'$ etcdctl member list',
				...ids.map(started),
				'b3a1b2c3d4e5f607, unstarted, , https://10.0.0.3:2380, , false',
			];
			const { stdout } = await runInProcess(['inspect', 'in.txt'], writeBundle({ 'in.txt': `${lines.join('\n')}\n` }));
			assert.ok(stdout.includes(`at most ${ids.length} of ${ids.length + 1} voters can vote`), stdout);
			assert.ok(stdout.trimEnd().split('\n').length <= 24, stdout);
		}
	});

	it('of a member that works says that it shows no fault', async () => {
		const { text } = await judge(
			'$ etcdctl member list',
			'a1a1b2c3d4e5f607, started, cp-1, https://10.0.0.1:2380, https://10.0.0.1:2379, false',
			'$ etcdctl endpoint status',
			'https://10.0.0.1:2379, a1a1b2c3d4e5f607, 3.6.5, 1.6 MB, true, false, 3, 900, 900, ',
			'$ etcdctl endpoint health',
			'https://10.0.0.1:2379 is healthy: successfully committed proposal: took = 9ms',
		);
		assert.match(text, /No fault found in what Quorum could check/);
	});
});
