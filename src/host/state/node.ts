import { containerdSettingsOf } from '../../config/parse/kinds/containerd.ts';
import type { EtcdFolder, HostComponent, HostFile, HostState } from '../../model/host.ts';
import { setupOf, yamlObjectOf } from '../etcd-setup.ts';
import type { HostFacts } from '../host-facts.ts';
import { manifestFolder as usualFolder } from '../look-scripts.ts';
import { absolutePath, folderOf } from '../paths.ts';
import { filesIn, podOf } from '../static-pods.ts';
import { serviceOf } from '../systemd-unit.ts';
import { defined, fieldsOf, foundAt, healthAt, linesOf, modifiedAt, numberOf } from './answers.ts';
import { etcdServiceOf, isInUse, isStrayEtcd, serviceNamed, staticPodsOf } from './components.ts';
import { disksOf } from './machine.ts';
import { runtimeAt } from './runtime.ts';
import { goBoolean, goNumber } from '../../base/formats/go-values.ts';
import { flagValues } from '../../config/parse/command-line.ts';

type NodeSetup = Pick<
	HostState,
	'nodeName' | 'distribution' | 'components' | 'runtime' | 'manifestFolder' | 'files' | 'etcdData' | 'disks'
>;

const runtimeSockets: Readonly<Record<string, string>> = {
	containerd: '/run/containerd/containerd.sock',
	crio: '/run/crio/crio.sock',
	'cri-dockerd': '/run/cri-dockerd.sock',
};

