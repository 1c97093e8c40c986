import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { installCluster } from '../drills/etcd/cluster.ts';
import { Machines } from '../drills/machines.ts';
import { findQuorum } from '../drills/quorum.ts';
import { until } from '../support/node-changes.ts';

const key = '/etc/etcd/pki/server.key';

describe('quorum fix on hosts with etcd under systemd', function () {
	this.timeout(200_000);
	const shape = { size: 3, version: '3.6', style: 'variables', hasTls: true, hasPasswords: false, hasNames: false };
	let machines, cluster, first, second, third, access, etcdctl, id;

	/** Runs a command line on the workstation, as a user would paste it. */
	async function type(command: string) {
		const quorum = `quorum() { XDG_STATE_HOME=${machines.dir} ${findQuorum()} "$@"; }`;
		const output = await machines.run(`${quorum}; code=0; ${command} 2>&1 || code=$?; echo "exit $code"`);
		return { output, code: Number(/exit (\d+)\n$/.exec(output)?.[1]) };
	}
	async function expect(command: string, code: number, ...patterns: RegExp[]) {
		const { output, code: actual } = await type(command);
		assert.equal(actual, code, output);
		patterns.forEach(pattern => assert.match(output, pattern));
		return output;
	}
	const fix = (flags: string) => `quorum fix ${access} --window 1s ${flags}`;
	const unattended = () => fix(`--unlock --yes --cluster ${id}`);
	const countJournals = () => globSync(join(machines.dir, 'quorum', 'plans', '*.jsonl')).length;
	const accessToKey = async host => (await host.run(`stat -c '%U:%G %a' ${key}`)).trim();
	const awaitHealth = () => until(machines, `${etcdctl} endpoint health`);
	const breakKey = async host => {
		await host.run(`chown root ${key}; systemctl --no-block restart etcd`);
		// The old process, which can take seconds to stop, also fails to read the key.
		await until(host, 'journalctl -u etcd --since=-5s | grep "listener failed.*permission denied"');
	};

	before(async () => {
		machines = new Machines({ deadlineSeconds: 180 });
		cluster = await installCluster(machines, shape);
		[first, second, third] = cluster.hosts;
		etcdctl = `${cluster.programs}/3.6/etcdctl ${cluster.tlsFlags} --endpoints=${cluster.endpoints.join()}`;
		access = `--ssh etcd-1 etcd-2 etcd-3 --ssh-config ${machines.sshConfig}`;
		await Promise.all(cluster.hosts.map(cluster.start));
		await awaitHealth();
		await cluster.etcdctl('put kept value');
		id = BigInt(/"ClusterID" : (\d+)/.exec(await cluster.etcdctl('endpoint status -w fields'))[1]).toString(16);
	});

	after(() => machines?.close());

	it('exits with 0 for a healthy cluster, and changes nothing', async () => {
		await expect(unattended(), 0, /No changes were made\.\nNo cause is left\./);
		assert.equal(countJournals(), 0);
	});

	it('names the unit of each member that was stopped soon after its start', async () => {
		await Promise.all(cluster.hosts.map(host => host.run('systemctl stop etcd')));
		const { output } = await type(`quorum diagnose ${access} --window 1s --format json`);
		await Promise.all(cluster.hosts.map(cluster.start));
		await awaitHealth();
		const { causes } = JSON.parse(output.slice(output.indexOf('{'), output.lastIndexOf('}') + 1));
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['host/service-stopped'],
		);
		assert.doesNotMatch(output, /SystemdCgroup/);
	});

	it('guesses no cluster', async () => {
		await expect('quorum fix --dry-run', 2, /Name the cluster to fix/);
	});

	it('runs the plan that a cause names, with the certificates of the hosts', async () => {
		const { ca, client } = cluster.authorities.own;
		const [memberID] = /(?<="MemberID" : )\d+/.exec(await cluster.etcdctl('endpoint status -w fields'));
		const alarm = JSON.stringify({ action: 'ACTIVATE', alarm: 'NOSPACE', memberID });
		const curl = `curl -fsS --cacert ${ca.cert} --cert ${client.cert} --key ${client.key}`;
		await machines.run(`${curl} -d '${alarm}' ${cluster.endpoints[0]}/v3/maintenance/alarm`);
		await assert.rejects(cluster.etcdctl('put other value'), /space exceeded/);
		await expect(unattended(), 0, /Changed:\n- Disarm/, /No cause is left/);
		await cluster.etcdctl('put other value');
	});

	describe('with a key that etcd cannot read', () => {
		let confirmed, undo, journals;
		before(() => {
			journals = countJournals();
			return breakKey(second);
		});

		it('is named by the diagnosis', async () => {
			await expect(`quorum diagnose ${access} --window 0`, 1, new RegExp(`run: quorum fix ${access} --unlock\n`));
		});

		it('prints the plan and the command for a script in a dry run', async () => {
			const output = await expect(fix('--dry-run --unlock --yes'), 1, /chgrp etcd .*server\.key/, /Left:\n- /);
			confirmed = /To fix without questions, run: (.+)/.exec(output)?.[1];
			assert.equal(confirmed, `quorum fix ${access} --unlock --yes --cluster ${id}`);
			assert.deepEqual([await accessToKey(second), countJournals()], ['root:root 600', journals]);
		});

		it('refuses without the right --cluster, without --unlock, and without a terminal to ask in', async () => {
			await expect(fix('--unlock --yes'), 2, new RegExp(`--yes requires --cluster ${id}`));
			await expect(fix('--unlock --yes --cluster other'), 2, /not other/);
			await expect(fix(`--yes --cluster ${id}`), 2, /Add --unlock/);
			await expect(fix('--unlock'), 2, /Cannot ask for confirmation/);
			assert.deepEqual([await accessToKey(second), countJournals()], ['root:root 600', journals]);
		});

		it('cures it with that command', async () => {
			const output = await expect(
				`${confirmed} --window 1s`,
				0,
				/Changed:\n- Repair etcd on etcd-2/,
				/No cause is left/,
			);
			undo = /To undo, run: (.+)/.exec(output)?.[1];
			assert.deepEqual([await accessToKey(second), countJournals()], ['root:etcd 640', journals + 1]);
			await cluster.etcdctl('endpoint health');
		});

		it('is undone once by the command that it has printed', async () => {
			await expect(`${undo} --yes --cluster ${id}`, 0);
			assert.equal(await accessToKey(second), 'root:root 600');
			await expect(`${undo} --yes --cluster ${id}`, 2, /no changes that can be undone/);
		});

		after(async () => {
			await second.run(`chown etcd ${key}; systemctl reset-failed etcd; systemctl --no-block restart etcd`);
			await awaitHealth();
		});
	});

	describe('with the state of the healthy cluster', () => {
		const unit = '/etc/systemd/system/etcd.service';
		const approveOnce = () =>
			machines.answerOnce(`XDG_STATE_HOME=${machines.dir} ${findQuorum()} fix ${access} --window 1s --unlock`);
		beforeEach(() => expect(`quorum diagnose ${access} --window 0`, 0));

		it('puts back a line that no rule knows, but only after a question', async () => {
			const before = await second.run(`cat ${unit}`);
			await second.run(`sed -i '/^.Service.$/a RestrictAddressFamilies=AF_UNIX' ${unit}
				systemctl daemon-reload; systemctl --no-block restart etcd`);
			await until(second, 'journalctl -u etcd --since=-5s | grep "not supported"');
			await expect(
				unattended(),
				1,
				/It is only a guess/,
				/put back this change: .* on etcd-2, set RestrictAddressFamilies/,
			);
			assert.match(await approveOnce(), /Changed:\n- Put back \S+ on etcd-2[^]*No cause is left/);
			assert.equal(await second.run(`cat ${unit}`), before);
		});

		it('restarts no member for a guess while its key is damaged', async () => {
			const [journals, pid] = [countJournals(), await second.run('pidof etcd')];
			await second.run(`echo ETCD_METRICS=extensive >>/etc/default/etcd; cp ${key} /run/key; truncate -s 100 ${key}`);
			try {
				const output = await approveOnce();
				assert.match(output, /etcd on etcd-2 cannot load its certificate or key/);
				assert.match(output, /What changed.*\n.*server\.crt on etcd-2, the certificate no longer matches its key/);
				assert.deepEqual([countJournals(), await second.run('pidof etcd')], [journals, pid], output);
			} finally {
				await second.run(`cat /run/key >${key}; sed -i /ETCD_METRICS=/d /etc/default/etcd`);
			}
		});
	});

	describe('with a stopped member', () => {
		it('gives a cluster its quorum back, and starts the stopped member only after a question', async () => {
			await first.run('systemctl stop etcd');
			await breakKey(third);
			const output = await expect(fix('--unlock --yes --cluster etcd-1+etcd-2+etcd-3'), 1);
			assert.deepEqual(output.match(/(?<=^- Repair etcd on )\S+/gm), ['etcd-3'], output);
			assert.equal(await first.run('systemctl is-active etcd || true'), 'inactive\n');
			await machines.answerOnce(`XDG_STATE_HOME=${machines.dir} ${findQuorum()} fix ${access} --window 1s --unlock`);
			await cluster.etcdctl('endpoint health');
			assert.equal(await cluster.etcdctl('get kept --print-value-only'), 'value\n');
		});

		it('leaves a member that someone has turned off to a person', async () => {
			const journals = countJournals();
			await first.run('systemctl disable --now etcd');
			await expect(unattended(), 1, /No changes were made/, /needs your own approval/);
			assert.equal(countJournals(), journals);
			assert.equal(await first.run('systemctl is-active etcd || true'), 'inactive\n');
		});
	});
});
