import { goNumber } from '../../base/formats/go-values.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { setupOf } from '../etcd-setup.ts';
import type { HostFacts } from '../host-facts.ts';
import { filesIn, manifestFolder as usualFolder, podOf } from '../static-pods.ts';
import { defined, foundAt, healthAt } from './answers.ts';
import { isInUse, serviceNamed, staticPodsOf } from './components.ts';
import { readContainerd } from './containerd.ts';
import { readKubeletSettings, type KubeletSettings } from './kubelet.ts';
import { socketOf, type NodePart } from './layout.ts';
import type { NodeFiles } from './node-files.ts';
import { runtimeAt } from './runtime.ts';

const runtimeSockets: Readonly<Record<string, string>> = {
	containerd: '/run/containerd/containerd.sock',
	crio: '/run/crio/crio.sock',
	'cri-dockerd': '/run/cri-dockerd.sock',
};

const runtimeRoots: Readonly<Record<string, string>> = {
	crio: '/var/lib/containers',
	'cri-dockerd': '/var/lib/docker',
};

/** A node whose kubelet is a service of its own. `etcd` is the unit of an etcd beside it. */
export function readKubeadmNode(
	facts: HostFacts,
	files: NodeFiles,
	kubelet: HostComponent,
	etcd: HostComponent | undefined,
	hostname: string,
): NodePart {
	const settings = readKubeletSettings(facts, files, kubelet);
	const { manifestFolder, flag } = settings;
	const nodeName = (flag('hostname-override') ?? hostname).toLowerCase();
	const live = manifestFolder === undefined ? [] : filesIn(facts, manifestFolder);
	const usual = filesIn(facts, usualFolder);
	const manifests = live.length > 0 ? live : usual;
	manifests.forEach(({ subject, text }) => files.keep(subject, 'manifest', text));
	const { service, runtime, root } = readRuntime(facts, files, settings);
	const health = readHealth(facts, settings);
	const pods = staticPodsOf(facts, manifests, nodeName, true).filter(
		pod => pod.component !== 'etcd' || pod.manifests.length > 0 || !isInUse(etcd?.unit),
	);
	const etcdPod = pods.find(({ component }) => component === 'etcd');
	const isOfClusterApi = /file$/.test(foundAt(facts, '/run/cluster-api/bootstrap-success.complete')) || undefined;
	return {
		setup: defined({ nodeName, manifestFolder, runtime, isOfClusterApi }),
		components: [...(service ? [service] : []), { ...kubelet, ...defined({ health }) }, ...pods],
		folders: ['/etc/kubernetes', flag('root-dir') ?? '/var/lib/kubelet', root],
		dataDir: etcdPod && readDataDir(facts, files, etcdPod),
	};
}

interface Runtime {
	readonly service: HostComponent | undefined;
	readonly runtime: HostState['runtime'];
	/** The folder of its images. */
	readonly root: string;
}

function readRuntime(facts: HostFacts, files: NodeFiles, kubelet: KubeletSettings): Runtime {
	const services = Object.keys(runtimeSockets).map(name =>
		serviceNamed(facts, name, name === 'cri-dockerd' ? ['cri-docker', name] : [name]),
	);
	const socket = findSocket(services, kubelet);
	const service = services[socket.includes('crio') ? 1 : /docker[^/]*$/.test(socket) ? 2 : 0];
	const settings =
		service?.component === 'containerd'
			? readContainerd(facts, files, service.flags['config'] ?? '/etc/containerd/config.toml')
			: undefined;
	return {
		service,
		runtime: runtimeAt(facts, socket, settings?.sandboxImage),
		root: settings?.root ?? runtimeRoots[service?.component ?? ''] ?? '/var/lib/containerd',
	};
}

function findSocket(services: readonly (HostComponent | undefined)[], { config, flag }: KubeletSettings): string {
	const endpoint = flag('container-runtime-endpoint') ?? config.text('containerRuntimeEndpoint');
	// The default applies only if the configuration could be read. Docker brings a containerd that the kubelet may not use.
	const likely = config.isRead ? undefined : services.findLast(each => each?.process)?.component;
	return socketOf(endpoint ?? runtimeSockets[likely ?? 'containerd'] ?? '');
}

function readHealth(facts: HostFacts, { config, flag }: KubeletSettings): HostComponent['health'] {
	const port = goNumber(flag('healthz-port') ?? String(config.field('healthzPort'))) ?? 10248;
	const address = config.text('healthzBindAddress') ?? '127.0.0.1';
	const host = address.includes(':') ? `[${address}]` : address;
	return port === 0 ? undefined : healthAt(facts, `http://${host}:${port}/healthz`);
}

function readDataDir(facts: HostFacts, files: NodeFiles, pod: HostComponent): string | undefined {
	const manifest = files.get(pod.manifests[0] ?? '');
	const variables = { ETCD_DATA_DIR: pod.process?.flags['data-dir'] ?? '/var/lib/etcd' };
	const running = setupOf(facts, { args: [], variables });
	const started = manifest && podOf(facts, manifest.path, manifest.text, usualFolder);
	if (started?.configFile) {
		files.read(started.configFile, 'etcd-config');
	}
	return (started ?? running).dataDir;
}
