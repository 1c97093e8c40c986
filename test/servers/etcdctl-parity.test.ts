import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MemberClient } from '../../src/etcd/client/member-client.ts';
import { diagnose, idsOf, quorum, verdictOf } from '../support/command-line.ts';
import { etcdBinaries } from '../support/etcd-binaries.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { assertParity, serverIn, type Invocation } from '../support/etcdctl-parity.ts';
import { makePki, type Pki } from '../support/pki.ts';
import { freePort } from '../support/ports.ts';
import { makeTempDir } from '../support/temp-dir.ts';

const passwords = { root: 'root-Secret-1', alice: 'alice:Secret-2', 'team:bob': 'bob-Secret-3' };

describe('The flags and variables of etcdctl', () => {
	/** `open`: no TLS, no users. `login`: TLS and passwords. `mutual`: TLS and client certificates. */
	let [open, login, mutual]: Cluster[] = [];
	let at: Record<'open' | 'login' | 'mutual' | 'dead' | 'loginCa' | 'token', string>;
	let carol: string[];
	const folder = makeTempDir('parity');
	const pkiOf = (cluster: Cluster | undefined): Pki => cluster?.pki ?? assert.fail('no certificates');
	const bare = (url: string) => url.replace(/^\w+:\/\//, '');
	const toLogin = () => [`--endpoints=${at.login}`, `--cacert=${at.loginCa}`];

	async function start(name: string, users: Record<string, string>, options = {}, socket = ''): Promise<Cluster> {
		const cluster = await startCluster({ size: 1, names: [name], electionMs: 100, heartbeatMs: 10, ...options });
		const member = cluster.member(0);
		if (socket !== '') {
			await member.stop();
			member.launch([...member.extraFlags, `--listen-client-urls=${member.clientUrl},${socket}`]);
			await member.ready();
		}
		await cluster.etcdctl(['put', 'anyone', name]);
		for (const [user, password] of Object.entries(users)) {
			await cluster.etcdctl(['put', user, name]);
			await cluster.etcdctl(['user', 'add', user, `--new-user-password=${password}`]);
			await cluster.etcdctl(['role', 'add', user]);
			await cluster.etcdctl(['role', 'grant-permission', user, 'read', user]);
			await cluster.etcdctl(['role', 'grant-permission', user, 'read', 'anyone']);
			await cluster.etcdctl(['user', 'grant-role', user, user]);
		}
		if ('root' in users) await cluster.etcdctl(['auth', 'enable']);
		return cluster;
	}

	before(async () => {
		const signer = (await makePki(join(folder, 'signer'))).server;
		const flags = ['--bcrypt-cost=4', `--auth-token=jwt,priv-key=${signer.key},sign-method=ES256,ttl=1h`];
		[open, login, mutual] = await Promise.all([
			start('open', {}, {}, `unix://${folder}/etcd.sock`),
			// With a trusted CA, etcd would ask for a client certificate.
			start('login', passwords, { tls: true, clientCertAuth: false, flags: [...flags, '--trusted-ca-file='] }),
			start('mutual', { ...passwords, carol: 'unused' }, { tls: true, flags }, `unixs://${folder}/localhost`),
		]);
		const [loginUrl, loginCa] = [login.member(0).clientUrl, pkiOf(login).ca.cert];
		const access = { ca: readFileSync(loginCa), user: 'alice', password: passwords.alice };
		const client = new MemberClient(loginUrl, access, { timeoutMs: 20_000, signal: AbortSignal.timeout(20_000) });
		at = {
			open: open.member(0).clientUrl,
			login: loginUrl,
			mutual: mutual.member(0).clientUrl,
			dead: `http://127.0.0.1:${await freePort()}`,
			loginCa,
			token: (await client.token().finally(() => client.close())) ?? '',
		};
		const { cert, key } = await pkiOf(mutual).issue('carol');
		carol = [`--cacert=${pkiOf(mutual).ca.cert}`, `--cert=${cert}`, `--key=${key}`];
	});

	after(() => Promise.all([open, login, mutual].map(cluster => cluster?.close())));

	const alice = `alice:${passwords.alice}`;
	const asAlice = { server: 'login', user: 'alice' };
	const asCarol = { server: 'mutual', user: 'carol' };
	const variablesOf = (flags: readonly string[]): NodeJS.ProcessEnv =>
		Object.fromEntries(
			flags.map(flag => {
				const [, name = '', value = 'true'] = /^--([\w-]+)(?:=(.*))?$/.exec(flag) ?? [];
				return [`ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`, value];
			}),
		);

	/** Each is tried as flags and as variables. */
	const inBothForms: Record<string, () => Invocation> = {
		'a client certificate, and an endpoint without a scheme': () => ({
			flags: [`--endpoints=${bare(at.mutual)}`, ...carol],
			...asCarol,
		}),
		'a password of its own': () => ({
			flags: [...toLogin(), '--user=alice', `--password=${passwords.alice}`],
			...asAlice,
		}),
		'a user name with a colon': () => ({
			flags: [...toLogin(), '--user=team:bob', `--password=${passwords['team:bob']}`],
			server: 'login',
			user: 'team:bob',
		}),
		'a token, which replaces the user': () => ({
			flags: [...toLogin(), `--auth-jwt-token=${at.token}`, '--user=root:wrong'],
			...asAlice,
		}),
		'no verification': () => ({
			flags: [`--endpoints=${bare(at.login)}`, '--insecure-skip-tls-verify', `--user=${alice}`],
			...asAlice,
		}),
		'verification that is turned on by its value': () => ({
			flags: [`--endpoints=${at.login}`, '--insecure-skip-tls-verify=false', `--user=${alice}`],
		}),
		'TLS that is demanded of a member without it': () => ({
			flags: [`--endpoints=${bare(at.open)}`, '--insecure-transport=false'],
		}),
	};

	const cases: Record<string, () => Invocation> = {
		'repeated endpoints': () => ({ flags: ['--endpoints', at.open, '--endpoints', at.dead], server: 'open' }),
		'endpoints with a blank, of which the first is dead': () => ({
			flags: [`--endpoints=${at.dead}, ${at.open}`],
			server: 'open',
		}),
		'a scheme, which wins over --insecure-transport': () => ({
			flags: [`--endpoints=${at.open}`, '--insecure-transport=0'],
			server: 'open',
		}),
		'a Unix socket': () => ({ flags: [`--endpoints=unix://${folder}/etcd.sock`], server: 'open' }),
		'a Unix socket with TLS': () => ({ flags: [`--endpoints=unix://${folder}/localhost`, ...carol], ...asCarol }),
		'a missing Unix socket': () => ({ flags: [`--endpoints=unix://${folder}/missing`] }),
		'a password, which wins over the certificate': () => ({
			flags: [`--endpoints=${at.mutual}`, ...carol, '--user', alice],
			server: 'mutual',
			user: 'alice',
		}),
		'a missing client certificate': () => ({ flags: [`--endpoints=${at.mutual}`, ...carol.slice(0, 1)] }),
		'a wrong password': () => ({ flags: [...toLogin(), '--user=alice', '--password=wrong'] }),
		'an invalid token': () => ({ flags: [...toLogin(), '--auth-jwt-token=a.b.c'] }),
		'a user for a cluster without users': () => ({
			flags: [`--endpoints=${at.open}`, `--user=${alice}`],
			server: 'open',
		}),
		'empty variables': () => ({
			flags: [`--endpoints=${bare(at.open)}`],
			env: variablesOf(['--cacert=', '--cert=', '--user=', '--discovery-srv=', '--insecure-skip-tls-verify=']),
			server: 'open',
		}),
		"durations in Go's forms": () => ({
			flags: [
				`--endpoints=${at.open}`,
				'--dial-timeout',
				'.5m',
				'--command-timeout=20000000us',
				'--keepalive-time=1m30s',
				'-w=simple',
			],
			server: 'open',
		}),
		'a flag and its variable, which only etcdctl refuses': () => ({
			flags: [`--endpoints=${at.open}`],
			env: { ETCDCTL_ENDPOINTS: at.dead },
			server: 'open',
			etcdctl: {},
		}),
		'a typed user, which only in etcdctl loses against the variable of a token': () => ({
			flags: [...toLogin(), `--user=${alice}`],
			env: { ETCDCTL_AUTH_JWT_TOKEN: 'a.b.c' },
			...asAlice,
			etcdctl: {},
		}),
	};

	for (const [name, make] of Object.entries(inBothForms)) {
		cases[name] = make;
		cases[`${name}, in variables`] = () => ({ ...make(), flags: [], env: variablesOf(make().flags ?? []) });
	}
	for (const [name, make] of Object.entries(cases)) {
		it(`lead to the same member and user with ${name}`, () => assertParity(make()));
	}

	for (const version of ['3.4', '3.5', '3.6', '3.7'] as const) {
		it(`are all accepted, as the help of etcdctl ${version} lists them`, async () => {
			const { etcdctl } = await etcdBinaries(version);
			const help = execFileSync(etcdctl, [version === '3.7' ? 'options' : '--help'], { encoding: 'utf8' });
			const values: Record<string, string> = { endpoints: at.mutual, 'write-out': 'json' };
			const flags = [...help.matchAll(/^\s+(?:-\w, )?--([\w-]+)(\[?=| \w+\b)?\[?([^\s\]]*)/gm)]
				.filter(([, name]) => !['help', 'cacert', 'cert', 'key'].includes(name ?? ''))
				.map(([, name = '', kind = '', value = '']) => {
					const ofType = { ' duration': '20s', ' int': '0', ' string': '', '': undefined }[kind];
					const given = values[name] ?? (kind.endsWith('=') ? value.replaceAll('"', '') : ofType);
					return given === undefined ? `--${name}` : `--${name}=${given}`;
				});
			assert.ok(flags.length >= 15, help);
			const [diagnosis, list] = await Promise.all([
				quorum(['diagnose', ...flags, ...carol, '--window=0']),
				quorum(['defrag', '--dry-run', ...flags, ...carol, `--user=root:${passwords.root}`]),
			]);
			assert.equal(serverIn(diagnosis.stdout), 'mutual', diagnosis.stderr);
			assert.equal(list.code, 0, list.stderr);
		});
	}

	it('query each of repeated endpoints', async () => {
		const { report } = await diagnose(['--endpoints', at.dead, '--endpoints', at.open, '--window=0']);
		assert.deepEqual(report.members.map(({ endpoint }) => endpoint).sort(), [at.dead, at.open].sort());
	});

	it('include those of etcd-diagnosis', async () => {
		const file = join(folder, 'report.json');
		const flags = [`--endpoints=unix://${folder}/etcd.sock`, '--etcd-storage-quota-bytes', '8589934592', '--window=0'];
		await quorum(['diagnose', ...flags, '--cluster', '-o', file], { ETCDCTL_WRITE_OUT: 'json' });
		const report = JSON.parse(readFileSync(file, 'utf8'));
		assert.equal(report.members[0].endpoint, at.open);
		assert.match(report.notes.join(), /\(8 GiB\) is not used for open .*: etcd reports another quota/);
		assert.equal((await diagnose([...flags, '--cluster=false'])).report.members[0]?.endpoint, flags[0]?.slice(12));
		const offline = await quorum(['diagnose', '--offline', '--data-dir', '/data']);
		assert.deepEqual([offline.code, /quorum inspect \/data/.test(offline.stderr)], [2, true]);
	});

	it('show a Unix socket as local, also to a command in a group', async () => {
		const flags = [`--endpoints=unix://${folder}/etcd.sock`, '--insecure-transport=true'];
		const { report } = await diagnose([...flags, '--window=0']);
		assert.deepEqual(report.causes, []);
		const saved = await quorum(
			['snapshot', 'save', join(folder, 'open.db'), ...flags, '--yes', '--cluster', report.cluster.id],
			{
				XDG_STATE_HOME: join(folder, 'state'),
			},
		);
		assert.equal(saved.code, 0, saved.stderr);
	});

	it('set the time limit', async () => {
		open?.member(0).pause();
		const { stdout } = await quorum(['diagnose', '-w', 'json', '--window=0', `--endpoints=${at.open}`], {
			ETCDCTL_COMMAND_TIMEOUT: '300ms',
		}).finally(() => open?.member(0).resume());
		assert.match(JSON.stringify(JSON.parse(stdout)), /No response within 0\.3 s/);
	});

	it('leave no password or token in a report, a recording or a plan', async () => {
		const env = { XDG_STATE_HOME: join(folder, 'state') };
		const file = join(folder, 'recording.json');
		for (const credentials of [['--user=root', `--password=${passwords.root}`], [`--auth-jwt-token=${at.token}`]]) {
			const flags = [...toLogin(), ...credentials];
			const { stdout, stderr, report } = await diagnose([...flags, '--window=0', '--record', file], [], env);
			const plan = await quorum(['defrag', '--dry-run', ...flags], env);
			const written = [stdout, stderr, readFileSync(file, 'utf8'), plan.stdout, plan.stderr].join();
			assert.equal(verdictOf(report, 'etcd/authentication-required').verdict, 'passed');
			assert.ok(!written.includes(passwords.root) && !written.includes(at.token));
		}
	});

	it('do not redirect or weaken a saved connection', async () => {
		mkdirSync(join(folder, 'quorum'));
		const saved = [
			{ name: 'own-ca', endpoints: [at.login], caFile: at.loginCa, user: 'alice' },
			{ name: 'other-ca', endpoints: [at.login], caFile: pkiOf(mutual).ca.cert, user: 'alice' },
		];
		writeFileSync(join(folder, 'quorum', 'connections.json'), JSON.stringify(saved));
		const env = {
			...variablesOf([`--endpoints=${at.open}`, '--insecure-skip-tls-verify', `--cacert=${at.loginCa}`]),
			...variablesOf([`--password=${passwords.alice}`, '--auth-jwt-token=a.b.c']),
			XDG_CONFIG_HOME: folder,
		};
		assert.equal((await quorum(['keys', 'get', 'alice', '--connection=own-ca'], env)).stdout, 'login\n');
		const { report } = await diagnose(['--connection=other-ca', '--window=0'], [], env);
		assert.ok(idsOf(report).includes('etcd/tls-refused'));
	});

	it('leave the CA of a saved connection alone, with a warning, but --cacert replaces it', async () => {
		const config = makeTempDir('saved-ca');
		mkdirSync(join(config, 'quorum'));
		const ownCa = pkiOf(mutual).ca.cert;
		for (const [caFile, variable, flags, value, isIgnored] of [
			[at.loginCa, ownCa, [], '', true],
			[ownCa, at.loginCa, [], 'mutual\n', true],
			[ownCa, join(config, 'missing.crt'), [], 'mutual\n', true],
			[ownCa, ownCa, [], 'mutual\n', false],
			[at.loginCa, at.loginCa, [`--cacert=${ownCa}`], 'mutual\n', false],
		] as const) {
			const saved = [{ name: 'lab', endpoints: [at.mutual], caFile }];
			writeFileSync(join(config, 'quorum', 'connections.json'), JSON.stringify(saved));
			const env = { ...variablesOf(carol), ETCDCTL_CACERT: variable, XDG_CONFIG_HOME: config };
			const { stdout, stderr } = await quorum(['keys', 'get', 'carol', '--connection=lab', ...flags], env);
			assert.equal(stdout, value, stderr);
			assert.equal(/ETCDCTL_CACERT is ignored/.test(stderr), isIgnored, stderr);
		}
	});

	it('are named if they choose the cluster of a change, whose --cluster keeps its meaning', async () => {
		const env = { ETCDCTL_ENDPOINTS: at.open, ETCDCTL_CLUSTER: 'true', XDG_STATE_HOME: join(folder, 'state') };
		const { code, stderr } = await quorum(['keys', 'put', 'k', 'v', '--yes', '--unlock', '--cluster', 'other'], env);
		assert.match(stderr, /^Using ETCDCTL_ENDPOINTS from the environment\./);
		assert.deepEqual([code, await open?.etcdctl(['get', 'k'])], [2, '']);
	});
});
