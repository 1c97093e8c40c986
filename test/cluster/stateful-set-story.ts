import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { run } from '../../scripts/setup/exec.mjs';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import type { JsonReport } from '../support/command-line.ts';
import { cluster } from '../support/kubeadm-cluster.ts';
import { makePki } from '../support/pki.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import { chartObjects, nodes, rootPassword, secureObjects, volumeOf } from './stateful-set-objects.ts';
import { setReports, wrongAdvice, type SetState } from './stateful-set-reports.ts';

const script = join(import.meta.dirname, 'lab', 'cluster.sh');

/** Repeats until `attempt` does not throw: the kubelet restarts a container after a growing pause. */
async function eventually<T>(attempt: () => Promise<T>): Promise<T> {
	for (const deadline = Date.now() + 150_000; ; await setTimeout(2000)) {
		try {
			return await attempt();
		} catch (error) {
			if (Date.now() > deadline) throw error;
		}
	}
}

function findingsOf({ verdicts }: JsonReport) {
	return verdicts.flatMap(({ check, findings = [] }) => findings.map(finding => ({ ...finding, check })));
}

/** The tests, for a cluster that `start` provides. They run in order, and the last ones destroy the members. */
export function describeStatefulSets(namespace: string, start: () => Promise<unknown>): void {
	describe('etcd in a StatefulSet of a kubeadm cluster', function () {
		this.timeout(400_000);
		const dir = makeTempDir('sets');
		const context = ['--kubeconfig', cluster.kubeconfig, '--window', '0', '--timeout', '10s'];
		const store = [...context, '--namespace', namespace, '--selector', 'app.kubernetes.io/instance=store'];
		const vault = [...context, '--namespace', namespace, '--statefulset', 'vault'];
		let path = '';

		const shell = (command: string, input?: string) =>
			run(script, ['net', 'sh', '-ec', command], { env: { ...process.env, PATH: path }, input });
		const kubectl = (args: string, input?: string) =>
			shell(`kubectl --kubeconfig ${cluster.kubeconfig} --namespace ${namespace} ${args}`, input);
		const etcdctl = (args: string, input?: string) =>
			kubectl(`exec -i store-0 -- etcdctl --endpoints=127.0.0.1:3379 --command-timeout=20s ${args}`, input);
		const commandsOf = ({ causes }: JsonReport) => causes[0]?.steps.flatMap(({ commands = [] }) => commands) ?? [];

		async function expect(state: SetState): Promise<JsonReport> {
			const report = await eventually(async () => {
				const { report } = await cluster.diagnose(...store);
				assert.match(report.summary ?? '', setReports[state].first);
				assert.equal(report.causes[0]?.cause, setReports[state].cause);
				return report;
			});
			const advice = [report.causes.map(({ steps }) => steps), findingsOf(report).map(({ remedy }) => remedy)];
			assert.doesNotMatch(JSON.stringify(advice), wrongAdvice);
			return report;
		}

		async function recovers(): Promise<void> {
			await kubectl('rollout status statefulset store --timeout=200s');
			await eventually(async () => {
				await etcdctl('put after yes');
				assert.match((await cluster.diagnose(...store)).report.summary ?? '', setReports.healthy.first);
			});
			assert.match(await etcdctl('get kept'), /first/);
		}

		before(async () => {
			await start();
			path = [dirname((await ensureKubernetes('kubectl', '1.36')).file), process.env['PATH']].join(delimiter);
			const pki = await makePki(join(dir, 'pki'));
			await kubectl(`create namespace ${namespace}`);
			const items = [...chartObjects(namespace), ...secureObjects(namespace, pki)];
			await kubectl('create --filename -', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
			await kubectl('rollout status statefulset store --timeout=200s');
			await kubectl('rollout status statefulset vault --timeout=200s');
			await etcdctl('put kept first');
		});

		after(async () => {
			await kubectl(`delete namespace ${namespace} --ignore-not-found`);
			await kubectl(`delete persistentvolume --selector test=${namespace}`);
			await Promise.all(nodes.map(node => cluster.on(node, `rm -rf ${volumeOf(namespace, '')}`)));
		});

		it('reports on the selected etcd only', async () => {
			const report = await expect('healthy');
			assert.deepEqual(
				report.members.map(({ name }) => name),
				['store-0', 'store-1', 'store-2'],
			);
			assert.deepEqual(
				report.verdicts.map(({ check }) => check).filter(check => !check.startsWith('etcd/')),
				['kubernetes/etcd-pod-down'],
			);
			assert.deepEqual(
				findingsOf(report).filter(({ severity }) => severity === 'error'),
				[],
			);
		});

		it('does not mix two StatefulSets with each other or with the cluster', async () => {
			const both = ['--namespace', namespace, '--selector', 'app.kubernetes.io/name=etcd'];
			const refused = await cluster.quorum({}, 'diagnose', ...context, ...both);
			assert.equal(refused.code, 2);
			assert.match(refused.stderr, /2 StatefulSets with etcd match.*--statefulset store.*--statefulset vault/s);
			const { report } = await cluster.diagnose(...context, '--route', 'exec');
			assert.deepEqual(report.members.map(({ name }) => name).sort(), nodes);
			assert.match(report.notes?.join() ?? '', new RegExp(`--namespace ${namespace} --statefulset store`));
		});

		it('keeps its own runs', async () => {
			const state = makeTempDir('state');
			await cluster.quorum({ XDG_STATE_HOME: state }, 'diagnose', ...store, '--keep-runs', '2');
			assert.match(readdirSync(join(state, 'quorum', 'runs')).join(), /^statefulset_\w+$/);
		});

		it('gets past TLS and a password only in the way that the user chooses', async () => {
			const closed = await cluster.diagnose(...vault);
			assert.equal(closed.code, 2);
			assert.match(closed.report.notes?.join() ?? '', /--route exec.*--read-secrets.*Secret vault/);
			const byExec = await cluster.diagnose(...vault, '--route', 'exec');
			assert.match(byExec.report.summary ?? '', /its only etcd member is healthy/);
			const inside = 'exec vault-0 --container=database -- etcdctl --cert=/pki/tls.crt --key=/pki/tls.key';
			for (const args of [`user add root:${rootPassword}`, 'user grant-role root root', 'auth enable']) {
				await kubectl(`${inside} ${args}`);
			}
			const file = join(dir, 'secure.json');
			const { report, stdout } = await cluster.diagnose(...vault, '--read-secrets', '--record', file);
			assert.match(report.summary ?? '', /its only etcd member is healthy/);
			assert.equal(report.verdicts.find(({ check }) => check === 'etcd/certificate-expires')?.verdict, 'passed');
			assert.doesNotMatch(stdout + readFileSync(file, 'utf8'), new RegExp(`${rootPassword}|PRIVATE KEY`));
		});

		it('names a wrong flag, and the action brings the member back', async () => {
			await kubectl('set env statefulset store EXTRA=--no-such-flag');
			const [edit = '', ...others] = commandsOf(await expect('bad-flag'));
			assert.match(edit, /edit statefulset store$/);
			await shell(`KUBE_EDITOR="sed -i s/--no-such-flag/--log-level=info/" ${edit}`);
			for (const command of others) await shell(command);
			await recovers();
		});

		it('frees the space of a full database', async () => {
			const value = 'x'.repeat(1_000_000);
			await assert.rejects(async () => {
				for (let count = 0; count < 40; count++) await etcdctl('put large', value);
			}, /database space exceeded/);
			const report = await expect('nospace');
			// The last step suggests a change of the configuration, which prevents the next time.
			for (const command of commandsOf(report).filter(each => each.includes(' exec '))) await shell(command);
			await recovers();
		});

		it('names a scale-down that has lost quorum', async () => {
			await kubectl('scale statefulset store --replicas=1');
			await kubectl('wait --for=delete pod/store-1 pod/store-2 --timeout=100s');
			for (const command of commandsOf(await expect('scaled-down'))) await shell(command);
			await recovers();
		});

		it('names that scale-down in a diagnosis of the whole cluster, too', async () => {
			await kubectl('scale statefulset store --replicas=1');
			const report = await eventually(async () => {
				const { report } = await cluster.diagnose(...context);
				assert.match(report.summary ?? '', /store is not ready because its StatefulSet was scaled from 3 to 1/);
				assert.equal(report.causes[0]?.cause, 'kubernetes/application-etcd-down');
				return report;
			});
			for (const command of commandsOf(report)) await shell(command);
			await recovers();
		});

		it('names a member that has lost its data', async () => {
			const data = `${volumeOf(namespace, 'store-1')}/data`;
			await cluster.on('cp2', `mv ${data} ${data}.aside`);
			await kubectl('delete pod store-1');
			assert.deepEqual(commandsOf(await expect('data-lost')), []);
			await cluster.on('cp2', `rm -rf ${data}; mv ${data}.aside ${data}`);
			await kubectl('delete pod store-1');
			await recovers();
		});

		it('names a member that was removed', async () => {
			const [id] = /^\w+(?=, started, store-2)/m.exec(await etcdctl('member list')) ?? assert.fail();
			await eventually(() => etcdctl(`member remove ${id}`));
			await expect('removed');
		});
	});
}
