import assert from 'node:assert/strict';
import { allChecks } from '../../../../src/app/checks-for.ts';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { GiB } from '../../../../src/base/bytes.ts';
import { exitOfDiagnosis } from '../../../../src/cli/exit-code.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { factsNeeded, findingsOf } from '../../../../src/engine/diagnose.ts';
import { distributionOf } from '../../../../src/kubernetes/analysis/etcd/etcd-pods.ts';
import { unreachableIn } from '../../../../src/kubernetes/analysis/etcd/etcd-route-facts.ts';
import type { Sample } from '../../../../src/model/facts.ts';
import type { KubeObject, KubernetesFacts } from '../../../../src/model/kubernetes.ts';
import { toText } from '../../../../src/report/text.ts';
import { certificateOf, handshakeOf, now } from '../../../support/facts.ts';
import { kubernetesFactsOf, listingOf, notServed } from '../../../support/kubernetes-facts.ts';
import { controlPlaneNodeOf, nodeInfoOf, nodeOf, objectOf, podOf } from '../../../support/kubernetes-objects.ts';

interface Layout {
	readonly gitVersion?: string;
	readonly groups?: readonly string[];
	readonly nodes?: readonly KubeObject[];
	readonly pods?: readonly KubeObject[];
	readonly more?: Partial<KubernetesFacts>;
}

const notInstalled = { etcdSnapshotFiles: notServed, byoHosts: notServed };

/** No provider can run in a test, so these are the facts that its API server would give. */
function diagnose(
	size: number,
	{ gitVersion = 'v1.36.3', groups = [], nodes = [nodeOf('w-1')], pods = [], more }: Layout,
) {
	const found = distributionOf({ gitVersion, groups, nodes, pods });
	const estimate = (group: string, resource: string, value: number): Sample => ({
		name: 'apiserver_resource_size_estimate_bytes',
		labels: { group, resource },
		value,
	});
	const apiServerMetrics = [
		{ name: 'apiserver_storage_size_bytes', labels: { storage_cluster_id: 'etcd-0' }, value: size },
		estimate('', 'secrets', size / 10),
		estimate('reports.example.com', 'scans', size / 2),
	];
	const etcdAccess = { ...found, used: 'api' as const, steps: [] };
	const own = {
		...notInstalled,
		etcdAccess,
		apiServerMetrics,
		nodes: listingOf(...nodes),
		pods: listingOf(...pods),
		...more,
	};
	const facts = { now, ...kubernetesFactsOf(own) };
	const missing = [...factsNeeded(allChecks, defaultSettings)].filter(name => !(name in facts));
	const gaps = Object.fromEntries(missing.map(name => [name, unreachableIn(found.distribution, found.evidence)]));
	const run = judgeRun({ facts, gaps }, { name: '' }, { settings: defaultSettings, only: [] }, now);
	const verdictOf = (id: string) => run.report.verdicts.find(({ check }) => check === id)?.verdict.kind;
	const { code } = exitOfDiagnosis({ ...run, skipVerify: false }, true, 'error');
	return { ...found, text: toText(run.report).replace(/\s+/g, ' '), code, verdictOf, findings: findingsOf(run.report) };
}

const eks = { gitVersion: 'v1.36.3-eks-4096722' };
const labeled = (label: string) => ({ nodes: [nodeOf('w-1', { meta: { labels: { [label]: 'x' } } })] });

