import assert from 'node:assert/strict';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { lookAtData, lookAtHost, probeLeader } from '../../src/host/node/collect.ts';
import { copyMember } from '../../src/host/node/copy-member.ts';
import { localShell, openRootShell, type HostShell } from '../../src/host/node/shell.ts';
import { identityOf, printIdentity } from '../../src/operations/certificates/survey.ts';
import { dataStateOf } from '../../src/operations/recovery/assessment.ts';
import { parseHostsFile, withLost } from '../../src/operations/recovery/hosts-file.ts';
import { surveyText } from '../../src/operations/recovery/survey-text.ts';
import { assessMember } from '../../src/operations/run/recover/assess.ts';
import { survey } from '../../src/operations/run/recover/recover.ts';
import { surveyNode } from '../../src/operations/run/survey-certificates.ts';
import { withSnapshotMembers } from '../../src/operations/run/recover/snapshot-members.ts';
import { etcdBinaries } from '../support/etcd-binaries.ts';
import { quorum } from '../support/command-line.ts';
import { freePort } from '../support/ports.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';

const face = () => ({ signal: AbortSignal.timeout(120_000), progress: () => undefined });
const untilStopped = 'while pgrep -x etcd >/dev/null; do sleep 0.1; done';
const manifest = '/etc/kubernetes/manifests/etcd.yaml';

async function surveyOf(cluster: StaticPodCluster, entries: readonly object[], lost: readonly string[] = []) {
	const file = parseHostsFile(JSON.stringify(entries), 'hosts.json', cluster.hosts.configFile);
	const seen = await survey(withLost(file, lost), face(), join(cluster.hosts.dir, 'state'));
	const text = surveyText(seen.assessments, seen.decision, [], []);
	return { ...seen, text, ways: seen.decision.ways.map(({ kind }) => kind) };
}

function shellOf({ hosts }: StaticPodCluster, name: string) {
	const login = { secrets: undefined, signal: face().signal };
	return openRootShell({ name, destination: name, configFile: hosts.configFile, sudo: false }, login);
}

describe('A host that cannot be read', () => {
	const dir = makeTempDir('lost');
	after(() => removeTempDir(dir));

	it('withholds a restore until --lost names it', async () => {
		const hosts = join(dir, 'hosts.json');
		writeFileSync(hosts, JSON.stringify([{ name: 'cp-1', folder: join(dir, 'missing') }]));
		const offersRestore = async (...flags: readonly string[]) => {
			const { stdout } = await quorum(['recover', 'assess', '--hosts', hosts, ...flags], { XDG_STATE_HOME: dir });
			return stdout.includes('Recommended: restore a snapshot');
		};
		assert.equal(await offersRestore(), false);
		assert.equal(await offersRestore('--lost', 'cp-2'), false);
		assert.equal(await offersRestore('--lost', 'cp-1'), true);
	});
});

