import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { aptInstall, hasDebian, sourceOf, unpackDebian } from './debian.mjs';
import { ensureEtcd } from './etcd.mjs';
import { run } from './exec.mjs';
import { ensureKubernetes } from './kubernetes.mjs';
import { cacheDir, which } from './paths.mjs';
import { publish } from './publish.mjs';

const suite = 'bookworm';
const minor = '1.36';
const nodePrograms = ['kubeadm', 'kubelet', 'kubectl'];
const controlPlane = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
/** Packages that kubeadm, the kubelet, and the tests use on a node. */
const packages = [
	...['containerd', 'runc', 'containernetworking-plugins', 'openssh-server', 'openssl', 'curl', 'busybox-static'],
	...['iptables', 'iproute2', 'procps', 'mount', 'kmod', 'conntrack', 'socat', 'ethtool'],
];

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
	const missing = { ip: 'iproute2', 'ssh-keygen': 'openssh-client', pgrep: 'procps', perl: 'perl' };
	const wanted = Object.keys(missing).filter(command => !which(command));
	if (wanted.length > 0) {
		await aptInstall(
			wanted.map(command => missing[command]),
			'The kubeadm cluster of the tests needs them.',
		);
	}
	const etcd = await ensureEtcd('3.6');
	const programs = {};
	for (const command of [...nodePrograms, ...controlPlane]) {
		programs[command] = await ensureKubernetes(command, minor);
	}
	const { version } = programs.kubelet;
	const root = join(cacheDir(), 'cluster', `${version}-${etcd.version}`, 'root');
	const fresh = await publish(dirname(root), async draft => {
		await installDebian(draft);
		const commands = {
			...Object.fromEntries(nodePrograms.map(name => [name, programs[name].file])),
			etcdctl: etcd.etcdctl,
		};
		for (const [command, file] of Object.entries(commands)) {
			copyFileSync(file, join(draft, 'root', 'usr', 'bin', command));
		}
		const tools = Object.fromEntries(['etcd', 'etcdctl', 'etcdutl'].map(tool => [tool, etcd[tool]]));
		await importImages(draft, [
			{ name: 'pause:3.10.2', files: { busybox: join(draft, 'root', 'bin', 'busybox') }, entry: pause },
			{ name: `etcd:${etcd.version}-0`, files: tools },
			...controlPlane.map(name => ({ name: `${name}:v${version}`, files: { [name]: programs[name].file } })),
		]);
	});
	return { root, version, etcd, source: fresh ? 'made' : 'cache' };
}

/** The pause container, which holds the namespaces of a pod. */
const pause = [
	'/usr/local/bin/busybox',
	'sh',
	'-c',
	'trap "exit 0" TERM; while :; do busybox sleep 3600 & wait $!; done',
];

async function installDebian(draft) {
	const tool = join(draft, 'mmdebstrap');
	await unpackDebian(suite, ['mmdebstrap'], tool);
	await run('perl', [
		join(tool, 'usr', 'bin', 'mmdebstrap'),
		...['--mode=root', '--variant=apt', `--include=${packages}`, suite, join(draft, 'root')],
		await sourceOf(suite),
	]);
	rmSync(tool, { recursive: true });
}

/** Single-layer images in the root file system, so that nodes do not have to import them. */
async function importImages(draft, images) {
	const root = join(draft, 'root');
	const archive = join(root, 'images');
	const manifest = [];
	for (const { name, files, entry } of images) {
		const [id] = name.split(':');
		const bin = join(archive, id, 'usr', 'local', 'bin');
		mkdirSync(join(archive, id, 'tmp'), { recursive: true, mode: 0o1777 });
		mkdirSync(bin, { recursive: true });
		for (const [command, file] of Object.entries(files)) copyFileSync(file, join(bin, command));
		await run('tar', ['-C', join(archive, id), '-cf', join(archive, `${id}.tar`), '.']);
		rmSync(join(archive, id), { recursive: true });
		const layer = createHash('sha256')
			.update(readFileSync(join(archive, `${id}.tar`)))
			.digest('hex');
		const config = {
			architecture: process.arch === 'arm64' ? 'arm64' : 'amd64',
			os: 'linux',
			config: { Env: ['PATH=/usr/local/bin:/usr/bin:/bin'], ...(entry && { Entrypoint: entry }) },
			rootfs: { type: 'layers', diff_ids: [`sha256:${layer}`] },
		};
		writeFileSync(join(archive, `${id}.json`), JSON.stringify(config));
		manifest.push({ Config: `${id}.json`, RepoTags: [`registry.k8s.io/${name}`], Layers: [`${id}.tar`] });
	}
	writeFileSync(join(archive, 'manifest.json'), JSON.stringify(manifest));
	await run('tar', ['-C', archive, '-cf', join(root, 'images.tar'), '.']);
	// This machine can be a container, on whose overlay file system containerd's overlays do not work.
	const script = `mount -t proc proc /proc && mount -t tmpfs tmpfs /mnt
containerd --root /mnt >/var/log/containerd.log 2>&1 &
until ctr version >/dev/null 2>&1; do sleep 0.2; done
ctr -n k8s.io images import /images.tar && kill $! && wait $! && cp -a /mnt/. /var/lib/containerd`;
	await run('unshare', ['--mount', '--pid', '--fork', 'chroot', root, 'sh', '-c', script]);
	for (const file of [archive, join(root, 'images.tar')]) rmSync(file, { recursive: true });
}
