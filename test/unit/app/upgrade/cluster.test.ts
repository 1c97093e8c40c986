import assert from 'node:assert/strict';
import { etcdPodsIn } from '../../../../src/kubernetes/analysis/etcd/etcd-pods.ts';
import { seenCluster } from '../../../../src/model/cluster-identity.ts';
import { describeAnswer } from '../../../../src/report/upgrade/upgrade-report.ts';
import { judgeRecorded } from '../../../support/judged-drills.ts';
import { check } from '../../../support/upgrade-report.ts';

describe('an upgrade of a recorded cluster, with edited facts', () => {
	const checkCluster = (to, edit, { access = 'kubeconfig', snapshots = _facts => [] } = {}) => {
		const { report, facts } = judgeRecorded(`kubeadm-4-004/${access}`, edit);
		return check(to, {}, { report, collected: { facts, gaps: {} } }, snapshots({ ...facts, now: report.takenAt }));
	};

	for (const [version, to, expected] of [
		['2.0.5', '1.36', /not recommended for Kubernetes 1\.36\.\n.*: 2\.2\.0\+, 2\.3\.0\+\./],
		['2.0.5', '1.35', /not recommended for Kubernetes 1\.35\.\n.*: 2\.1\.5\+, 2\.2\.0\+\./],
		['1.7.27', '1.35', /not recommended.*\n.*: 1\.7\.28\+/],
		['2.2.5', '1.37', /not recommended for Kubernetes 1\.37\.\n.*: 2\.3\.0\+, 2\.4\.0\+\./],
		['2.3.1', '1.37'],
		['2.3.1', '1.38', /containerd for Kubernetes 1\.38: Quorum has no list/],
		['1.7.28', '1.35'],
		['2.3.0', '1.35'],
		['2.0.5-k3s1', '1.36'],
	]) {
		it(`judges containerd ${version} for ${to}`, () => {
			const { text } = checkCluster(to, ({ nodes }) =>
				nodes.objects.forEach(({ status }) => (status.nodeInfo.containerRuntimeVersion = `containerd://${version}`)),
			);
			assert.match(text, expected ?? /^(?![^]*containerd)/);
		});
	}

	it('offers no SSH for the files of the kubelets of kind', () => {
		const { text } = checkCluster('1.35', ({ nodes }) =>
			nodes.objects.forEach(({ spec }) => (spec.providerID = 'kind://docker/dev/a')),
		);
		assert.match(text, /The files of the kubelet on /);
		assert.doesNotMatch(text, /use\s+--ssh/);
	});

	it('blocks 1.38 for an init container with a higher limit than its pod, and names pods with env files', () => {
		const podOf = (name, spec) => ({
			apiVersion: 'v1',
			kind: 'Pod',
			metadata: { name, namespace: 'shop', uid: name },
			spec,
		});
		const limited = memory => ({
			containers: [],
			resources: { limits: { memory: '1Gi' } },
			initContainers: [{ name: 'a', resources: { limits: { cpu: '4', memory } } }],
		});
		const pods = [
			podOf('above', limited('1025Mi')),
			podOf('equal', limited('1024Mi')),
			podOf('env', { containers: [{ name: 'a', env: [{ name: 'A', valueFrom: { fileKeyRef: { key: 'A' } } }] }] }),
		];
		const named = to =>
			checkCluster(to, facts => facts.pods.objects.push(...pods))
				.items.filter(({ check, message }) => check === undefined && message.includes('Pod/shop/'))
				.map(({ severity, message }) => `${severity} ${message.match(/Pod\/shop\/\w+/g)}`);
		assert.deepEqual([named('1.38'), named('1.37')], [['error Pod/shop/above', 'info Pod/shop/env'], []]);
	});

	it('blocks for a pod with a gitRepo volume, and warns of a FlexVolume', () => {
		const { items } = checkCluster('1.36', ({ pods }) =>
			pods.objects.push({
				apiVersion: 'v1',
				kind: 'Pod',
				metadata: { name: 'site', namespace: 'shop', uid: 'a' },
				spec: { containers: [], volumes: [{ gitRepo: { repository: 'a' } }, { flexVolume: { driver: 'a/b' } }] },
			}),
		);
		const own = items.filter(({ message }) => message.includes('Used by: Pod/shop/site'));
		assert.deepEqual(
			own.map(({ severity }) => severity),
			['warning', 'error'],
		);
	});

	for (const access of ['kubeconfig', 'ssh']) {
		it(`names a recent snapshot on a node of this cluster, with ${access}`, () => {
			const judge = changes => {
				const snapshots = facts => {
					const { clusterId, memberIds } = seenCluster(facts);
					const [{ node, clientUrl }] = etcdPodsIn(facts.pods.objects);
					const cluster = { clusterId, memberIds, revision: 1 };
					const savedAt = facts.now - 1000;
					return [{ cluster, urls: [clientUrl], node, hostPath: '/a.db', savedAt, isComplete: true, ...changes }];
				};
				return checkCluster('1.35', undefined, { access, snapshots }).items.at(-1).message;
			};
			assert.match(judge({}), /Quorum saved a snapshot .* ago, as \/a\.db on node/);
			const foreign = { cluster: { clusterId: 'f', memberIds: [], revision: 1 }, urls: [] };
			for (const changes of [foreign, { isComplete: false }, { savedAt: 0 }]) {
				assert.match(judge(changes), /knows no recent snapshot/);
			}
		});
	}
});

describe('the answer to an upgrade', () => {
	const answerOf = (answer, ...severities) =>
		describeAnswer({ answer, to: '1.35', items: severities.map(severity => ({ severity })) });

	it('does not clear it above a warning', () => {
		assert.equal(
			answerOf('yes', 'warning', 'info'),
			'Review 1 warning before you upgrade to 1.35. Quorum found no blocker.',
		);
		assert.match(answerOf('yes', 'info'), /^You can upgrade to 1\.35/);
		assert.equal(answerOf('no', 'error', 'warning', 'warning'), 'Do not upgrade to 1.35 yet: 1 blocker, 2 warnings.');
	});
});
