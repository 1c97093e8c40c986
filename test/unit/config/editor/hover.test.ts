import assert from 'node:assert/strict';
import { hoverAt } from '../../../../src/config/editor/hover.ts';
import { etcdPod } from '../parse/sample.ts';
import { cluster, fileOf, marked } from './file-of.ts';

function hovered(source: string, targets = {}): string {
	const { file, text, offset } = marked(source);
	const hover = hoverAt(file, offset, targets);
	return hover === undefined
		? 'nothing'
		: `${text.slice(hover.range.start, hover.range.end)}: ${hover.paragraphs.join(' / ')}`;
}

const quota = /`--quota-backend-bytes` · etcd ·.*\/.*the database.*`8589934592` is 8 GiB\. \/ Default: `0`/;

describe('Hovers', () => {
	it('describe a field on its key and value', () => {
		for (const line of ['  pod|Subnet: 10.244.0.0/16', '  podSubnet: 10.2|44.0.0/16']) {
			assert.match(hovered(cluster('v1beta4', 'networking:', line)), /`networking\.podSubnet` · text \/.*pods/);
		}
	});

	it('describe a flag in a command, a list, and a map of arguments, on name and value', () => {
		for (const text of [
			etcdPod('--quota-back|end-bytes=8589934592'),
			etcdPod('"--quota-backend-bytes=85|89934592"'),
			etcdPod('--quota-backe|nd-bytes', '"8589934592"'),
			cluster('v1beta3', 'etcd:', '  local:', '    extraArgs:', '      quota-|backend-bytes: "8589934592"'),
			cluster('v1beta3', 'etcd: {local: {extraArgs: {quota-backend-bytes: "8589|934592"}}}'),
			cluster('v1beta4', 'etcd: {local: {extraArgs: [{name: quota-b|ackend-bytes, value: "8589934592"}]}}'),
			cluster('v1beta4', 'etcd: {local: {extraArgs: [{name: quota-backend-bytes, value: "85|89934592"}]}}'),
		]) {
			assert.match(hovered(text), quota, text);
		}
	});

	it('show since when a flag exists and what replaced it', () => {
		assert.match(
			hovered(etcdPod('--experimental-compact-hash-che|ck-enabled=true')),
			/Since etcd 3\.5\.5\. Deprecated since etcd 3\.6.*etcd 3\.7.*`--feature-gates=CompactHashCheck=true`/,
		);
		assert.match(hovered(etcdPod('--enable|-v2=true')), /⚠ etcd 3\.6\.8 does not/);
		assert.doesNotMatch(hovered(etcdPod('--na|me=m0')), /Since|⚠/);
	});

	it('describe the flags of Kubernetes components', () => {
		const manager = (flag: string) =>
			cluster('v1beta4', 'controllerManager:', '  extraArgs:', `  - {name: ${flag}, value: "1"}`);
		assert.match(
			hovered(manager('node-monitor-per|iod')),
			/`--node-monitor-period` · kube-controller-manager · duration.*`5s`/,
		);
		assert.match(hovered(manager('pod-eviction-time|out')), /Removed in Kubernetes 1\.27/);
	});

	it('show the versions of a field', () => {
		assert.match(hovered(cluster('v1beta2', 'use|HyperKubeImage: true')), /v1beta3/);
		assert.match(
			hovered(cluster('v1beta4', 'encryption|Algorithm: RSA-2048')),
			/Values: .*`ML-DSA-87`\. \/ Since v1beta4\./,
		);
		assert.match(
			hovered(cluster('v1beta4', 'etcd: {external: {http|Endpoints: []}}')),
			/Since v1beta4\. Since Kubernetes 1\.35\./,
		);
		assert.match(hovered('apiVersion: kubeadm.k8s.io/v1be|ta3\nkind: ClusterConfiguration\n'), /Kubernetes.*1\.37/);
	});

	it("distinguish nanoseconds in etcd's file from durations on the command line", () => {
		const file = 'name: m0\nlisten-client-urls: http://127.0.0.1:2379\ngrpc-keepalive-|interval: 7200000000000\n';
		assert.match(hovered(file), /· etcd · nanoseconds .*`7200000000000` is 2 h\. \/ Default: `2h`\./);
	});

	it('describe the flags of other components', () => {
		const pod = etcdPod('--x=y').replace('- etcd\n', '- kube-apiserver\n').replaceAll('etcd,', 'kube-apiserver,');
		assert.match(hovered(pod.replace('--x=y', '--etcd-comp|action-interval=0')), /· kube-apiserver.*Default: `5m0s`/);
		const text = cluster('v1beta4', 'apiServer: {extraArgs: [{name: audit-log-m|axage, value: "30"}]}');
		assert.match(hovered(text), /`--audit-log-maxage` · kube-apiserver/);
	});

	it('show when a flag of the API server or a feature gate of kubeadm was removed', () => {
		const pod = 'apiVersion: v1\nkind: Pod\nspec: {containers: [{command: [kube-apiserver, --insecure-port=0]}]}\n';
		assert.match(hovered(pod.replace('--insecure', '--ins|ecure')), /Kubernetes 1\.24/);
		const gates = cluster('v1beta4', 'featureGates:', '  Core|DNS: true');
		assert.match(hovered(gates), /Since Kubernetes 1\.9.*Kubernetes 1\.18/);
	});

	it('support YAML embedded in YAML', () => {
		const inner = cluster('v1beta4', 'networking:', '  dnsDomain: cluster.local').replace(/^/gm, '    ');
		const head = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kubeadm-config}\ndata:\n';
		const text = `${head}  ClusterConfiguration: |\n${inner}`;
		const hover = hoverAt(fileOf(text), text.indexOf('dnsDomain') + 3, {});
		assert.match(hover?.paragraphs[0] ?? '', /`networking\.dnsDomain`/);
		assert.equal(text.slice(hover?.range.start, hover?.range.end), 'dnsDomain');
	});

	it('describe kubeadm fields in Cluster API documents', () => {
		const head = 'apiVersion: controlplane.cluster.x-k8s.io/v1beta1\nkind: KubeadmControlPlane\nmetadata: {name: a}\n';
		const of = (lines: string) =>
			hovered(`${head}spec:\n  version: v1.34.1\n  kubeadmConfigSpec:\n    clusterConfiguration:\n${lines}`);
		assert.match(of('      etcd: {local: {data|Dir: /var/lib/etcd}}\n'), /on the host/);
		assert.match(of('      etcd: {local: {extraArgs: {quota-backend-|bytes: "8589934592"}}}\n'), /is 8 GiB/);
	});

	it('are empty for unknown fields', () => {
		assert.equal(hovered('a: b|c\n'), 'nothing');
		assert.equal(hovered(cluster('v1beta4', 'no|such: 1')), 'nothing');
		assert.equal(hovered(cluster('v1beta4', 'networking: |')), 'nothing');
		assert.equal(hovered(etcdPod('--no-such|-flag=1')), 'nothing');
		assert.equal(hovered(etcdPod('--name=m0').replace('kind: Pod', '|kind: Pod')), 'nothing');
	});
});