describe('Untidy hosts with static pods', function () {
	this.timeout(180_000);
	let cluster: StaticPodCluster;
	const lookAt = async (name: string) => lookAtHost(await shellOf(cluster, name), {});
	before(async () => {
		cluster = await startStaticPodCluster();
	});
	after(() => cluster?.close());

	it('are asked for their leader without the proxy, as root, and give the same facts locally', async () => {
		const shell = await shellOf(cluster, 'cp-1');
		const look = await lookAtHost(shell, {});
		assert.deepEqual([shell.host.sudo, look.dataDir, look.unclear], [true, '/var/lib/etcd', undefined]);
		assert.equal(await probeLeader(shell, look), true);
		const folder = join(import.meta.dirname, '../../src/host/node');
		const script = `import { lookAtHost } from '${folder}/collect.ts'; import { localShell } from '${folder}/shell.ts';
			console.log(JSON.stringify(await lookAtHost(localShell('here', AbortSignal.timeout(60000)), {})));`;
		const local = await cluster.hosts.run('cp-1', `${process.execPath} --input-type=module`, script);
		assert.deepEqual(JSON.parse(local), JSON.parse(JSON.stringify(look)));
	});

	it('are not recovered while members outside the hosts file have a leader', async () => {
		await cluster.crash('cp-3');
		await cluster.etcdctl(['put', 'key', 'value'], ['cp-1', 'cp-2']);
		const { ways, text, assessments } = await surveyOf(cluster, [{ host: 'cp-3' }]);
		assert.deepEqual(ways, ['none-needed']);
		assert.match(text, /cp-\d has a leader .* A recovery would create a second cluster/);
		const askers = assessments.flatMap(each => ('answers' in each ? (each.answers ?? []) : [])).map(({ from }) => from);
		assert.deepEqual(new Set(askers), new Set(['cp-3', 'this machine']));
	});

	it('are not restored while other members of the snapshot have a leader', async () => {
		const snapshot = join(cluster.hosts.dir, 'saved.db');
		await cluster.etcdctl(['snapshot', 'save', snapshot], ['cp-1']);
		// Like the first node of kubeadm, whose manifest names no other member.
		await cluster.hosts.run('cp-3', 'rm -r /var/lib/etcd/member; sed -i /initial-cluster=/d /etc/kubernetes/etcd.yaml');
		const seen = await surveyOf(cluster, [{ host: 'cp-3', backedup_manifest: '/etc/kubernetes/etcd.yaml' }]);
		assert.deepEqual(seen.ways, ['restore-snapshot']);
		await assert.rejects(withSnapshotMembers(seen, snapshot, face().signal), /would create a second cluster/);
	});

	it('show every file that the kubelet would start', async () => {
		await cluster.hosts.run(
			'cp-1',
			`cd /etc/kubernetes/manifests; mkdir old; for f in etcd.yaml.bak copy .etcd.yaml old/etcd.yaml; do cp etcd.yaml $f; done`,
		);
		const { liveManifests } = await lookAt('cp-1');
		assert.deepEqual(liveManifests, [manifest, '/etc/kubernetes/manifests/copy', `${manifest}.bak`]);
		await cluster.hosts.run('cp-1', 'cd /etc/kubernetes/manifests; rm -r etcd.yaml.bak copy .etcd.yaml old');
	});

	it('are started, not restored, if all members are stopped', async () => {
		await Promise.all(['cp-1', 'cp-2'].map(host => cluster.crash(host)));
		const { ways, text, decision } = await surveyOf(cluster, [{ host: 'cp-1' }, { host: 'cp-2' }]);
		assert.deepEqual(ways, ['start', 'force-new-cluster'], text);
		assert.doesNotMatch(text, /damaged/);
		assert.deepEqual(
			decision.unlisted.map(({ name }) => name),
			['cp-3'],
		);
		assert.match(text, /Not offered\n.*--lost cp-3/);
	});

	it('are unknown without sudo, until they are declared lost', async () => {
		const entries = [{ host: 'cp-1', username: 'guest' }];
		const { ways, text } = await surveyOf(cluster, entries);
		assert.deepEqual(ways, ['read-hosts']);
		assert.match(text, /permission denied.*sudo: a password is required/);
		assert.doesNotMatch(text, /No etcd data|Recommended/);
		assert.deepEqual((await surveyOf(cluster, entries, ['cp-1'])).ways, ['restore-snapshot']);
	});

	it('prefer a manifest that was just moved to one that a plan kept, and doubt an old one', async () => {
		const kept = '/etc/kubernetes/quorum-recovery/old/etcd.yaml';
		const moved = '/etc/kubernetes/etcd.yaml';
		await cluster.hosts.run(
			'cp-2',
			`mkdir -p $(dirname ${kept}); sed 's/etcd:3.*/etcd:3.5.0-0/' ${moved} >${kept}; sleep 0.1
			systemctl stop kubelet; mv ${moved} ${manifest}; mv ${manifest} ${moved}`,
		);
		const look = await lookAt('cp-2');
		assert.deepEqual([look.manifest?.path, look.unclear], [moved, undefined]);
		await cluster.hosts.run('cp-2', `mv ${moved} /run/`);
		assert.match((await lookAt('cp-2')).unclear ?? '', /old\/etcd.yaml may not be the manifest/);
		await cluster.hosts.run('cp-2', `mv /run/etcd.yaml ${manifest}`);
	});

	it('do not call a member with a damaged database removed', async () => {
		const zero = 'dd if=/dev/zero of=$f bs=4096 seek=2 count=$(($(stat -c %s $f) / 4096 - 2)) conv=notrunc';
		await cluster.hosts.run('cp-2', `f=/var/lib/etcd/member/snap/db; ${zero}`);
		const { text } = await surveyOf(cluster, [{ host: 'cp-2' }]);
		assert.match(text, /The member list could not be read.*\n.*The files are damaged/);
		assert.doesNotMatch(text, /removed/);
	});

	it('have no data only if the disk is mounted, and name other databases', async () => {
		await cluster.hosts.run('cp-2', 'cd /var/lib/etcd; mv member member.bak');
		const empty = await surveyOf(cluster, [{ host: 'cp-2' }], ['cp-1', 'cp-3']);
		assert.match(empty.text, /No etcd data files found[^]*Recommended: restore[^]*member.bak\/snap\/db/);
		await cluster.hosts.run('cp-2', "echo '/dev/vdb /var/lib/etcd ext4 nofail 0 2' >/etc/fstab");
		const { ways, text } = await surveyOf(cluster, [{ host: 'cp-2' }], ['cp-1', 'cp-3']);
		assert.deepEqual(ways, ['read-hosts']);
		assert.match(text, /\/var\/lib\/etcd is in \/etc\/fstab, but is not mounted/);
	});

	it('follow staticPodPath and hostPath, and notice a process that uses other files', async () => {
		const path = '/etc/pods/etcd.yaml';
		await cluster.crash('cp-1');
		await cluster.hosts.run(
			'cp-1',
			`mkdir /etc/pods; cp -a /var/lib/etcd /var/lib/restored; echo 'staticPodPath: /etc/pods' >/var/lib/kubelet/config.yaml
			sed 's, path: /var/lib/etcd, path: /var/lib/restored,' /etc/kubernetes/etcd.yaml >${path}; systemctl restart kubelet
			until ls -l /proc/$(pgrep -x etcd)/fd 2>/dev/null | grep -q snap/db; do sleep 0.1; done`,
		);
		const look = await lookAt('cp-1');
		assert.deepEqual(
			[look.liveManifests, look.dataDir, look.flags['data-dir'], look.unclear, look.process !== undefined],
			[[path], '/var/lib/restored', '/var/lib/etcd', undefined, true],
		);
		await cluster.hosts.run('cp-1', `systemctl stop kubelet; cp /etc/kubernetes/etcd.yaml ${path}`);
		assert.match((await lookAt('cp-1')).unclear ?? '', /uses a database that is not in \/var\/lib\/etcd/);
	});
});

