import assert from 'node:assert/strict';
import { versionsOf } from '../../../src/config/editor/versions.ts';
import { parseFile } from '../../../src/config/parse/parse.ts';
import { newestMinor } from '../../../src/config/schema/flags/kubernetes-flags.ts';
import { summarizeLint } from '../../../src/report/lint-text.ts';
import { findings, lintText } from './lint-of.ts';

const kubeadm = (version: string) =>
	`apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v${version}\n`;
const pod = (name: string, tag: string) =>
	`apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: kube-system}\nspec:\n  containers:\n  - name: ${name}\n    image: registry.k8s.io/${name}:${tag}\n    command: [${name}]\n`;
const kind = (version: string) =>
	`apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\nnodes:\n- role: control-plane\n  image: kindest/node:v${version}@sha256:${'a'.repeat(64)}\n`;
const kubespray = (version: string) =>
	`etcd_snapshot_count: 10000\nkube_version: ${version}\netcd_deployment_type: host\n`;
const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';

const linesOf = (id: string, ...input: Parameters<typeof findings>) =>
	findings(...input).flatMap(({ check, location }) => (check === id ? [location?.line] : []));

describe('A release that is newer than the tables', () => {
	const id = 'config/release-not-known';
	const [known, next] = [`1.${newestMinor}`, `1.${newestMinor + 1}`];

	for (const [name, line, textOf] of [
		['a kubeadm file', 3, version => `${kubeadm(version)}---\n${kubelet}`],
		['a static pod', 7, version => pod('kube-scheduler', `v${version}`)],
		['a cluster of kind', 5, kind],
		['Kubespray', 2, kubespray],
		[
			'an upgrade',
			3,
			version =>
				`apiVersion: kubeadm.k8s.io/v1beta4\nkind: UpgradeConfiguration\napply: {kubernetesVersion: v${version}}\n`,
		],
		[
			'Cluster API',
			5,
			version =>
				`apiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KubeadmControlPlane\nmetadata: {name: a}\nspec:\n  version: v${version}\n  kubeadmConfigSpec:\n    clusterConfiguration: {}\n`,
		],
	] satisfies [string, number, (version: string) => string][]) {
		it(`is named once on the version line of ${name}, and in the summary`, () => {
			assert.deepEqual([linesOf(id, textOf(`${next}.0`)), linesOf(id, textOf(`${known}.9`))], [[line], []]);
			assert.ok(summarizeLint(lintText(textOf(`${next}.0`)).report).includes(`Kubernetes ${next}`));
		});
	}

	it('is named at the start of a file that has its version from the settings', () => {
		assert.deepEqual([linesOf(id, kubelet, { kubernetes: next }), linesOf(id, kubelet)], [[1], []]);
		assert.deepEqual(linesOf(id, 'ETCD_NAME=a\nETCD_DATA_DIR=/d\n', { etcd: '3.99' }), [1]);
	});

	it('is named for a minor version and for a patch release of etcd', () => {
		for (const [tag, release] of [
			['3.99.0-0', 'etcd 3.99'],
			['3.6.99-0', 'etcd 3.6.99'],
		] as const) {
			assert.deepEqual(linesOf(id, pod('etcd', tag)), [7]);
			assert.ok(summarizeLint(lintText(pod('etcd', tag)).report).includes(release));
		}
		assert.deepEqual(linesOf(id, pod('etcd', '3.6.18-0')), []);
	});

	it('is named in the status of the editor', () => {
		const sourcesOf = (text: string) => versionsOf(parseFile({ path: 'a.yaml', text }), {})?.sources.join(' ');
		assert.ok(sourcesOf(kubeadm(`${next}.0`))?.includes(next));
		assert.ok(sourcesOf(pod('etcd', '3.99.0'))?.includes('3.99'));
		assert.equal(sourcesOf(kubeadm(`${known}.0`)), '');
	});
});

describe('The ipvs mode', () => {
	const id = 'config/kube-proxy-ipvs-deprecated';

	for (const [name, line, textOf] of [
		['kind', 6, version => `${kind(version)}networking: {kubeProxyMode: ipvs}\n`],
		['Kubespray', 4, version => `${kubespray(version)}kube_proxy_mode: ipvs\n`],
		['a flag', 9, version => `${pod('kube-proxy', `v${version}`)}    args: [--proxy-mode=ipvs]\n`],
	] satisfies [string, number, (version: string) => string][]) {
		it(`is reported for ${name} from 1.35`, () => {
			assert.deepEqual([linesOf(id, textOf('1.35.0')), linesOf(id, textOf('1.34.3'))], [[line], []]);
		});
	}
});

describe('Settings of the newest releases', () => {
	const proxy = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n';
	const scheduler = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';
	const later = 'config/field-newer-than-version';

	for (const [since, head, lines, before] of [
		[37, kubelet, 'defaultPodSysctls: {net.core.somaxconn: "1024"}', `warning ${later}`],
		[37, proxy, 'nodePortAddresses: [localhost, 10.0.0.0/24]', 'error config/field-value-invalid'],
		[37, scheduler, 'profiles: [{plugins: {podGroupPostFilter: {}}}]', `warning ${later}`],
		[38, kubelet, 'serverCertificateKeyAlgorithm: RSA-4096', `warning ${later}`],
		[38, kubelet, 'memorySwap: {swapBehavior: WorkloadControlledSwap}', `error ${later}`],
		[38, kubelet, 'systemReserved: {hugepages-2Mi: 64Mi}', 'error config/flag-value-invalid'],
		[38, kubelet, 'topologyManagerPolicyOptions: {numa-allocation-strategy: most-allocated}', `warning ${later}`],
		[38, scheduler, 'percentageOfPlacementsToScore: 10', `warning ${later}`],
	] as const) {
		it(`include ${lines} from 1.${since}`, () => {
			const judge = (minor: number) =>
				findings(`${head}${lines}\n`, { kubernetes: `1.${minor}` })
					.filter(({ check }) => check !== 'config/flags-conflict')
					.map(({ severity, check }) => `${severity} ${check}`);
			assert.deepEqual([judge(since - 1), judge(since)], [[before], []]);
		});
	}

	it('need their feature gate while it is off, but not after its removal', () => {
		const judge = (lines: string, kubernetes: string) =>
			linesOf('config/flags-conflict', `${kubelet}${lines}\n`, { kubernetes });
		const sysctls = 'defaultPodSysctls: {net.core.somaxconn: "1024"}';
		assert.deepEqual([judge(sysctls, '1.37'), judge(sysctls, '1.38')], [[3], []]);
		assert.deepEqual(judge('memorySwap: {swapBehavior: WorkloadControlledSwap}', '1.38'), [3]);
		assert.deepEqual(judge('failSwapOn: false\nmemorySwap: {swapBehavior: LimitedSwap}', '1.38'), []);
	});

	it('make no error of an older etcd flag in a file without a version', () => {
		const etcd = 'etcd: {local: {extraArgs: [{name: experimental-initial-corrupt-check, value: "true"}]}}\n';
		const judge = (version: string) =>
			findings(kubeadm(version).replace(/.*: v\n/, '') + etcd).map(({ severity, check }) => `${severity} ${check}`);
		assert.deepEqual(
			[judge(''), judge('1.38.0')],
			[['warning config/etcd-flag-unknown'], ['error config/etcd-flag-unknown']],
		);
	});
});
