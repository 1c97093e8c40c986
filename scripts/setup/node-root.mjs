/** The root file system of a kubeadm node: Debian with containerd, the programs of Kubernetes, and their images. */
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sourceOf, unpackDebian } from './debian.mjs';
import { run } from './exec.mjs';

const suite = 'bookworm';
/** Packages that kubeadm, the kubelet, and the tests use on a node. */
const packages = [
	...['containerd', 'runc', 'containernetworking-plugins', 'openssh-server', 'openssl', 'curl', 'busybox-static'],
	...['iptables', 'iproute2', 'procps', 'mount', 'kmod', 'conntrack', 'socat', 'ethtool'],
	// For Node.js, which the tests bring to the node.
	'libatomic1',
];

/** A part of the name of a root in the cache, so that another list of packages makes a new one. */
export const packagesTag = createHash('sha256').update(packages.join()).digest('hex').slice(0, 8);

/**
 * Makes the folder `root` in `draft`. With `coredns`, it has the images of kubeadm's add-ons too. With `older`, it also has the
 * images of that release, and its kubeadm and kubelet in /opt/older.
 */
export async function makeNodeRoot(draft, { kubernetes, etcd, coredns, older, morePackages = [] }) {
	await installDebian(draft, [...packages, ...morePackages]);
	const { kubeadm, kubelet, kubectl } = kubernetes.files;
	for (const [command, file] of Object.entries({ kubeadm, kubelet, kubectl, etcdctl: etcd.etcdctl })) {
		copyFileSync(file, join(draft, 'root', 'usr', 'bin', command));
	}
	for (const command of older ? ['kubeadm', 'kubelet'] : []) {
		mkdirSync(join(draft, 'root', 'opt', 'older'), { recursive: true });
		copyFileSync(older.files[command], join(draft, 'root', 'opt', 'older', command));
	}
	const imagesOf = name =>
		[kubernetes, ...(older ? [older] : [])].map(({ files, version }) => ({
			name: `${name}:v${version}`,
			files: { [name]: files[name] },
		}));
	const images = [
		{ name: 'pause:3.10.2', files: { busybox: join(draft, 'root', 'bin', 'busybox') }, entry: pause },
		{ name: `etcd:${etcd.version}-0`, files: { etcd: etcd.etcd, etcdctl: etcd.etcdctl, etcdutl: etcd.etcdutl } },
		...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].flatMap(imagesOf),
	];
	if (coredns) {
		const fromRoot = ['/usr/sbin/ip*tables', '/usr/sbin/ip*tables-save', '/usr/sbin/ip*tables-restore'];
		images.push(
			...imagesOf('kube-proxy').map(image => ({
				...image,
				fromRoot: [...fromRoot, '/usr/lib/*/xtables/*', '/etc/protocols'],
			})),
			{ name: `coredns/coredns:v${coredns.version}`, files: { coredns: coredns.file }, entry: ['coredns'] },
		);
	}
	await importImages(draft, images);
}

/** Arguments: the folder of an image, and patterns of files. */
const copyWithLibraries = `files=$(echo $*)
cp -L --parents $(printf '%s\\n' $files $(ldd $files 2>/dev/null | grep -oP '=> \\K/\\S+') | sort -u) "$0"`;

/** The pause container, which holds the namespaces of a pod. */
const pause = [
	'/usr/local/bin/busybox',
	'sh',
	'-c',
	'trap "exit 0" TERM; while :; do busybox sleep 3600 & wait $!; done',
];

async function installDebian(draft, names) {
	const tool = join(draft, 'mmdebstrap');
	await unpackDebian(suite, ['mmdebstrap'], tool);
	await run('perl', [
		join(tool, 'usr', 'bin', 'mmdebstrap'),
		...['--mode=root', '--variant=apt', `--include=${names}`, suite, join(draft, 'root')],
		await sourceOf(suite),
	]);
	rmSync(tool, { recursive: true });
}

/** Single-layer images in the root file system, so that nodes do not have to import them. */
async function importImages(draft, images) {
	const root = join(draft, 'root');
	const archive = join(root, 'images');
	const manifest = [];
	for (const { name, files, entry, fromRoot = [] } of images) {
		const id = name.replace(/[/:]/g, '-');
		const bin = join(archive, id, 'usr', 'local', 'bin');
		mkdirSync(join(archive, id, 'tmp'), { recursive: true, mode: 0o1777 });
		mkdirSync(bin, { recursive: true });
		for (const [command, file] of Object.entries(files)) copyFileSync(file, join(bin, command));
		// The programs of conda-forge are static, but name the loader.
		await run('chroot', [root, 'sh', '-ec', copyWithLibraries, `/images/${id}`, '/lib*/ld-linux*', ...fromRoot]);
		await run('tar', ['-C', join(archive, id), '-cf', join(archive, `${id}.tar`), '.']);
		rmSync(join(archive, id), { recursive: true });
		const layer = createHash('sha256')
			.update(readFileSync(join(archive, `${id}.tar`)))
			.digest('hex');
		const config = {
			architecture: process.arch === 'arm64' ? 'arm64' : 'amd64',
			os: 'linux',
			config: { Env: ['PATH=/usr/local/bin:/usr/sbin:/usr/bin:/bin'], ...(entry && { Entrypoint: entry }) },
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
