import assert from 'node:assert/strict';
import { kubeadmConfigIn } from '../../../../src/kubernetes/client/probes.ts';
import check from '../../../../src/kubernetes/checks/control-plane/kubeadm-file-differs.ts';
import { locate, parseFiles, specsOf, type SourceFile } from '../../../../src/config/parse/index.ts';
import { factsOf, findingsIn, isQuiet } from '../../../support/facts.ts';
import { kubeObjectOf, kubernetesFactsOf } from '../../../support/kubernetes-facts.ts';

const kept = `apiServer:
  certSANs:
  - a.example
  - b.example
  extraArgs:
  - name: event-ttl
    value: 3h
  - name: oidc-client-secret
    value: one
apiVersion: kubeadm.k8s.io/v1beta4
caCertificateValidityPeriod: 87600h0m0s
clusterName: kubernetes
controlPlaneEndpoint: 10.0.0.9:6443
etcd:
  local:
    dataDir: /var/lib/etcd
kind: ClusterConfiguration
kubernetesVersion: v1.36.2
networking:
  dnsDomain: cluster.local
  serviceSubnet: 10.96.0.0/12
`;

function configMap(text: string) {
	const metadata = { name: 'kubeadm-config', namespace: 'kube-system' };
	return kubeObjectOf('v1', 'ConfigMap', metadata, { data: { ClusterConfiguration: text } });
}

function factsAmong(files: readonly SourceFile[], text = kept) {
	const kubeadmConfig = kubeadmConfigIn([configMap(text)]);
	return { ...factsOf({ manifests: specsOf(parseFiles(files)) }), ...kubernetesFactsOf({ kubeadmConfig }) };
}

function messagesFor(text: string): string[] {
	const files = [{ path: 'kubeadm.yaml', text }];
	return findingsIn(check, factsAmong(files)).map(({ message, anchor }) => {
		const place = anchor && locate(anchor, parseFiles(files));
		return `${place && text.slice(place.start, place.end)} | ${message}`;
	});
}

const file = (version: string, ...lines: readonly string[]) =>
	[`apiVersion: kubeadm.k8s.io/${version}`, 'kind: ClusterConfiguration', ...lines, ''].join('\n');

describe('kubernetes/kubeadm-file-differs', () => {
	it('takes a writable volume for the same, although kubeadm does not store "readOnly: false"', () => {
		const withVolume = (more: string) =>
			kept.replace('apiVersion:', `  extraVolumes:\n  - {name: log, hostPath: /log, mountPath: /log${more}}\n$&`);
		const count = (more: string) =>
			findingsIn(check, factsAmong([{ path: 'kubeadm.yaml', text: withVolume(more) }], withVolume(''))).length;
		assert.deepEqual([count(', readOnly: false'), count(', readOnly: true')], [0, 1]);
	});

	it('passes for the original file, regardless of defaults and formatting', () => {
		const same = file(
			'v1beta3',
			'kubernetesVersion: 1.36.2',
			'controlPlaneEndpoint: 10.0.0.9',
			'apiServer:',
			'  timeoutForControlPlane: 4m0s',
			'  certSANs: [b.example, "a.example"]',
			'  extraArgs: {event-ttl: 3h, oidc-client-secret: other}',
			'networking: {serviceSubnet: "${SERVICES}"}',
		);
		assert.deepEqual(messagesFor(same), []);
		assert.deepEqual(messagesFor(kept), []);
		isQuiet(check, factsAmong([{ path: 'kubeadm.yaml', text: kept }]));
	});

	it('reports each different field at its line, and a missing one at its parent', () => {
		const other = file(
			'v1beta4',
			'kubernetesVersion: v1.35.0',
			'caCertificateValidityPeriod: 8760h',
			'apiServer:',
			'  certSANs: [a.example]',
			'  extraArgs:',
			'    - name: goaway-chance',
			'      value: "0.001"',
			'networking:',
			'  podSubnet: 10.244.0.0/16',
		);
		assert.deepEqual(messagesFor(other), [
			'v1.35.0 | kubernetesVersion is v1.36.2 in the kubeadm-config ConfigMap but v1.35.0 in the file.',
			'8760h | caCertificateValidityPeriod is 87600h0m0s in the kubeadm-config ConfigMap but 8760h in the file.',
			'certSANs | apiServer.certSANs is a.example, b.example in the kubeadm-config ConfigMap but a.example in the file.',
			'"0.001" | apiServer.extraArgs.goaway-chance is 0.001 in the file but not set in the kubeadm-config ConfigMap.',
			'10.244.0.0/16 | networking.podSubnet is 10.244.0.0/16 in the file but not set in the kubeadm-config ConfigMap.',
			'extraArgs | apiServer.extraArgs.event-ttl is 3h in the kubeadm-config ConfigMap but not set in the file.',
		]);
	});

	it('advises a rollout only for what a rollout can change', () => {
		const remedyFor = (text: string, more = {}) =>
			findingsIn(check, { ...factsAmong([{ path: 'kubeadm.yaml', text }]), ...more })[0]?.remedy ?? '';
		const flag = kept.replace('3h', '4h');
		assert.match(remedyFor(flag), /`quorum apply FILE --ssh HOST…`/);
		assert.match(remedyFor(kept.replace('v1.36.2', 'v1.36.3')), /^Update the file.*does not change versions\.$/);
		assert.match(remedyFor(kept.replace('10.96.0.0', '10.112.0.0')), /^A rollout refuses to change this field\.[^`]*$/);
		const node = kubeObjectOf('v1', 'Node', { name: 'a', annotations: { 'cluster.x-k8s.io/machine': 'a' } });
		assert.match(remedyFor(flag, { nodes: { served: true, objects: [node] } }), /KubeadmControlPlane\.$/);
	});

	it('does not miss a field that older recordings omit, but compares its value', () => {
		const withTokens = (path: string) =>
			kept.replace('oidc-client-secret\n    value: one', `token-auth-file\n    value: ${path}`);
		const files = [{ path: 'kubeadm.yaml', text: withTokens('/etc/tokens') }];
		isQuiet(check, factsAmong(files));
		assert.equal(findingsIn(check, factsAmong(files, withTokens('/etc/other'))).length, 1);
	});

	it("uses the only file of several with the cluster's address", () => {
		const named = {
			path: 'a.yaml',
			text: file('v1beta4', 'controlPlaneEndpoint: 10.0.0.9:6443', 'clusterName: kubernetes'),
		};
		const other = {
			path: 'b.yaml',
			text: file('v1beta4', 'controlPlaneEndpoint: 10.0.0.8:6443', 'kubernetesVersion: v1.30.0'),
		};
		const open = { path: 'c.yaml', text: file('v1beta4', 'kubernetesVersion: v1.30.0') };
		const found = findingsIn(check, factsAmong([other, named, open]));
		assert.ok(found.length > 0);
		assert.ok(found.every(({ anchor }) => anchor?.kind === 'flag' && anchor.document === 'a.yaml'));
		isQuiet(check, factsAmong([other, open]), 'notApplicable');
	});

	it('does not apply without a file or a ConfigMap, and reports a ConfigMap that cannot be read', () => {
		isQuiet(check, factsAmong([]), 'notApplicable');
		const manifests = specsOf(parseFiles([{ path: 'f', text: kept }]));
		isQuiet(check, { ...factsOf({ manifests }), ...kubernetesFactsOf() }, 'notApplicable');
		assert.throws(
			() => kubeadmConfigIn([configMap('not: [what it was')]),
			/The ConfigMap kubeadm-config does not contain a/,
		);
	});
});
