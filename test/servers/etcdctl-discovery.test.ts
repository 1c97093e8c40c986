import assert from 'node:assert/strict';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { endChild, run, start } from '../../scripts/setup/exec.mjs';
import { diagnose, quorum } from '../support/command-line.ts';
import { etcdBinaries } from '../support/etcd-binaries.ts';
import { cleanEnv } from '../support/etcd-member.ts';
import { assertParity, serverIn, type Invocation } from '../support/etcdctl-parity.ts';
import { makePki } from '../support/pki.ts';
import { makeTempDir } from '../support/temp-dir.ts';

/** The network has its own name server and its own port 2379. Packets to 192.0.2.1 stay in it, and get no answer. */
const network = `ip link set lo up && ip route add 192.0.2.0/24 dev lo && mount --bind "$0" /etc/resolv.conf && exec "$@"`;

describe('Endpoints that etcdctl finds by itself, in a network of their own', () => {
	const folder = makeTempDir('srv');
	const children: ChildProcess[] = [];
	const ca = `--cacert=${join(folder, 'ca.crt')}`;
	let inside: string[];

	before(async () => {
		const [{ etcd, etcdctl }, pki] = await Promise.all([
			etcdBinaries('3.6'),
			makePki(folder, { server: { dnsNames: ['localhost', 'etcd.test'] } }),
		]);
		writeFileSync(join(folder, 'resolv.conf'), 'nameserver 127.0.0.1\n');
		writeFileSync(join(folder, 'hosts'), '127.0.0.1 localhost localhost.\n');
		const records = {
			'_etcd-client._tcp.etcd.test': 2379,
			'_etcd-client-ssl-events._tcp.etcd.test': 3379,
			'_etcd-client-ssl._tcp.other.test': 3379,
		};
		const server = [
			process.execPath,
			join(import.meta.dirname, '..', 'support', 'srv-server.ts'),
			JSON.stringify(records),
		];
		const script = `mount --bind "\${0%/*}/hosts" /etc/hosts && ${network}`;
		const holder = start('unshare', ['--net', '--mount', 'sh', '-c', script, join(folder, 'resolv.conf'), ...server], {
			stdio: ['ignore', 'pipe', 'inherit'],
		});
		children.push(holder);
		const [first] = await Promise.race([once(holder.stdout ?? holder, 'data'), once(holder, 'close')]);
		assert.equal(String(first), 'ready\n', 'A network namespace needs root.');
		const enter = [`--target=${holder.pid}`, '--net', '--mount'];
		inside = ['nsenter', ...enter];
		const members = [
			['main', 'http://127.0.0.1:2379', 'http://127.0.0.1:2380'],
			['events', 'https://127.0.0.1:3379', 'http://127.0.0.1:3380'],
		];
		for (const [name = '', client, peer] of members) {
			const flags = [
				...[`--name=${name}`, `--data-dir=${join(folder, name)}`, `--initial-cluster=${name}=${peer}`],
				...[`--listen-client-urls=${client}`, `--advertise-client-urls=${client}`],
				...[`--listen-peer-urls=${peer}`, `--initial-advertise-peer-urls=${peer}`],
				...[`--cert-file=${pki.server.cert}`, `--key-file=${pki.server.key}`],
			];
			children.push(start('nsenter', [...enter, etcd, ...flags], { stdio: 'ignore', env: cleanEnv() }));
			const put = [
				etcdctl,
				`--endpoints=${client}`,
				ca,
				'--dial-timeout=30s',
				'--command-timeout=30s',
				'put',
				'anyone',
				name,
			];
			await run('nsenter', [...enter, ...put], { env: cleanEnv() });
		}
	});

	after(() => children.forEach(child => endChild(child, 'SIGKILL')));

	const named = ['--discovery-srv=etcd.test', '--discovery-srv-name=events', ca];
	const cases: Record<string, Invocation> = {
		'SRV records': { flags: ['-d', 'etcd.test'], server: 'main' },
		'SRV records with a name': { flags: named, server: 'events' },
		'SRV records in variables, which win over the endpoints': {
			flags: [ca],
			env: {
				ETCDCTL_DISCOVERY_SRV: 'etcd.test',
				ETCDCTL_DISCOVERY_SRV_NAME: 'events',
				ETCDCTL_ENDPOINTS: '127.0.0.1:1',
			},
			server: 'events',
		},
		'SRV records and endpoints': { flags: ['-d=etcd.test', '--endpoints=127.0.0.1:1'], server: 'main' },
		'secure discovery': { flags: [...named, '--insecure-discovery=false'], server: 'events' },
		'secure discovery of a member without TLS': { flags: ['-d', 'etcd.test', '--insecure-discovery=false'] },
		'secure discovery of a member whose certificate lacks the domain, which etcdctl accepts since 3.6': {
			flags: ['-d', 'other.test', ca, '--insecure-discovery=false'],
			etcdctl: { server: 'events' },
		},
		'typed endpoints, which only in etcdctl lose against the variable of a domain': {
			flags: ['--endpoints=https://127.0.0.1:3379', ca],
			env: { ETCDCTL_DISCOVERY_SRV: 'etcd.test' },
			server: 'events',
			etcdctl: { server: 'main' },
		},
		'an endpoint without a host': { flags: ['--endpoints=:2379'], server: 'main' },
	};
	for (const [name, invocation] of Object.entries(cases)) {
		it(`are the same with ${name}`, () => assertParity(invocation, inside));
	}

	it('include the default endpoint in a diagnosis, but not in a change', async () => {
		const { stdout, stderr } = await diagnose(['--cluster', '--window=0'], inside);
		assert.equal(serverIn(stdout), 'main');
		assert.match(stderr, /127\.0\.0\.1:2379, the default endpoint/);
		assert.match(
			(await quorum(['defrag', '--dry-run', '--insecure-transport'], {}, inside)).stderr,
			/No source specified/,
		);
	});

	it('are given up after --dial-timeout', async () => {
		const { stdout } = await diagnose(['--endpoints=192.0.2.1:2379', '--dial-timeout=200ms', '--window=0'], inside);
		assert.match(stdout, /No TCP connection within 0\.2 s/);
	});
});
