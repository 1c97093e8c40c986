import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { diagnose, idsOf, type JsonReport } from '../support/command-line.ts';
import { k3sIncidents, k3sRecordingPath, listCommands } from '../support/k3s-incidents.ts';
import { k3sDataDir, k3sToken, startK3sServers, type K3sServers } from '../support/k3s-servers.ts';

const limits = ['--window', '0', '--timeout', '15s'];

// Each test leaves the cluster healthy, except for the last one.
describe('Three servers with real etcd, systemd and sshd, and a double of K3s @release', function () {
	this.timeout(300_000);
	let all: K3sServers;
	before(async () => {
		all = await startK3sServers({ config: 'etcd-arg: [quota-backend-bytes=8388608]' });
	});
	after(() => all?.close());

	const on = (name: string, script: string): Promise<string> => all.hosts.run(name, script);
	const until = (name: string, test: string) => on(name, `timeout 90 sh -c 'until ${test}; do sleep 1; done'`);
	const untilReady = (name: string) => until(name, 'systemctl -q is-active k3s');
	const loseData = (name: string) => on(name, `systemctl stop k3s; rm -r ${k3sDataDir}/server/db`);

	/** With `QUORUM_RECORD_K3S`, it also renews the recording that the unit tests replay. */
	async function diagnoseIncident(incident: keyof typeof k3sIncidents, ...names: string[]): Promise<JsonReport> {
		const file = join(all.hosts.dir, 'recording.json');
		const args = ['--ssh', ...names, '--ssh-config', all.hosts.configFile, ...limits, '--record', file];
		const { report } = await diagnose(args, [], { XDG_STATE_HOME: all.hosts.dir });
		const recording = readFileSync(file, 'utf8');
		assert.ok(!recording.includes(k3sToken) && !recording.includes('PRIVATE KEY'));
		if (process.env['QUORUM_RECORD_K3S']) {
			mkdirSync(dirname(k3sRecordingPath(incident)), { recursive: true });
			writeFileSync(k3sRecordingPath(incident), gzipSync(recording.replaceAll(all.hosts.dir, '/opt/test')));
		}
		k3sIncidents[incident](report);
		return report;
	}

	async function diagnoseOn(name: string): Promise<JsonReport> {
		return JSON.parse(await on(name, `quorum diagnose --format json ${limits.join(' ')}; true`));
	}

	it('leave no error of a local diagnosis in their journals', async () => {
		const report = await diagnoseOn('s2');
		assert.deepEqual(
			report.members.map(({ reachable }) => reachable),
			[true, true, true],
		);
		for (const name of all.names) {
			assert.doesNotMatch(await on(name, 'journalctl -u k3s'), /x509|rejected connection on peer/);
		}
		const lines = await on('s2', 'journalctl -u k3s >/run/k3s.log; quorum inspect /run/k3s.log --format json; true');
		const inspected: JsonReport = JSON.parse(lines.trim().split('\n').at(-1) ?? '').report;
		assert.deepEqual(inspected.causes, [], inspected.summary);
		assert.doesNotMatch(idsOf(inspected).join(), /tls|certificate|rejected|start-refused|version-refused/);
	});

	it('are healthy, with the metrics of each', async () => {
		await diagnoseIncident('healthy', 's3', 's1', 's2');
	});

	it('are all asked if the first one hangs', async () => {
		await on('s3', 'systemctl kill -s STOP k3s');
		await diagnoseIncident('suspended', 's3', 's1', 's2').finally(() => on('s3', 'systemctl kill -s CONT k3s'));
	});

	it('accept writes again after the printed fix for NOSPACE', async () => {
		await on('s1', 'for n in $(seq 40); do head -c 700000 /dev/zero | etcdctl put large || break; done 2>&1');
		await until('s1', 'etcdctl alarm list | grep -q NOSPACE');
		await diagnoseIncident('nospace', ...all.names);
		const [fix = ''] = listCommands(await diagnoseOn('s2')).filter(each => each.includes('quorum alarm resolve'));
		await on('s2', `cd /run && XDG_STATE_HOME=/run/state ${fix.replace(/^.*?: /, '')} --yes`);
		assert.equal((await on('s2', 'etcdctl alarm list; etcdctl put small 1')).trim(), 'OK');
	});

	it('name a changed address, and start with the printed one', async () => {
		const [spare, file] = [all.spareAddress(2), '/etc/rancher/k3s/config.yaml.d/60-address.yaml'];
		await on('s3', `ip address add ${spare}/24 dev eth0; echo 'node-ip: ${spare}' >${file}`);
		await on('s3', 'systemctl restart --no-block k3s');
		await until('s3', `grep -q ${spare} ${k3sDataDir}/server/db/etcd/config`);
		await diagnoseIncident('other-address', ...all.names).finally(async () => {
			await on('s3', `echo 'node-ip: ${all.network.address(2)}' >${file}; systemctl restart --no-block k3s`);
			await untilReady('s3');
		});
	});

	for (const url of ['http://HOST:2381', 'https://HOST:2381', 'https://HOST:2383']) {
		it(`have the metrics of a host that is not read at ${url}`, async () => {
			const [own, file] = [url.replace('HOST', all.network.address(2)), join(all.hosts.dir, 'metrics.json')];
			await on('s3', `echo 'etcd-arg+: listen-metrics-urls=${own}' >/etc/rancher/k3s/config.yaml.d/65.yaml`);
			await on('s3', 'systemctl restart k3s');
			const args = ['--ssh', 's2', '--ssh-config', all.hosts.configFile, ...limits, '--record', file];
			await diagnose(args, [], { XDG_STATE_HOME: all.hosts.dir });
			assert.deepEqual(
				JSON.parse(readFileSync(file, 'utf8')).facts.metrics.map(({ answer }) => answer?.url),
				[undefined, 'http://127.0.0.1:2381/metrics', `${own}/metrics`],
			);
		});
	}

	it('name a stopped server, also from another one', async () => {
		await on('s1', 'systemctl stop k3s');
		try {
			await diagnoseIncident('stopped', ...all.names);
			await diagnoseIncident('stopped-elsewhere', 's2');
		} finally {
			await on('s1', 'systemctl start k3s');
		}
	});

	it('take a server without data back after the printed steps', async () => {
		await loseData('s1');
		const commands = listCommands(await diagnoseIncident('server-lost', ...all.names));
		const find = (text: string): string => commands.find(each => each.includes(text))?.replace(/^.*?: /, '') ?? 'false';
		await on('s2', find('delete node'));
		await on('s1', `echo 'server: https://${all.network.address(1)}:6443' >/etc/rancher/k3s/config.yaml.d/70.yaml`);
		await on('s1', find('systemctl start'));
		await untilReady('s1');
		assert.match(await on('s2', 'etcdctl member list'), /^(?:\w+, started, s\d-\w+, .*, false\n){3}$/);
	});

	it('name lost quorum, and start no server without data', async () => {
		await on('s1', 'rm -f /etc/rancher/k3s/config.yaml.d/70.yaml');
		await Promise.all(['s1', 's3'].map(loseData));
		await on('s2', 'systemctl restart --no-block k3s');
		await until('s2', 'journalctl -u k3s --since=-10s | grep -q "Failed to test"');
		await diagnoseIncident('quorum-lost', ...all.names);
	});
});
