import { readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readTextIfExists } from '../../base/node/read-file.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { ignoreMissing, writeOwnFile, writing } from '../../base/node/write-file.ts';
import { demandReadable, parseStored, withVersion } from '../../base/stored-format.ts';
import type { Collected } from '../../engine/collect.ts';
import type { Facts } from '../../model/facts.ts';
import { clusterIdOf, sameUrl } from '../../model/members.ts';
import type { Report } from '../../engine/diagnose.ts';
import { isRunOfCluster, keptRunOf, type KeptRun } from '../../report/kept-run.ts';
import { withHistory } from '../../report/since.ts';

/** Limit for all runs of a cluster. */
const maxBytes = 20_000_000;

/** The stored runs of one cluster, oldest first. */
export interface RunHistory {
	readonly earlier: readonly KeptRun[];
	readonly sizes: Facts['earlierSizes'];
	/** Files that could not be read. They do not affect the diagnosis. */
	readonly notes: readonly string[];
	/** Paths of these files. They do not count toward the limits. */
	readonly unreadable?: ReadonlySet<string>;
	/** Folder for this run; missing if no member responded. */
	readonly folder?: string;
}

export async function readRunHistory(
	{ statuses = [], endpoints = [], etcdAccess }: Partial<Facts>,
	state = stateFolder(),
): Promise<RunHistory> {
	const root = join(state, 'runs');
	const notes: string[] = [];
	const id = clusterIdOf({ statuses });
	// Single members with default flags all have the same cluster ID.
	const own = etcdAccess?.statefulSet && `statefulset-${etcdAccess.statefulSet.uid}`;
	const folder = join(root, (own ?? id).replace(/\W/g, '_'));
	if (id === '') {
		const earlier = await noting(notes, () => (own ? readRuns(folder, []) : lastSeenAt(endpoints, root)));
		return { earlier: earlier ?? [], sizes: [], notes };
	}
	const unreadable = new Set<string>();
	const runs = await noting(notes, () => readRuns(folder, notes, unreadable));
	const earlier = (runs ?? []).filter(run => isRunOfCluster(run, { statuses }));
	const sizes = earlier.flatMap(({ report: { takenAt, members } }) =>
		members.flatMap(({ id: memberId, dbSizeBytes }) =>
			dbSizeBytes === undefined ? [] : [{ takenAt, memberId, dbSizeBytes }],
		),
	);
	return { earlier, sizes, notes, unreadable, folder };
}

/** If no member responds, its cluster is the one that was last seen at the same endpoints. */
async function lastSeenAt(endpoints: Facts['endpoints'], root: string): Promise<readonly KeptRun[]> {
	const folders = (await writing(root, () => readdir(root).catch(ignoreMissing))) ?? [];
	const all = await Promise.all(folders.map(name => readRuns(join(root, name), [])));
	const seenAt = (runs: readonly KeptRun[]) => runs.at(-1)?.report.takenAt ?? 0;
	return (
		all
			.filter(runs =>
				runs.at(-1)?.report.members.some(({ endpoint }) => endpoints.some(({ url }) => sameUrl(url, endpoint))),
			)
			.sort((one, other) => seenAt(other) - seenAt(one))[0] ?? []
	);
}

interface Judged {
	readonly collected: Collected;
	readonly report: Report;
}

/** Compares a run with the earlier ones, and stores it if the user allows that. A run of some checks only is not stored. */
export async function addToHistory<R extends Judged>(
	run: R,
	{ earlier, notes: problems, unreadable = new Set(), folder }: RunHistory,
	{ keepRuns = 0, only }: { readonly keepRuns?: number; readonly only: readonly string[] },
): Promise<R & { readonly earlier: readonly KeptRun[] }> {
	const notes = [...problems];
	if (folder !== undefined && keepRuns > 0 && only.length === 0) {
		const kept = keptRunOf(run.report, run.collected.facts);
		await noting(notes, () => writing(folder, () => store(folder, kept, keepRuns, unreadable)));
	}
	const before = earlier.map(({ report }) => report).filter(({ takenAt }) => takenAt < run.report.takenAt);
	const report = withHistory({ ...run.report, notes: [...run.report.notes, ...notes] }, before);
	return { ...run, report, earlier };
}

async function noting<T>(notes: string[], work: () => Promise<T>): Promise<T | undefined> {
	try {
		return await work();
	} catch (error) {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		notes.push(t('The history of this cluster is incomplete: {0}', error.message));
		return undefined;
	}
}

async function readRuns(folder: string, notes: string[], unreadable?: Set<string>): Promise<KeptRun[]> {
	const runs = await Promise.all(
		(await pathsIn(folder)).map(async path => {
			const run = await noting(notes, () => readRun(path));
			if (run === undefined) {
				unreadable?.add(path);
			}
			return run ?? [];
		}),
	);
	return runs.flat();
}

/** Undefined if another process has deleted the file. */
async function readRun(path: string): Promise<KeptRun | undefined> {
	// Loaded on first use, because most runs on the command line have no history.
	const { runFormat } = await import('../../report/run-format.ts');
	const text = await readTextIfExists(path);
	return text === undefined ? undefined : demandReadable(parseStored(runFormat, text), path);
}

/** The name is unique, because several processes can store a run at the same time. */
async function store(folder: string, run: KeptRun, keep: number, unreadable: ReadonlySet<string>): Promise<void> {
	const { runFormat } = await import('../../report/run-format.ts');
	const time = new Date(run.report.takenAt).toISOString().replaceAll(':', '');
	await writeOwnFile(join(folder, `${time}-${process.pid}.json`), `${JSON.stringify(withVersion(runFormat, run))}\n`);
	let bytes = 0;
	const paths = (await pathsIn(folder)).filter(path => !unreadable.has(path));
	for (const [index, path] of paths.reverse().entries()) {
		bytes += (await stat(path).catch(ignoreMissing))?.size ?? 0;
		if (index >= keep || (bytes > maxBytes && index > 0)) {
			// Throws if another version has stored the file in the meantime.
			await readRun(path);
			await rm(path, { force: true });
		}
	}
}

/** Oldest first, because a name starts with the time. */
async function pathsIn(folder: string): Promise<string[]> {
	const names = await writing(folder, () => readdir(folder).catch(ignoreMissing));
	return (names ?? [])
		.filter(name => /^\d.*\.json$/.test(name))
		.sort()
		.map(name => join(folder, name));
}
