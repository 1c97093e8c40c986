import assert from 'node:assert/strict';
import { runInProcess } from '../../../support/run-in-process.ts';
import { savedList, savedNode, savedPod, writeBundle } from '../../../support/saved-bundle.ts';
import { ago, etcdLine, hour, judgeBundle, listOf, makeNode, makePod } from './bundle.ts';

const refused = (time: string): string =>
	`level=error ts=${time} msg="cannot load" err="dial tcp: lookup db.example.com on 10.96.0.10:53: no such host"`;
const [recent, old] = [refused('2026-03-02T19:29:30.000Z'), refused('2026-03-02T19:05:00.000Z')];
const objects = (isCrashing: boolean) => ({
	'nodes.json': JSON.stringify(savedList('Node', [savedNode('cp-1')])),
	'pods.json': JSON.stringify(savedList('Pod', [savedPod('shop', 'api-0'), savedPod('shop', 'web-0', isCrashing)])),
});
const panic = 'panic: freepages: failed to get all reachable pages (page 12: multiple references)';
const etcdCrash = [etcdLine(5, 'info', 'starting an etcd server'), panic, '', 'goroutine 7 [running]:'];

describe('Logs in a folder of an unknown tool', () => {
	it('are no cause while nothing is broken', async () => {
		const { causes } = await judgeBundle({ ...objects(false), 'other.log': [recent] });
		assert.deepEqual(causes, []);
	});

	it('can explain a failing pod only if they are recent', async () => {
		assert.match((await judgeBundle({ ...objects(true), 'other.log': [recent] })).text, /db\.example/);
		const { causes, report } = await judgeBundle({ ...objects(true), 'other.log': [old] });
		assert.doesNotMatch(JSON.stringify(causes), /db\.example/);
		assert.match(report.notes.join(), /Earlier incident: .*other\.log ends at 2026-03-02T19:05:00Z, 25 min before/);
	});

	it('are not judged if the path or the prefix names a ready pod', async () => {
		const logs = { 'pod_api-0.log': [recent], 'api-0/app.log': [recent], 'all.log': [`[pod/api-0/app] ${recent}`] };
		assert.doesNotMatch((await judgeBundle({ ...objects(true), ...logs })).text, /db\.example/);
	});

	it('give the failing pod that they name its last error', async () => {
		const mixed = [`[pod/web-0/app] ${recent}`, `[pod/api-0/app] ${recent.replace('db.', 'cache.')}`];
		for (const logs of [{ 'logs-web-0.previous.log': [recent] }, { 'all.log': mixed }]) {
			const { causes, facts, text } = await judgeBundle({ ...objects(true), ...logs });
			assert.equal(causes.length, 1);
			assert.match(facts.podLogs?.[0]?.lines.join() ?? '', /db\.example/);
			assert.doesNotMatch(text, /the component|cache\.example|kubectl logs -n shop web-0 --all/);
		}
	});

	it('belong to the only saved pod if it fails, and their name says nothing else', async () => {
		const lines = ['starting', 'The variable REGION is undefined'];
		const judge = async (file: string, ...pods: object[]) =>
			(await judgeBundle({ 'pods.json': JSON.stringify(savedList('Pod', pods)), [file]: lines })).text;
		const [failing, ready] = [savedPod('shop', 'web-0', true), savedPod('shop', 'api-0')];
		assert.match(await judge('pod_logs.txt', failing), /exits with "The variable REGION/);
		assert.match(await judge('logs_web-0.txt', failing, ready), /exits with "The variable REGION/);
		assert.doesNotMatch(await judge('db_logs.txt', failing), /REGION/);
		assert.doesNotMatch(await judge('pod_logs.txt', failing, ready), /REGION/);
	});

	it('belong to the sidecar that their name has', async () => {
		const pod = savedPod('shop', 'web-0', true) as { spec: { containers: object[] } };
		const spec = { ...pod.spec, containers: [...pod.spec.containers, { name: 'mesh-proxy', image: 'proxy:1' }] };
		const pods = JSON.stringify(savedList('Pod', [{ ...pod, spec }]));
		assert.match((await judgeBundle({ 'pods.json': pods, 'web.log': [recent] })).text, /db\.example/);
		assert.doesNotMatch((await judgeBundle({ 'pods.json': pods, 'web.mesh-proxy.log': [recent] })).text, /db\.example/);
	});

	it('are named if they end with an exception, although the only saved pod is ready', async () => {
		const pods = JSON.stringify(savedList('Pod', [savedPod('shop', 'api-0')]));
		const trace = ['Traceback (most recent call last):', '  File "app.py", line 1', 'ValueError: expired'];
		const { causes, text } = await judgeBundle({ 'pods.json': pods, 'logs.txt': trace });
		assert.deepEqual(causes, []);
		assert.match(text.replace(/\s+/g, ' '), /logs\.txt:3: the pod is ready, but .* ValueError: expired/);
	});

	it('do not hide the objects that follow them in the output of minikube', async () => {
		const start = Array<string>(2000).fill('I0302 19:20:00.000000    4242 out.go:177] Starting the control plane');
		const node = ['Name:               minikube', 'Roles:              control-plane', 'Unschedulable:      false'];
		const lines = ['==> Last Start <==', ...start, '', '==> describe nodes <==', ...node];
		const { facts } = await judgeBundle({ 'minikube.txt': lines, 'other.log': [old] });
		assert.equal(facts.nodes?.objects[0]?.metadata.name, 'minikube');
	});

	it('of a component count unless its pods are ready', async () => {
		const node = makeNode('cp-1', '10.0.0.1');
		const judge = (...pods: object[]) => judgeBundle({ 'all.json': listOf(node, ...pods), 'x.log': etcdCrash });
		assert.match((await judge()).text, /freepages/);
		assert.doesNotMatch((await judge(makePod('etcd', 'cp-1'))).text, /freepages/);
	});

	it('without objects are history if they end long before the newest line', async () => {
		const inspect = async (age: number) => {
			const files = { 'in/a.log': `${refused(ago(age))}\n`, 'in/b.log': `level=info ts=${ago(0)} msg="served"\n` };
			return (await runInProcess(['inspect', 'in'], writeBundle(files))).stdout;
		};
		assert.match(await inspect(30), /act now[^]*in.a\.log:1:1/);
		assert.doesNotMatch(await inspect(hour / 2), /act now/);
	});
});

describe('A log beside a table of pods', () => {
	it('explains the row of the only crashing pod of its component, and gives the line of the error', async () => {
		const table = [
			'$ kubectl -n kube-system get pods',
			'NAME        READY   STATUS             RESTARTS       AGE',
			'etcd-cp-1   1/1     Running            0              9d',
			'etcd-cp-2   0/1     CrashLoopBackOff   80 (20s ago)   9d',
			'',
		];
		const { causes } = await judgeBundle({ 'terminal.txt': [...table, ...etcdCrash, '$ date', 'Tuesday'] });
		assert.equal(causes.length, 1);
		assert.ok(causes[0]?.findings.some(({ check }) => check === 'kubernetes/pod-not-healthy'));
		assert.equal(causes[0]?.location?.line, 7);
	});
});

describe('The log of a start of minikube', () => {
	it('has no cause if it ends with success', async () => {
		const lines = [
			'I0302 19:20:00.000000    4242 out.go:177] * Enabling addons',
			'E0302 19:20:01.000000    4242 addons.go:461] apply failed: dial tcp [::1]:8443: connect: connection refused',
		];
		const done = 'I0302 19:20:09.000000    4242 out.go:177] * Done! kubectl is now configured to use "minikube"';
		const inspect = async (...all: string[]) =>
			(await runInProcess(['inspect', 'a.txt'], writeBundle({ 'a.txt': `${all.join('\n')}\n` }))).stdout;
		assert.match(await inspect(...lines), /act now/);
		assert.doesNotMatch(await inspect(...lines, done), /act now/);
	});
});

describe('A very long output', () => {
	it('is reported as partly read', async () => {
		const rows = Array<string>(17).fill('x'.repeat(1 << 20));
		const { text } = await judgeBundle({ 'systeminfo/hostname': 'cp-1\n', 'systeminfo/dmesg': rows });
		assert.match(text.replace(/\s+/g, ' '), /dmesg was only partly read: larger than 16/);
	});
});
