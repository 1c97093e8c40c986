import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { lookAtHost } from '../../../src/host/node/collect.ts';
import { localShell, type HostShell } from '../../../src/host/node/shell.ts';
import type { Plan } from '../../../src/operations/plan.ts';
import type { Assessed, Assessment } from '../../../src/operations/recovery/assessment.ts';
import { decide, type Method } from '../../../src/operations/recovery/decide.ts';
import { recoveryPlan } from '../../../src/operations/recovery/recovery-plan.ts';
import type { RestorableFile } from '../../../src/operations/recovery/restore-plan.ts';
import { copySqlite } from '../../../src/operations/run/recover/copy-sqlite.ts';
import { demandRecovery, type Survey } from '../../../src/operations/run/recover/recover.ts';
import { deliberateRestoreOf } from '../../../src/operations/run/recover/restore.ts';
import { readServerTokens } from '../../../src/operations/run/recover/server-tokens.ts';
import { runbook } from '../../../src/operations/runbook.ts';
import { readDisks } from '../../../src/storage/inspect/read-disks.ts';
import { summaryRow } from '../../../src/storage/inspect/summary.ts';
import { databaseOf, diskOf, membersOf } from '../../support/disks.ts';
import { shellWith, type Answers } from '../../support/host-answers.ts';
import { KineFile } from '../../support/kine-file.ts';
import { backupBytes } from '../../support/kubernetes-backup.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const { signal } = new AbortController();
const sha256 = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex');
const hash = sha256('s3cret').slice(0, 12);
const token = 'K10ab12::server:s3cret\n';
const snapshot = { path: '/s', bytes: 1, sha256: 'ab', revision: 1, keys: 1, hasTrailer: true, tokenHashes: [hash] };
const members = membersOf().map((member, at) => ({
	...member,
	name: `s${at + 1}-0a1b2c3d`,
	peerUrls: [`https://10.0.0.${at + 1}:2380`],
}));

interface Setup {
	readonly program?: 'k3s' | 'rke2';
	/** What follows the program in ExecStart. */
	readonly command?: string;
	readonly answers?: Answers;
	readonly store?: 'etcd' | 'sqlite' | 'none';
	/** The content of server/token. */
	readonly stored?: string;
}

