import assert from 'node:assert/strict';
import { findChanges } from '../../../../src/model/changes/find-changes.ts';
import { objectIn } from '../../../support/compared-runs.ts';
import { judgeRecorded } from '../../../support/judged-drills.ts';

const healthy = 'servers/dns-service-before';
const drop = (listing, isDropped) =>
	(listing.objects = listing.objects.filter(({ metadata }) => !isDropped(metadata.name)));

describe('With only a kubeconfig', () => {
	it('a new address of the DNS Service is the cause, with a check of the kubelets first', () => {
		const [{ cause, steps }] = judgeRecorded('servers/dns-service-created-again').causes;
		assert.equal(cause, 'kubernetes/dns-address-wrong');
		assert.match(steps[0].text, /^First check that clusterDNS is 10\.96\.0\.10/);
	});

	it('a deleted DNS Service is the cause, and is created with its former address', () => {
		const [{ cause, action }] = judgeRecorded('kubeadm-42-000/kubeconfig').causes;
		assert.equal(cause, 'kubernetes/dns-service-missing');
		assert.match(action, /expose deployment\/coredns --name=kube-dns --cluster-ip=10\.96\.0\.10/);
	});

	it('it is not missed beside another Service, a cache or a stopped CoreDNS, in modelled variants', () => {
		const rename = facts => (objectIn(facts.services, 'kube-dns').metadata.name = 'coredns');
		const cache = facts => {
			drop(facts.services, name => name === 'kube-dns');
			objectIn(facts.daemonSets, 'kube-proxy').metadata.name = 'node-local-dns';
		};
		const isBlamed = edit => judgeRecorded(healthy, edit).causes.some(({ cause }) => cause.includes('dns-service'));
		const remove = facts => drop(facts.services, name => name === 'kube-dns');
		const stop = facts => {
			remove(facts);
			objectIn(facts.deployments, 'coredns').spec.replicas = 0;
		};
		assert.deepEqual([rename, cache, stop, remove].map(isBlamed), [false, false, false, true]);
	});

	it('the only API server is not called down while it responds', () => {
		const { text } = judgeRecorded('kubeadm-42-002/kubeconfig');
		assert.match(text, /kubelet on cp-1 cannot reach the API server/);
		assert.doesNotMatch(text, /is not running/);
	});

	it('a FlowSchema that rejects the controllers is named', () => {
		const [{ because }] = judgeRecorded('servers/flow-schema-throttles').causes;
		assert.equal(because, 'the FlowSchema jail rejects the requests of the controllers');
	});
});

describe('A role or a binding of kubeadm', () => {
	it('is created again if it is missing, with a warning if that opens access', () => {
		const { causes, exitCode } = judgeRecorded('servers/coredns-role-restored');
		const [{ cause, steps }] = causes;
		assert.deepEqual([cause, exitCode], ['kubernetes/nodes-cannot-join', 1]);
		assert.deepEqual(
			findChanges(steps).map(({ kind, object }) => [kind, object.namespace, object.name]),
			[['create-binding', 'kube-public', 'kubeadm:bootstrap-signer-clusterinfo']],
		);
		assert.match(steps[0].warning, /on purpose/);
	});

	it('gets its rule back, in a modelled variant', () => {
		const { causes } = judgeRecorded(healthy, facts => (objectIn(facts.clusterRoles, 'kubeadm:get-nodes').rules = []));
		assert.deepEqual(
			findChanges(causes[0].steps).map(({ kind }) => kind),
			['add-rules'],
		);
	});

	it('is not missed in a cluster of another installer', () => {
		const { exitCode } = judgeRecorded(healthy, facts => {
			for (const list of ['roles', 'roleBindings', 'clusterRoles', 'clusterRoleBindings']) {
				drop(facts[list], name => name.startsWith('kubeadm:'));
			}
		});
		assert.equal(exitCode, 0);
	});
});

describe('The routes to the pods of other nodes', () => {
	const judge = (edit?: (routes: object[][]) => unknown) =>
		judgeRecorded('servers/pod-routes-lost', ({ hosts }) => edit?.(hosts.map(({ state }) => state.routes)))
			.causes.filter(({ cause }) => cause === 'kubernetes/pod-routes-lost')
			.map(({ because }) => because);
	const missing = ['worker-1 has no route to 10.244.0.0/24'];

	it('are missed on a node if another one has them', () => {
		assert.deepEqual(judge(), missing);
	});

	it("are not missed if the network plugin does not use the nodes' ranges, in a modelled variant", () => {
		const { causes } = judgeRecorded('servers/pod-routes-lost', ({ pods }) => {
			pods.objects.find(({ spec, status }) => !spec.hostNetwork && status.podIP).status.podIP = '10.244.9.2';
		});
		assert.ok(causes.every(({ cause }) => cause !== 'kubernetes/pod-routes-lost'));
	});

	it('are not missed if no node has them, or if a wider route leads there, in modelled variants', () => {
		assert.deepEqual(
			judge(([ofControlPlane]) => ofControlPlane.splice(0)),
			[],
		);
		assert.deepEqual(
			judge(([, ofWorker]) => ofWorker.push({ to: '10.0.0.0/8', device: 'tun0' })),
			[],
		);
		assert.deepEqual(
			judge(([, ofWorker]) => ofWorker.push({ to: '10.0.0.0/8', refusal: 'blackhole' })),
			missing,
		);
	});
});
