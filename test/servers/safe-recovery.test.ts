import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { splitWords } from '../../src/base/shell/shell-words.ts';
import { patchMemberData } from '../support/corrupt.ts';
import { startOn } from '../support/kube-apiserver.ts';
import { until } from '../support/operations.ts';
import { runInProcess, type Printed } from '../support/run-in-process.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';
import { makeTempDir } from '../support/temp-dir.ts';

const all = ['cp-1', 'cp-2', 'cp-3'];
const keysNamed = (prefix: string): string[] => Array.from({ length: 20 }, (_, at) => `${prefix}-${10 + at}`);
const orders = keysNamed('orders');

/** States of the hosts against the plans that replace data, with `--yes` and every manual step confirmed. */
describe('A recovery keeps each acknowledged key, or names it as a loss', function () {
	this.timeout(480_000);
	const stateHome = process.env['XDG_STATE_HOME'];
	let cluster: StaticPodCluster;
	let onHosts: string[];
	let consent: string[];
	let snapshot: string;

	afterEach(async () => {
		Reflect.deleteProperty(process.env, 'XDG_STATE_HOME');
		Object.assign(process.env, stateHome === undefined ? {} : { XDG_STATE_HOME: stateHome });
		await cluster.close();
	});

	/** Short logs, as in any older cluster: a member that joins gets the database of the source, and does not replay its writes. */
	async function start(): Promise<void> {
		cluster = await startStaticPodCluster({
			hasTools: true,
			flags: ['--snapshot-count=5', '--snapshot-catchup-entries=2'],
		});
		const { dir, configFile } = cluster.hosts;
		writeFileSync(join(dir, 'hosts.json'), JSON.stringify(all.map(host => ({ host }))));
		process.env['XDG_STATE_HOME'] = makeTempDir('s');
		onHosts = ['--hosts', join(dir, 'hosts.json'), '--ssh-config', configFile];
		const list = await cluster.etcdctl(['member', 'list', '--write-out=json']);
		consent = ['--unlock', '--yes', '--cluster', BigInt(/"cluster_id":(\d+)/.exec(list)?.[1] ?? 0).toString(16)];
		await write(['early']);
		snapshot = join(dir, 'saved.db');
		await cluster.etcdctl(['snapshot', 'save', snapshot], ['cp-1']);
	}

	/** Returns when all of these members have applied the writes. */
	async function write(keys: readonly string[], on = all): Promise<void> {
		for (const key of keys) await cluster.etcdctl(['put', key, 'value'], on);
		for (const host of on) await cluster.etcdctl(['get', 'early'], [host]);
	}

	async function stop(...hosts: readonly string[]): Promise<void> {
		await Promise.all(hosts.map(host => cluster.stop(host)));
	}

	async function startAgain(...hosts: readonly string[]): Promise<void> {
		for (const host of hosts) await cluster.hosts.run(host, 'cd /etc/kubernetes; mv etcd.yaml manifests/');
	}

	/** Renames the 20 keys in the database of a stopped member. Its pages and its position in the log stay valid. */
	function damage(host: string): void {
		const dataDir = join(cluster.host(host).folder, 'disk', 'var-lib', 'etcd');
		patchMemberData(dataDir, Buffer.from('orders-'), Buffer.from('broken-'));
	}

	/** Leaves the member running as a cluster of its own, without the flag in its manifest. */
	async function forceByHand(host: string): Promise<void> {
		const forced = "sed 's/^    - etcd$/&\\n    - --force-new-cluster/' etcd.yaml >forced; mv etcd.yaml plain";
		await cluster.hosts.run(host, `cd /etc/kubernetes; ${forced}; mv forced manifests/etcd.yaml`);
		await cluster.etcdctl(['endpoint', 'health'], [host]);
		await stop(host);
		await cluster.hosts.run(host, 'cd /etc/kubernetes; mv plain etcd.yaml');
	}

	const quorum = (...args: readonly string[]): Promise<Printed> => runInProcess(args, cluster.hosts.dir);
	const assess = (): Promise<Printed> => quorum('recover', 'assess', ...onHosts);
	const recover = (...args: readonly string[]): Promise<Printed> =>
		quorum('recover', 'run', ...onHosts, ...args, ...consent);
	const force = (): Promise<Printed> => recover('--way', 'force-new-cluster');
	const restore = (...args: readonly string[]): Promise<Printed> =>
		quorum('snapshot', 'restore', snapshot, ...onHosts, ...args, ...consent);

	/** Runs the command that follows these words. */
	function follow({ stderr }: Printed, words: string): Promise<Printed> {
		const [, command = ''] = new RegExp(`${words}.*run: quorum (.*)`).exec(stderr) ?? assert.fail(stderr);
		return quorum(...splitWords(command).map(({ text }) => text));
	}

	/** Confirms the manual steps until the plan is completed. Returns all that it has printed, and the full plan. */
	async function complete(first: Printed): Promise<string> {
		let last = first;
		let printed = first.stdout + first.stderr;
		for (let stops = 0; stops < 3 && last.stderr.includes('--by-hand-done'); stops++) {
			last = await follow(last, 'To continue');
			printed += last.stdout + last.stderr;
		}
		assert.equal(last.code, 0, printed);
		const [, runbook = ''] = /details: (\S+)/.exec(printed) ?? assert.fail(printed);
		return printed + readFileSync(runbook, 'utf8');
	}

	async function missingOf(keys: readonly string[], on = all): Promise<string[]> {
		const lists = await Promise.all(on.map(host => cluster.etcdctl(['get', '', '--prefix', '--keys-only'], [host])));
		return keys.filter(key => lists.some(list => !list.split('\n').includes(key)));
	}

	function assertNamed(keys: readonly string[], printed: string): void {
		const named = [...printed.matchAll(/(?:Lost|Only on \S+|new cluster on \S+): (\S+)$/gm)].map(([, key]) => key);
		assert.deepEqual(
			keys.filter(key => !named.includes(key)),
			[],
			printed,
		);
	}

	it('starts from the majority if the first member is damaged, and a restore names the keys of both sides', async () => {
		await start();
		await write(orders);
		await stop(...all);
		damage('cp-1');
		const assessed = await assess();
		assert.equal(assessed.code, 1, assessed.stdout);
		assert.match(assessed.stdout, /cp-1: .*Its data differs from that of the majority/);
		assertNamed([...orders, ...keysNamed('broken')], (await restore('--dry-run')).stdout);
		await complete(await force());
		assert.deepEqual(await missingOf(orders), []);
	});

	it('finds no difference while clients write, and names a running member that is damaged', async () => {
		await start();
		await write(orders);
		const done = new AbortController();
		const writing = (async (): Promise<void> => {
			const url = `${cluster.member('cp-1').clientUrl}/v3/kv/put`;
			for (let count = 0; !done.signal.aborted; count++) {
				const body = JSON.stringify({ key: btoa(`busy-${count}`), value: btoa('value') });
				await fetch(url, { method: 'POST', body, signal: AbortSignal.timeout(30_000) }).then(each => each.text());
				await setTimeout(200);
			}
		})();
		const busy = await assess().finally(() => done.abort());
		await writing;
		assert.equal(busy.code, 0, busy.stdout);
		assert.match(busy.stdout, /nothing to recover/);

		await stop('cp-1');
		damage('cp-1');
		await startAgain('cp-1');
		await cluster.etcdctl(['endpoint', 'health']);
		const damaged = await assess();
		assert.equal(damaged.code, 1, damaged.stdout);
		assert.match(damaged.stdout, /member replace NAME[^]*cp-1: Its data differs from that of the majority/);
		const plan = (await restore('--dry-run')).stdout;
		assert.match(plan, /Save the database of cp-[23]/);
		assertNamed(orders, plan);
	});

	it('lets the user choose in a tie, whatever the alarm says, and disarms it', async () => {
		await start();
		await write(orders);
		await stop('cp-1');
		damage('cp-1');
		await cluster.host('cp-3').kill();
		await startAgain('cp-1');
		await cluster.etcdctl(['endpoint', 'health'], ['cp-1', 'cp-2']);
		// What the check of a damaged leader sends.
		const [, id] = /^(\w+), started, cp-2,/m.exec(await cluster.etcdctl(['member', 'list'], ['cp-2'])) ?? [];
		const body = JSON.stringify({ action: 'ACTIVATE', memberID: String(BigInt(`0x${id}`)), alarm: 'CORRUPT' });
		const url = `${cluster.member('cp-2').clientUrl}/v3/maintenance/alarm`;
		assert.ok((await fetch(url, { method: 'POST', body, signal: AbortSignal.timeout(30_000) })).ok);
		await stop('cp-1', 'cp-2');

		const tie = await recover();
		assert.equal(tie.code, 1, tie.stderr);
		assertNamed([...orders, ...keysNamed('broken')], tie.stderr);
		const refused = await follow(tie, 'To keep the data of cp-2');
		assert.equal(refused.code, 2, 'an SSH port that refuses shows that the host is there');
		await complete(await follow(refused, 'Only if the data of cp-3 is gone'));
		assert.deepEqual(await missingOf(orders, ['cp-1', 'cp-2']), []);
		await write(['later'], ['cp-1', 'cp-2']);
	});

	it('does not trust the leader of a forced member that lacks the writes of the others', async () => {
		await start();
		await stop('cp-1');
		await write(orders, ['cp-2', 'cp-3']);
		await stop('cp-2', 'cp-3');
		await forceByHand('cp-1');
		await startAgain('cp-1');
		await cluster.etcdctl(['endpoint', 'health'], ['cp-1']);
		const assessed = await assess();
		assert.equal(assessed.code, 1, assessed.stdout);
		assert.match(assessed.stdout, /two histories/);
		assert.doesNotMatch(assessed.stdout, /nothing to recover/);
		assertNamed(orders, assessed.stdout);
		await complete(await follow(await recover(), 'To keep the data of cp-[23]'));
		assert.deepEqual(await missingOf(orders), []);
	});

	it('names the keys of each side of a split cluster, although one side has compacted them', async () => {
		const alone = keysNamed('alone');
		await start();
		await stop('cp-1');
		await write(orders, ['cp-2', 'cp-3']);
		await stop('cp-2', 'cp-3');
		await forceByHand('cp-1');
		await startAgain('cp-1');
		await write([...alone, ...alone], ['cp-1']);
		await cluster.etcdctl(['compact', '--physical', '40'], ['cp-1']);
		await stop('cp-1');
		const choice = await force();
		assert.equal(choice.code, 1, choice.stderr);
		assertNamed([...orders, ...alone], choice.stderr);
		assertNamed(orders, (await quorum('recover', 'run', ...onHosts, '--from', 'cp-1', '--dry-run')).stdout);
		assertNamed([...orders, ...alone], await complete(await restore()));
		assert.deepEqual(await missingOf(['early']), []);
	});

	it('stops a member that started empty, and names what was written to it', async () => {
		await start();
		await write(orders);
		await stop(...all);
		await cluster.wipe('cp-1');
		const alone = `s|--initial-cluster=[^ ]*|--initial-cluster=cp-1=${cluster.member('cp-1').peerUrl}|`;
		await cluster.hosts.run('cp-1', `sed -i '${alone}' /etc/kubernetes/etcd.yaml`);
		await startAgain('cp-1');
		await write(['stray'], ['cp-1']);
		const choice = await force();
		assert.equal(choice.code, 1, choice.stderr);
		assertNamed([...orders, 'stray'], choice.stderr);
		assertNamed(['stray'], await complete(await follow(choice, 'To keep the data of cp-[23]')));
		assert.deepEqual(await missingOf(orders), []);
	});

	it('does not end a cluster of which only the peer ports respond', async () => {
		await start();
		await stop('cp-1');
		await write(orders, ['cp-2', 'cp-3']);
		// Instead of a firewall: etcd no longer listens at its client URL, and the name of the host leads nowhere.
		await stop('cp-2', 'cp-3');
		const hidden = `s|--listen-client-urls=.*|--listen-client-urls=unix:///run/etcd.sock|`;
		for (const host of ['cp-2', 'cp-3']) await cluster.hosts.run(host, `sed -i '${hidden}' /etc/kubernetes/etcd.yaml`);
		await startAgain('cp-2', 'cp-3');
		for (const host of ['cp-2', 'cp-3']) {
			const ask = (): Promise<Response> => fetch(`${cluster.member(host).peerUrl}/version`);
			await until(() => ask().then(Boolean, () => false), host);
		}
		writeFileSync(join(cluster.hosts.dir, 'hosts.json'), JSON.stringify([{ host: 'cp-1' }]));

		const refused = await recover();
		assert.equal(refused.code, 2, refused.stdout);
		assert.match(refused.stderr, /cp-2: .*etcd runs there/);
		assert.equal((await restore()).code, 2);
		const manual = await follow(refused, 'Only if the data of cp-., cp-. is gone');
		const confirmed = await follow(manual, 'To continue');
		assert.equal(confirmed.code, 1, confirmed.stderr);
		assert.match(confirmed.stderr, /etcd still responds/);
		await startAgain('cp-1');
		assert.deepEqual(await missingOf(orders, ['cp-1']), []);
	});

	it('waits for disks that are not mounted, and does not start from a member with old data', async () => {
		await start();
		await stop('cp-3');
		await write(orders, ['cp-1', 'cp-2']);
		await stop('cp-1', 'cp-2');
		const onBoth = (script: string): Promise<string[]> =>
			Promise.all(['cp-1', 'cp-2'].map(host => cluster.hosts.run(host, script)));
		await onBoth('mkdir /var/lib/disk; mv /var/lib/etcd/member /var/lib/disk/');
		for (const refused of [await recover(), await restore()]) {
			assert.equal(refused.code, 2, refused.stdout);
			assert.match(refused.stderr, /--lost cp-1 --lost cp-2/);
		}
		await onBoth(`cd /etc/systemd/system; mkdir local-fs.target.wants; ln -s ../var-lib-etcd.mount local-fs.target.wants/
			printf '[Mount]\\nWhat=/var/lib/disk\\nWhere=/var/lib/etcd\\nOptions=bind\\n' >var-lib-etcd.mount`);
		assert.match((await recover()).stderr, /cp-1: \/var\/lib\/etcd has the mount unit var-lib-etcd.mount, but is not/);

		await onBoth('mount --bind /var/lib/disk /var/lib/etcd');
		assert.equal((await assess()).code, 0);
		await complete(await force());
		assert.deepEqual(await missingOf(orders), []);
	});

	it('has you stop an API server on another machine, which then serves what etcd has', async () => {
		await start();
		const storage = { endpoints: cluster.members.map(({ clientUrl }) => clientUrl), close: async () => undefined };
		const flags = ['--advertise-address=192.0.2.7', '--endpoint-reconciler-type=lease'];
		const server = await startOn(storage, { flags });
		const create = (name: string): Promise<void> =>
			server.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'default' } });
		try {
			const hasLease = async (): Promise<boolean> =>
				(await missingOf(['/registry/masterleases/192.0.2.7'])).length === 0;
			await until(hasLease, 'the lease of the API server');
			await stop('cp-1');
			await cluster.etcdctl(['endpoint', 'health'], ['cp-2', 'cp-3']);
			await server.restart();
			for (const name of orders) await create(name);
			await Promise.all(['cp-2', 'cp-3'].map(host => cluster.host(host).kill()));

			const first = await recover('--lost', 'cp-2', '--lost', 'cp-3');
			assert.match(first.stderr, /Stopped at step "Stop all API servers"/);
			await server.stop();
			const printed = await complete(first);
			assert.match(printed, /cannot stop the API servers at 192\.0\.2\.7/);
			assert.match(printed, /Writes that exist only on cp-., cp-./);
			await server.start();
			await create('later');
			const cached = await server.request('GET', '/api/v1/namespaces/default/configmaps');
			assert.deepEqual(JSON.stringify(cached).match(/orders-\d+|later/g), ['later']);
		} finally {
			await server.close();
		}
	});
});
