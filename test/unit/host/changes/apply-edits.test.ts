import assert from 'node:assert/strict';
import { ExpectedError } from '../../../../src/base/errors.ts';
import { applyFileChange } from '../../../../src/host/changes/apply-edits.ts';
import type { SettingEdit } from '../../../../src/model/changes/file-change.ts';

const manifest = `apiVersion: v1
kind: Pod
metadata:
  name: kube-scheduler
spec:
  containers:
  - command:
    - kube-scheduler
    - --leader-elekt=true # since the move
    - "--bind-address=127.0.0.2"
    - --secure-port
    - "10259"
    image:
    name: kube-scheduler
    livenessProbe:
      httpGet:
        potr: 10259
    volumeMounts:
    - mountPath: /etc/kubernetes/scheduler.conf
      name: kubeconfgi
`;
const unit = `[Unit]
Description=etcd

[Service]
# Raised for the shop
LimitNOFILE=1
Environment="ETCD_SNAPSHOT_COUNT=many" TZ=UTC
ExecStart=/usr/local/bin/etcd \\
  --name=etcd-1 \\
  --heartbeat-interval 100MB \\
  --cert-fiel=/etc/etcd/server.crt
`;
const files = {
	manifest: ['/etc/kubernetes/manifests/kube-scheduler.yaml', 'kube-scheduler', manifest],
	unit: ['/etc/systemd/system/etcd.service', 'etcd', unit],
	lostFlag: ['/etc/systemd/system/etcd.service', 'etcd', '[Service]\nExecStart=/usr/bin/etcd \\\n\n'],
	lostProgram: ['/etc/systemd/system/etcd.service', 'etcd', '[Service]\nUser=etcd\nExecStart= \\\n  --name=a\n'],
	lostCommand: ['/etc/systemd/system/etcd.service', 'etcd', '[Service]\nUser=etcd\n  --name=a\n'],
	dropIn: [
		'/etc/systemd/system/kubelet.service.d/10-kubeadm.conf',
		'kubelet',
		'[Service]\nEnvironment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yalm"\n',
	],
	flags: ['/var/lib/kubelet/kubeadm-flags.env', 'kubelet', 'KUBELET_KUBEADM_ARGS="--network-plugin=cni --v=2"\n'],
	variables: ['/etc/default/etcd', 'etcd', '# etcd\nETCD_NAME="a"\nETCD_KEY_FIEL="/k"\nETCD_ELECTION_TIMEOUT=1\n'],
	etcd: ['/etc/etcd/etcd.conf.yml', 'etcd', "name: 'a'\npeer-transport-security:\n  cert-file: /c # ours\n"],
	kubelet: [
		'/var/lib/kubelet/config.yaml',
		'kubelet',
		'apiVersion: kubelet.config.k8s.io/v1beta1\nauthentication:\n  x509:\nclusterDNS:\n- 10.96.0.1\nfailSwapOn: true\n',
	],
	k3s: ['/etc/rancher/k3s/config.yaml', 'k3s', 'cluster-init: true\nkube-apiserver-arg:\n  - "event-tll=2h"\n'],
	containerd: [
		'/etc/containerd/config.toml',
		'containerd',
		'version = 2\n[plugins."io.containerd.grpc.v1.cri"]\n  sandbox_image = "puase:3.10" # pinned\n',
	],
};

const rename = (line, name, to) => ({ kind: 'rename', line, name, to }) as const;
const set = (line, name, value) => ({ kind: 'set', line, name, value }) as const;
const add = (line, name, value) => ({ kind: 'add', line, name, value }) as const;
const insert = (within, name, value) => ({ kind: 'insert', within, name, value }) as const;
const remove = (line, name) => ({ kind: 'remove', line, name }) as const;

