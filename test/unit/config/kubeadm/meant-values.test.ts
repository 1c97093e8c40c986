import assert from 'node:assert/strict';
import { lint } from '../../../../src/config/lint/lint.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import { afterFix } from '../after-fix.ts';
import { findings, options } from '../lint-of.ts';
import { address, apiServer, cluster, clusterOfVersion, etcd, file, init, kubelet, proxy } from './files.ts';

const issuers =
	'apiServer: {extraArgs: [{name: service-account-issuer, value: "https://b"}, {name: service-account-issuer, value: "https://a"}]}';
const reserved = size =>
	kubelet(
		'memoryManagerPolicy: Static',
		'kubeReserved: {memory: 1Gi}',
		`reservedMemory: [{numaNode: 0, limits: {memory: ${size}}}]`,
	);

describe('values that kubeadm and the kubelet take otherwise than they look', () => {
	for (const [title, text, expected] of [
		[
			'a file for etcd alone',
			file(init(address('fd00::1')), cluster(etcd({ name: 'a', 'initial-cluster': 'a=https://[fd00::1]:2380' }))),
			/^$/,
		],
		['the own path of kubeadm', cluster(etcd({ 'cert-file': '/etc/kubernetes/pki/etcd/server.crt' })), /^$/],
		['a kind of another group', init().replace('Init', 'Kubelet'), /^error .*Use "kubelet.config.k8s.io\/v1beta1".$/],
		['issuers that kubeadm sorts', clusterOfVersion('v1.34.3', issuers), /^warning .*issuer https:\/\/a\..*$/],
		['issuers in their order', cluster(issuers), /^$/],
		[
			'an ignored JoinConfiguration',
			file(cluster(), init().replace('Init', 'Join')),
			/^warning .*ignores this document.*$/,
		],
		[
			'an old patch release of etcd',
			clusterOfVersion('v1.32.3', 'etcd: {local: {imageTag: 3.5.10-0}}'),
			/Fixed in 3\.5\.\d+/,
		],
		[
			'a field of its release',
			file(clusterOfVersion('v1.25.1').replace('v1beta4', 'v1beta3'), proxy('udpIdleTimeout: 1s')),
			/^$/,
		],
		['a removed field', file(cluster(), proxy('udpIdleTimeout: 1s')), /^warning .*removed in Kubernetes 1.26.*$/],
		['a name that sed replaces', kubelet('cgroupDriver: CGROUP_DRIVER'), /^$/],
		['a negative reservation', kubelet('kubeReserved: {cpu: -200m}'), /^error "-200m" is too small.*$/],
		['reserved memory without the threshold', reserved('1Gi'), /^error .* must be 1124Mi.*$/],
		['reserved memory with the threshold', reserved('1124Mi'), /^$/],
		['eviction that is turned off', kubelet('evictionHard: {nodefs.available: 0%}'), /^$/],
		['the version of a package', clusterOfVersion('1.33.5-150500.1.1'), /^warning .*Use "v1.33.5".$/],
	]) {
		it(title, () =>
			assert.match(
				findings(text)
					.map(each => `${each.severity} ${each.message} ${each.remedy}`)
					.join('\n'),
				expected,
			),
		);
	}

	it('a near miss in the head of a manifest', () => {
		const text =
			'apiVersion: V1\nkind: pod\nspec:\n  containers: [{name: kube-scheduler, command: [kube-scheduler]}]\n';
		const found = findingsOf(lint([{ path: 'manifests/kube-scheduler.yaml', text }], options).report);
		assert.deepEqual(
			found.filter(({ check }) => check === 'config/static-pod-invalid').map(({ fix }) => fix.title),
			['Use "v1"', 'Use "Pod"'],
		);
	});

	it('has fixes for lost thresholds and for a gate that ends', () => {
		assert.match(
			afterFix(kubelet('evictionHard:', '  memory.available: 1Gi'), 'eviction-defaults-lost'),
			/1Gi\n {2}nodefs.available: 10%/,
		);
		const gates = list => clusterOfVersion('v1.34.3', apiServer({ 'feature-gates': list }));
		assert.equal(
			afterFix(gates('UserNamespacesPodSecurityStandards=true,WatchList=true'), 'component-gate-invalid'),
			gates('WatchList=true'),
		);
	});
});
