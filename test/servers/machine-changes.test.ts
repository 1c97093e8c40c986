import assert from 'node:assert/strict';
import { installCluster } from '../drills/etcd/cluster.ts';
import { dataDir, pkiDir } from '../drills/etcd/shape.ts';
import { Machines } from '../drills/machines.ts';
import { cureWith } from '../support/machine-cures.ts';
import { openChanges, until } from '../support/node-changes.ts';

describe('The change of a cause on a host with etcd under systemd', function () {
	this.timeout(120_000);
	const shape = { size: 3, version: '3.6', style: 'file', hasTls: true, hasPasswords: false, hasNames: false };
	let machines, cluster, changes, host;

	const metrics = `cd ${pkiDir}; curl -m 2 --insecure --cert server.crt --key server.key https://localhost:2379/metrics`;
	const awaitVote = one => until(one, `${metrics} | grep -x 'etcd_server_has_leader 1'`, 30);
	const restartWith = (script: string) =>
		host.run(`systemctl stop etcd; ${script}; systemctl reset-failed etcd || true; systemctl start --no-block etcd`);
	const accessOf = async (path: string) => (await host.run(`stat -c '%U:%G %a' ${path}`)).trim();
	const assertServes = async () =>
		assert.match(await cluster.etcdctl('get kept', { endpoint: cluster.endpoints[1] }), /value/);

	before(async () => {
		machines = new Machines();
		cluster = await installCluster(machines, shape);
		[, host] = cluster.hosts;
		await Promise.all(cluster.hosts.map(cluster.start));
		await Promise.all(cluster.hosts.map(awaitVote));
		await cluster.etcdctl('put kept value');
		changes = await openChanges(machines);
	});

	afterEach(() => awaitVote(host));
	after(() => machines?.close());

	it('lets only etcd read its key, and takes that back', async () => {
		const key = `${pkiDir}/peer.key`;
		await restartWith(`chown root:root ${key}`);
		const undo = await cureWith(changes, 'set-access');
		await assertServes();
		assert.equal(await accessOf(key), 'root:etcd 640');
		await undo();
		assert.equal(await accessOf(key), 'root:root 600');
		await restartWith(`chown etcd ${key}`);
	});

	it('gives etcd its data, and leaves a backup beside it alone', async () => {
		const [wal, backup] = [`${dataDir}/member/wal`, `${dataDir}/backup.db`];
		await restartWith(`chown root:root ${wal}; install -m 600 /dev/null ${backup}`);
		await cureWith(changes, 'set-access');
		await assertServes();
		assert.deepEqual([await accessOf(wal), await accessOf(backup)], ['etcd:root 700', 'root:root 600']);
		await host.run(`rm ${backup}`);
	});

	it('starts and enables a unit, and takes that back', async () => {
		const state = () => host.run('systemctl is-enabled etcd || true; systemctl is-active etcd || true');
		await host.run('systemctl disable --quiet --now etcd');
		const undo = await cureWith(changes, 'run-service');
		await assertServes();
		assert.equal(await state(), 'enabled\nactive\n');
		await undo();
		assert.equal(await state(), 'disabled\ninactive\n');
		await host.run('systemctl enable --quiet --now etcd');
	});

	it('lets a suspended process continue', async () => {
		const pid = await host.run('systemctl show -p MainPID etcd');
		await host.run('systemctl kill --kill-who=main --signal=STOP etcd');
		await cureWith(changes, 'run-service');
		await assertServes();
		assert.equal(await host.run('systemctl show -p MainPID etcd'), pid);
	});

	it('restores the certificate of the CA from the other hosts, and takes that back', async () => {
		const [path, { own, other }] = [`${pkiDir}/ca.crt`, cluster.authorities];
		await restartWith(`cp ${other.ca.cert} ${path}`);
		const undo = await cureWith(changes, 'restore-authority');
		await assertServes();
		await host.run(`cmp ${own.ca.cert} ${path} || [ "$(cat ${own.ca.cert})" = "$(cat ${path})" ]`);
		await undo();
		await host.run(`cmp ${other.ca.cert} ${path}`);
		await restartWith(`cp ${own.ca.cert} ${path}`);
	});

	it('restores an empty certificate of the CA', async () => {
		await restartWith(`: >${pkiDir}/ca.crt`);
		await cureWith(changes, 'restore-authority');
		await assertServes();
	});
});
