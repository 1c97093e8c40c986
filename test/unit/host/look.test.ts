import assert from 'node:assert/strict';
import type { EtcdHints } from '../../../src/host/find-etcd.ts';
import { leaderArguments } from '../../../src/host/leader.ts';
import { lookWith as lookOf } from '../../support/host-answers.ts';

const unitOf = (...lines: string[]) => `# /lib/systemd/system/etcd.service\n[Service]\n${lines.join('\n')}\n`;
const peers = '--initial-advertise-peer-urls=https://10.0.0.1:2380';

function podOf({
	name = 'etcd',
	hostPath = '/var/lib/etcd',
	args = ['--data-dir=/var/lib/etcd'],
	more = {},
	mount = {},
}) {
	const volumeMounts = [
		{ name: 'data', mountPath: '/var/lib/etcd', ...mount },
		{ name: 'pki', mountPath: '/pki' },
	];
	const container = {
		image: 'etcd:3.6.1-0',
		command: ['etcd', `--name=${name}`, peers, ...args],
		volumeMounts,
		...more,
	};
	const volumes = [
		hostPath === '' ? { name: 'data', emptyDir: {} } : { name: 'data', hostPath: { path: hostPath } },
		{ name: 'pki', hostPath: { path: '/etc/ssl/etcd' } },
	];
	return JSON.stringify({ metadata: { name }, spec: { containers: [container], volumes } });
}

const live = 'file /etc/kubernetes/manifests/etcd.yaml';
const debian = unitOf(
	'Environment=DAEMON_ARGS= ETCD_NAME=%H',
	'Environment=ETCD_DATA_DIR=/var/lib/etcd/default',
	'EnvironmentFile=-/etc/default/%p',
	'ExecStart=/usr/bin/etcd $DAEMON_ARGS',
);

describe('The data directory of a unit', () => {
	const file = { 'environment /e': '# D=/no\nD="/srv/a b"\nexport D=/no\nARGS="--name x \\\n --data-dir /args"\n' };
	const cases = [
		['a variable in a word', ['EnvironmentFile=/e', 'ExecStart=/bin/etcd --data-dir=${D}/x/'], '/srv/a b/x'],
		['a variable with several words', ['EnvironmentFile=/e', 'ExecStart=/bin/etcd $ARGS'], '/args'],
		[
			'a file before Environment=',
			['EnvironmentFile=/e', 'Environment=D=/no', 'ExecStart=etcd --data-dir ${D}'],
			'/srv/a b',
		],
		['a flag before a variable', ['Environment=ETCD_DATA_DIR=/no', 'ExecStart=-/bin/etcd -data-dir /flag'], '/flag'],
		[
			'a configuration file before both',
			['Environment=ETCD_CONFIG_FILE=/c', 'ExecStart=etcd --data-dir=/no'],
			'/config',
		],
		['a specifier', ['ExecStart=/bin/etcd --data-dir=%S/%N'], '/var/lib/etcd'],
	] as const;
	for (const [name, lines, expected] of cases) {
		it(`follows ${name}`, () => {
			const look = lookOf({ ...file, 'config /c': 'data-dir: /config', 'service etcd.service': unitOf(...lines) });
			assert.deepEqual([look.dataDir, look.isDataDirAssumed, look.unclear], [expected, undefined, undefined]);
		});
	}

	it('is only assumed if something that it depends on is not known', () => {
		for (const [expected, ...lines] of [
			['/x', 'ExecStart=/bin/etcd --data-dir=${UNSET}/x'],
			['/x', 'EnvironmentFile=/missing', 'ExecStart=/bin/etcd --data-dir=/x'],
			['/w/a.etcd', 'WorkingDirectory=/w', 'ExecStart=/bin/etcd --name=a'],
			['/x', 'Environment=ETCD_DATA_DIR=/x', 'ExecStart=/bin/sh -c "exec etcd"'],
		]) {
			const look = lookOf({ 'service etcd.service': unitOf(...lines) });
			assert.deepEqual([look.dataDir, look.isDataDirAssumed], [expected, true], lines.join());
		}
	});

	it('has the variables and specifiers of Debian, and the version of its program', () => {
		const look = lookOf({
			'service etcd.service': debian,
			'environment /etc/default/etcd': `ETCD_DATA_DIR="/srv/etcd/"\nETCD_ADVERTISE_CLIENT_URLS='https://a:2379'\n`,
			'version /usr/bin/etcd': 'etcd Version: 3.5.16\n',
		});
		assert.deepEqual(look.flags, {
			name: 'node-1',
			'data-dir': '/srv/etcd/',
			'advertise-client-urls': 'https://a:2379',
		});
		assert.deepEqual([look.dataDir, look.version], ['/srv/etcd', '3.5.16']);
	});

	it('excludes changes of an earlier recovery to the unit', () => {
		const dropIn = (name: string, start: string) =>
			`\n# /etc/systemd/system/etcd.service.d/${name}.conf\n[Service]\nExecStart=\nExecStart=${start}\n`;
		const unit =
			debian + dropIn('override', '/opt/etcd \\\n  --name=x') + dropIn('zz-quorum-join', '/opt/etcd --name=y');
		assert.equal(lookOf({ 'service etcd.service': unit }).execStart, '/opt/etcd --name=x');
	});
});

