import assert from 'node:assert/strict';
import { parseFile } from '../../../../src/config/parse/index.ts';
import { kubeadmConfigIn } from '../../../../src/kubernetes/client/probes.ts';
import { withListedKubeadmValues } from '../../../../src/kubernetes/analysis/listed/listed-kubeadm-fields.ts';
import { listFileDifferences, readPresent } from '../../../../src/operations/rollout/file-differences.ts';
import { toConfigMaps } from './config-maps.ts';

const cluster = `apiServer:
  certSANs:
  - a.test
  - b.test
  extraArgs:
  - name: profiling
    value: "false"
  - name: event-ttl
    value: 2h
  extraEnvs:
  - name: PROXY_PASSWORD
    value: hunter2
  extraVolumes:
  - hostPath: /srv/a
    mountPath: /a
    name: audit
apiVersion: kubeadm.k8s.io/v1beta4
certificateValidityPeriod: 8760h0m0s
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
networking:
  dnsDomain: cluster.local
  serviceSubnet: 10.96.0.0/12
`;
const kubelet = `apiVersion: kubelet.config.k8s.io/v1beta1
cgroupDriver: systemd
containerRuntimeEndpoint: ""
kind: KubeletConfiguration
maxPods: 110
syncFrequency: 0s
`;
const whole = `${cluster}---\n${kubelet}`;

/** For each difference: its line, the value of the cluster, and whether it is refused. */
function compare(text: string, present = readPresent(toConfigMaps(cluster, kubelet))) {
	return listFileDifferences(parseFile({ path: 'kubeadm.yaml', text }), present)?.map(
		({ range, inCluster, refusal }) => [text.slice(range.start).split(/\r?\n/)[0], inCluster, refusal !== undefined],
	);
}

describe('The differences of a file from its cluster', () => {
	for (const [title, from, to, expected] of [
		['a subnet', '10.96.0.0/12', '10.100.0.0/16', ['serviceSubnet: 10.100.0.0/16', '10.96.0.0/12', true]],
		['a driver', 'systemd', 'cgroupfs', ['cgroupDriver: cgroupfs', 'systemd', true]],
		['a limit of the kubelet', '110', '200', ['maxPods: 200', '110', false]],
		['one flag of a list', '2h', '3h', ['value: 3h', '2h', false]],
		['a new name', 'b.test', 'b.test\n  - c.test', ['c.test', undefined, false]],
		['a secret', 'hunter2', 'other', ['value: other', '(hidden)', false]],
		['a volume', '/srv/a', '/srv/b', ['name: audit', 'hostPath: /srv/a, mountPath: /a', false]],
		['a removed flag', /.*profiling\n.*\n/, '', ['extraArgs:', 'false', false]],
		['a removed field', 'maxPods: 110\n', '', ['kind: KubeletConfiguration', '110', false]],
		['a flag whose effect stays', '2h', '2h\n  - name: etcd-prefix\n    value: /a', ['value: /a', undefined, true]],
	] as const) {
		it(`has the line of ${title}`, () => {
			const text = whole.replace(from, to);
			assert.deepEqual([compare(text), compare(`\uFEFF${text.replaceAll('\n', '\r\n')}`)], [[expected], [expected]]);
		});
	}

	for (const [title, from, to] of [
		['the same text', '', ''],
		['defaults that are left out', /^(?:networking|kubernetesV|cgroupD|containerR|syncF|  dnsD|  serviceS).*\n/gm, ''],
		['other spellings', /8760h0m0s|v(?=1\.34)/g, (text: string) => text.slice(0, -4)],
		['a misspelled field, which lint marks', 'networking:', 'networking:\n  podSubn: a'],
		['a volume that is said to be writable', 'name: audit', 'name: audit\n    readOnly: false'],
		['a placeholder', '10.96.0.0/12', '${SUBNET}'],
		['a file without a kubelet', kubelet, ''],
	] as const) {
		it(`are none for ${title}`, () => assert.deepEqual(compare(whole.replace(from, to as string)), []));
	}

	it('are none for the same flags in v1beta3', () => {
		const old =
			'apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\napiServer:\n  certSANs: [b.test, a.test]\n';
		const text = `${old}  timeoutForControlPlane: 8m\n  extraArgs: {event-ttl: 2h, profiling: "false"}\n`;
		const present = readPresent(toConfigMaps(cluster.replace(/ {2}extraEnvs:\n(?: .*\n)+/, ''), kubelet));
		assert.deepEqual(compare(text, present), []);
	});

	it('are those that the fields of a stored diagnosis prove', () => {
		const flags = ['tls-sni-cert-key', 'tls-sni-cert-key'].map(
			(name, index) => `  - {name: ${name}, value: /${index}}\n`,
		);
		const more = cluster.replace('  extraEnvs:', `${flags.join('')}  - {name: audit-log-path, value: ""}\n$&`);
		const ofKubelet = `${kubelet}clusterDNS: [10.96.0.10, 10.96.0.11]\nevictionHard: {memory.available: 1Gi}\nfailSwapOn: false\nregisterWithTaints: [{key: a, effect: NoSchedule}]\nfeatureGates: {NodeSwap: true}\n`;
		const { kubeadmConfig } = withListedKubeadmValues({
			kubeadmConfig: kubeadmConfigIn(toConfigMaps(more, ofKubelet)),
		});
		const present = readPresent([], kubeadmConfig.config);
		const text = `${more}---\n${ofKubelet}`;
		assert.deepEqual(compare(text, present), []);
		assert.deepEqual(compare(text.replace('2h', '3h').replace('systemd', 'cgroupfs').replace('1Gi', '2Gi'), present), [
			['value: 3h', '2h', false],
			['cgroupDriver: cgroupfs', 'systemd', true],
			['memory.available: 2Gi}', '1Gi', false],
		]);
	});

	it('are not known while a line is half typed', () => {
		assert.equal(compare(whole.replace('10.96.0.0/12', '"10.')), undefined);
	});
});