// The settings of a server are answers of a double. Its data directory is real, and the steps run in a real shell.
describe('The steps for K3s and RKE2', () => {
	let root: string;
	let units: Record<string, string>;
	beforeEach(() => {
		root = makeTempDir('rancher');
		units = {};
	});
	afterEach(() => removeTempDir(root));

	function write(path: string, text: string): void {
		mkdirSync(dirname(join(root, path)), { recursive: true });
		writeFileSync(join(root, path), text);
	}

	async function server(number: number, setup: Setup = {}): Promise<Assessed> {
		const { program = 'k3s', command = 'server --cluster-init', store = 'etcd', stored = token } = setup;
		const [name, unit] = [`s${number}`, program === 'k3s' ? 'k3s.service' : 'rke2-server.service'];
		const folder = `${root}/${name}/server`;
		const start = `ExecStart=/usr/local/bin/${program} ${command}`;
		units[name] =
			`# /etc/systemd/system/${unit}\n[Service]\nEnvironmentFile=-/etc/env\nEnvironment=${program.toUpperCase()}_DATA_DIR=${root}/${name}\n${start}\n`;
		write(`${name}/server/token`, stored);
		write(`${name}/server/db/snapshots/etcd-snapshot-1`, '');
		if (store !== 'none') write(`${name}/server/db/${store === 'etcd' ? 'etcd/member/wal/0.wal' : 'state.db'}`, 'old');
		const folders = [folder, ...(store === 'etcd' ? [`${folder}/db/etcd`, `${folder}/db/etcd/member/wal`] : [])];
		const double = shellWith({
			hostname: name,
			addresses: `2: eth0 inet 192.168.0.${number}/24\n3: eth1 inet 10.0.0.${number}/24\n`,
			[`service ${unit}`]: units[name],
			[`state ${unit}`]: 'Active=inactive\nEnabled=disabled',
			...Object.fromEntries(folders.map(path => [`found ${path}`, 'folder'])),
			...(store === 'sqlite' && {
				[`found ${folder}/db/state.db`]: 'file',
				[`sqlite ${folder}/db/state.db`]: 'bytes=3',
			}),
			...setup.answers,
		});
		const shell: HostShell = { name, run: argv => (argv.length > 4 ? double : localShell(name, signal)).run(argv) };
		const look = await lookAtHost(shell, {});
		const database = databaseOf({ members, tokenHashes: [hash] });
		return {
			host: { name, ssh: { name, destination: `alias-${name}`, sudo: false } },
			look,
			certificates: [],
			data: { files: [] },
			tokens: look.state ? await readServerTokens(shell, look.state) : [],
			disk: store === 'etcd' ? diskOf(number - 1, { database }) : undefined,
		};
	}

	function planOf(hosts: readonly Assessment[], kind: Method, file?: RestorableFile): Plan | string {
		const cluster = { name: '', id: 'c1', isProduction: false };
		const order = { id: 'plan', createdAt: 0, cluster, restoredId: () => '', ...(file && { file }) };
		return recoveryPlan({ kind, from: 's2', reasons: [], losses: [] }, decide(hosts), hosts, order);
	}

	function surveyOf(assessments: readonly Assessment[]): Survey {
		return { id: 'plan', takenAt: 0, assessments, decision: decide(assessments), snapshots: [], foreignSnapshots: [] };
	}

	it('compare the logs of all servers before the reset, and say how to start those that have data', async () => {
		const plan = planOf([await server(1, { store: 'none' }), await server(2), await server(3)], 'force-new-cluster');
		assert.ok(typeof plan !== 'string', String(plan));
		const stepOf = (id: string) => plan.steps.find(step => step.id === id);
		const compared = (id: string) =>
			stepOf(id)?.reliesOn?.map(({ condition }) => condition.kind === 'log' && `${condition.host} ${condition.index}`);
		assert.deepEqual([compared('reset-s2')?.slice(-2), compared('rejoin-s3')], [['s2 1000', 's3 1000'], ['s3 1000']]);
		assert.equal(stepOf('stop-s3')?.undo, 'On s3: systemctl start --no-block k3s');
		assert.match(stepOf('stop-s1')?.undo ?? '', /^Keep s1 stopped/);
	});

	function stepIds(plan: Plan | string): string[] | string {
		return typeof plan === 'string' ? plan : plan.steps.map(({ id }) => id);
	}

	/** The double of systemctl prints the drop-ins at a start, which then runs `onStart`. That of ssh runs its command here, and that of journalctl prints a file. */
	function run(plan: Plan | string, id: string, onStart = ':'): { status: number | null; stdout: string } {
		assert.ok(typeof plan !== 'string', String(plan));
		const step = plan.steps.find(each => each.id === id);
		assert.ok(step, `${id} is not in ${stepIds(plan)}`);
		const doubles = `ssh() { sh -c "$3"; }
journalctl() { cat ${root}/journal; }
systemctl() { case $1 in cat) printf %s "$UNIT" ;; start) cat ${root}/*/systemd/system/*/*.conf; ${onStart} ;; esac; }`;
		const script = `${doubles}\n${step.command.replace(/\/(?:etc|run)\/systemd\//g, `${root}$&`)}`;
		const env = { ...process.env, UNIT: units[id.slice(-2)] };
		return spawnSync('sh', ['-c', script], { encoding: 'utf8', env });
	}

	const logs = (message: string): string => `touch ${root}/s2/server/db/reset-flag; echo '${message}' >${root}/journal`;
	const resets = (): string =>
		logs('Managed etcd cluster membership has been reset, restart without --cluster-reset flag now.');
	const startIn = (output: string): string => /^ExecStart=(.+)$/m.exec(output)?.[1]?.replace(/\s+/g, ' ') ?? output;
	const lostQuorum = async (survivor: Setup = {}, lost: Setup = {}): Promise<Assessed[]> => [
		await server(1, { store: 'none', ...lost }),
		await server(2, survivor),
		await server(3, { store: 'none', ...lost }),
	];

	it('know the servers without data, and reset the survivor before they join', async () => {
		const hosts = await lostQuorum();
		assert.deepEqual(
			decide(hosts).unread.map(({ name, reason }) => `${name} ${/is empty/.test(reason)}`),
			['s1 true', 's3 true'],
		);
		assert.deepEqual(stepIds(planOf(hosts, 'force-new-cluster')), [
			...['stop-s1', 'stop-s2', 'stop-s3'],
			...['reset-s2', 'start-s2', 'rejoin-s1', 'rejoin-s3'],
		]);
	});

	it('need one --lost for a server that is gone, and write no command for it', async () => {
		const ssh = { name: 's3', destination: 'alias-s3', sudo: false };
		const hosts = [await server(1, { store: 'none' }), await server(2)];
		const all = [...hosts, { host: { name: 's3', ssh }, unreachable: 'No route.' }];
		assert.deepEqual(
			decide(all).unread.map(({ name }) => name),
			['s3'],
		);
		assert.match(String(stepIds(planOf(all, 'force-new-cluster'))), /^fence-by-hand-s3,stop-s1,stop-s2,reset.*-s1$/);
		const plan = planOf(all, 'force-new-cluster');
		assert.ok(typeof plan !== 'string', String(plan));
		const silent = { kind: 'etcd', endpoints: ['https://10.0.0.3:2380'], question: { name: 'silent' } };
		assert.deepEqual(plan.steps[0]?.postcheck, silent);
	});

	for (const [name, command, expected] of [
		[
			'the lines of the install script',
			"\\\n    server \\\n\t'--server' \\\n\t'https://s1:6443' \\\n# old\n\t'--token=s3cret' \\\n",
			"server '--server' 'https://s1:6443' '--token=s3cret' --server=",
		],
		['the short flag', 'server -s https://s1:6443', 'server -s https://s1:6443 -s='],
		[
			'a drop-in, and one that a plan has left',
			'server\n\n# /etc/a.conf\n[Service]\nExecStart=\nExecStart=/bin/k3s server $MORE\n\n# /run/zz-quorum-reset.conf\n[Service]\nExecStart=\nExecStart=/bin/k3s server --cluster-reset',
			'server $MORE --server=',
		],
	] as const) {
		it(`reset with ${name}, and print no token`, async () => {
			const plan = planOf(await lostQuorum({ command }), 'force-new-cluster');
			const { status, stdout } = run(plan, 'reset-s2', resets());
			assert.equal(startIn(stdout).replace(/^\S+ /, ''), `${expected} --cluster-reset`);
			assert.equal(status, 0);
			assert.equal(readFileSync(`${root}/s2/server/quorum-plan/etcd/member/wal/0.wal`, 'utf8'), 'old');
			assert.doesNotMatch(runbook(plan as Plan), /s3cret/);
		});
	}

	it('remove the flags of a reset that fails, and do not call it complete', async () => {
		const { status, stdout } = run(planOf(await lostQuorum(), 'force-new-cluster'), 'reset-s2', `${resets()}; false`);
		assert.notEqual(status, 0);
		assert.doesNotMatch(stdout, /complete/);
		assert.deepEqual(readdirSync(`${root}/run/systemd/system/k3s.service.d`), []);
	});

	it('do not call a reset complete that ends with exit code 0 and without the message of success', async () => {
		const plan = planOf(await lostQuorum(), 'force-new-cluster');
		const { status, stdout } = run(plan, 'reset-s2', logs('Shutdown request received: containerd exited'));
		assert.notEqual(status, 0);
		assert.doesNotMatch(stdout, /complete/);
	});

	it('get that message from a server that logs to a file', async () => {
		const plan = planOf(await lostQuorum({ command: 'server --log=/var/log/k3s.log' }), 'force-new-cluster');
		assert.match(startIn(run(plan, 'reset-s2', resets()).stdout), / --alsologtostderr$/);
	});

	it('join a restored cluster without the hash of the old CA, and say so for the agents', async () => {
		const hosts = [await server(1), await server(2, { command: `server --token=${token.trim()}` })];
		const plan = planOf(hosts, 'restore-snapshot', snapshot);
		const file = `${root}/s2/server/quorum-plan.token`;
		const { stdout } = run(plan, 'rejoin-s2', `cat ${file}; ls -l ${file}`);
		assert.ok(startIn(stdout).endsWith(` --token-file=${file}`), stdout);
		assert.match(stdout, /^s3cret\n-rw-------/m);
		assert.ok(!existsSync(file));
		assert.match(runbook(plan as Plan), /token CA hash does not match.*servers and agents/);
	});

	it('first give the new token to a server that has its own only in a setting', async () => {
		const hosts = [await server(1), await server(2, { command: `server --token=${token.trim()}`, stored: '' })];
		const plan = planOf(hosts, 'restore-snapshot', snapshot);
		assert.match(String(stepIds(plan)), /start-s1,copy-token-s2,rejoin-s2$/);
		assert.equal(run(plan, 'copy-token-s2').status, 0);
		assert.match(run(plan, 'rejoin-s2', `cat ${root}/s2/server/quorum-plan.token`).stdout, /^s3cret$/m);
	});

	for (const [name, setup, url] of [
		['the address of its member', {}, 'https://10.0.0.2:6443'],
		['node-ip', { command: 'server --node-ip=fd00::2,10.0.0.2 --https-listen-port=7443' }, 'https://[fd00::2]:7443'],
		['the port of RKE2', { program: 'rke2', command: 'server' }, 'https://10.0.0.2:9345'],
	] as const) {
		it(`join the survivor at ${name}`, async () => {
			const { stdout } = run(planOf(await lostQuorum(setup), 'force-new-cluster'), 'rejoin-s1');
			assert.equal(
				startIn(stdout).split(' --cluster-init ')[1],
				`--server=${url} --token-file=${root}/s1/server/token`,
			);
		});
	}

	it('keep the URL after a join that fails, the snapshots always, and the new data at a second try', async () => {
		const plan = planOf([await server(1), await server(2)], 'force-new-cluster');
		const dropIns = (): string[] => readdirSync(`${root}/etc/systemd/system/k3s.service.d`);
		assert.notEqual(run(plan, 'rejoin-s1', 'false').status, 0);
		assert.deepEqual([dropIns(), readdirSync(`${root}/s1/server/db`)], [['zz-quorum-join.conf'], ['snapshots']]);
		write('s1/server/db/etcd/name', 'new');
		assert.equal(run(plan, 'rejoin-s1').status, 0);
		assert.deepEqual([dropIns(), readdirSync(`${root}/s1/server/db/etcd`)], [[], ['name']]);
		assert.ok(existsSync(`${root}/s1/server/quorum-plan/etcd/member`));
	});

	it('end the pods of RKE2 in its data directory', async () => {
		const plan = planOf(await lostQuorum({ program: 'rke2', command: 'server' }), 'force-new-cluster');
		assert.match(runbook(plan as Plan), /stop rke2-server &&\n.*RKE2_DATA_DIR=\S+\/s2 rke2-killall\.sh/);
	});

	it('start only the servers that have data, and do not wait for one alone', async () => {
		const plan = planOf([await server(1, { store: 'none' }), await server(2), await server(3)], 'start');
		assert.deepEqual(stepIds(plan), ['start-s2', 'start-s3']);
		assert.match(runbook(plan as Plan), /Do not start s1[^]*start --no-block k3s/);
	});

	it('leave agents alone, and keep the files of a server without etcd', async () => {
		const server3 = await server(3, { store: 'none', command: 'server --disable-etcd --server=https://s2:6443' });
		const hosts = [await server(1, { store: 'none', command: 'agent' }), await server(2), server3];
		assert.deepEqual(decide(hosts).unread, []);
		assert.deepEqual(stepIds(planOf(hosts, 'force-new-cluster')), [
			...['stop-s2', 'stop-s3'],
			...['reset-s2', 'start-s2', 'start-s3'],
		]);
	});

	for (const [place, setup] of [
		['server/token', { stored: 'K10ab12::server:other\n' }],
		['k3s.service', { command: 'server -t other' }],
		['/etc/env', { answers: { 'environment /etc/env': "K3S_TOKEN='other'\n" } }],
		['50-rancher.yaml', { answers: { 'file /etc/rancher/k3s/config.yaml.d/50-rancher.yaml': '{"token":"other"}' } }],
	] as const) {
		it(`refuse a restore with another token in ${place}`, async () => {
			const hosts = [await server(2, setup)];
			const refusal = String(planOf(hosts, 'restore-snapshot', snapshot));
			assert.match(refusal, new RegExp(`hash ${hash}.\ns2: the token in \\S*${place} is a different one.\nPut`));
			assert.doesNotMatch(JSON.stringify(hosts), new RegExp(`[:"' ]other\\b|${sha256('other').slice(0, 12)}`));
		});
	}

	it('first compare a token that is not there yet', async () => {
		const plan = planOf([await server(2, { stored: '' })], 'restore-snapshot', snapshot);
		assert.match(String(stepIds(plan)), /^token-s2,bring-s2,fence-by-hand-\S+,stop-s2,reset-s2,start-s2$/);
		const statuses = ['', 'other', token, 's3cret\r\n'].map(text => {
			write('s2/server/token', text);
			return run(plan, 'token-s2').status;
		});
		assert.deepEqual(statuses, [1, 1, 0, 0]);
	});

	it('copy the token to a server that has lost it', async () => {
		const plan = planOf([await server(1, { store: 'none', stored: '' }), await server(2)], 'force-new-cluster');
		assert.deepEqual([run(plan, 'copy-token-s1').stdout, run(plan, 'token-s1').status], ['', 0]);
	});

	it('restore a verified copy, with the checksum that a database lacks, and not from S3', async () => {
		write('db', 'pages');
		const file = { ...snapshot, path: `${root}/db`, sha256: sha256('pages'), hasTrailer: false };
		const plan = planOf([await server(2)], 'restore-snapshot', file);
		const copy = `${root}/s2/server/quorum-plan.db`;
		assert.equal(run(plan, 'bring-s2').status, 0);
		assert.equal(readFileSync(copy, 'hex'), Buffer.from('pages').toString('hex') + file.sha256);
		assert.ok(startIn(run(plan, 'reset-s2').stdout).endsWith(`restore-path=${copy} --etcd-s3=false`));
		write('db', 'changed');
		assert.notEqual(run(plan, 'bring-s2').status, 0);
	});

	it('move the CAs of a joining server aside only for a snapshot of another cluster', async () => {
		const hosts = [await server(1), await server(2)];
		write('s2/server/tls/server-ca.crt', '');
		const keepsCa = (isForeign: boolean): boolean => {
			rmSync(`${root}/s2/server/quorum-plan`, { recursive: true, force: true });
			assert.equal(run(planOf(hosts, 'restore-snapshot', { ...snapshot, isForeign }), 'rejoin-s2').status, 0);
			return existsSync(`${root}/s2/server/tls`);
		};
		assert.deepEqual([keepsCa(false), keepsCa(true)], [true, false]);
	});

	it('refuse a snapshot of another distribution, and a unit that starts a shell', async () => {
		const { tokenHashes: _, ...other } = snapshot;
		assert.match(String(planOf([await server(2)], 'restore-snapshot', other)), /not from K3s or RKE2/);
		const answers = { 'service k3s.service': "[Service]\nExecStart=/bin/sh -c 'k3s server'\n" };
		const wrapped = await server(1, { answers: { ...answers, 'found /var/lib/rancher/k3s/server/db/etcd': 'folder' } });
		assert.match(String(planOf([wrapped, await server(2)], 'force-new-cluster')), /s1: no systemd unit starts k3s/);
	});

	it('restore state.db with its WAL on a server with SQLite, and nothing of etcd', async () => {
		using backup = new KineFile(`${root}/backup/state.db`);
		backup.put(`/bootstrap/${hash}`, Buffer.from('x'));
		assert.deepEqual((await readDisks([backup.path], signal)).map(summaryRow)[0]?.['tokenHashes'], [hash]);
		write('s1/server/db/state.db-wal', 'old');
		const seen = surveyOf([await server(1, { store: 'sqlite', command: 'server' })]);
		const plan = await deliberateRestoreOf(seen, { snapshot: backup.path }, signal);
		assert.deepEqual(stepIds(plan), ['bring-s1', 'stop-s1', 'replace-s1', 'start-s1']);
		assert.deepEqual([run(plan, 'bring-s1').status, run(plan, 'replace-s1').status], [0, 0]);
		for (const name of ['state.db', 'state.db-wal']) {
			assert.deepEqual(readFileSync(`${root}/s1/server/db/${name}`), readFileSync(`${root}/backup/${name}`));
			assert.equal(readFileSync(`${root}/s1/server/quorum-plan/${name}`, 'utf8'), 'old');
		}
		assert.throws(() => demandRecovery(seen), /s1 keeps its data in SQLite.*snapshot restore state\.db/);
		writeFileSync(`${root}/etcd.db`, backupBytes);
		await assert.rejects(deliberateRestoreOf(seen, { snapshot: `${root}/etcd.db` }, signal), /in SQLite/);
	});

	it('list the keys that the restore of state.db loses', async () => {
		const setUp = await server(1, { store: 'sqlite', command: 'server' });
		using present = new KineFile(`${root}/present/state.db`);
		using backup = new KineFile(`${root}/backup/state.db`);
		[present, backup].forEach(file => file.put(`/bootstrap/${hash}`, Buffer.from('x')));
		present.put('/registry/secrets/shop/new', Buffer.from('x'));
		const sqliteCopy = await copySqlite(localShell('s1', signal), present.path, `${root}/copy`);
		const plan = await deliberateRestoreOf(surveyOf([{ ...setUp, sqliteCopy }]), { snapshot: backup.path }, signal);
		assert.ok(plan.losses.includes('Lost: /registry/secrets/shop/new'), plan.losses.join('\n'));
	});

	it('save a snapshot before they restore one on a cluster that works', async () => {
		const plan = planOf([{ ...(await server(1)), hasLeader: true }], 'restore-snapshot', snapshot);
		assert.ok(typeof plan !== 'string', String(plan));
		assert.match(plan.steps[0]?.command ?? '', /k3s etcd-snapshot save/);
	});

	it('refuse a state.db with an open transaction in its rollback journal', async () => {
		using backup = new KineFile(`${root}/backup/state.db`);
		backup.put(`/bootstrap/${hash}`, Buffer.from('x'));
		backup.sql.exec('PRAGMA journal_mode=DELETE; BEGIN');
		backup.put('/registry/open', Buffer.from('x'));
		const seen = surveyOf([await server(1, { store: 'sqlite', command: 'server' })]);
		await assert.rejects(deliberateRestoreOf(seen, { snapshot: backup.path }, signal), /has an open transaction/);
	});

	it('do not take a server with SQLite for the only one while another host was not read', async () => {
		using backup = new KineFile(`${root}/backup/state.db`);
		backup.put(`/bootstrap/${hash}`, Buffer.from('x'));
		const unread = { host: { name: 's2', ssh: { name: 's2', destination: 's2', sudo: false } }, unreachable: 'Late.' };
		const seen = surveyOf([await server(1, { store: 'sqlite', command: 'server' }), unread]);
		assert.throws(() => demandRecovery(seen), /No recovery is recommended while the data of a member is not known/);
		await assert.rejects(deliberateRestoreOf(seen, { snapshot: backup.path }, signal), /s2/);
	});

	it('do not exist for OpenShift and Talos, which have their own procedures', async () => {
		const host = { name: 'a', ssh: { name: 'a', destination: 'a', sudo: false } };
		const look = await lookAtHost(shellWith({ 'found /etc/machine-config-daemon': 'folder' }), {});
		const seen = surveyOf([{ host, look, certificates: [] }]);
		assert.throws(() => demandRecovery(seen), /OpenShift manages this etcd.*Disaster recovery/);
		await assert.rejects(deliberateRestoreOf(seen, { snapshot: 'FILE' }, signal), /no plan.*cluster-restore\.sh/);
		assert.throws(() => demandRecovery(surveyOf([{ host, unreachable: 'Refused.' }])), /no plan for Talos \(https/);
	});
});