describe('An untidy host with systemd', function () {
	this.timeout(180_000);
	let cluster: StaticPodCluster;
	let etcd: string;
	const write = (path: string, text: string) =>
		cluster.hosts.run('cp-1', `cat >${path}; systemctl daemon-reload`, text);
	const unit = '/etc/systemd/system/etcd.service';
	before(async () => {
		cluster = await startStaticPodCluster({ size: 1, supervisor: 'systemd' });
		({ etcd } = await etcdBinaries('3.6'));
		await cluster.hosts.run('cp-1', `systemctl stop etcd; ${untilStopped}; mv /var/lib/etcd /var/lib/main`);
	});
	after(() => cluster?.close());

	it('expands variables in the command, and does not take a second etcd for its own', async () => {
		const [client, peer] = [`http://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${await freePort()}`];
		await write(
			'/etc/systemd/system/etcd-events.service',
			`[Service]\nExecStart=${etcd} --name=cp-1-events --data-dir=/var/lib/events --listen-client-urls=${client} \\
			--advertise-client-urls=${client} --listen-peer-urls=${peer} --initial-advertise-peer-urls=${peer} \\
			--initial-cluster=cp-1-events=${peer}\n`,
		);
		await write(unit, `[Service]\nEnvironmentFile=/etc/default/etcd\nExecStart=${etcd} --data-dir=\${BASE}/main\n`);
		await cluster.hosts.run(
			'cp-1',
			`sed -i 's,^ETCD_DATA_DIR=.*,BASE="/var/lib",' /etc/default/etcd; systemctl start etcd-events
			until curl -fs ${client}/health; do sleep 0.1; done`,
		);
		const { ways, text } = await surveyOf(cluster, [{ host: 'cp-1' }]);
		assert.equal(ways[0], 'start', text);
		assert.match(text, /etcd is not running, etcd.service, 3\.6.*\n.*Other etcd processes.*\n.*: \/var\/lib\/main\n/);
		const events = await lookAtHost(await shellOf(cluster, 'cp-1'), { unit: 'etcd-events.service' });
		assert.deepEqual([events.dataDir, events.process !== undefined], ['/var/lib/events', true]);
	});

	it('reads the configuration file of a stopped etcd, and a separate WAL', async () => {
		await cluster.hosts.run('cp-1', 'mv /var/lib/main/member/wal /var/lib/wal');
		await write('/etc/etcd.yml', 'name: cp-1\ndata-dir: /var/lib/main\nwal-dir: /var/lib/wal\n');
		await write(unit, `[Service]\nExecStart=${etcd} --config-file /etc/etcd.yml\n`);
		const { ways, text } = await surveyOf(cluster, [{ host: 'cp-1' }]);
		assert.equal(ways[0], 'start', text);
	});

	it('is unknown if a script starts etcd, until the user names the directory', async () => {
		await write(unit, `[Service]\nExecStart=/bin/sh /opt/start-etcd\n`);
		await cluster.hosts.run('cp-1', 'mv /var/lib/wal /var/lib/main/member/wal');
		const unknown = await surveyOf(cluster, [{ host: 'cp-1' }]);
		assert.deepEqual(unknown.ways, ['read-hosts']);
		assert.match(unknown.text, /Set "data_dir"/);
		assert.equal((await surveyOf(cluster, [{ host: 'cp-1', data_dir: '/var/lib/main' }])).ways[0], 'start');
	});

	it('is read for a renewal, also with kubeadm outside the PATH of sudo', async () => {
		await cluster.hosts.run(
			'cp-1',
			`set -e; cd /etc/kubernetes; mkdir -p pki /var/lib/kubelet/pki /var/lib/rancher/rke2/bin
			issue() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj $1 -out $2 -keyout $3; }
			issue /CN=kubernetes pki/ca.crt pki/ca.key; issue /CN=proxy pki/front-proxy-ca.crt /dev/null
			pem=/var/lib/kubelet/pki/kubelet-client-current.pem; issue /O=system:nodes/CN=system:node:one $pem /dev/null
			echo "    client-certificate: $pem" >kubelet.conf; echo '    server: https://api:6443' >admin.conf
			systemctl stop kubelet; cat >manifests/kube-apiserver.yaml
			ln -s /bin/false /var/lib/rancher/rke2/bin/kubeadm; ln -s /bin/false /var/lib/rancher/rke2/bin/kubectl`,
			`metadata: { name: kube-apiserver }
spec:
  containers:
  - command:
    - kube-apiserver
    - --secure-port=${await freePort()}
    - --etcd-servers=https://a:2379,https://b:2379
`,
		);
		const shell = await shellOf(cluster, 'cp-1');
		const node = await surveyNode(shell.host, shell);
		assert.equal(
			identityOf(node),
			(await cluster.hosts.run('cp-1', `set -- ${node.certificatesDir}; ${printIdentity}`)).trim(),
		);
		assert.deepEqual(
			[node.role, node.missingTools, node.authorities.map(({ pair }) => pair), node.nodeName, node.isReady],
			['control-plane', [], ['matches', 'missing'], 'one', false],
		);
		assert.match(node.kubelet?.subject ?? '', /system:node:one/);
		assert.match(node.urls.join(' '), /^https:..127.0.0.1:\d+ https:..api:6443 https:..a:2379 https:..b:2379$/);
	});
});