/** The file, its edits, and the one part of the text that they replace. */
const cases: [keyof typeof files, SettingEdit[], string, string][] = [
	['manifest', [rename(9, '--leader-elekt', '--leader-elect')], 'elekt', 'elect'],
	['manifest', [set(10, '--bind-address', '127.0.0.1')], '127.0.0.2', '127.0.0.1'],
	['manifest', [set(11, '--secure-port', '10260')], '"10259"', '"10260"'],
	['manifest', [remove(11, '--secure-port')], '    - --secure-port\n    - "10259"\n', ''],
	['manifest', [add(9, '--v', '2')], 'move\n', 'move\n    - --v=2\n'],
	['manifest', [set(13, 'image', 'r.io/s:v1')], 'image:', 'image: r.io/s:v1'],
	['manifest', [rename(17, 'potr', 'port')], 'potr', 'port'],
	['manifest', [set(20, 'name', 'kubeconfig')], 'kubeconfgi', 'kubeconfig'],
	['manifest', [insert(['spec'], 'hostNetwork', 'true')], 'kubeconfgi\n', 'kubeconfgi\n  hostNetwork: true\n'],
	['unit', [set(6, 'LimitNOFILE', '16384')], 'FILE=1', 'FILE=16384'],
	['unit', [remove(6, 'LimitNOFILE')], 'LimitNOFILE=1\n', ''],
	['unit', [add(6, 'User', 'etcd')], 'FILE=1\n', 'FILE=1\nUser=etcd\n'],
	['unit', [set(7, 'ETCD_SNAPSHOT_COUNT', '100')], 'many', '100'],
	['unit', [remove(7, 'ETCD_SNAPSHOT_COUNT')], '"ETCD_SNAPSHOT_COUNT=many" ', ''],
	['unit', [set(8, 'ExecStart', '/usr/bin/etcd')], '/local', ''],
	['unit', [remove(10, '--heartbeat-interval')], '  --heartbeat-interval 100MB \\\n', ''],
	['unit', [remove(11, '--cert-fiel')], ' \\\n  --cert-fiel=/etc/etcd/server.crt', ''],
	[
		'unit',
		[remove(10, '--heartbeat-interval'), rename(11, '--cert-fiel', '--cert-file'), add(9, '--key-file', '/k')],
		'--heartbeat-interval 100MB \\\n  --cert-fiel',
		'--key-file=/k \\\n  --cert-file',
	],
	['lostFlag', [add(2, '--config-file', '/etc/etcd.yml')], 'etcd \\', 'etcd --config-file=/etc/etcd.yml \\'],
	['lostProgram', [set(3, 'ExecStart', '/usr/bin/etcd')], 'Start=', 'Start=/usr/bin/etcd'],
	['lostCommand', [add(2, 'ExecStart', '/usr/bin/etcd')], 'etcd\n', 'etcd\nExecStart=/usr/bin/etcd \\\n'],
	['dropIn', [set(2, '--config', '/var/lib/kubelet/config.yaml')], 'yalm', 'yaml'],
	['flags', [remove(1, '--network-plugin')], '--network-plugin=cni ', ''],
	['flags', [add(1, '--node-ip', '10.0.0.1')], '=2"', '=2 --node-ip=10.0.0.1"'],
	['variables', [rename(3, 'ETCD_KEY_FIEL', 'ETCD_KEY_FILE')], 'FIEL', 'FILE'],
	['variables', [set(2, 'ETCD_NAME', 'b')], '"a"', '"b"'],
	['variables', [add(2, 'ETCD_CERT_FILE', '/c')], '"a"\n', '"a"\nETCD_CERT_FILE="/c"\n'],
	['variables', [remove(4, 'ETCD_ELECTION_TIMEOUT')], 'ETCD_ELECTION_TIMEOUT=1\n', ''],
	['etcd', [set(1, 'name', 'b')], "'a'", "'b'"],
	['etcd', [insert(['peer-transport-security'], 'key-file', '/k')], 'ours\n', 'ours\n  key-file: /k\n'],
	['kubelet', [set(6, 'failSwapOn', 'false')], 'true', 'false'],
	['kubelet', [set(5, 'clusterDNS', '10.96.0.10')], '0.1\n', '0.10\n'],
	['kubelet', [insert(['authentication', 'x509'], 'clientCAFile', '/ca')], 'x509:', 'x509:\n    clientCAFile: /ca'],
	['k3s', [rename(3, '--event-tll', '--event-ttl')], 'tll', 'ttl'],
	['containerd', [set(3, 'sandbox_image', 'pause:3.10')], 'puase', 'pause'],
	['containerd', [remove(3, 'sandbox_image')], 'sandbox_image = "puase:3.10" ', ''],
];

describe('applyFileChange', () => {
	for (const [file, edits, from, to] of cases) {
		const [path, component, text] = files[file];
		it(`${file}: ${edits.map(({ kind, name }) => `${kind} ${name}`).join(', ')} changes nothing else`, () => {
			for (const end of ['\n', '\r\n']) {
				const after = applyFileChange({ path, component, edits }, text.replaceAll('\n', end));
				assert.equal(after, text.replace(from, to).replaceAll('\n', end));
			}
		});
	}

	const refused: [string, keyof typeof files, SettingEdit][] = [
		['a setting that has moved', 'manifest', rename(10, '--leader-elekt', '--leader-elect')],
		['a value that has changed', 'unit', { ...set(6, 'LimitNOFILE', '16384'), was: '4' }],
		['a setting that is there already', 'unit', add(9, '--name', 'etcd-1')],
		['a key that is there already', 'etcd', insert([], 'name', 'b')],
		['a masked value', 'variables', set(2, 'ETCD_NAME', '__removed__')],
		['a value with a line break', 'unit', add(6, 'User', 'etcd\nExecStartPre=/bin/true')],
	];
	for (const [title, file, edit] of refused) {
		it(`refuses ${title}`, () => {
			const [path, component, text] = files[file];
			assert.throws(() => applyFileChange({ path, component, edits: [edit] }, text), ExpectedError);
		});
	}
});
