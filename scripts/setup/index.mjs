import { ensureBoringSsl } from './boringssl.mjs';
import { ensureChromium } from './chromium.mjs';
import { assertClusterCanRun, ensureCluster, ensureDrillNodes } from './cluster.mjs';
import { ensureClusterApi } from './cluster-api.mjs';
import { ensureCodeServer } from './code-server.mjs';
import { installKubeadmFromConda, oldKubeadmVersions } from './conda.mjs';
import { ensureDiskTools } from './disk-tools.mjs';
import { ensureDrillTools } from './drills.mjs';
import { ensureEtcd } from './etcd.mjs';
import { seconds, step } from './exec.mjs';
import { ensureHelm } from './helm.mjs';
import { ensureYamlParser } from './yaml-parser.mjs';
import { ensureKine } from './kine.mjs';
import { ensureKubernetes } from './kubernetes.mjs';
import { ensureNamespaces } from './namespaces.mjs';
import { ensureNodeModules } from './node-modules.mjs';
import { ensureRegistry } from './registry.mjs';
import { ensurePodman } from './podman.mjs';
import { ensureSshd } from './sshd.mjs';
import { ensureStrace } from './strace.mjs';
import { ensureWine } from './wine.mjs';

/** The Kubernetes commands that tests need in the default version. */
const defaultCommands = [['kube-apiserver'], ['kube-controller-manager'], ['kubectl']];

/** Those that tests need in a certain minor version, which Go builds. */
const builtCommands = [
	['kubeadm', '1.30'],
	['kubeadm', '1.36'],
	['kubeadm', '1.37'],
	['kubeadm', '1.38'],
	['kubectl', '1.30'],
	['kubectl', '1.36'],
];

/** Downloads in parallel, but builds sequentially, because each build uses all cores. */
async function servers(
	versions,
	{ kubernetes, builtKubernetes, builtApiServer, diskTools, cluster, clusterApi, kine },
) {
	const one = version =>
		step(`etcd ${version}`, async () => {
			const { version: exact, source } = await ensureEtcd(version);
			return `${exact} (${source})`;
		});
	const built = versions.filter(version => !['3.4', '3.5'].includes(version));
	const chain = async () => {
		for (const version of built) await one(version);
		if (diskTools) {
			await step('tools for etcd’s files', async () => {
				const { version, source } = await ensureDiskTools();
				return `${version} (${source})`;
			});
		}
		const commands = [
			...(kubernetes ? defaultCommands : []),
			...(builtKubernetes ? builtCommands : []),
			...(builtApiServer ? [['kube-apiserver', '1.36']] : []),
		];
		for (const [command, minor] of commands) {
			await step(minor === undefined ? command : `${command} ${minor}`, async () => {
				const { version, source } = await ensureKubernetes(command, minor);
				return `${version} (${source})`;
			});
		}
		if (builtKubernetes) {
			for (const version of oldKubeadmVersions) {
				await step(`kubeadm ${version}`, async () =>
					(await installKubeadmFromConda(version)).fresh ? 'conda-forge' : 'cache',
				);
			}
			await step('Helm', async () => {
				const { version, source } = await ensureHelm();
				return `${version} (${source})`;
			});
			await step('YAML parser of Kubernetes', async () => {
				const { version, source } = await ensureYamlParser();
				return `${version} (${source})`;
			});
		}
		if (kine) {
			await step('kine', async () => {
				await ensureKubernetes('kube-apiserver');
				const { version, source } = await ensureKine();
				return `${version} (${source})`;
			});
		}
		if (cluster) {
			await step('nodes of a kubeadm cluster', async () => {
				const { version, source } = await ensureCluster();
				return `${version} (${source})`;
			});
			await step('image registry', ensureRegistry);
		}
		if (clusterApi) {
			await step('controllers of Cluster API', async () => {
				await ensureKubernetes('kube-apiserver', '1.36');
				await ensureKubernetes('kube-controller-manager', '1.36');
				const { version, source } = await ensureClusterApi();
				return `${version} (${source})`;
			});
		}
	};
	await Promise.all([chain(), ...versions.filter(version => !built.includes(version)).map(one)]);
}

/** Installs what the options name. All steps are idempotent and run to their end, to report all errors. */
export async function setUp({
	etcd = [],
	builtKubernetes = false,
	builtApiServer = false,
	kubernetes = builtKubernetes,
	vscode = false,
	chromium = false,
	namespaces = false,
	diskTools = false,
	strace = false,
	drills = false,
	drillNodes = false,
	upgradeNodes = false,
	sshd = false,
	podman = false,
	wine = false,
	boringSsl = false,
	cluster = false,
	clusterApi = false,
	kine = false,
} = {}) {
	const since = performance.now();
	console.log('Set-up');
	// Before the long builds, because no installation can provide them.
	if (cluster || drillNodes || upgradeNodes) await assertClusterCanRun();
	if (namespaces) await step('namespaces', ensureNamespaces);
	const results = await Promise.allSettled([
		step('packages', ensureNodeModules),
		servers(etcd, { kubernetes, builtKubernetes, builtApiServer, diskTools, cluster, clusterApi, kine }),
		...(vscode
			? [
					step('VS Code server', async () => {
						const { version, fresh } = await ensureCodeServer();
						return `${version} (${fresh ? 'made' : 'cache'})`;
					}),
				]
			: []),
		...(chromium ? [step('Chromium', ensureChromium)] : []),
		...(sshd ? [step('sshd', ensureSshd)] : []),
		...(podman ? [step('podman', ensurePodman)] : []),
		...(strace ? [step('strace', ensureStrace)] : []),
		...(drills ? [step('tools of the drills', ensureDrillTools)] : []),
		...(upgradeNodes
			? [step('nodes for an upgrade', async () => (await ensureDrillNodes({ withOlder: true })).version)]
			: []),
		...(drillNodes ? [step('nodes of the drills', async () => (await ensureDrillNodes()).version)] : []),
		...(boringSsl ? [step('BoringSSL', ensureBoringSsl)] : []),
		...(wine ? [step('Wine', async () => (await ensureWine()).node)] : []),
	]);
	const failures = results.filter(result => result.status === 'rejected').map(result => result.reason);
	if (failures.length > 0) throw new AggregateError(failures, failures.map(String).join('\n\n'));
	console.log(`Set-up took ${seconds(since)}\n`);
}