describe('A managed cluster', () => {
	it('has the size at the limit of its provider as the cause, with the resources that use it', () => {
		const { text, code } = diagnose(8.4e9, eks);
		assert.match(
			text,
			/^Writes are at risk because .*managed cluster uses 97 % of the limit of Amazon EKS \(7.8 GiB of 8/,
		);
		assert.match(text, /Most space is used by scans.reports.example.com \(3.9 GiB\), secrets/);
		assert.match(text, /kubectl get scans.reports.example.com --all-namespaces/);
		assert.doesNotMatch(text, /quota-backend-bytes|quorum defrag|No problems found|Access to etcd/);
		assert.equal(code, 1);
	});

	for (const [name, layout, limit] of [
		['Amazon EKS', eks, 8],
		['Google GKE', { gitVersion: 'v1.36.3-gke.1200' }, 6],
		['Azure AKS', labeled('kubernetes.azure.com/cluster'), 8],
	] as const) {
		it(`has the limit of ${name}`, () => {
			const [small, near, over] = [0.5, 0.8, 1.1].map(share => diagnose(share * limit * GiB, layout));
			assert.match(small?.text ?? '', new RegExp(`This is a managed cluster \\(${name}\\).* of ${limit}(.0)? GiB`));
			assert.match(near?.text ?? '', /^Writes are at risk because .* (79|80) %.* The API server is up\./);
			assert.match(over?.text ?? '', /^Writes can fail now because/);
			assert.deepEqual([small?.code, near?.code, over?.code], [0, 0, 1]);
		});
	}

	it('has an unknown verdict if the limit is not known, and no checks of quorum', () => {
		const { text, verdictOf } = diagnose(7e9, labeled('lke.linode.com/pool-id'));
		assert.match(text, /managed cluster \(Linode .* uses 6.5 GiB. The limit of the provider is not known/);
		assert.deepEqual(
			['kubernetes/storage-near-quota', 'etcd/quorum-lost', 'kubernetes/etcd-member-without-node'].map(verdictOf),
			['unknown', 'notApplicable', 'notApplicable'],
		);
	});
});

describe('The layout of a distribution gives no finding', () => {
	it('for k0s in a cloud, where at most some controllers are nodes', () => {
		const gitVersion = 'v1.36.3+k0s';
		const parts = { spec: { providerID: 'aws:///zone/i-1' }, status: { nodeInfo: nodeInfoOf(gitVersion) } };
		for (const node of [nodeOf('w-1', parts), controlPlaneNodeOf('c-1', parts)]) {
			const { distribution, findings } = diagnose(1e9, { gitVersion, nodes: [node] });
			assert.deepEqual([distribution, findings], ['k0s', []]);
		}
	});

	it('for OpenShift, with its quota in a variable, operators as administrators, and certificates for 30 days', () => {
		const names = ['m-0', 'm-1', 'm-2'];
		const etcd = {
			name: 'etcd',
			command: ['/bin/sh', '-c', 'etcdctl member list || true\nexec nice -n -19 ionice -c2 -n0 etcd --logger=zap'],
			env: [{ name: 'ETCD_QUOTA_BACKEND_BYTES', value: String(8 * GiB) }],
		};
		const meta = { labels: { app: 'etcd' } };
		const pods = names.map(node => podOf(`etcd-${node}`, { namespace: 'openshift-etcd', node, meta, container: etcd }));
		const rbac = 'rbac.authorization.k8s.io/v1';
		const rules = [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }];
		const binding = objectOf(rbac, 'ClusterRoleBinding', 'etcd-operator', {
			roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
			subjects: [{ kind: 'ServiceAccount', namespace: 'openshift-etcd-operator', name: 'etcd-operator' }],
		});
		const day = 86_400_000;
		const serving = certificateOf({
			notBefore: new Date(now - 14 * day).toISOString(),
			notAfter: new Date(now + 16 * day).toISOString(),
		});
		const more = {
			kubernetesCertificates: {
				server: 'https://api:6443',
				authorities: [],
				handshake: { ...handshakeOf(), chain: [serving] },
			},
			clusterRoles: listingOf(objectOf(rbac, 'ClusterRole', 'cluster-admin', { rules })),
			clusterRoleBindings: listingOf(binding),
		};
		const nodes = names.map((name, index) => controlPlaneNodeOf(name, { spec: { podCIDR: `10.128.${index}.0/24` } }));
		const { findings, verdictOf } = diagnose(3e9, { groups: ['config.openshift.io'], nodes, pods, more });
		assert.deepEqual([findings, verdictOf('kubernetes/storage-near-quota')], [[], 'passed']);
	});
});