describe('The copy of a member', () => {
	let dir: string;
	let db: string;
	const shell = () => localShell('here', face().signal);
	/** Runs `script` instead of each command that sends a file. */
	const sending = (script: string): HostShell => ({
		name: 'here',
		run: (argv, options) => shell().run(options?.into ? ['sh', '-c', script, 'sh', argv.at(-1) ?? ''] : argv, options),
	});
	beforeEach(() => {
		dir = makeTempDir('copy');
		db = join(dir, 'data/member/snap/db');
		mkdirSync(join(db, '..'), { recursive: true });
		mkdirSync(join(dir, 'data/member/wal'));
		writeFileSync(db, 'database');
		writeFileSync(join(dir, 'data/member/wal/0000000000000000-0000000000000000.wal'), 'log text');
	});
	afterEach(() => removeTempDir(dir));

	it('is dropped if a file is short or its command fails', async () => {
		const folders = { dataDir: join(dir, 'data') };
		const { files } = await lookAtData(shell(), folders, []);
		const copy = (script: string) => copyMember(sending(script), folders, files, join(dir, 'copy'), () => undefined);
		await assert.rejects(copy('echo 8 >&2; printf data'), /has 4 bytes instead of 8/);
		await assert.rejects(copy('echo 8 >&2; cat "$1"; echo I/O error >&2; exit 1'), /Cannot read file .*I\/O error/);
		assert.ok(!existsSync(join(dir, 'copy/member')));
	});

	it('is damaged only if the host has the same bytes', async () => {
		const look = { hostname: 'a', supervisor: 'none', flags: {}, tools: {}, hasApiServer: false } as const;
		const stateWith = async (from: HostShell) => {
			const assessed = await assessMember(from, { ...look, dataDir: join(dir, 'data') }, join(dir, 'copy'), face());
			return dataStateOf({ host: { name: 'a', folder: dir }, ...assessed }).kind;
		};
		assert.equal(await stateWith(shell()), 'read');
		assert.equal(await stateWith(sending('echo 8 >&2; printf 12345678')), 'unknown');
	});
});
