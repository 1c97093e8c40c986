import { join, resolve } from 'node:path';
import type { MemberDisk } from '../../model/disk-facts.ts';
import { readHead } from '../../base/node/read-file.ts';
import { distributionIn } from '../../procedures/installation-signs.ts';
import { withComparisons } from './compare-content.ts';
import { diskOf } from './disk-of.ts';
import { storedHash } from './stored-database.ts';
import { Target } from './target.ts';

export interface ReadOptions {
	readonly walDir?: string;
	readonly onRead?: (bytes: number) => void;
}

/** The facts without checks. */
export async function readDisks(
	paths: readonly string[],
	signal: AbortSignal,
	{ walDir, onRead }: ReadOptions = {},
): Promise<MemberDisk[]> {
	const disks: MemberDisk[] = [];
	for (const path of paths) {
		const disk = await withTarget(path, walDir, onRead, target => diskOf(target, signal));
		const distribution = findDistribution(path);
		disks.push({ ...disk, ...(distribution && { distribution }) });
	}
	return compareDatabases(disks, signal, onRead);
}

/** Adds the facts that show whether the databases have the same content. */
export async function compareDatabases(
	disks: readonly MemberDisk[],
	signal: AbortSignal,
	onRead?: ReadOptions['onRead'],
): Promise<MemberDisk[]> {
	return withComparisons(await withHashes(disks, signal, onRead), signal, onRead);
}

/** From each folder that users name to the one with `member`. */
const dataFolders = ['..', '.', 'etcd', 'db/etcd', 'server/db/etcd'];

/** A copy of the data of K3s or RKE2 has a file that names its original paths. */
function findDistribution(path: string): MemberDisk['distribution'] {
	const configs = dataFolders.map(folder => new TextDecoder().decode(readHead(join(path, folder, 'config'))));
	const lines = configs.filter(text => text.includes('data-dir:')).flatMap(text => text.split('\n'));
	return distributionIn([resolve(path), ...lines]);
}

/** Adds hashes at the newest revision that all databases have. */
async function withHashes(
	disks: readonly MemberDisk[],
	signal: AbortSignal,
	onRead: ReadOptions['onRead'],
): Promise<MemberDisk[]> {
	const databases = disks.map(({ database }) => database).filter(database => database !== undefined);
	const revision = Math.min(...databases.map(database => database.revision));
	const isCompacted = databases.some(({ compactRevision }) => compactRevision > revision);
	if (databases.length < 2 || isCompacted) {
		return [...disks];
	}
	const hashed: MemberDisk[] = [];
	for (const disk of disks) {
		const { document, database } = disk;
		hashed.push(
			database
				? { ...disk, database: { ...database, hash: await hashDatabase(document, revision, signal, onRead) } }
				: disk,
		);
	}
	return hashed;
}

/** HashKV at a revision. */
export function hashDatabase(path: string, revision: number, signal: AbortSignal, onRead?: ReadOptions['onRead']) {
	return withTarget(path, undefined, onRead, target => storedHash(target, revision, signal));
}

async function withTarget<T>(
	path: string,
	walDir: string | undefined,
	onRead: ReadOptions['onRead'],
	work: (target: Target) => Promise<T>,
): Promise<T> {
	const target = new Target(path, walDir, onRead);
	try {
		return await work(target);
	} finally {
		target.close();
	}
}
