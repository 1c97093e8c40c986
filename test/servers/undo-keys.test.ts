import assert from 'node:assert/strict';
import { appendFileSync, globSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LiveKeys } from '../../src/keys/live-keys.ts';
import { canResume } from '../../src/operations/journal.ts';
import type { Plan } from '../../src/operations/plan.ts';
import { readClusterState } from '../../src/operations/run/cluster-state.ts';
import { planEdit, type KeyEdit } from '../../src/operations/run/edit-keys.ts';
import { executePlan, resumePlan, type PlanRunner } from '../../src/operations/run/execute-plan.ts';
import { readJournal } from '../../src/operations/run/journals.ts';
import { planUndo } from '../../src/operations/run/keys/plan-undo.ts';
import { quorum, type Ran } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { clusterIdOf, planIds } from '../support/operations.ts';
import { yesHost } from '../support/plans.ts';

/** As the JSON gateway of etcd has it: bytes in base64. */
interface Pair {
	readonly key: string;
	readonly value?: string;
	readonly lease?: string;
}

describe('A plan that deletes or overwrites keys', function () {
	this.timeout(180_000);
	let etcd: Cluster;
	let keys: LiveKeys;
	let clusterId: string;
	let state: string;
	let count = 0;

	before(async () => {
		etcd = await startCluster({ size: 1, heartbeatMs: 200, electionMs: 2000 });
		keys = await LiveKeys.open(runner().connection, {}, 20_000);
		clusterId = await clusterIdOf(etcd);
	});
	beforeEach(() => {
		state = join(etcd.dir, `state-${count++}`);
	});
	after(async () => {
		keys.close();
		await etcd.close();
	});

	function runner(): PlanRunner & { readonly folder: string } {
		const connection = { name: '', endpoints: etcd.endpoints, access: 'operations' } as const;
		return { connection, secrets: {}, folder: join(state ?? '', 'quorum') };
	}

	const base64 = (bytes: string | Uint8Array): string => Buffer.from(bytes).toString('base64');
	const lastPlan = (): string => planIds(state).at(-1) ?? '';
	const run = (...args: string[]): Promise<Ran> => quorum(args, { XDG_STATE_HOME: state });
	const change = (...args: string[]): Promise<Ran> =>
		run('keys', ...args, '--endpoints', etcd.endpoints.join(), '--unlock', '--yes', '--cluster', clusterId);

	async function apply(...args: string[]): Promise<Ran> {
		const ran = await change(...args);
		assert.equal(ran.code, 0, ran.stderr);
		return ran;
	}

	async function post(path: string, request: unknown): Promise<{ kvs?: Pair[] }> {
		const answer = await fetch(`${etcd.member(0).clientUrl}/v3/${path}`, {
			method: 'POST',
			body: JSON.stringify(request),
		});
		assert.equal(answer.status, 200, path);
		return (await answer.json()) as { kvs?: Pair[] };
	}

	async function put(key: string | Uint8Array, value: string | Uint8Array, lease = '0'): Promise<void> {
		await post('kv/put', { key: base64(key), value: base64(value), lease });
	}

	async function read(folder: string): Promise<Pair[]> {
		const { kvs = [] } = await post('kv/range', { key: base64(folder), range_end: base64(`${folder.slice(0, -1)}0`) });
		return kvs.map(({ key, value = '', lease = '0' }) => ({ key, value, lease }));
	}

	async function texts(folder: string): Promise<string[]> {
		return (await read(folder)).map(({ key, value = '' }) => `${atob(key)}=${atob(value)}`);
	}

	const readState = () => readClusterState(runner().connection, {}, 20_000, AbortSignal.timeout(20_000));
	const plan = async (edit: KeyEdit): Promise<Plan> => planEdit(await readState(), keys, edit);

	/** Makes the journal look as after a crash during the step. */
	function forgetEnd({ id }: Plan): void {
		const journal = join(runner().folder, 'plans', `${id}.jsonl`);
		writeFileSync(journal, readFileSync(journal, 'utf8').replace(/^.*"kind":"after"[^]*/m, ''));
	}

	it('lists them, and its printed undo brings back each byte and lease after a compaction', async () => {
		await put('/old/x', 'x');
		for (let start = 0; start < 300; start += 100) {
			const success = Array.from({ length: 100 }, (_, index) => ({
				requestPut: { key: base64(`/orders/${start + index}`), value: base64(`order ${start + index}`) },
			}));
			await post('kv/txn', { success });
		}
		const allBytes = Uint8Array.from({ length: 256 }, (_, byte) => byte);
		await put(Buffer.concat([Buffer.from('/orders/'), allBytes.toReversed()]), allBytes);
		await put('/orders/empty', '');
		for (const name of ['a', 'b']) {
			await put(`/orders/large-${name}`, Buffer.alloc(1_200_000, name));
		}
		for (const ID of ['77', '-78']) {
			await post('lease/grant', { ID, TTL: 3600 });
			await put(`/orders/leased${ID}`, '\ufeffa\r\n', ID);
		}
		const before = [await read('/old/'), await read('/orders/')];

		const { stdout, stderr } = await apply('delete', '/o', '--prefix');
		assert.match(
			stdout,
			/\/old\/ \(1 key\), \/orders\/ \(306 keys\)[^]*deletes 307 keys:\n- \/old\/x\n- \/orders\/0\n/,
		);
		assert.equal(await keys.count('/o'), 0);
		const [, file = ''] = /The old values are in (\S+)\./.exec(stderr) ?? [];
		assert.equal(statSync(file).mode & 0o777, 0o600);
		await etcd.etcdctl(['compact', '--physical', await etcd.revision()]);

		const [, printed = ''] = /To undo, run: quorum (.*)/.exec(stderr) ?? [];
		const undone = await run(...printed.split(' '));
		assert.match(undone.stderr, /Restored 307 keys/);
		assert.deepEqual([await read('/old/'), await read('/orders/')], before);
		assert.match((await run(...printed.split(' '))).stderr, /Nothing to undo/);
	});

	it('leaves later changes and expired locks alone unless the undo is forced, which can be undone too', async () => {
		await post('lease/grant', { ID: '79', TTL: 3600 });
		await Promise.all([put('/later/a', 'old'), put('/later/b', 'old'), put('/later/lock', 'me', '79')]);
		await apply('delete', '/later/', '--prefix');
		const id = lastPlan();
		await put('/later/b', 'new');
		await post('lease/revoke', { ID: '79' });

		const { stdout } = await apply('undo', id);
		assert.match(stdout, /changed after the plan: \/later\/b\.[^]*lease has expired: \/later\/lock\./);
		assert.deepEqual(await texts('/later/'), ['/later/a=old', '/later/b=new']);
		const again = await change('undo', id);
		assert.deepEqual([again.code, /add --force/.test(again.stderr)], [2, true]);

		assert.match((await apply('undo', id, '--force')).stdout, /Later changes are overwritten: \/later\/b/);
		assert.deepEqual(await texts('/later/'), ['/later/a=old', '/later/b=old', '/later/lock=me']);
		await apply('undo', lastPlan());
		assert.deepEqual(await texts('/later/'), ['/later/a=old', '/later/b=new']);
	});

	it('writes nothing over a key that is changed while the undo waits for its approval', async () => {
		await put('/race/a', 'old');
		const deletion = await plan({ key: '/race/a', isPrefix: false });
		await executePlan(deletion, runner(), yesHost());
		await put('/race/a', 'seen');
		const undo = await planUndo(await readState(), keys, deletion.id, { ...runner(), askToForce: () => true });
		await put('/race/a', 'unseen');
		assert.match(JSON.stringify(await executePlan(undo, runner(), yesHost())), /"failed".*the keys have changed/);
		assert.deepEqual(await texts('/race/'), ['/race/a=unseen']);
	});

	it('fails if a key has changed, before or after the old values were saved', async () => {
		for (const edit of [
			{ key: '/guard/a', value: 'mine' },
			{ key: '/guard/a', isPrefix: false },
			{ key: '/guard/', isPrefix: true },
		]) {
			await put('/guard/a', 'old');
			const interrupted = await plan(edit);
			const waiting = await plan(edit);
			await executePlan(interrupted, runner(), yesHost());
			forgetEnd(interrupted);
			await put('/guard/a', 'other');
			const end = await executePlan(waiting, runner(), yesHost());
			assert.match(JSON.stringify(end), /Nothing was changed: the keys.*"isOutdated":true/);
			assert.equal(canResume(await readJournal(runner().folder, waiting.id)), false);
			assert.match(
				JSON.stringify(await resumePlan(interrupted.id, runner(), yesHost())),
				/Nothing was changed: the keys/,
			);
			assert.deepEqual(await texts('/guard/'), ['/guard/a=other']);
		}
	});

	it('shows and stores no password, and the command in its runbook undoes it', async () => {
		const [old, next] = ['{"host":"db1","password":"old-canary"}', '{"host":"db2","password":"new-canary"}'];
		await put('/app/db', old);
		const shown = [await apply('put', '/app/db', next, '--dry-run'), await apply('put', '/app/db', next)];
		assert.deepEqual(await texts('/app/'), [`/app/db=${next}`]);
		const runbook = await run('plan', 'show', lastPlan());
		assert.match(runbook.stdout, /New value: .*db2[^]*is replaced: .*db1/);
		const files = globSync(join(state, '**/*')).filter(path => statSync(path).isFile());
		const stored = files.map(path => readFileSync(path, 'utf8'));
		assert.doesNotMatch(JSON.stringify([shown, runbook, stored]), /canary/);

		const [, printed = ''] = /To undo: quorum (.*)/.exec(runbook.stdout.replaceAll('\\', '')) ?? [];
		assert.equal((await run(...printed.split(' '), '--yes', '--cluster', clusterId)).code, 0);
		assert.deepEqual(await texts('/app/'), [`/app/db=${old}`]);
	});

	it('changes nothing while the values cannot be saved, and is resumed with its secret value', async () => {
		await put('/full/db', 'old');
		const obstacle = join(runner().folder, 'old-values');
		mkdirSync(runner().folder, { recursive: true });
		writeFileSync(obstacle, '');
		const value = 'postgres://app:canary@db1/shop';
		const plans = [await plan({ key: '/full/', isPrefix: true }), await plan({ key: '/full/db', value })];
		for (const each of plans) {
			assert.match(JSON.stringify(await executePlan(each, runner(), yesHost())), /old values could not be saved/);
		}
		assert.deepEqual(await texts('/full/'), ['/full/db=old']);
		rmSync(obstacle);
		assert.equal((await resumePlan(plans[1]?.id ?? '', runner(), yesHost())).outcome, 'completed');
		assert.deepEqual(await texts('/full/'), [`/full/db=${value}`]);
		assert.deepEqual(globSync(join(runner().folder, 'new-values', '*')), []);
	});

	it('keeps its file when it is resumed after the deletion, and restores nothing from a damaged one', async () => {
		await put('/crash/a', 'old');
		const deletion = await plan({ key: '/crash/', isPrefix: true });
		await executePlan(deletion, runner(), yesHost());
		forgetEnd(deletion);
		assert.equal((await resumePlan(deletion.id, runner(), yesHost())).outcome, 'completed');

		const file = join(runner().folder, 'old-values', `${deletion.id}.jsonl`);
		assert.ok(deletion.notes[0]?.endsWith(join('old-values', `${deletion.id}.jsonl`)));
		const intact = readFileSync(file);
		appendFileSync(file, '{"key":');
		await assert.rejects(planUndo(await readState(), keys, deletion.id, runner()), /jsonl:2 cannot be read/);
		writeFileSync(file, intact);
		const other = { ...(await readState()), id: 'abc' };
		await assert.rejects(planUndo(other, keys, deletion.id, runner()), /from another cluster/);
		await executePlan(await planUndo(await readState(), keys, deletion.id, runner()), runner(), yesHost());
		assert.deepEqual(await texts('/crash/'), ['/crash/a=old']);
	});

	it('is resumed from a journal of an earlier version, and then keeps the old value and shows no password', async () => {
		await put('/early/db', 'password: old-canary');
		const { id, cluster, createdAt } = await plan({ key: '/early/db', value: 'x' });
		const revision = Number(await etcd.revision());
		const call = {
			name: 'put',
			key: '/early/db',
			value: 'password: new-canary',
			revision,
			unless: [],
			readAt: revision,
		};
		const step = {
			id: 'put',
			title: 'Set the value of /early/db',
			action: { kind: 'etcd', endpoint: etcd.member(0).clientUrl, call },
			command: "etcdctl put /early/db 'password: new-canary'",
			undo: "etcdctl put /early/db 'password: old-canary'",
			canRepeat: true,
			timeoutMs: 30_000,
		};
		const early = { id, cluster, createdAt, title: step.title, notes: [], losses: [], steps: [step] };
		mkdirSync(join(runner().folder, 'plans'), { recursive: true });
		const line = JSON.stringify({ format: 1, kind: 'plan', at: createdAt, plan: early });
		writeFileSync(join(runner().folder, 'plans', `${id}.jsonl`), `${line}\n`);

		const host = yesHost();
		assert.equal((await resumePlan(id, runner(), host)).outcome, 'completed');
		assert.doesNotMatch(host.shown.join(), /canary/);
		assert.deepEqual(await texts('/early/'), ['/early/db=password: new-canary']);
		await executePlan(await planUndo(await readState(), keys, id, runner()), runner(), yesHost());
		assert.deepEqual(await texts('/early/'), ['/early/db=password: old-canary']);
	});

	it('is undone by deleting a key that it has created', async () => {
		const creation = await plan({ key: '/new/a', value: 'b' });
		await executePlan(creation, runner(), yesHost());
		assert.deepEqual(await texts('/new/'), ['/new/a=b']);
		await executePlan(await planUndo(await readState(), keys, creation.id, runner()), runner(), yesHost());
		assert.deepEqual(await texts('/new/'), []);
	});

	it('touches Kubernetes objects in an etcd without Leases only if the user says that the API servers are stopped', async () => {
		const event = JSON.stringify({ apiVersion: 'v1', kind: 'Event', metadata: { name: 'a' } });
		await put('/events/default/a', event);
		await put('/events/default/b', 'k8s\0\n\x0b\n\x02v1\x12\x05Event');
		await put('/events/default/c', 'k8s:enc:aescbc:v1:key1:abc');
		for (const edit of [
			{ key: '/events/', isPrefix: true },
			{ key: '/events/default/b', isPrefix: false },
			{ key: '/events/default/c', value: 'x' },
			{ key: '/events/other/a', value: event },
		]) {
			await assert.rejects(plan(edit), /is a Kubernetes object.*add --api-servers-stopped/, edit.key);
		}
		await plan({ key: '/templates/event.json', value: event });

		const before = await read('/events/');
		await apply('delete', '/events/', '--prefix', '--api-servers-stopped');
		const id = lastPlan();
		await assert.rejects(planUndo(await readState(), keys, id, runner()), /is a Kubernetes object/);
		await apply('undo', id, '--api-servers-stopped');
		assert.deepEqual(await read('/events/'), before);
	});
});
