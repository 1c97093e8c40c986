import { absolutePath } from '../../base/host-paths.ts';
import type { EtcdFolder, HostComponent, HostState } from '../../model/host.ts';
import { isNodeSnapshotName, type NodeSnapshot } from '../../model/shapes/node-snapshots.ts';
import { findMissingMount } from '../data-directory.ts';
import { setupOf } from '../etcd-setup.ts';
import type { HostFacts } from '../host-facts.ts';
import { serviceOf } from '../systemd-unit.ts';
import { defined, fieldsOf, numberOf } from './answers.ts';
import { isInUse, isStrayEtcd } from './components.ts';
import { readKubeadmNode } from './kubeadm-node.ts';
import { detectLayout, distributionOf, type Layout, type NodePart } from './layout.ts';
import { disksOf } from './machine.ts';
import { NodeFiles } from './node-files.ts';
import { readRancherNode } from './rancher-node.ts';

export type NodeSetup = Pick<
	HostState,
	| 'nodeName'
	| 'distribution'
	| 'components'
	| 'runtime'
	| 'manifestFolder'
	| 'files'
	| 'etcdData'
	| 'datastore'
	| 'sqlite'
	| 'rancher'
	| 'isOfClusterApi'
	| 'disks'
>;

/** Beside the settings of etcd, its file can have the logins of other programs. */
const otherVariable = /^[# \t]*(?:export[ \t]+)?(?!ETCD_|DAEMON_ARGS)\w+=.*/gm;

/** The components of a host, and their configuration. */
export function readNode(facts: HostFacts, hostname: string, namedUnit: string | undefined): NodeSetup {
	const files = new NodeFiles(facts);
	const layout = detectLayout(facts, namedUnit);
	const node = readKubernetesPart(facts, files, layout, hostname);
	const etcdUnit = findEtcdUnit(facts, layout, node);
	const dataDir = etcdUnit ? readEtcdUnit(facts, files, etcdUnit) : node.dataDir;
	const components = [...node.components, ...(etcdUnit ? [etcdUnit] : [])];
	components.forEach(each => readUnitFiles(facts, files, each));
	const data = dataDir?.startsWith('/') ? dataDir : undefined;
	return {
		...node.setup,
		...defined({ etcdData: data === undefined ? undefined : etcdFolderAt(facts, data) }),
		distribution: distributionOf(facts, layout) ?? nameDistribution(layout, etcdUnit),
		components,
		files: files.all,
		disks: disksOf(facts, ['/', '/var/log', '/run', ...node.folders, ...(data === undefined ? [] : [data])]),
	};
}

function readKubernetesPart(facts: HostFacts, files: NodeFiles, layout: Layout, hostname: string): NodePart {
	const { rancher, kubelet, etcd } = layout;
	if (rancher) {
		return readRancherNode(facts, files, rancher, hostname);
	}
	return kubelet
		? readKubeadmNode(facts, files, kubelet, etcd, hostname)
		: { setup: {}, components: [], folders: [], dataDir: undefined };
}

/** Beside an etcd of the node, a unit is that of a package, which at most takes the ports. */
function findEtcdUnit(
	facts: HostFacts,
	{ etcd }: Layout,
	{ components, dataDir }: NodePart,
): HostComponent | undefined {
	const hasOwnEtcd = dataDir !== undefined || components.some(({ component }) => component === 'etcd');
	const isNeeded = etcd !== undefined && isInUse(etcd.unit) && !isStrayEtcd(facts, etcd, components);
	return !hasOwnEtcd && (isNeeded || components.length === 0) ? etcd : undefined;
}

/** Returns its data directory. */
function readEtcdUnit(facts: HostFacts, files: NodeFiles, { unit, flags, process }: HostComponent): string | undefined {
	const name = unit?.name ?? '';
	const service = serviceOf(facts, name, facts.get('service', name) ?? '');
	for (const path of service?.environmentFiles ?? []) {
		files.keep(path, 'etcd-config', facts.get('environment', path)?.replace(otherVariable, ''));
	}
	const configFile = service && setupOf(facts, service).configFile;
	if (configFile) {
		files.read(configFile, 'etcd-config');
	}
	return flags['data-dir'] ?? process?.flags['data-dir'];
}

function readUnitFiles(facts: HostFacts, files: NodeFiles, { unit }: HostComponent): void {
	// `systemctl cat` puts the path before each file, and an empty line between them.
	for (const part of unit ? (facts.get('service', unit.name) ?? '').split(/^(?=# \/\S+$)/m) : []) {
		const path = /^# (\/\S+)\n/.exec(part)?.[1];
		if (path !== undefined) {
			files.read(path, 'unit');
		}
	}
}

function nameDistribution({ kubelet }: Layout, etcdUnit: HostComponent | undefined): HostState['distribution'] {
	if (kubelet) {
		return 'kubeadm';
	}
	return etcdUnit ? 'etcd' : 'none';
}

export function etcdFolderAt(facts: HostFacts, path: string): EtcdFolder | undefined {
	const answer = facts.ask('data', path);
	facts.ask('mounting', 'host');
	const { exists, bytes, wal, created, written, snapshots } = fieldsOf(answer);
	const createdAt = (numberOf(created) ?? 0) * 1000 || undefined;
	return answer === undefined || facts.get('denied', path) !== undefined
		? undefined
		: defined({
				path,
				exists: exists !== undefined,
				databaseBytes: numberOf(bytes),
				walFiles: numberOf(wal) ?? 0,
				createdAt,
				writtenAt: (numberOf(written) ?? 0) * 1000 || undefined,
				missingMount: findMissingMount(facts, [`${path}/member/snap`, facts.get('resolved', path)?.trim() || path]),
				nodeSnapshots: parseNodeSnapshots(path, snapshots),
			});
}

/** From `NAME:BYTES/NAME:BYTES/`. Undefined if there is none. */
function parseNodeSnapshots(folder: string, answer = ''): NodeSnapshot[] | undefined {
	const snapshots = answer.split('/').flatMap(entry => {
		const [name = '', bytes] = entry.split(':');
		const sizeBytes = numberOf(bytes);
		return isNodeSnapshotName(name) && sizeBytes !== undefined ? [{ path: absolutePath(name, folder), sizeBytes }] : [];
	});
	return snapshots.length > 0 ? snapshots : undefined;
}
