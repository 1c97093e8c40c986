import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { machinesOf, type Machine } from '../../host/analysis/machine.ts';
import { byHand } from '../../host/analysis/steps.ts';
import { findWidestMount } from '../../host/analysis/widest-mount.ts';
import type { Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { FileSystem, HostReply } from '../../model/host.ts';

export interface FullDisks {
	readonly hosts: readonly string[];
	readonly because: string;
	readonly evidence: readonly string[];
	readonly steps: readonly Step[];
}

/** The file systems behind the DiskPressure of these nodes; undefined unless the hosts of all were read. */
export function findFullDisks(hosts: readonly HostReply[], nodes: readonly string[]): FullDisks | undefined {
	const found = machinesOf(hosts)
		.filter(({ state }) => nodes.includes(state.nodeName ?? ''))
		.flatMap(machine => {
			const watched = machine.state.disks.filter(({ folders }) => folders.some(each => isWatched(each, machine)));
			const [disk] = watched.toSorted(byFreeShare);
			return disk ? [{ machine, disk: { ...disk, mountPoint: findWidestMount(disk, machine.state) } }] : [];
		});
	if (found.length < nodes.length) {
		return undefined;
	}
	const clauses = found.map(({ machine, disk }) => describeDisk(machine, disk));
	return {
		hosts: found.map(({ machine }) => machine.name),
		because: t('the kubelet reports DiskPressure: {0}', namesOf(clauses)),
		evidence: found.flatMap(({ machine, disk }) => {
			const folders = disk.folders.filter(folder => folder !== disk.mountPoint);
			return folders.length > 0 ? [t('{0} on {1} contains {2}.', disk.mountPoint, machine.name, namesOf(folders))] : [];
		}),
		steps: found.map(({ machine, disk }) => {
			const text = t(
				'Free space on {0}, for example old logs and unused images, or enlarge it. Do not delete files in the data directory of etcd. If it has enough space, check evictionHard of the kubelet. The node accepts pods again 5 minutes later.',
				disk.mountPoint,
			);
			return byHand(machine, text, [
				'du',
				'-x',
				lacksInodes(disk) ? '--inodes' : '-h',
				'--max-depth=2',
				disk.mountPoint,
			]);
		}),
	};
}

/** The same from the kubelets, which do not say where their file systems are mounted. */
export function describeKubeletDisks(kubelets: Facts['kubeletAccess'], nodes: readonly string[]): string | undefined {
	const clauses = nodes.flatMap(name => {
		const [disk] = (kubelets.find(({ node }) => node === name)?.disks ?? []).toSorted(byFreeShare);
		return disk ? [describeDisk({ name }, { ...disk, mountPoint: disk.name })] : [];
	});
	return clauses.length === nodes.length ? t('the kubelet reports DiskPressure: {0}', namesOf(clauses)) : undefined;
}

type Sizes = Pick<FileSystem, 'availableBytes' | 'totalBytes' | 'inodes'>;

function byFreeShare(a: Sizes, b: Sizes): number {
	return Math.min(...listFreeShares(a)) - Math.min(...listFreeShares(b));
}

/** The kubelet watches its own folder and that of the images. A host also lists these others. */
function isWatched(folder: string, { state }: Machine): boolean {
	return !['/', '/var/log', '/run', '/etc/kubernetes', state.etcdData?.path].includes(folder);
}

function listFreeShares({ availableBytes, totalBytes, inodes }: Sizes): [bytes: number, inodes: number] {
	return [availableBytes / totalBytes, inodes ? inodes.available / inodes.total : 1];
}

function lacksInodes(disk: Sizes): boolean {
	const [bytes, inodes] = listFreeShares(disk);
	return inodes < bytes;
}

function describeDisk({ name }: Pick<Machine, 'name'>, disk: Sizes & Pick<FileSystem, 'mountPoint'>): string {
	const { mountPoint, availableBytes, totalBytes, inodes } = disk;
	return inodes && lacksInodes(disk)
		? t('the file system {0} on {1} has {2} of {3} inodes free', mountPoint, name, inodes.available, inodes.total)
		: t(
				'the file system {0} on {1} has {2} of {3} free',
				mountPoint,
				name,
				formatBytes(availableBytes),
				formatBytes(totalBytes),
			);
}