describe('The paths of a static pod', () => {
	it('are translated through variables, hostPath and subPath', () => {
		const look = lookOf({
			[live]: podOf({
				hostPath: '/mnt/restored/',
				mount: { subPath: 'one' },
				args: ['--data-dir=$(BASE)/data', '--cert-file=/pki/server.crt'],
				more: { env: [{ name: 'BASE', value: '/var/lib/etcd' }] },
			}),
		});
		assert.equal(look.dataDir, '/mnt/restored/one/data');
		assert.deepEqual(leaderArguments(look), ['', '/etc/ssl/etcd/server.crt', '']);
	});

	it('come from a configuration file in a volume', () => {
		const look = lookOf({
			[live]: podOf({ hostPath: '/d', args: ['--config-file=/pki/etcd.yml'] }),
			'config /etc/ssl/etcd/etcd.yml': 'data-dir: /var/lib/etcd\nclient-transport-security:\n  key-file: /pki/k\n',
		});
		assert.deepEqual(
			[look.dataDir, look.configFile, look.flags['key-file']],
			['/d', '/etc/ssl/etcd/etcd.yml', '/pki/k'],
		);
	});

	it('are in the folder of the kubelet flag, which overrides its configuration', () => {
		const files = { 'config /k.yaml': 'staticPodPath: pods', 'file /pods/a': podOf({}), 'file /flag/b': podOf({}) };
		const manifestsWith = (args: string) =>
			lookOf({ ...files, 'process 9': `kubelet\n--config=/k.yaml\n${args}` }).liveManifests;
		assert.deepEqual([manifestsWith(''), manifestsWith('--pod-manifest-path=/flag/')], [['/pods/a'], ['/flag/b']]);
	});
});

