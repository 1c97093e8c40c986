import assert from 'node:assert/strict';
import { completionsAt } from '../../../../src/config/editor/completion.ts';
import type { Completion } from '../../../../src/config/editor/completion-item.ts';
import type { Targets } from '../../../../src/model/facts.ts';
import { findings, lintText } from '../lint-of.ts';
import { etcdPod } from '../parse/sample.ts';
import { cluster, marked } from './file-of.ts';

function offered(source: string, targets: Targets = {}): readonly Completion[] {
	const { text, offset } = marked(source);
	return completionsAt({ path: 'f.yaml', text }, offset, targets)?.items ?? [];
}

const labels = (source: string, targets?: Targets) => offered(source, targets).map(({ label }) => label);

/** The text after accepting the completion with this label. */
function taken(source: string, label: string): string {
	const { text, offset } = marked(source);
	const { range, items } = completionsAt({ path: 'f.yaml', text }, offset, {}) ?? assert.fail('nothing is offered');
	const item = items.find(each => each.label === label) ?? assert.fail(items.map(each => each.label).join());
	return text.slice(0, range.start) + item.insert + text.slice(range.end);
}

describe('Completion', () => {
	it('offers missing fields at the cursor', () => {
		const text = cluster('v1beta4', 'networking:', '  dnsDomain: a', '  p|');
		assert.deepEqual(labels(text), ['podSubnet']);
		assert.match(taken(text, 'podSubnet'), /\n {2}dnsDomain: a\n {2}podSubnet: \n/);
		assert.deepEqual(labels(cluster('v1beta4', 'networking: {podSubnet: a, |}')), ['serviceSubnet', 'dnsDomain']);
		assert.deepEqual(labels(cluster('v1beta4', 'networking:', '  |')), ['serviceSubnet', 'podSubnet', 'dnsDomain']);
	});

	it('shows the default of the version of the file', () => {
		const detail = (version, label, ...lines) =>
			offered(cluster('v1beta4', `kubernetesVersion: ${version}`, ...lines)).find(each => each.label === label).detail;
		const server = ['audit-log-maxage', 'apiServer:', '  extraArgs:', '  - name: audit-log-max|'];
		assert.match(detail('v1.34.3', ...server), /default 0$/);
		assert.match(detail('v1.36.3', ...server), /default 366$/);
		const etcd = ['snapshot-count', 'etcd:', '  local:', '    extraArgs:', '    - name: snap|'];
		assert.match(detail('v1.33.1', ...etcd), /default 100000$/);
		assert.match(detail('v1.34.3', ...etcd), /default 10000$/);
	});

	it('offers only fields of the version', () => {
		const top = (version: string) => labels(cluster(version, 'cert|'));
		assert.ok(top('v1beta4').includes('certificateValidityPeriod'));
		assert.ok(top('v1beta3').includes('certificatesDir') && !top('v1beta3').includes('certificateValidityPeriod'));
	});

	it('adds the structure of maps and lists', () => {
		assert.match(taken(cluster('v1beta4', 'netw|'), 'networking'), /\nnetworking:\n {2}\n/);
		assert.match(
			taken(cluster('v1beta4', 'etcd:', '  local:', '    serv|'), 'serverCertSANs'),
			/serverCertSANs:\n {6}- \n/,
		);
	});

	it('offers fields in list items', () => {
		const text = cluster('v1beta4', 'apiServer:', '  extraVolumes:', '  - name: a', '    |');
		assert.deepEqual(labels(text), ['hostPath', 'mountPath', 'readOnly', 'pathType']);
		assert.ok(labels(cluster('v1beta4', 'apiServer:', '  extraVolumes:', '  - |')).includes('hostPath'));
	});

	it('offers the values of a field', () => {
		const init = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n';
		assert.deepEqual(labels(`${init}nodeRegistration:\n  imagePullPolicy: |\n`), ['Always', 'IfNotPresent', 'Never']);
		assert.deepEqual(labels(`${init}nodeRegistration:\n  imagePullPolicy: "Al|"\n`), ['Always']);
		assert.deepEqual(labels(`${init}dryRun: |\n`), ['true', 'false']);
		assert.ok(labels(`${init}skipPhases:\n- addon/|\n`).includes('addon/kube-proxy'));
		assert.ok(labels(`${init}skipPhases: [|]\n`).includes('preflight'));
		assert.ok(labels(`${init}nodeRegistration:\n  ignorePreflightErrors:\n    - S|\n`).includes('Swap'));
		assert.match(taken(`${init}skipPhases:\n- addon/|\n`, 'addon/coredns'), /\n- addon\/coredns\n/);
	});

	it('offers the feature gates of the target Kubernetes version', () => {
		const gates = (version: string) =>
			labels(cluster('v1beta4', `kubernetesVersion: ${version}`, 'featureGates:', '  |'));
		assert.ok(gates('v1.36.2').includes('NodeLocalCRISocket') && !gates('v1.36.2').includes('EtcdLearnerMode'));
		assert.ok(gates('v1.30.0').includes('EtcdLearnerMode'));
	});

	it('offers the flags of the etcd version in a command', () => {
		const of = (image: string) => labels(etcdPod('--name=m0', '--|').replace('3.6.8-0', image));
		assert.ok(of('3.6.8-0').includes('--feature-gates') && !of('3.6.8-0').includes('--enable-v2'));
		assert.ok(of('3.5.16-0').includes('--enable-v2') && !of('3.5.16-0').includes('--feature-gates'));
		assert.ok(!of('3.6.8-0').includes('--name') && !of('3.6.8-0').includes('--cluster-active-size'));
		const old = offered(etcdPod('--experimental-|')).find(({ label }) => label === '--experimental-corrupt-check-time');
		assert.equal(old?.isDeprecated, true);
		assert.match(taken(etcdPod('--quota|'), '--quota-backend-bytes'), /\n {4}- --quota-backend-bytes=\n/);
		assert.match(taken(etcdPod('"--quota|"'), '--quota-backend-bytes'), /\n {4}- "--quota-backend-bytes="\n/);
	});

	it('offers the values of a flag, also for further items of a list', () => {
		assert.deepEqual(labels(etcdPod('--initial-cluster-state=|')), ['new', 'existing']);
		assert.match(taken(etcdPod('--initial-cluster-state=e|'), 'existing'), /--initial-cluster-state=existing\n/);
		const gates = etcdPod('--feature-gates=InitialCorruptCheck=true,Comp|');
		assert.match(taken(gates, 'CompactHashCheck=true'), /=InitialCorruptCheck=true,CompactHashCheck=true\n/);
		assert.ok(!labels(etcdPod('--feature-gates=|')).includes('PriorityRequest=true'));
		assert.ok(labels(etcdPod('--feature-gates=|').replace('3.6.8', '3.7.0')).includes('PriorityRequest=true'));
	});

	it('offers arguments in the format of the version', () => {
		const list = cluster('v1beta4', 'etcd:', '  local:', '    extraArgs:', '      |');
		assert.match(taken(list, 'quota-backend-bytes'), /\n {6}- name: quota-backend-bytes\n {8}value: "0"\n/);
		const name = cluster('v1beta4', 'etcd:', '  local:', '    extraArgs:', '    - name: quo|');
		assert.match(taken(name, 'quota-backend-bytes'), /- name: quota-backend-bytes\n {6}value: "0"\n/);
		const map = cluster('v1beta3', 'etcd:', '  local:', '    extraArgs:', '      quo|');
		assert.match(taken(map, 'quota-backend-bytes'), /\n {6}quota-backend-bytes: "0"\n/);
		const flags = labels(cluster('v1beta4', 'apiServer:', '  extraArgs:', '  - name: |'));
		assert.ok(flags.includes('authorization-config') && !flags.includes('insecure-port'));
		assert.ok(labels(cluster('v1beta4', 'apiServer:', '  extraArgs:', '  - name: |')).includes('etcd-servers'));
		assert.deepEqual(
			labels(
				cluster(
					'v1beta4',
					'etcd:',
					'  local:',
					'    extraArgs:',
					'    - name: initial-cluster-state',
					'      value: |',
				),
			),
			['new', 'existing'],
		);
		assert.deepEqual(
			labels(cluster('v1beta3', 'etcd:', '  local:', '    extraArgs:', '      initial-cluster-state: "|"')),
			['new', 'existing'],
		);
	});

	for (const [before, after] of [
		['- name: hear|', '- name: heartbeat-interval\n      value: "100"'],
		['- name: "hear|"', '- name: "heartbeat-interval"\n      value: "100"'],
		['- hear|', '- name: heartbeat-interval\n      value: "100"'],
		['- { name: hear| }', '- { name: heartbeat-interval, value: "100" }'],
		['- name: hear|\n      value: "200"', '- name: heartbeat-interval\n      value: "200"'],
		['- name: heartbeat-interval\n      value: |', '- name: heartbeat-interval\n      value: "100"'],
	] as const) {
		it(`completes an argument to a valid one: ${JSON.stringify(before)}`, () => {
			const file = (item: string) => cluster('v1beta4', 'etcd:', '  local:', '    extraArgs:', `    ${item}`);
			assert.equal(taken(file(before), before.endsWith(': |') ? '100' : 'heartbeat-interval'), file(after));
			assert.deepEqual(
				findings(file(after)).filter(({ severity }) => severity === 'error'),
				[],
			);
		});
	}

	it('does not propose a default that undoes a setting of kubeadm', () => {
		const text = cluster('v1beta4', 'apiServer:', '  extraArgs:', '  - name: auth|');
		assert.match(taken(text, 'authorization-mode'), /authorization-mode\n {4}value: ""\n/);
	});

	it('offers the Kubernetes versions that accept the API version', () => {
		const versions = (api: string, targets?: Targets) => labels(cluster(api, 'kubernetesVersion: |'), targets);
		assert.deepEqual(versions('v1beta4'), [
			'v1.38.0',
			'v1.37.0',
			'v1.36.0',
			'v1.35.0',
			'v1.34.0',
			'v1.33.0',
			'v1.32.0',
			'v1.31.0',
		]);
		assert.equal(versions('v1beta2')[0], 'v1.26.0');
		assert.equal(versions('v1beta4', { kubernetes: '1.33.4' })[0], 'v1.33.4');
		assert.equal(versions('v1beta4', { kubernetes: '1.29.4' })[0], 'v1.38.0');
		const plane = 'apiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KubeadmControlPlane\nspec:\n  version: |\n';
		assert.equal(labels(plane)[0], 'v1.38.0');
	});

	it('offers skeletons in an empty file, and the missing ones in an empty document', () => {
		for (const text of ['|', '# Staging\n---\n|\n', 'kubea|', 'Clu|']) {
			assert.ok(labels(text).includes('kubeadm ClusterConfiguration'), text);
		}
		assert.deepEqual(labels('api|'), ['apiVersion']);
		const second = `${cluster('v1beta3')}---\n|`;
		assert.deepEqual(labels(second), [
			'kubeadm InitConfiguration',
			'kubeadm JoinConfiguration',
			'KubeletConfiguration',
			'apiVersion',
		]);
		assert.match(taken(second, 'kubeadm InitConfiguration'), /---\napiVersion: kubeadm.k8s.io\/v1beta3\n/);
	});

	it('offers nothing to those who write other YAML', () => {
		for (const text of [
			'k|',
			'kind|',
			'name|',
			'services|',
			' |',
			'a: 1\n|',
			'|\na: 1',
			'a: 1\n---\n|',
			'apiVersion: v1|',
		]) {
			assert.deepEqual(labels(text), [], text);
		}
	});

	for (const targets of [{}, { kubernetes: '1.30.4' }]) {
		it(`offers skeletons that pass the rules: ${JSON.stringify(targets)}`, () => {
			const skeletons = offered('|', targets).filter(({ kind }) => kind === 'skeleton');
			assert.equal(skeletons.length, 6);
			for (const { insert } of skeletons) {
				assert.notDeepEqual(lintText(insert, targets).report.notes, ['No control plane configuration files found.']);
				const found = findings(insert, targets).filter(({ severity }) =>
					'kubernetes' in targets ? severity === 'error' : true,
				);
				assert.deepEqual(
					found.map(({ message }) => message),
					[],
				);
			}
		});
	}

	it("offers the keys of etcd's configuration file", () => {
		const file = 'name: m0\nlisten-client-urls: http://127.0.0.1:2379\n';
		assert.ok(labels(`${file}quo|\n`).includes('quota-backend-bytes'));
		assert.ok(!labels(`${file}na|\n`).includes('name'));
		assert.ok(labels(`${file}client-transport-security:\n  |\n`).includes('client-cert-auth'));
		assert.deepEqual(labels(`${file}log-level: |\n`), ['debug', 'info', 'warn', 'error', 'panic', 'fatal']);
		assert.ok(labels(`${file}ex|\n`, { etcd: '3.5' }).includes('experimental-corrupt-check-time'));
		assert.ok(!labels(`${file}ex|\n`, { etcd: '3.7' }).includes('experimental-corrupt-check-time'));
	});

	it('offers API versions and their kinds', () => {
		assert.ok(labels('apiVersion: kube|\n').includes('kubeadm.k8s.io/v1beta4'));
		assert.ok(labels('apiVersion: kubeadm.k8s.io/v1beta4\nkind: |\n').includes('ResetConfiguration'));
		assert.ok(!labels('kind: |\napiVersion: kubeadm.k8s.io/v1beta3\n').includes('ResetConfiguration'));
		assert.deepEqual(labels('apiVersion: kubeadm.k8s.io/v1beta4\nkind: A\n---\nkind: |\n'), []);
	});

	it('offers nothing in comments, after a colon, and in other files', () => {
		for (const text of [
			cluster('v1beta4', '# net|'),
			cluster('v1beta4', 'networking:|'),
			'services:\n  we|\n',
			'a: {{ if .b }}\nlisten-client-urls: |\n',
		]) {
			assert.deepEqual(labels(text), [], text);
		}
	});

	it('supports YAML embedded in YAML', () => {
		const inner = cluster('v1beta4', 'networking:', '  po§').replace(/^/gm, '    ');
		const head = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kubeadm-config}\ndata:\n  ClusterConfiguration: ';
		const text = `${head}!\n${inner}`;
		const offset = text.indexOf('§');
		const plain = text.replace('§', '').replace('!', '|');
		const items = completionsAt({ path: 'f.yaml', text: plain }, offset, {})?.items ?? [];
		assert.ok(items.some(({ label }) => label === 'podSubnet'));
	});
});