/** Beside the settings of etcd, its file can have the logins of other programs. */
const otherVariable = /^[# \t]*(?:export[ \t]+)?(?!ETCD_|DAEMON_ARGS)\w+=.*/gm;

/** The components of a host, and their configuration. */
export function nodeOf(facts: HostFacts, hostname: string, namedUnit: string | undefined): NodeSetup {
	const files = new Map<string, HostFile>();
	const keep = (path: string, use: HostFile['use'], text: string | undefined): string | undefined => {
		if (text !== undefined) {
			files.set(path, { path, use, text, modifiedAt: modifiedAt(facts, path) ?? 0 });
		}
		return text;
	};
	const read = (path: string, use: HostFile['use']): string | undefined => keep(path, use, facts.ask('config', path));
	const k3sUnits = linesOf(facts.get('units')).flatMap(unit => /^(k3s.*)\.service$/.exec(unit)?.[1] ?? []);
	const ranchers = [
		serviceNamed(facts, 'k3s', ['k3s', 'k3s-agent', ...k3sUnits], ['k3s-server', 'k3s-agent']),
		serviceNamed(facts, 'rke2', ['rke2-server', 'rke2-agent']),
	].filter(each => each !== undefined);
	const etcd = etcdServiceOf(facts, namedUnit);
	const installed = serviceNamed(facts, 'kubelet', ['kubelet']);
	// Its package enables the unit, which then fails until the host joins a cluster.
	const isSetUp =
		installed !== undefined &&
		[installed.flags['config'], installed.flags['kubeconfig']].some(
			path => path !== undefined && foundAt(facts, path) !== 'nothing',
		);
	const kubelet = isSetUp || installed?.process || !isInUse(etcd?.unit) ? installed : undefined;
	// The unit of a former installation can remain.
	const rancher =
		ranchers.find(({ process }) => process) ??
		(kubelet?.unit && kubelet.process ? undefined : ranchers.find(({ unit }) => isInUse(unit))) ??
		(kubelet?.unit && (isSetUp || kubelet.process) ? undefined : ranchers[0]);
	const runtimes = Object.keys(runtimeSockets).map(name =>
		serviceNamed(facts, name, name === 'cri-dockerd' ? ['cri-docker', name] : [name]),
	);
	const components: HostComponent[] = [];
	const folders = ['/', '/var/log', '/run'];
	let setup: Partial<NodeSetup> = {};
	let dataDir: string | undefined;
	if (rancher) {
		const name = rancher.component;
		const configFile = rancher.flags['config'] ?? `/etc/rancher/${name}/config.yaml`;
		const configs = [
			read(configFile, 'distribution-config'),
			...filesIn(facts, `${configFile}.d`)
				.filter(({ subject }) => /\.ya?ml$/i.test(subject))
				.map(({ subject, text }) => keep(subject, 'distribution-config', text)),
		].map(yamlObjectOf);
		const field = (key: string): unknown => configs.map(each => each?.[key]).findLast(each => each !== undefined);
		const unit = rancher.unit?.name ?? '';
		const { variables = {}, args = [] } = serviceOf(facts, unit, facts.get('service', unit) ?? '') ?? {};
		const setting = (key: string): string | undefined =>
			rancher.flags[key] ??
			stringOf(field(key)) ??
			stringOf(variables[`${name}_${key}`.toUpperCase().replaceAll('-', '_')]);
		const isOn = (key: string): boolean => {
			// There is no table of these flags, so a bare one would take the next word as its value.
			const inUnit = flagValues(
				name,
				args.map(word => (word === `--${key}` ? `${word}=true` : word)),
			);
			return goBoolean(inUnit[key] ?? rancher.flags[key] ?? String(field(key) ?? setting(key))) === true;
		};
		const root = setting('data-dir') ?? `/var/lib/rancher/${name}`;
		const nodeName = setting('node-name') ?? hostname.toLowerCase();
		const builtIn = isOn('docker') ? 'cri-dockerd' : 'containerd';
		const socket = socketOf(setting('container-runtime-endpoint') ?? `/run/k3s/${builtIn}/${builtIn}.sock`);
		components.push({ ...rancher, flags: { 'data-dir': root, ...rancher.flags } });
		setup = isOn('disable-agent') ? {} : { nodeName, runtime: runtimeAt(facts, socket, undefined) };
		if (name === 'rke2') {
			const manifestFolder = `${root}/agent/pod-manifests`;
			const manifests = filesIn(facts, manifestFolder);
			manifests.forEach(({ subject, text }) => keep(subject, 'manifest', text));
			components.push(...staticPodsOf(facts, manifests, nodeName, false));
			setup = { ...setup, manifestFolder };
		}
		dataDir = foundAt(facts, `${root}/server/db/etcd/member`) === 'folder' ? `${root}/server/db/etcd` : undefined;
		folders.push(root, '/var/lib/kubelet');
	} else if (kubelet) {
		const flags = { ...kubelet.flags, ...kubelet.process?.flags };
		const configFile = flags['config'] ?? '/var/lib/kubelet/config.yaml';
		const dropIns = flags['config-dir']
			? filesIn(facts, absolutePath(flags['config-dir'])).filter(({ subject }) => subject.endsWith('.conf'))
			: [];
		const configs = [
			read(configFile, 'kubelet-config'),
			...dropIns.map(({ subject, text }) => keep(subject, 'kubelet-config', text)),
		].map(yamlObjectOf);
		const field = (key: string): unknown => configs.map(each => each?.[key]).findLast(each => each !== undefined);
		const extra = ['/var/lib/kubelet/kubeadm-flags.env', '/etc/default/kubelet', '/etc/sysconfig/kubelet']
			.map(path => read(path, 'kubelet-flags'))
			.join('\n');
		const inFiles = flagValues('kubelet', extra.replace(/#.*|^[ \t]*(?:export[ \t]+)?\w+=|["']/gm, ' ').split(/\s+/));
		const flag = (name: string): string | undefined => flags[name] ?? inFiles[name];
		const nodeName = (flag('hostname-override') ?? hostname).toLowerCase();
		const given = flag('pod-manifest-path') ?? stringOf(field('staticPodPath'));
		const manifestFolder = given === undefined ? undefined : absolutePath(given, folderOf(configFile));
		const live = manifestFolder === undefined ? [] : filesIn(facts, manifestFolder);
		const usual = filesIn(facts, usualFolder);
		const manifests = live.length > 0 ? live : usual;
		manifests.forEach(({ subject, text }) => keep(subject, 'manifest', text));
		const endpoint = flag('container-runtime-endpoint') ?? stringOf(field('containerRuntimeEndpoint'));
		// The default applies only if the configuration could be read. Docker brings a containerd that the kubelet may not use.
		const likely = configs[0] ? undefined : runtimes.findLast(each => each?.process)?.component;
		const socket = socketOf(endpoint ?? runtimeSockets[likely ?? 'containerd'] ?? '');
		const runtime = runtimes[socket.includes('crio') ? 1 : /docker[^/]*$/.test(socket) ? 2 : 0];
		const toml =
			runtime?.component === 'containerd'
				? read(runtime.flags['config'] ?? '/etc/containerd/config.toml', 'runtime-config')
				: undefined;
		const settings = toml === undefined ? undefined : containerdSettingsOf(toml);
		const port = goNumber(flag('healthz-port') ?? String(field('healthzPort'))) ?? 10248;
		const address = stringOf(field('healthzBindAddress')) ?? '127.0.0.1';
		const health =
			port === 0
				? undefined
				: healthAt(facts, `http://${address.includes(':') ? `[${address}]` : address}:${port}/healthz`);
		const pods = staticPodsOf(facts, manifests, nodeName, true).filter(
			pod => pod.component !== 'etcd' || pod.manifests.length > 0 || !isInUse(etcd?.unit),
		);
		components.push(...(runtime ? [runtime] : []), { ...kubelet, ...defined({ health }) }, ...pods);
		const pod = pods.find(({ component }) => component === 'etcd');
		const manifest = files.get(pod?.manifests[0] ?? '');
		if (pod) {
			const running = setupOf(facts, {
				args: [],
				variables: { ETCD_DATA_DIR: pod.process?.flags['data-dir'] ?? '/var/lib/etcd' },
			});
			const started = manifest && podOf(facts, manifest.path, manifest.text, usualFolder);
			dataDir = (started ?? running).dataDir;
			if (started?.configFile) {
				read(started.configFile, 'etcd-config');
			}
		}
		setup = defined({ nodeName, manifestFolder, runtime: runtimeAt(facts, socket, settings?.sandboxImage?.value) });
		const runtimeRoot = { crio: '/var/lib/containers', 'cri-dockerd': '/var/lib/docker' }[runtime?.component ?? ''];
		folders.push(
			'/etc/kubernetes',
			flag('root-dir') ?? '/var/lib/kubelet',
			settings?.root?.value ?? runtimeRoot ?? '/var/lib/containerd',
		);
	}
	// Beside an etcd of the node, a unit is that of a package, which at most takes the ports.
	const hasOwnEtcd = dataDir !== undefined || components.some(({ component }) => component === 'etcd');
	const isNeeded = etcd !== undefined && isInUse(etcd.unit) && !isStrayEtcd(facts, etcd, components);
	const etcdUnit = !hasOwnEtcd && (isNeeded || components.length === 0) ? etcd : undefined;
	if (etcdUnit) {
		components.push(etcdUnit);
		dataDir = etcdUnit.flags['data-dir'] ?? etcdUnit.process?.flags['data-dir'];
		const unit = etcdUnit.unit?.name ?? '';
		const service = serviceOf(facts, unit, facts.get('service', unit) ?? '');
		for (const path of service?.environmentFiles ?? []) {
			keep(path, 'etcd-config', facts.get('environment', path)?.replace(otherVariable, ''));
		}
		const configFile = service && setupOf(facts, service).configFile;
		if (configFile) {
			read(configFile, 'etcd-config');
		}
	}
	for (const { unit } of components) {
		// `systemctl cat` puts the path before each file, and an empty line between them.
		for (const part of unit ? (facts.get('service', unit.name) ?? '').split(/^(?=# \/\S+$)/m) : []) {
			const path = /^# (\/\S+)\n/.exec(part)?.[1];
			if (path !== undefined) {
				read(path, 'unit');
			}
		}
	}
	const distribution = rancher
		? rancher.component === 'k3s'
			? 'k3s'
			: 'rke2'
		: kubelet
			? 'kubeadm'
			: etcdUnit
				? 'etcd'
				: 'none';
	const data = dataDir?.startsWith('/') ? dataDir : undefined;
	return {
		...setup,
		...defined({ etcdData: data === undefined ? undefined : etcdFolderAt(facts, data) }),
		distribution,
		components,
		files: [...files.values()],
		disks: disksOf(facts, data === undefined ? folders : [...folders, data]),
	};
}

function etcdFolderAt(facts: HostFacts, path: string): EtcdFolder | undefined {
	const answer = facts.ask('data', path);
	const { exists, bytes, wal, created } = fieldsOf(answer);
	const createdAt = (numberOf(created) ?? 0) * 1000 || undefined;
	return answer === undefined || facts.get('denied', path) !== undefined
		? undefined
		: defined({
				path,
				exists: exists !== undefined,
				databaseBytes: numberOf(bytes),
				walFiles: numberOf(wal) ?? 0,
				createdAt,
			});
}

function socketOf(endpoint: string): string {
	return endpoint.replace(/^unix:\/\//, '');
}

function stringOf(value: unknown): string | undefined {
	return typeof value === 'string' && value !== '' ? value : undefined;
}
