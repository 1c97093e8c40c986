import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isLineOfProbe } from '../../src/model/connections/probe-lines.ts';
import { diagnose, idsOf, verdictOf } from '../support/command-line.ts';
import { hostNames, startNetworkedHosts, type NetworkedHosts } from '../support/networked-hosts.ts';
import { makePki } from '../support/pki.ts';

// On a busy machine, an attempt to connect can reach its time limit and then has no outcome.
describe('The connections between hosts with real etcd, systemd and sshd @alone @release', function () {
	this.timeout(120_000);
	let all: NetworkedHosts;
	const undo: (() => Promise<unknown>)[] = [];
	before(async () => {
		all = await startNetworkedHosts();
	});
	after(() => all?.close());
	afterEach(repair);

	const on = (name: string, script: string) => all.hosts.run(name, script);
	const address = (index: number) => all.network.address(index);
	const restart = () => on('cp-3', 'systemctl restart etcd').then(() => sleep(3000));

	async function change(name: string, script: string, back: string): Promise<void> {
		await on(name, script);
		undo.push(() => on(name, back));
	}

	async function repair(): Promise<void> {
		for (const work of undo.splice(0).toReversed()) await work();
		await all.network.repair();
		await all.untilHealthy();
	}

	async function overSsh(names = hostNames) {
		const file = join(all.hosts.dir, 'recording.json');
		const args = ['--ssh', ...names, '--ssh-config', all.hosts.configFile, '--window', '0', '--record', file];
		const ran = await diagnose(args, [], { XDG_STATE_HOME: all.hosts.dir });
		const recording = readFileSync(file, 'utf8');
		const connections = JSON.parse(recording).facts.hosts.flatMap(({ state }) => state.connections ?? []);
		return { ...ran, recording, connections };
	}

	/** The commands of the steps only look, and the hosts lack some of their programs. */
	async function assertCause(expected: RegExp, advice: RegExp): Promise<void> {
		const { report } = await overSsh();
		assert.match(report.summary ?? '', expected);
		assert.equal(report.causes.length, 1, JSON.stringify(report.causes.map(({ cause }) => cause)));
		const steps = report.causes[0]?.steps ?? [];
		assert.match(steps.map(({ text }) => text).join(' '), advice);
		for (const { host = '', commands = [] } of steps) {
			assert.ok(hostNames.includes(host), host);
			for (const command of commands) {
				assert.doesNotMatch(command, /quorum diagnose/);
				await on(host, `${command} >/dev/null 2>&1; [ $? -lt 3 ] || ! command -v ${command.split(' ')[0]}`);
			}
		}
	}

	const readRejections = async (name: string) =>
		(await on(name, 'journalctl -u etcd -o cat')).split('\n').filter(line => line.includes('rejected connection'));

	it('all work in a sound cluster, and no key leaves a host', async () => {
		const { report, connections, recording } = await overSsh();
		assert.deepEqual(report.causes, []);
		assert.equal(verdictOf(report, 'host/peers-unreachable').verdict, 'passed');
		assert.deepEqual(
			connections.map(({ service, outcome }) => `${service} ${outcome}`).sort(),
			['etcd-client works', 'etcd-peer works'].flatMap(each => Array(6).fill(each)),
		);
		assert.doesNotMatch(recording, /PRIVATE KEY/);
	});

	// Before the restarts of the other tests, which leave findings of their own.
	it('name a stale address as a risk while the open connections work', async () => {
		await change('cp-1', `sed -i.saved '/cp-3/s/^[^ ]*/${address(9)}/' /etc/hosts`, 'mv /etc/hosts.saved /etc/hosts');
		const { report } = await overSsh();
		assert.deepEqual(report.causes, []);
		assert.match(
			verdictOf(report, 'host/peers-unreachable').findings?.[0]?.message ?? '',
			new RegExp(`cp-1 resolves cp-3\\.test to the wrong address ${address(9)}`),
		);
	});

	for (const [state, make, back] of [
		['stopped', 'systemctl stop etcd', 'systemctl start etcd'],
		['suspended', 'systemctl kill -s STOP etcd', 'systemctl kill -s CONT etcd'],
	] as const) {
		it(`are not blamed for a member that is ${state}`, async () => {
			await change('cp-3', make, back);
			for (const names of [hostNames, ['cp-1']]) {
				const { report } = await overSsh(names);
				assert.ok(!idsOf(report).includes('host/peers-unreachable'), report.summary);
			}
		});
	}

	it('name a firewall that drops the peer port', async () => {
		const rules = hostNames.map((name, index) => [name, `sport 2380 ${index < 2 ? `to ${address(2)}` : ''} blackhole`]);
		await Promise.all(rules.map(([name = '', rule]) => change(name, `ip rule add ${rule}`, `ip rule del ${rule}`)));
		await restart();
		await assertCause(
			/a firewall or a route drops connections from cp-1 and cp-2 to cp-3 and from cp-3 to cp-1 and cp-2 at port 2380/,
			/Allow TCP port 2380/,
		);
	});

	it('name a missing route, and not the replies that it loses', async () => {
		for (const route of [0, 1].map(index => `unreachable ${address(index)}`)) {
			await change('cp-3', `ip route add ${route}`, `ip route del ${route}`);
		}
		await restart();
		await assertCause(/no route from cp-3 to cp-1 and cp-2 \(port 2380\)/, /^Restore the route[^]*connections\.$/);
	});

	it('name a path that loses only large packets', async () => {
		await all.network.dropLargePackets(2);
		await assertCause(
			/^Large packets are lost from .*cp-3.* at port 2380, while small ones pass \(MTU\)/,
			/Set the MTU/,
		);
	});

	it('name the names that do not resolve', async () => {
		undo.push(restart);
		await change('cp-1', 'sed -i.saved /cp-3/d /etc/hosts', 'mv /etc/hosts.saved /etc/hosts');
		await change('cp-2', 'sed -i.saved /cp-3/d /etc/hosts', 'mv /etc/hosts.saved /etc/hosts');
		await change('cp-3', 'sed -i.saved "/cp-[12]/d" /etc/hosts', 'mv /etc/hosts.saved /etc/hosts');
		await sleep(5000);
		await restart();
		await assertCause(/cannot resolve cp-1\.test, cp-2\.test and cp-3\.test/, /\/etc\/hosts/);
	});

	it('name a certificate that lacks the name, and their lines are no evidence', async () => {
		undo.push(() => all.issue(2).then(restart));
		await all.issue(2, { dnsNames: ['other.test'], ipAddresses: ['192.0.2.1'] });
		await restart();
		const { report, connections } = await overSsh();
		assert.match(report.summary ?? '', /certificate.*cp-3|cp-3.*certificate/);
		assert.deepEqual(
			connections
				.filter(({ service }) => service === 'etcd-peer')
				.map(({ outcome }) => outcome)
				.sort(),
			['certificate-refused', 'wrong-name', 'works'].flatMap(each => [each, each]).sort(),
		);
		assert.ok((await readRejections('cp-1')).some(isLineOfProbe));
		const { facts } = JSON.parse((await overSsh()).recording);
		assert.deepEqual(facts.hosts[0].state.components[0].log.lines.filter(isLineOfProbe), []);
	});

	it('name a certificate of another CA', async () => {
		undo.push(() => all.issue(2).then(restart));
		await all.issue(2, {}, await makePki(join(all.hosts.dir, 'other'), { ca: { commonName: 'other-ca' } }));
		await restart();
		const { report, connections } = await overSsh();
		assert.match(report.summary ?? '', /certificate|peer\.crt/);
		const connection = connections.find(({ url }) => url === 'https://cp-3.test:2380');
		assert.equal(connection.outcome, 'untrusted', JSON.stringify(connection));
	});

	describe('with only endpoints', () => {
		const endpoints = () => ['--endpoints', all.endpoints.join(), '--window', '0'];
		const breakFile = (name: string) =>
			change(
				name,
				'cp /etc/default/etcd /etc/default/saved; echo ETCD_SNAPSHOT_COUNT=many >>/etc/default/etcd; systemctl restart etcd; sleep 1',
				'mv /etc/default/saved /etc/default/etcd; systemctl restart etcd',
			);
		const onHost = async (name: string) => {
			const cli = join(import.meta.dirname, '../../dist/cli.js');
			return JSON.parse(
				await on(name, `'${process.execPath}' '${cli}' diagnose ${endpoints().join(' ')} --format json || true`),
			);
		};

		it('go on by themselves on the host of the member that is down, and on no other', async () => {
			await breakFile('cp-3');
			const [own, other] = [await onHost('cp-3'), await onHost('cp-1')];
			assert.match(own.summary, /SNAPSHOT_COUNT/);
			assert.equal(own.causes[0].location.file, '/etc/default/etcd');
			assert.deepEqual(other.causes[0].steps[0].commands, [`quorum diagnose --ssh ${address(2)}`]);
		});

		it('print one command for all hosts, which finds the reason', async () => {
			await Promise.all(['cp-2', 'cp-3'].map(breakFile));
			const { report } = await diagnose(endpoints());
			const commands = report.causes.flatMap(({ steps }) => steps.flatMap(({ commands = [] }) => commands));
			const [command = '', ...more] = commands.filter(each => each.startsWith('quorum diagnose'));
			assert.deepEqual([command, more], [`quorum diagnose --ssh ${address(1)} ${address(2)}`, []]);
			const next = await overSsh(command.split(' ').slice(3));
			assert.match(next.report.summary ?? '', /cp-2 and cp-3.*SNAPSHOT_COUNT/);
			assert.doesNotMatch(JSON.stringify(next.report.causes), /diagnose --ssh/);
		});
	});
});