describe('Among several etcd on a host', () => {
	const own = (dir: string) => unitOf(`ExecStart=/bin/etcd --name=${dir} --data-dir=/${dir} ${peers}`);

	it('a pod with the same path in its container is not the member', () => {
		const process = { 'member 7': 'etcd\0--name=shop\0--data-dir=/var/lib/etcd\0', 'database 7': '1:9' };
		const look = lookOf({ ...process, [live]: podOf({}), 'inode /var/lib/etcd/member/snap/db': '1:2' });
		assert.deepEqual([look.process, look.otherProcesses, look.flags['name']], [undefined, [7], 'etcd']);
		assert.equal(lookOf(process).process, undefined);
	});

	it('the one named etcd is used, also if only the other has a live manifest', () => {
		const look = lookOf({
			'file /etc/kubernetes/manifests/events.yaml': podOf({ name: 'etcd-events', hostPath: '/events' }),
			'moved /root/etcd.yaml': podOf({}),
		});
		assert.deepEqual([look.manifest?.path, look.liveManifests], ['/root/etcd.yaml', []]);
	});

	it('a pod of the same name in another namespace is no copy', () => {
		const other = podOf({ hostPath: '/shop' }).replace('"metadata":{', '"metadata":{"namespace":"shop",');
		const look = lookOf({ [live]: podOf({}), 'file /etc/kubernetes/manifests/shop.yaml': other });
		assert.deepEqual([look.liveManifests?.length, look.unclear], [1, undefined]);
	});

	it('a running unit and a live manifest for one directory are not understood', () => {
		const both = { [live]: podOf({}), 'service etcd.service': own('var/lib/etcd') };
		assert.equal(lookOf(both).supervisor, 'static-pod');
		assert.match(lookOf({ ...both, 'state etcd.service': 'MainPID=7' }).unclear ?? '', /Several etcd/);
	});

	it('the unit of an unused package is ignored', () => {
		assert.equal(
			lookOf({ 'service etcd.service': debian, 'moved /root/etcd.yaml': podOf({}) }).supervisor,
			'static-pod',
		);
	});

	it('the user decides if nothing else does', () => {
		const units = { 'service etcd-a.service': own('a'), 'service etcd-b.service': own('b') };
		assert.match(lookOf(units).unclear ?? '', /Several etcd are set up: etcd-a.service, etcd-b.service/);
		assert.equal(lookOf(units, { unit: 'etcd-b.service' }).dataDir, '/b');
		assert.equal(lookOf(units, { dataDir: '/a' }).unit, 'etcd-a.service');
	});

	it('that of RKE2 is not taken for a static pod', () => {
		const folder = '/var/lib/rancher/rke2/agent/pod-manifests';
		const kubelet = { 'process 9': `kubelet\n--pod-manifest-path=${folder}` };
		const server = {
			'service rke2-server.service': unitOf('ExecStart=rke2 server'),
			'found /var/lib/rancher/rke2/server/db/etcd': 'folder',
		};
		assert.equal(lookOf({ ...server, ...kubelet, [`file ${folder}/etcd.yaml`]: podOf({}) }).supervisor, 'rke2');
	});
});

describe('A manifest that a plan kept', () => {
	const kept = '/etc/kubernetes/quorum-recovery/plan/etcd.yaml';
	const at = (seconds: string) => `2026-01-01 00:00:${seconds}000000 +0000\n`;
	const entries = {
		[`moved ${kept}`]: podOf({}),
		[`changed ${kept}`]: at('01.000'),
		'folder /etc/kubernetes/manifests': at('02.000'),
	};

	it('is trusted if the last change of the folder is the move of its copy', () => {
		const look = lookOf({ ...entries, [`moved ${kept}.bak`]: podOf({}), [`changed ${kept}.bak`]: at('02.000') });
		assert.deepEqual([look.manifest?.path, look.unclear], [kept, undefined]);
	});

	it('is trusted after other changes only if the user names it', () => {
		assert.match(lookOf(entries).unclear ?? '', /may not be the manifest/);
		assert.equal(lookOf({ ...entries, [`file ${kept}`]: podOf({}) }, { manifestBackup: kept }).unclear, undefined);
	});
});

describe('A host is not understood', () => {
	const cases: [string, Record<string, string>, RegExp, EtcdHints?][] = [
		['without anything that starts etcd', {}, /not known where etcd keeps its data/],
		['without the unit that the user named', {}, /a.service was not found/, { unit: 'a.service' }],
		['with data outside a hostPath volume', { [live]: podOf({ hostPath: '' }) }, /not on a single hostPath/],
		['with an unknown variable', { [live]: podOf({ args: ['--data-dir=/var/lib/etcd/$(POD)'] }) }, /variable/],
		['with copies that disagree', { [live]: podOf({}), [`${live}~`]: podOf({ hostPath: '/b' }) }, /reads both/],
		['with an invalid manifest', { [live]: 'etcd: [', 'moved /root/etcd.yaml': podOf({}) }, /is invalid/],
		['with an unreadable file', { [live]: podOf({}), 'denied /etc/x': '' }, /Cannot read \/etc\/x/],
		[
			'without its configuration file',
			{ 'service etcd.service': unitOf('ExecStart=etcd --config-file=/c') },
			/\/c of etcd/,
		],
		['with a unit in its own root', { 'service etcd.service': unitOf('RootDirectory=/r', 'ExecStart=etcd') }, /paths/],
		['if the user contradicts it', { [live]: podOf({}) }, /\/var\/lib\/etcd, not \/b/, { dataDir: '/b' }],
	];
	for (const [name, entries, reason, hints] of cases) {
		it(name, () => assert.match(lookOf(entries, hints).unclear ?? '', reason));
	}
});
