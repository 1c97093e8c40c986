import assert from 'node:assert/strict';
import { proposedChanges } from '../../../src/config/lint/proposed-changes.ts';
import { placeAnew } from '../../../src/config/lint/place.ts';
import { applyEdits, parseFiles, specsOf } from '../../../src/config/parse/index.ts';
import { findingKey, type Finding, type Proposal } from '../../../src/model/finding.ts';

const pod = (name: string, ...flags: string[]) => `apiVersion: v1
kind: Pod
metadata:
  labels:
    component: etcd
  name: etcd
spec:
  containers:
  - command:
    - etcd
    - --name=${name} # the node
${flags.map(flag => `    - ${flag}\n`).join('')}    image: registry.k8s.io/etcd:3.6.4-0
    name: etcd
`;

const filesOf = (...texts: string[]) => parseFiles(texts.map((text, index) => ({ path: `${index}.yaml`, text })));
const findingWith = (proposal: Omit<Proposal, 'component' | 'members'>) =>
	({
		check: 'etcd/a',
		message: 'It is off.',
		remedy: 'Set it.',
		subject: { kind: 'cluster' },
		proposal: { component: 'etcd', members: ['cp-1', 'cp-2'], ...proposal },
	}) as unknown as Finding;
const gates = findingWith({ flags: { 'feature-gates': 'CompactHashCheck=true' } });

describe('Proposed changes', () => {
	it('add a flag to the files of all members, and keep other feature gates', () => {
		const changes = proposedChanges(gates, filesOf(pod('cp-1'), pod('cp-2', '--feature-gates=A=true'), pod('other')));
		assert.deepEqual(
			changes.map(({ path, removed, added }) => [path, removed, added]),
			[
				['0.yaml', [], ['- --feature-gates=CompactHashCheck=true']],
				['1.yaml', ['- --feature-gates=A=true'], ['- --feature-gates=A=true,CompactHashCheck=true']],
			],
		);
	});

	it('replace the version in an image, but not beside a digest', () => {
		const update = findingWith({ version: { from: '3.6.4', to: '3.6.5' } });
		const [change] = proposedChanges(update, filesOf(pod('cp-1')));
		assert.deepEqual(change?.added, ['image: registry.k8s.io/etcd:3.6.5-0']);
		const pinned = pod('cp-1').replace('3.6.4-0', '3.6.4-0@sha256:ab');
		assert.deepEqual(proposedChanges(update, filesOf(pinned)), []);
	});

	it('are not made if they would add an error', () => {
		const tooOld = pod('cp-1').replace('3.6.4', '3.5.21');
		assert.deepEqual(proposedChanges(gates, filesOf(tooOld)), []);
	});

	it('do not take a longer version for the running one', () => {
		const update = findingWith({ version: { from: '3.6.1', to: '3.6.20' } });
		assert.deepEqual(proposedChanges(update, filesOf(pod('cp-1').replace('3.6.4', '3.6.11'))), []);
	});

	it('are not made if two clusters have members with the same name', () => {
		assert.deepEqual(proposedChanges(gates, filesOf(pod('cp-1'), pod('cp-1'))), []);
	});
});

const kubeadm = (api: string, kubernetes: string, rest = '') =>
	`apiVersion: kubeadm.k8s.io/${api}\nkind: ClusterConfiguration\nkubernetesVersion: ${kubernetes}\n${rest}`;
const local = (args: string) => `etcd:\n  local:\n    dataDir: /var/lib/etcd\n    extraArgs:${args}\n`;
const clusterApi = (
	api: string,
	kubernetes: string,
	configuration: string,
) => `apiVersion: controlplane.cluster.x-k8s.io/${api}
kind: KubeadmControlPlane
metadata:
  name: a
spec:
  version: ${kubernetes}
  kubeadmConfigSpec:
    clusterConfiguration:
${configuration.replace(/^(?=.)/gm, '      ')}`;
const unit = (lines: string) => `[Unit]\nDescription=etcd\n[Service]\nType=notify\n${lines}\n`;
const environment = 'ETCD_NAME=cp-1\nETCD_DATA_DIR=/var/lib/etcd\n';
const configFile = 'name: cp-1\ndata-dir: /var/lib/etcd\nlisten-peer-urls: http://127.0.0.1:2380\n';

const quota = findingWith({
	flags: { 'quota-backend-bytes': '4294967296' },
	accepted: { flag: 'quota-backend-bytes', min: 3e9 },
});
const both = 'InitialCorruptCheck=true,CompactHashCheck=true';
const newChecks = findingWith({ flags: { 'feature-gates': both }, running: ['3.6.4'] });
const oldChecks = findingWith({
	flags: { 'experimental-initial-corrupt-check': 'true', 'experimental-compact-hash-check-enabled': 'true' },
	running: ['3.5.21'],
});

