import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { condaVersions, hasMicromamba, installFromConda } from './conda.mjs';
import { aptInstall, hasDebian } from './debian.mjs';
import { ensureEtcd } from './etcd.mjs';
import { buildGo, pinnedVersion } from './go-build.mjs';
import { ensureKubernetes } from './kubernetes.mjs';
import { makeNodeRoot, packagesTag } from './node-root.mjs';
import { cacheDir, which } from './paths.mjs';
import { publish } from './publish.mjs';

const commands = ['kubeadm', 'kubelet', 'kubectl', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

export async function assertClusterCanRun() {
	const problem = await clusterProblem();
	if (problem !== undefined) throw new Error(`The kubeadm cluster cannot run here: ${problem}.`);
}

/** Why this machine cannot run a kubeadm cluster; undefined if it can. */
async function clusterProblem() {
	if (process.platform !== 'linux' || process.getuid() !== 0) return 'it requires root on Linux';
	if (!existsSync('/sys/fs/cgroup/memory')) return 'it requires cgroup v1';
	if (!(await hasDebian())) return 'it requires the package sources of Debian';
	return undefined;
}

/**
 * The root file system of the nodes in `test/cluster/lab`: Debian with containerd, kubelet, kubeadm, and the control plane
 * images. Takes two minutes once, plus the builds of Kubernetes.
 */
export async function ensureCluster() {
	await ensureMachineTools();
	const etcd = await ensureEtcd('3.6');
	const kubernetes = await ensureCommands(commands, '1.36');
	const root = join(cacheDir(), 'cluster', `${kubernetes.version}-${etcd.version}-${packagesTag}`, 'root');
	const fresh = await publish(dirname(root), draft => makeNodeRoot(draft, { kubernetes, etcd }));
	return { root, version: kubernetes.version, etcd, source: fresh ? 'made' : 'cache' };
}

/** The same for the kubeadm lab of the drills, whose nodes also have systemd, kube-proxy and CoreDNS. `withOlder`: for an upgrade. */
export async function ensureDrillNodes({ withOlder = false } = {}) {
	await ensureMachineTools();
	const etcd = await ensureEtcd('3.6');
	const kubernetes = await ensureCommands([...commands, 'kube-proxy']);
	const coredns = await ensureCoreDns();
	const older = withOlder ? await ensureOlderCommands([...commands, 'kube-proxy']) : undefined;
	const morePackages = ['systemd', 'sudo'];
	const name = [older?.version, kubernetes.version, etcd.version, coredns.version, packagesTag, ...morePackages]
		.filter(Boolean)
		.join('-');
	const root = join(cacheDir(), 'drill-nodes', name, 'root');
	const fresh = await publish(dirname(root), draft =>
		makeNodeRoot(draft, { kubernetes, etcd, coredns, older, morePackages }),
	);
	return { root, version: kubernetes.version, etcd, dnsVersion: coredns.version, source: fresh ? 'made' : 'cache' };
}

async function ensureMachineTools() {
	const missing = { ip: 'iproute2', 'ssh-keygen': 'openssh-client', pgrep: 'procps', perl: 'perl' };
	const wanted = Object.keys(missing).filter(command => !which(command));
	if (wanted.length > 0) {
		await aptInstall(
			wanted.map(command => missing[command]),
			'The kubeadm cluster of the tests needs them.',
		);
	}
}

async function ensureCommands(names, minor) {
	const files = {};
	for (const name of names) files[name] = (await ensureKubernetes(name, minor)).file;
	return { files, version: (await ensureKubernetes('kubelet', minor)).version };
}

async function ensureOlderCommands(names) {
	const version = condaVersions.olderKubernetes;
	const { bin } = await installFromConda(version);
	return { files: Object.fromEntries(names.map(name => [name, join(bin, name)])), version };
}

async function ensureCoreDns() {
	if (hasMicromamba) return { file: join((await installFromConda()).bin, 'coredns'), version: condaVersions.coredns };
	const version = pinnedVersion('coredns', 'github.com/coredns/coredns');
	const dir = join(cacheDir(), 'coredns', version);
	await publish(dir, draft => buildGo('coredns', '.', join(draft, 'coredns')));
	return { file: join(dir, 'coredns'), version };
}
