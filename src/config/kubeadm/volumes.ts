import { booleanOf, fieldAt, sitesAt, type Site } from '../analysis/config-tree.ts';
import type { Configuration } from './configuration.ts';
import { compareTexts, findArgument, type Flag } from './extra-args.ts';
import { byDefault, cleanPath, concat, readField, type Value } from './value.ts';

/** A folder or file of the node that is mounted in a static pod. */
export interface Volume {
	readonly name: string;
	readonly hostPath: Value;
	readonly mountPath: Value;
	readonly isReadOnly: boolean;
	/** kubeadm mounts it only if the node has this folder. */
	readonly isOptional?: true;
	/** The item of `extraVolumes`; missing if kubeadm adds the volume itself. */
	readonly site?: Site;
}

const flexVolumes = '/usr/libexec/kubernetes/kubelet-plugins/volume/exec';

function mount(name: string, path: Value | string, isReadOnly = true): Volume {
	const value = typeof path === 'string' ? byDefault(path) : path;
	return { name, hostPath: value, mountPath: value, isReadOnly };
}

export function etcdVolumes({ dataDir, certificatesDir }: Configuration): Volume[] {
	return [mount('etcd-data', dataDir, false), mount('etcd-certs', concat(certificatesDir, '/etcd'), false)];
}

export function apiServerVolumes(configuration: Configuration): Volume[] {
	const certificates = certificateVolumes(configuration);
	return withExtraVolumes(configuration, 'apiServer', [
		...certificates,
		...externalEtcdVolumes(configuration.externalEtcd, certificates),
	]);
}

export function controllerManagerVolumes(configuration: Configuration, own: readonly Flag[]): Volume[] {
	const plugins = findArgument(own, 'flex-volume-plugin-dir') ?? flexVolumes;
	return withExtraVolumes(configuration, 'controllerManager', [
		...certificateVolumes(configuration),
		mount('kubeconfig', '/etc/kubernetes/controller-manager.conf'),
		...(configuration.release.version.minor < 36 ? [mount('flexvolume-dir', plugins, false)] : []),
	]);
}

export function schedulerVolumes(configuration: Configuration): Volume[] {
	return withExtraVolumes(configuration, 'scheduler', [mount('kubeconfig', '/etc/kubernetes/scheduler.conf')]);
}

function certificateVolumes({ certificatesDir, release }: Configuration): Volume[] {
	const pki = release.version.minor >= 31 ? ['/etc/pki/ca-trust', '/etc/pki/tls/certs'] : ['/etc/pki'];
	const optional = [...pki, '/etc/ca-certificates', '/usr/share/ca-certificates', '/usr/local/share/ca-certificates'];
	return [
		mount('k8s-certs', certificatesDir),
		mount('ca-certs', '/etc/ssl/certs'),
		...optional.map((path): Volume => ({ ...mount(path.slice(1).replaceAll('/', '-'), path), isOptional: true })),
	];
}

/** kubeadm compares the starts of paths as texts, so it takes `/etc/kubernetes/pki-etcd` for mounted. */
function externalEtcdVolumes(external: Site | undefined, mounted: readonly Volume[]): Volume[] {
	const folders = ['caFile', 'certFile', 'keyFile']
		.flatMap(field => readField(external, field) ?? [])
		.map(file => ({ ...file, text: file.isUnknown ? `<folder of ${file.text}>` : cleanPath(`${file.text}/..`) }))
		.filter(({ text }) => text !== '.' && !mounted.some(({ mountPath }) => text.startsWith(mountPath.text)))
		.sort((a, b) => compareTexts(a.text, b.text));
	return folders
		.filter(({ text }, index) => !folders.slice(0, index).some(outer => text.startsWith(outer.text)))
		.map((folder, index) => mount(`etcd-certs-${index}`, folder));
}

/** An item replaces an earlier volume of the same name, also one of kubeadm. */
function withExtraVolumes({ cluster }: Configuration, section: string, own: readonly Volume[]): Volume[] {
	const extra = (cluster ? sitesAt(cluster, [section, 'extraVolumes', '*']) : []).map(site => {
		const field = (name: string) => readField(site, name) ?? { text: '', sites: [site] };
		const isReadOnly = booleanOf(fieldAt(site, 'readOnly')) === true;
		return { name: field('name').text, hostPath: field('hostPath'), mountPath: field('mountPath'), isReadOnly, site };
	});
	const byName = new Map([...own, ...extra].map(volume => [volume.name, volume]));
	return [...byName.values()].sort((a, b) => compareTexts(a.name, b.name));
}

/** Whether a path of the container is on one of the volumes. A placeholder can be any folder. */
export function isOnVolume(path: string, volumes: readonly Volume[]): boolean {
	return volumes.some(({ mountPath: { text, isUnknown } }) => {
		const folder = cleanPath(text).replace(/\/$/, '');
		return isUnknown ?? `${cleanPath(path)}/`.startsWith(`${folder}/`);
	});
}
