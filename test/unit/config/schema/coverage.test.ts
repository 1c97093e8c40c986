import assert from 'node:assert/strict';
import { findings } from '../lint-of.ts';

const pod = (image, flag, program = 'kube-apiserver') =>
	`apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: a\n    image: ${image}\n    command: [${program}, "${flag}"]\n`;
const apiServer = (tag, flag) => pod(`registry.k8s.io/kube-apiserver:${tag}`, flag);
const kubelet = (fields, version = 'v1beta1') =>
	`apiVersion: kubelet.config.k8s.io/${version}\nkind: KubeletConfiguration\n${fields}\n`;
const cluster = (fields, version = 'v1beta4') =>
	`apiVersion: kubeadm.k8s.io/${version}\nkind: ClusterConfiguration\n${fields}\n`;
const only = (check, text, targets) => findings(text, targets).filter(each => each.check === `config/${check}`);
const severityOf = (...args) =>
	only(...args)
		.map(({ severity }) => severity)
		.join() || 'none';

describe('a name that the tables do not have', () => {
	const tags = ['v1.8.15', 'v1.34.2', 'v1.99.0', 'latest', 'v1.34.2-eks-1-34-9'];
	for (const [check, flag, expected] of [
		['flag-unknown', '--frobnicate-widgets=1', 'none error warning warning warning'],
		['flag-unknown', '--etcd-servres=x', 'none error warning error warning'],
		['flag-unknown', '--cloud-provider=aws', 'none error warning info warning'],
		['flag-unknown', '--insecure-port=0', 'none error warning info warning'],
		['component-gate-invalid', '--feature-gates=FrobnicateWidgets=true', 'none error warning warning warning'],
		['component-gate-invalid', '--feature-gates=TTLAfterFinished=true', 'none error warning info warning'],
		['flag-value-invalid', '--admission-control=Initializers', 'none error warning warning warning'],
		['flag-value-invalid', '--enable-admission-plugins=SecurityContextDeny', 'none error warning info warning'],
	]) {
		it(`${flag} is judged by version and build`, () => {
			assert.equal(tags.map(tag => severityOf(check, apiServer(tag, flag))).join(' '), expected);
		});
	}

	it('is an error in mirrors and in K3s, but not in the image of another program', () => {
		const of = image => severityOf('flag-unknown', pod(image, '--frobnicate-widgets=1', 'kube-scheduler'));
		assert.equal(of('mirror.example.com:5000/k8s/kube-scheduler-amd64:v1.34.0-rc.1'), 'error');
		assert.equal(of('rancher/hardened-kubernetes:v1.34.2-rke2r1-build20251112'), 'error');
		assert.equal(of('example.com/gpu-placer:v1.34.2'), 'info');
	});

	it('is judged by the version of etcd', () => {
		const of = tag => severityOf('etcd-flag-unknown', pod(`quay.io/coreos/etcd:${tag}`, '--peer-ca-file=a', 'etcd'));
		assert.deepEqual(['v3.2.9', 'v3.6.5', 'v3.99.0', 'latest'].map(of), ['none', 'error', 'warning', 'warning']);
	});

	for (const [check, text] of [
		['unknown-field', cluster('frobnicateWidgets: true')],
		['unknown-kind', 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: FrobnicateWidgets\n'],
		['api-version-unsupported', cluster('', 'v1')],
		['api-version-unsupported', kubelet('', 'v1')],
		['encryption-algorithm-invalid', cluster('encryptionAlgorithm: Frobnicate-512')],
		['field-of-another-version', cluster('apiServer: {timeoutForControlPlane: 1m}')],
		['feature-gate-unknown', cluster('featureGates: {FrobnicateWidgets: true}')],
		['component-config-invalid', kubelet('memorySwap: {swapBehavior: Frobnicate}')],
	]) {
		it(`${check} is only a warning for a newer release`, () => {
			const of = kubernetes => severityOf(check, text, { kubernetes });
			assert.deepEqual([of('1.34'), of('1.99')], ['error', 'warning']);
		});
	}

	it('says from which version a flag fails, and keeps the flag', () => {
		const [found] = only('flag-unknown', apiServer('latest', '--cloud-provider=aws'));
		assert.match(found.message, /fails from Kubernetes 1\.33.*version is not known/);
		assert.equal(found.fix, undefined);
	});

	it('is not an error for an API version of an older release', () => {
		const text = 'apiVersion: audit.k8s.io/v1beta1\nkind: Policy\n';
		const of = kubernetes => severityOf('api-version-unsupported', text, { kubernetes });
		assert.deepEqual(['1.20', '1.24', undefined].map(of), ['none', 'error', 'warning']);
	});

	it('can be one of Windows', () => {
		const proxy = flag => findings(pod('registry.k8s.io/kube-proxy:v1.34.2', flag, 'kube-proxy'));
		assert.deepEqual([...proxy('--enable-dsr=true'), ...proxy('--proxy-mode=kernelspace')], []);
		assert.deepEqual(
			findings('apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: kernelspace\n'),
			[],
		);
		const join = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: JoinConfiguration\ncaCertPath: C:\\k\\ca.crt\n';
		assert.deepEqual(only('path-not-absolute', join), []);
	});
});

describe('values in other spellings', () => {
	const spec = lines => `apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n${lines}\n`;

	for (const [yes, no] of [
		['True', 'False'],
		['yes', 'no'],
		['on', 'OFF'],
	]) {
		it(`${yes} and ${no} are booleans`, () => {
			assert.equal(severityOf('pod-user-namespace-conflict', spec(`  hostUsers: ${no}\n  hostPID: ${yes}`)), 'error');
			assert.equal(
				severityOf('pod-user-namespace-volume', spec(`  hostUsers: ${no}\n  volumes: [{name: a, nfs: {}}]`)),
				'warning',
			);
			assert.deepEqual(findings(kubelet(`featureGates: {RotateKubeletServerCertificate: ${yes}}`)), []);
			const pulls = kubelet(`maxParallelImagePulls: 2\nserializeImagePulls: ${yes}`);
			assert.equal(severityOf('flags-conflict', pulls), 'error');
			const audit = `apiServer:\n  extraArgs: [{name: audit-log-path, value: /a/b}]\n  extraVolumes: [{mountPath: /a, readOnly: ${yes}}]`;
			assert.equal(severityOf('apiserver-file-unmounted', cluster(audit)), 'error');
		});
	}

	it('devices are counted as quantities', () => {
		const of = (request, limit) =>
			severityOf(
				'pod-device-request-invalid',
				spec(
					`  containers:\n  - resources:\n      requests: {nvidia.com/gpu: ${request}}\n      limits: {nvidia.com/gpu: ${limit}}`,
				),
			);
		assert.deepEqual([of('1000m', 1), of('1Ki', 1024), of('1.0', '"1"'), of('1.1k', 1100)], Array(4).fill('none'));
		assert.deepEqual([of('1500m', '1500m'), of(1, '2000m')], ['error,error', 'error']);
	});
});
