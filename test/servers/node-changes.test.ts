import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeExecutor } from '../../src/operations/run/ssh/node-executor.ts';
import { runbook } from '../../src/operations/runbook.ts';
import { installCluster } from '../drills/etcd/cluster.ts';
import { Machines, unusedAddress } from '../drills/machines.ts';
import { findNode } from '../drills/quorum.ts';
import { openChanges, until } from '../support/node-changes.ts';

const path = '/etc/default/etcd';
const password = 'correct-horse-battery-7';
const harmless = (text: string) => `${text}ETCD_MAX_WALS=7\n`;
/** Lint cannot know that the host lacks this address. */
const fatal = (text: string) => `${text}ETCD_LISTEN_METRICS_URLS=http://${unusedAddress}:2381\n`;

describe('A change to a host with etcd under systemd', function () {
	this.timeout(240_000);
	const shape = { size: 3, version: '3.6', style: 'variables', hasTls: true, hasPasswords: false, hasNames: false };
	const originals = new Map();
	let machines, cluster, changes, hosts, first, second, third, healthy;

	const read = host => host.run(`cat ${path}`);
	const pidOf = host => host.run('systemctl show -p MainPID etcd');
	const awaitVote = host => until(host, `${metrics} | grep -x 'etcd_server_has_leader 1'`);
	const metrics =
		'cd /etc/etcd/pki; curl -m 2 --cacert ca.crt --cert server.crt --key server.key https://localhost:2379/metrics';
	const planEdit = async (host, edit, timerSeconds?) =>
		changes.plan(healthy, [await changes.edit(healthy, host, path, edit)], timerSeconds);
	const assertOldState = async host => {
		assert.equal(await read(host), originals.get(host));
		assert.equal(await host.run('ls -A /etc/default | grep quorum || true'), '');
	};
	/** Runs one action without the runner, so that the test can act between the steps. */
	const act = (plan, action) => {
		const signal = AbortSignal.timeout(200_000);
		const run = { deadline: signal, cancelled: signal, timeoutMs: 200_000, tell: () => undefined };
		const executor = nodeExecutor(plan, {});
		return executor.act(action, run).finally(executor.close);
	};
	const stepOf = (plan, kind: string) => plan.steps.find(({ id }) => id.startsWith(`${kind}-`));

	before(async () => {
		machines = new Machines();
		cluster = await installCluster(machines, shape);
		[first, second, third] = hosts = cluster.hosts;
		for (const host of hosts) {
			await host.run(`echo BACKUP_PASSWORD=${password} >>${path}; chown root:etcd ${path}; chmod 640 ${path}`);
			originals.set(host, await read(host));
		}
		await Promise.all(hosts.map(cluster.start));
		await Promise.all(hosts.map(awaitVote));
		changes = await openChanges(machines);
		healthy = await changes.diagnose();
	});

	afterEach(async () => {
		for (const host of hosts) {
			await host.run(`systemctl start ssh; systemctl stop 'quorum-put-back-*'; rm -f /etc/default/.etcd.quorum-*
				[ ! -L ${path} ] || mv -f "$(readlink ${path})" ${path}`);
			const isChanged = (await read(host)) !== originals.get(host);
			if (isChanged) await host.run(`cat >${path}`, originals.get(host));
			await host.run(`systemctl reset-failed; systemctl --no-block ${isChanged ? 'restart' : 'start'} etcd`);
		}
		await Promise.all(hosts.map(host => until(host, 'systemctl is-active etcd').then(() => awaitVote(host))));
	});

	after(() => machines?.close());

	it('keeps the secrets, the owner and the mode, stores no secret, and can be undone', async () => {
		const typed = 'typed-into-the-editor-9';
		const pid = await pidOf(first);
		const plan = await planEdit(first, text => `${harmless(text)}S3_SECRET_KEY=${typed}\n`);
		await changes.complete(plan);
		assert.equal(await read(first), `${harmless(originals.get(first))}S3_SECRET_KEY=${typed}\n`);
		assert.equal(
			await first.run(`stat -c '%U:%G %a' ${path}; ls -A /etc/default | grep -c quorum || true`),
			'root:etcd 640\n0\n',
		);
		assert.notEqual(await pidOf(first), pid);
		const backup = `/var/lib/quorum/changes/${plan.id}`;
		assert.equal(await first.run(`stat -c %a ${backup}; cat ${backup}/files${path}`), `700\n${originals.get(first)}`);
		await until(first, '! systemctl is-active "quorum-put-back-*"');
		const journals = globSync(join(changes.folder, '**', `*${plan.id}*`)).map(file => readFileSync(file, 'utf8'));
		assert.notDeepEqual(journals, []);
		assert.doesNotMatch([JSON.stringify(plan), runbook(plan), ...journals].join(), new RegExp(`${password}|${typed}`));
		assert.equal((await changes.undo(plan)).outcome, 'completed');
		await assertOldState(first);
	});

	it('restarts one member after the other, the leader last', async () => {
		const run = await changes.diagnose();
		const edits = await Promise.all(hosts.map(host => changes.edit(run, host, path, harmless)));
		const plan = await changes.plan(run, edits);
		const leader = run.collected.facts.statuses.find(({ answer }) => answer.leaderId === answer.memberId).memberName;
		const changing = plan.steps.filter(({ putBack }) => putBack);
		assert.deepEqual(
			changing.map(({ trial }) => trial),
			[0, 1, 2],
		);
		assert.equal(changing.at(-1).id, `change-${leader}`);
		await changes.complete(plan);
	});

	it('is refused if the running member would not start again', async () => {
		const key = '/etc/etcd/pki/server.key';
		await first.run(`cp ${key} /run/key; truncate -s 100 ${key}`);
		try {
			const run = await changes.diagnose();
			const edit = await changes.edit(run, first, path, harmless);
			await assert.rejects(changes.plan(run, [edit]), /etcd on etcd-1 would not start again, because \S+server\.crt/);
		} finally {
			await first.run(`cat /run/key >${key}`);
		}
	});

	it('is put back if etcd exits, and shows its error', async () => {
		const end = await changes.run(await planEdit(first, fatal));
		assert.deepEqual([end.outcome, end.stopped.id, end.restored], ['put-back', 'await-etcd-1', 1]);
		assert.match(end.reported, /^etcd on etcd-1 exited after its start\..*cannot assign requested address/);
		await assertOldState(first);
		await first.run(`${metrics} | grep -x 'etcd_server_has_leader 1'`);
	});

	it('is put back by the host if Quorum is killed', async () => {
		const plan = await planEdit(first, fatal, 6);
		const file = join(machines.dir, 'plan.json');
		writeFileSync(file, JSON.stringify(plan));
		const script = join(import.meta.dirname, '..', 'support', 'run-plan-until-killed.ts');
		const child = spawn(process.execPath, [script, file, changes.folder, 'await-etcd-1'], { stdio: 'inherit' });
		assert.deepEqual(await once(child, 'close'), [null, 'SIGKILL']);
		await until(first, `test -e /var/lib/quorum/changes/${plan.id}/state.undone`);
		await awaitVote(first);
		await assertOldState(first);
		await assert.rejects(act(plan, stepOf(plan, 'keep').action), /etcd-1 got no confirmation in time/);
	});

	it('is put back by the host if sshd ends with all its sessions', async () => {
		const plan = await planEdit(first, fatal, 6);
		const { action, putBack } = stepOf(plan, 'change');
		await act(plan, action);
		await first.run('systemctl stop ssh');
		await assert.rejects(act(plan, putBack.action), /etcd-1 puts its old state back within 1 min/);
		await until(first, `test -e /var/lib/quorum/changes/${plan.id}/state.undone`);
		await awaitVote(first);
		await assertOldState(first);
	});

	it('stays without a confirmation if the member is healthy', async () => {
		const plan = await planEdit(first, harmless, 10);
		await act(plan, stepOf(plan, 'change').action);
		await awaitVote(first);
		const pid = await pidOf(first);
		await until(first, `test -e /var/lib/quorum/changes/${plan.id}/state.kept`);
		assert.deepEqual([await read(first), await pidOf(first)], [harmless(originals.get(first)), pid]);
	});

	it('overwrites no file that someone has changed meanwhile', async () => {
		const edit = await changes.edit(healthy, first, path, harmless);
		const plan = await changes.plan(healthy, [edit]);
		const pid = await pidOf(first);
		await first.run(`echo '# by a colleague' >>${path}`);
		assert.match((await changes.run(plan)).reported, /has changed since Quorum read it/);
		await assert.rejects(changes.plan(healthy, [edit]), /has changed since Quorum read it/);
		assert.deepEqual([await read(first), await pidOf(first)], [`${originals.get(first)}# by a colleague\n`, pid]);
	});

	it('puts nothing back over a later change, neither by the timer nor on request', async () => {
		const plan = await planEdit(first, fatal, 6);
		const { action, putBack } = stepOf(plan, 'change');
		await act(plan, action);
		await first.run(`echo '# by a colleague' >>${path}`);
		await until(first, '! systemctl is-active "quorum-put-back-*"');
		await assert.rejects(act(plan, putBack.action), /has changed since Quorum wrote it/);
		assert.equal(await read(first), `${fatal(originals.get(first))}# by a colleague\n`);
	});

	describe('with a full disk', () => {
		const fill = (folder: string) => first.run(`! cat /dev/zero >${folder}/filler 2>/dev/null`);

		beforeEach(() =>
			first.run(`cp -a ${path} /run/etcd.saved; mkdir -p /var/lib/quorum
				for each in /etc/default /var/lib/quorum; do mount -t tmpfs -o size=256k,mode=755 tmpfs $each; done
				cp -a /run/etcd.saved ${path}`),
		);

		afterEach(() => first.run('umount -l /etc/default /var/lib/quorum'));

		for (const folder of ['/etc/default', '/var/lib/quorum']) {
			it(`leaves the old file whole if ${folder} has no space`, async () => {
				const pid = await pidOf(first);
				const plan = await planEdit(first, harmless);
				await fill(folder);
				assert.match((await changes.run(plan)).reported, /^Nothing was changed on etcd-1.*No space left/);
				await assertOldState(first);
				assert.equal(await pidOf(first), pid);
			});
		}

		it('is put back', async () => {
			const plan = await planEdit(first, fatal);
			const { action, putBack } = stepOf(plan, 'change');
			await act(plan, action);
			await Promise.all(['/etc/default', '/var/lib/quorum'].map(fill));
			await act(plan, putBack.action);
			await assertOldState(first);
		});
	});

	it('restarts no second member while one is down, but repairs that one', async () => {
		const approved = await planEdit(first, harmless);
		await third.run('systemctl stop etcd');
		await Promise.all([first, second].map(awaitVote));
		const pid = await pidOf(first);
		const refusal = /would lose quorum without the member on etcd-1\. Not voting: etcd-3 \(\S+\)\. Repair/;
		assert.match((await changes.run(approved)).reported, refusal);
		const run = await changes.diagnose();
		await assert.rejects(changes.plan(run, [await changes.edit(run, first, path, harmless)]), refusal);
		assert.equal(await pidOf(first), pid);
		await assertOldState(first);
		const start = await changes.plan(run, [
			{ kind: 'run-service', host: third.name, components: ['etcd'], action: 'start' },
		]);
		await changes.complete(start);
		await third.run('systemctl is-active etcd');
	});

	it('does not restart a member to put it back if another one has failed since', async () => {
		const plan = await planEdit(first, harmless);
		const { action, putBack } = stepOf(plan, 'change');
		await act(plan, action);
		await act(plan, stepOf(plan, 'await').action);
		await third.run('systemctl stop etcd');
		await Promise.all([first, second].map(awaitVote));
		const pid = await pidOf(first);
		await assert.rejects(act(plan, putBack.action), /would lose quorum/);
		assert.equal(await pidOf(first), pid);
	});

	it('changes all members together if they are all down', async () => {
		for (const host of hosts) {
			await host.run(`cat >${path}; systemctl --no-block restart etcd`, fatal(originals.get(host)));
			await until(host, 'systemctl show -p SubState etcd | grep auto-restart');
		}
		const run = await changes.diagnose();
		const line = originals.get(first).split('\n').length;
		const edits = [{ kind: 'remove', line, name: 'ETCD_LISTEN_METRICS_URLS' }];
		const fixes = hosts.map(({ name }) => ({
			kind: 'edit-file',
			host: name,
			path,
			component: 'etcd',
			edits,
			origin: 'default',
		}));
		const plan = await changes.plan(run, fixes);
		assert.deepEqual(
			plan.steps.filter(({ putBack }) => putBack).map(({ trial }) => trial),
			[0, 0, 0],
		);
		await changes.complete(plan);
		await Promise.all(hosts.map(assertOldState));
		await cluster.etcdctl('put /shop/after yes');
	});

	it('sets an owner, and Undo gives the old one back', async () => {
		const key = '/etc/etcd/pki/peer.key';
		await third.run(`chown root ${key}; systemctl --no-block restart etcd`);
		await until(third, 'systemctl show -p SubState etcd | grep auto-restart');
		const change = { kind: 'set-access', host: third.name, components: ['etcd'], path: key, owner: 'etcd' };
		const plan = await changes.plan(await changes.diagnose(), [change]);
		await changes.complete(plan);
		await third.run('systemctl is-active etcd');
		assert.equal((await changes.undo(plan)).outcome, 'completed');
		assert.equal(await third.run(`stat -c '%U %a' ${key}; chown etcd ${key}`), 'root 600\n');
	});

	it('follows a link, and keeps line ends and the byte order mark', async () => {
		const [real, text] = ['/etc/etcd/real.env', `\uFEFF# etcd\n${originals.get(first)}`.replaceAll('\n', '\r\n')];
		await first.run(`cat >${real}; ln -sf ${real} ${path}`, text);
		await changes.complete(await planEdit(first, shown => harmless(shown.slice(1).replaceAll('\r\n', '\n'))));
		assert.equal(await first.run(`readlink ${path}; cat ${real}`), `${real}\n${text}ETCD_MAX_WALS=7\r\n`);
	});

	it('reads only small text files', async () => {
		await first.run('printf "\\377" >/run/binary; head -c 2000000 /dev/zero | tr "\\0" x >/run/large');
		const refusals = {
			'/run/binary': /not a UTF-8 text/,
			'/run/large': /larger than 1 MiB/,
			'/dev/zero': /not a regular file/,
		};
		for (const [file, refusal] of Object.entries(refusals)) {
			await assert.rejects(changes.edit(healthy, first, file, harmless), refusal);
		}
	});

	it('is made on this node without SSH, and counts the votes from there', async () => {
		const script = join(import.meta.dirname, '..', 'support', 'edit-this-node.ts');
		const append = (line: string) =>
			first.run(`XDG_STATE_HOME=/run/state ${findNode()} ${script} ${path} ${line} 2>&1 || true`);
		await first.run('systemctl stop ssh');
		assert.match(await append(fatal('').trim()), /^put-back: .*cannot assign requested address/m);
		await assertOldState(first);
		assert.match(await append(harmless('').trim()), /^completed/m);
		assert.equal(await read(first), harmless(originals.get(first)));
		await third.run('systemctl stop etcd');
		await Promise.all([first, second].map(awaitVote));
		assert.match(await append('ETCD_MAX_SNAPSHOTS=7'), /would lose quorum without the member on etcd-1/);
	});

	it('puts back no quota that is below the size of the database', async () => {
		const small = `${originals.get(first)}ETCD_QUOTA_BACKEND_BYTES=2000000\n`;
		await first.run(`cat >${path}; systemctl restart etcd`, small);
		const run = await changes.diagnose();
		const raise = (text: string) => text.replace('=2000000', '=2000000000');
		const plan = await changes.plan(run, [await changes.edit(run, first, path, raise)]);
		await changes.complete(plan);
		for (const key of ['a', 'b', 'c']) await cluster.etcdctl(`put /large/${key}`, { input: 'x'.repeat(1_000_000) });
		await until(first, '[ "$(stat -c %s $(find /var/lib -path "*/member/snap/db"))" -gt 2000000 ]');
		assert.match((await changes.undo(plan)).reported, /larger than its old space quota/);
		assert.equal(await read(first), raise(small));
	});

	it('counts the votes of a cluster that requires a password', async () => {
		for (const args of ['user add root:secret', 'role add root', 'user grant-role root root', 'auth enable']) {
			await cluster.etcdctl(args);
		}
		const run = await changes.diagnose();
		const edit = await changes.edit(run, second, path, harmless);
		await changes.complete(await changes.plan(run, [edit]));
		await third.run('systemctl stop etcd');
		await Promise.all([first, second].map(awaitVote));
		await assert.rejects(changes.plan(run, [await changes.edit(run, first, path, harmless)]), /would lose quorum/);
	});
});