const setOf = (files: Record<string, string>) =>
	parseFiles(Object.entries(files).map(([path, text]) => ({ path, text })));
const placed = (finding: Finding, files: Record<string, string>) =>
	placeAnew([finding], setOf(files))[0] ?? assert.fail();

describe('A proposal in each kind of file', () => {
	const upload = /`quorum apply FILE --ssh HOST…`/;
	const cases: [string, string, string, Finding[], RegExp][] = [
		['static pod', 'etcd.yaml', pod('cp-1'), [quota, newChecks], /etc\/kubernetes\/manifests/],
		['static pod of 3.5', 'etcd.yaml', pod('cp-1').replace('3.6.4', '3.5.21'), [oldChecks], /manifests/],
		[
			'separate value',
			'etcd.yaml',
			pod('cp-1', '--quota-backend-bytes', '"1000000000"'),
			[quota, newChecks],
			/manifests/,
		],
		['v1beta3 without etcd', 'k.yaml', kubeadm('v1beta3', 'v1.30.1'), [quota, oldChecks], upload],
		[
			'v1beta3',
			'k.yaml',
			kubeadm('v1beta3', 'v1.30.1', local('\n      quota-backend-bytes: "1000000000"')),
			[quota, oldChecks],
			upload,
		],
		['v1beta4 without etcd', 'k.yaml', kubeadm('v1beta4', 'v1.34.1'), [quota, newChecks], upload],
		['v1beta4 with an empty list', 'k.yaml', kubeadm('v1beta4', 'v1.34.1', local(' []')), [quota, newChecks], upload],
		['v1beta4 with an empty field', 'k.yaml', kubeadm('v1beta4', 'v1.33.1', local('')), [quota, oldChecks], upload],
		[
			'v1beta4',
			'k.yaml',
			kubeadm('v1beta4', 'v1.33.1', local('\n    - name: quota-backend-bytes\n      value: "1000000000"')),
			[quota, oldChecks],
			upload,
		],
		[
			'Cluster API v1beta1',
			'c.yaml',
			clusterApi('v1beta1', 'v1.33.1', 'clusterName: a\n'),
			[quota, oldChecks],
			/Cluster API/,
		],
		[
			'Cluster API v1beta2',
			'c.yaml',
			clusterApi('v1beta2', 'v1.34.1', 'imageRepository: registry.k8s.io\n'),
			[quota, newChecks],
			/Cluster API/,
		],
		[
			'configuration file',
			'etcd.conf.yml',
			`${configFile}peer-transport-security:\n  auto-tls: false\n`,
			[quota, newChecks, oldChecks],
			/restart/,
		],
		['configuration file with a quota', 'etcd.conf.yml', `${configFile}quota-backend-bytes: 0\n`, [quota], /restart/],
		['environment file', 'etcd.env', environment, [quota, newChecks, oldChecks], /restart/],
		[
			'environment file with a quota',
			'etcd.env',
			`${environment}ETCD_QUOTA_BACKEND_BYTES="1000000000"\n`,
			[quota],
			/restart/,
		],
		[
			'unit',
			'etcd.service',
			unit('ExecStart=/usr/bin/etcd \\\n  --name cp-1 \\\n  --quota-backend-bytes 1000000000'),
			[quota, newChecks, oldChecks],
			/daemon-reload/,
		],
		[
			'unit with variables',
			'etcd.service',
			unit('Environment=ETCD_NAME=cp-1\nEnvironment="ETCD_QUOTA_BACKEND_BYTES=1"\nExecStart=/usr/bin/etcd'),
			[quota, newChecks, oldChecks],
			/daemon-reload/,
		],
	];
	for (const [kind, path, text, findings, step] of cases) {
		it(`is made once, and then is not yet applied: ${kind}`, () => {
			for (const finding of findings) {
				const [change] = proposedChanges(finding, setOf({ [path]: text }));
				assert.ok(change, JSON.stringify(finding.proposal));
				const changed = applyEdits(text, change.edits);
				const flagsIn = (each: string) =>
					specsOf(setOf({ [path]: each })).find(spec => spec.component === 'etcd')?.flags;
				assert.deepEqual(flagsIn(changed), { ...flagsIn(text), ...finding.proposal?.flags }, changed);
				const after = placed(placed(finding, { [path]: text }), { [path]: changed });
				assert.deepEqual([after.change, after.notApplied?.files], [undefined, [path]]);
				assert.equal(after.message, 'Changed, not yet applied: It is off.');
				assert.equal(findingKey(after), findingKey(finding));
				assert.match(after.remedy, step);
				assert.deepEqual(placed(after, { [path]: text }), placed(finding, { [path]: text }), 'after Undo');
			}
		});
	}

	const addedBy = (finding: Finding, files: Record<string, string>) =>
		proposedChanges(finding, setOf(files)).flatMap(({ added }) => added);

	it('has the form of that file', () => {
		assert.deepEqual(addedBy(quota, { 'k.yaml': kubeadm('v1beta4', 'v1.34.1') }), [
			'etcd:',
			'  local:',
			'    extraArgs:',
			'    - name: quota-backend-bytes',
			'      value: "4294967296"',
		]);
		assert.deepEqual(addedBy(quota, { 'etcd.conf.yml': configFile }), ['quota-backend-bytes: 4294967296']);
	});

	it('is not made for a file of another etcd version than the running one', () => {
		assert.deepEqual(addedBy(newChecks, { 'k.yaml': kubeadm('v1beta4', 'v1.33.1') }), []);
		// kubeadm sets the feature gate here, and etcd refuses it together with the former flag.
		assert.deepEqual(addedBy(oldChecks, { 'k.yaml': kubeadm('v1beta4', 'v1.34.1') }), []);
		const mixed = findingWith({ flags: { 'feature-gates': both }, running: ['3.6.4', '3.5.21'] });
		assert.deepEqual(addedBy(mixed, { 'etcd.env': environment }), []);
	});

	it('is not made if it adds a lint error of any kind', () => {
		for (const flags of [{ 'heartbeat-interval': '900' }, { 'feature-gates': 'NoSuchGate=true' }]) {
			assert.deepEqual(addedBy(findingWith({ flags }), { 'etcd.yaml': pod('cp-1') }), []);
		}
	});

	it('switches a gate or its former flag instead of adding a second one', () => {
		const text = pod('cp-1', '--experimental-initial-corrupt-check=false', '--feature-gates=CompactHashCheck=false');
		assert.deepEqual(addedBy(newChecks, { 'etcd.yaml': text }), [
			'- --experimental-initial-corrupt-check=true',
			'- --feature-gates=CompactHashCheck=true',
		]);
	});

	it('never gives one process both a flag and its variable', () => {
		const reading = (flags: string) =>
			unit(`EnvironmentFile=/etc/etcd.env\nExecStart=/usr/bin/etcd --snapshot-count=10000${flags}`);
		assert.deepEqual(addedBy(quota, { 'etcd.service': reading(''), 'etcd.env': environment }), [
			'ETCD_QUOTA_BACKEND_BYTES=4294967296',
		]);
		const changes = proposedChanges(
			quota,
			setOf({ 'etcd.service': reading(' --quota-backend-bytes=1'), 'etcd.env': environment }),
		);
		assert.deepEqual(
			changes.map(({ path }) => path),
			['etcd.service'],
		);
		assert.deepEqual(addedBy(findingWith({ ...quota.proposal, isSet: true }), { 'etcd.env': environment }), []);
	});

	it('leaves a higher quota, a placeholder, a live pod and ignored flags as they are', () => {
		for (const text of [
			pod('cp-1', '--quota-backend-bytes=8589934592'),
			pod('cp-1', '--quota-backend-bytes=${QUOTA}'),
			pod('cp-1').replace('  name: etcd\n', '  name: etcd\n  uid: a\n'),
			pod('cp-1', '--config-file=/etc/etcd.yml'),
		]) {
			assert.deepEqual(addedBy(quota, { 'etcd.yaml': text }), []);
		}
	});

	it('is still made for the files that lack it', () => {
		const finding = placed(quota, { 'a.yaml': pod('cp-1', '--quota-backend-bytes=3221225472'), 'b.yaml': pod('cp-2') });
		assert.deepEqual([finding.notApplied?.files, finding.change?.files], [['a.yaml'], ['b.yaml']]);
		assert.match(finding.remedy, /Set it\.$/);
	});

	it('removes a flag, and takes no file for changed that never had it', () => {
		const removal = findingWith({ remove: ['force-new-cluster'] });
		const { change, notApplied } = placed(removal, {
			'etcd.yaml': pod('cp-1', '--force-new-cluster'),
			'k.yaml': kubeadm('v1beta4', 'v1.34.1'),
		});
		assert.deepEqual(
			[change, notApplied],
			[{ removed: ['- --force-new-cluster'], added: [], files: ['etcd.yaml'] }, undefined],
		);
		assert.deepEqual(placed(removal, { 'etcd.yaml': pod('cp-1') }).notApplied?.files, ['etcd.yaml']);
	});
});
