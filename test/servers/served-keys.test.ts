import assert from 'node:assert/strict';
import { join } from 'node:path';
import { mock } from 'node:test';
import { LiveKeys } from '../../src/keys/live-keys.ts';
import { readClusterState } from '../../src/operations/run/cluster-state.ts';
import { planEdit, type EditOptions, type KeyEdit } from '../../src/operations/run/edit-keys.ts';
import { executePlan, resumePlan } from '../../src/operations/run/execute-plan.ts';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { startOn } from '../support/kube-apiserver.ts';
import { clusterIdOf, until } from '../support/operations.ts';
import { yesHost } from '../support/plans.ts';

describe('A change of keys beside a real API server', function () {
	this.timeout(180_000);
	let etcd: Cluster;
	let keys: LiveKeys;
	let server: Awaited<ReturnType<typeof startOn>> | undefined;
	const connection = () => ({ name: '', endpoints: etcd.endpoints, access: 'operations' as const });

	beforeEach(async () => {
		etcd = await startCluster({ size: 1 });
		keys = await LiveKeys.open(connection(), {}, 20_000);
	});
	afterEach(async () => {
		mock.restoreAll();
		keys.close();
		await (server ?? etcd).close();
		server = undefined;
	});

	async function serve(prefix: string): Promise<void> {
		server = await startOn(etcd, { flags: [`--etcd-prefix=${prefix}`] });
		const leases = `${prefix.replace(/\/$/, '')}/leases/kube-system/`;
		await until(async () => (await keys.count(leases)) > 0, 'the Lease of the API server');
	}

	async function change(...args: string[]) {
		const flags = ['--endpoints', ...etcd.endpoints, '--unlock', '--yes', '--cluster', await clusterIdOf(etcd)];
		return quorum(['keys', ...args, ...flags], { XDG_STATE_HOME: join(etcd.dir, 'state') });
	}

	async function assertRefused(reason: RegExp, ...args: string[]): Promise<void> {
		const { code, stderr } = await change(...args);
		assert.match(stderr, reason, args.join(' '));
		assert.equal(code, 2);
	}

	async function plan(edit: KeyEdit, options: EditOptions = {}) {
		const state = await readClusterState(connection(), {}, 20_000, AbortSignal.timeout(20_000));
		return planEdit(state, keys, edit, options);
	}

	const running = /an API server is running/;

	it('is refused for each range that overlaps a nested prefix, behind many other keys', async () => {
		for (let start = 0; start < 1200; start += 100) {
			const puts = Array.from({ length: 100 }, (_, index) => ({
				requestPut: { key: btoa(`/k8s/a${start + index}/key`) },
			}));
			await fetch(`${etcd.member(0).clientUrl}/v3/kv/txn`, { method: 'POST', body: JSON.stringify({ success: puts }) });
		}
		assert.equal(await keys.count('/k8s/a'), 1200);
		await serve('/k8s/prod');
		for (const prefix of ['/', '/k', '/k8s/', '/k8s/prod', '/k8s/prod/', '/k8s/prod/name']) {
			await assertRefused(running, 'delete', prefix, '--prefix');
		}
		await assertRefused(running, 'delete', '/k8s/prod/namespaces/default');
		await assertRefused(running, 'put', '/k8s/prod/new', 'value');
		await assertRefused(/must not be empty/, 'delete', '', '--prefix');
		await assertRefused(/too many arguments/, 'delete', '/a', '/z');
		await assertRefused(/unknown option/, 'delete', '/a', '--from-key');
		await server?.request('GET', '/api/v1/namespaces/default');

		assert.equal((await change('put', '/k8s/production', 'value')).code, 0);
		assert.equal((await change('delete', '/k8s/a', '--prefix')).code, 0);
		assert.equal(await keys.count('/k8s/a'), 0);
	});

	it('stops if the API server has started at the prompt, and after a resume', async () => {
		await etcd.etcdctl(['put', '/registry/old/a', 'value']);
		const edits = [
			{ key: '/registry/old/a', value: 'other' },
			{ key: '/registry/old/', isPrefix: true },
			{ key: '/registry', isPrefix: true },
		];
		const plans = await Promise.all(edits.map(edit => plan(edit)));
		const host = yesHost({
			async approve({ wanted }) {
				if (!server) await serve('/registry');
				return { approved: true, ...(wanted !== undefined && { typed: wanted }) };
			},
		});
		for (const [index, each] of plans.entries()) {
			const runner = { connection: connection(), secrets: {}, folder: join(etcd.dir, `plans-${index}`) };
			assert.match(JSON.stringify(await executePlan(each, runner, host)), /"failed".*an API server has started/);
			assert.match(JSON.stringify(await resumePlan(each.id, runner, host)), /"failed".*an API server has started/);
		}
		assert.equal(await etcd.etcdctl(['get', '/registry/old/a', '--print-value-only']), 'value\n');
		await assertRefused(running, 'delete', '/registry', '--prefix');
	});

	it('is refused below the prefix /, whatever the clock says, until the API server has stopped @release', async () => {
		await serve('/');
		const edit = { key: '/namespaces/default', isPrefix: false };
		const inAnHour = Date.now() + 3_600_000;
		mock.method(Date, 'now', () => inAnHour);
		const confirmed = { areApiServersStopped: true };
		await assert.rejects(plan(edit, confirmed), running);
		await server?.stop();
		const runner = { connection: connection(), secrets: {}, folder: join(etcd.dir, 'plans') };
		assert.equal((await executePlan(await plan(edit, confirmed), runner, yesHost())).outcome, 'completed');
		assert.equal(await keys.count(edit.key), 0);
	});

	it('is refused if an API server cannot be ruled out', async () => {
		const { refuseServedKeys } = await import('../../src/operations/run/refuse-served-keys.ts');
		await etcd.etcdctl(['put', '/app/a', 'value']);
		await etcd.etcdctl(['put', '/old/leases/kube-system/apiserver-a', 'encrypted']);
		const late = refuseServedKeys({ alarms: [] }, keys, { name: '/app', isPrefix: true }, AbortSignal.abort());
		await assert.rejects(late, /may be using \/app\. The search took too long/);
		const full = { alarms: [{ memberId: '1', alarm: 'NOSPACE' as const }] };
		await assert.rejects(refuseServedKeys(full, keys, { name: '/old', isPrefix: true }), /Resolve the alarm/);
		await refuseServedKeys(full, keys, { name: '/app', isPrefix: true });

		const id = await clusterIdOf(etcd);
		const asRoot = (command: string) => etcd.etcdctl(['--user=root:not-real', ...command.split(' ')]);
		for (const command of [
			'user add root:not-real',
			'user add app:not-real',
			'role add app',
			'user grant-role app app',
		]) {
			await etcd.etcdctl(command.split(' '));
		}
		await etcd.etcdctl(['auth', 'enable']);
		await asRoot('role grant-permission app --prefix readwrite /app/');
		await asRoot('role grant-permission app read health');
		const flags = ['--endpoints', ...etcd.endpoints, '--user=app:not-real', '--unlock', '--yes', '--cluster', id];
		const put = key => quorum(['keys', 'put', key, 'b', ...flags], { XDG_STATE_HOME: join(etcd.dir, 'state') });
		await asRoot('role grant-permission app --prefix readwrite /registry/pods/');
		assert.match(
			(await put('/registry/pods/a')).stderr,
			/Could not read the keys with the prefix \/registry\/leases\//,
		);
		// A user who is confined to its own folder needs no other permission.
		const { code, stderr } = await put('/app/a');
		assert.equal(code, 0, stderr);
	});
});
