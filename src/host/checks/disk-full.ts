import { formatBytes, MiB } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { Step } from '../../model/action.ts';
import type { FileSystem, HostComponent, HostState } from '../../model/host.ts';
import { nodeSnapshotsInWords } from '../../storage/analysis/node-snapshots.ts';
import { hostCheck, type Fault } from '../analysis/fault.ts';
import { componentIn, type Machine } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import { findWidestMount } from '../analysis/widest-mount.ts';

/** The runtime, the kubelet and etcd stop if they cannot write. Before that, the kubelet evicts pods and deletes images. */
export default hostCheck({
	id: 'host/disk-full',
	title: 'File system is full or read-only',
	remedy: 'Free space or enlarge the file system. Do not delete files in the data directory of etcd.',
	severity: 'error',
	layer: 'host',
	reads: ['disks'],
	params: {
		freePercent: {
			default: 10,
			unit: 'percent',
			description: 'Free space below which a file system is reported',
			source: 'Kubernetes: default eviction threshold nodefs.available',
		},
	},
	*faults(machine, { freePercent }) {
		for (const disk of machine.state.disks) {
			const breaks = writersOf(disk, machine.state);
			const fault = breaks.length > 0 ? unwritable(disk, machine) : undefined;
			if (fault) {
				yield { ...fault, breaks, effect: t('{0} can fail at any time', machine.name) };
			} else if (breaks.length > 0 && isLow(disk, machine.state, freePercent)) {
				yield { message: spaceInWords(disk, machine), severity: 'warning' };
			}
		}
	},
});

/** The kubelet evicts by percent. etcd needs room for a copy of its database, whose suggested limit is 8 GiB. */
function isLow({ folders, availableBytes, totalBytes }: FileSystem, state: HostState, freePercent: number): boolean {
	const isOfEtcd = state.distribution === 'etcd' || folders.every(folder => folder === state.etcdData?.path);
	const isAmple = isOfEtcd && availableBytes > Math.max(16_384 * MiB, 2 * (state.etcdData?.databaseBytes ?? 0));
	return !isAmple && availableBytes * 100 < totalBytes * freePercent;
}

/** Some systems have a read-only root on purpose. */
function writersOf({ folders }: FileSystem, state: HostState): readonly HostComponent[] {
	const written = folders.filter(folder => folder !== '/' && !folder.startsWith('/etc'));
	if (written.every(folder => folder === state.etcdData?.path)) {
		const etcd = componentIn(state, 'etcd') ?? componentIn(state, 'k3s', 'rke2');
		return etcd && written.length > 0 ? [etcd] : [];
	}
	return state.components;
}

function spaceInWords({ mountPoint, availableBytes, totalBytes }: FileSystem, { name }: Machine): string {
	return t('{0} on {1} has {2} of {3} free.', mountPoint, name, formatBytes(availableBytes), formatBytes(totalBytes));
}

/** They are the only files in the data directory that etcd does not need. */
function moveSnapshots({ folders }: FileSystem, machine: Machine): Step[] {
	const { path = '', nodeSnapshots } = machine.state.etcdData ?? {};
	if (!nodeSnapshots || !folders.includes(path)) {
		return [];
	}
	const text = t(
		'{0} Move these files to another machine. etcd does not use them.',
		nodeSnapshotsInWords(machine.name, nodeSnapshots),
	);
	return [byHand(machine, text)];
}

function unwritable(disk: FileSystem, machine: Machine): Fault | undefined {
	const { mountPoint, availableBytes, totalBytes, inodes } = disk;
	if (disk.isReadOnly) {
		const text = t(
			'Find out why it is read-only. After a disk error, repair the file system first. Then mount it for writing.',
		);
		return {
			message: t('{0} on {1} is mounted read-only.', mountPoint, machine.name),
			because: t('the file system {0} is read-only', mountPoint),
			steps: [byHand(machine, text, ['dmesg', '--level=err,crit'])],
		};
	}
	const advice = t(
		'Free space on {0}, or enlarge it. Old logs and backups are safe to move. Do not delete files in the data directory of etcd.',
		mountPoint,
	);
	const widest = findWidestMount(disk, machine.state);
	// etcd reserves 64 MB for each WAL file.
	if (availableBytes < Math.min(64 * MiB, totalBytes / 20)) {
		return {
			message: spaceInWords(disk, machine),
			because: t('the file system {0} is full', mountPoint),
			steps: [...moveSnapshots(disk, machine), byHand(machine, advice, ['du', '-xh', '--max-depth=2', widest])],
		};
	}
	if (inodes && inodes.available < Math.min(100, inodes.total / 10)) {
		return {
			message: t('{0} on {1} has {2} of {3} inodes free.', mountPoint, machine.name, inodes.available, inodes.total),
			because: t('the file system {0} has no free inodes', mountPoint),
			steps: [byHand(machine, advice, ['du', '-x', '--inodes', '--max-depth=2', widest])],
		};
	}
	return undefined;
}
