import type { FileSystem, HostState } from '../../model/host.ts';

/** Two readings of one file system differ by what was written between them. Quorum default. */
const toleratedShare = 0.001;

/** A bind mount shows only a part of its file system, so what fills that can be outside of it. */
export function findWidestMount(disk: FileSystem, { disks }: HostState): string {
	const isSame = ({ totalBytes, availableBytes, inodes }: FileSystem): boolean =>
		totalBytes === disk.totalBytes &&
		inodes?.total === disk.inodes?.total &&
		Math.abs(availableBytes - disk.availableBytes) <= totalBytes * toleratedShare &&
		Math.abs((inodes?.available ?? 0) - (disk.inodes?.available ?? 0)) <= (inodes?.total ?? 0) * toleratedShare;
	const root = disks.find(other => other.mountPoint === '/' && isSame(other));
	return (root ?? disk).mountPoint;
}
