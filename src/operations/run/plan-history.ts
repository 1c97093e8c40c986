import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { ExpectedError } from '../../base/errors.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { ignoreMissing } from '../../base/node/write-file.ts';
import { isOfCluster, type SeenCluster } from '../../model/cluster-identity.ts';
import type { PlanRun } from '../../model/course.ts';
import { canUndo } from '../changes/undo-plan.ts';
import type { Journal } from '../journal.ts';
import { changesCluster, isForApiServer, type Plan } from '../plan.ts';
import { findJournal, journalIds } from './journals.ts';
import { isLockHeld } from './plan-lock.ts';

/** Of all clusters together. Each poll asks for their sizes. */
const maxJournals = 30;
const maxAgeMs = 24 * 3_600_000;

/** By path. A journal is parsed again only if its size has changed. */
let parsed = new Map<string, { readonly size: number; readonly journal: Journal | undefined }>();

/** The plans of the last day that ran on a cluster from this machine, in an editor or on the command line. */
export async function readPlanRuns(
	cluster: SeenCluster & { readonly name: string },
	folder = stateFolder(),
): Promise<PlanRun[]> {
	const own = (await readNewestJournals(folder)).filter(({ plan }) => isPlanFor(plan, cluster));
	const runs = await Promise.all(own.map(journal => describeRun(journal, folder)));
	return runs.filter(({ state, writtenAt }) => state === 'running' || cluster.at - writtenAt < maxAgeMs);
}

/** The newest of these plans of the last day that has left changes. None while that plan runs. */
export async function findUndoableRun(
	isOwn: (plan: Plan) => boolean,
	now: number,
	folder = stateFolder(),
): Promise<(PlanRun & { readonly id: string }) | undefined> {
	const journal = (await readNewestJournals(folder)).findLast(each => isOwn(each.plan) && canUndo(each));
	const run = journal && { ...(await describeRun(journal, folder)), id: journal.plan.id };
	return run && run.state !== 'running' && now - run.writtenAt < maxAgeMs ? run : undefined;
}

async function readNewestJournals(folder: string): Promise<Journal[]> {
	const ids = (await journalIds(folder)).slice(-maxJournals);
	const read = await Promise.all(ids.map(id => readIfChanged(folder, id)));
	parsed = new Map(read);
	return read.flatMap(([, { journal }]) => journal ?? []);
}

/** A journal that cannot be read is left out here. The list of interrupted plans reports it. */
async function readIfChanged(folder: string, id: string) {
	const path = join(folder, 'plans', `${id}.jsonl`);
	const size = (await stat(path).catch(ignoreMissing))?.size ?? 0;
	const known = parsed.get(path);
	const skipUnreadable = (error: unknown) => (error instanceof ExpectedError ? undefined : Promise.reject(error));
	const entry = known?.size === size ? known : { size, journal: await findJournal(folder, id).catch(skipUnreadable) };
	return [path, entry] as const;
}

/** The name decides only if there is no ID of etcd to compare. */
function isPlanFor(plan: Plan, cluster: SeenCluster & { readonly name: string }): boolean {
	const { id, name, identity } = plan.cluster;
	if (cluster.clusterId === '' || isForApiServer(plan)) {
		return name !== '' && name === cluster.name;
	}
	const isSame = identity ? isOfCluster(identity, plan.createdAt, cluster) : id === cluster.clusterId;
	return isSame || plan.restoredId === cluster.clusterId;
}

async function describeRun({ plan, entries }: Journal, folder: string): Promise<PlanRun> {
	const last = entries.findLast(({ kind }) => kind !== 'undone');
	const isRunning = last?.kind !== 'end' && (await isLockHeld(folder, plan.cluster.id, plan.id));
	return {
		title: plan.title,
		startedAt: entries[0]?.at ?? plan.createdAt,
		writtenAt: last?.at ?? plan.createdAt,
		state: last?.kind === 'end' ? last.outcome : isRunning ? 'running' : 'interrupted',
		changesCluster: changesCluster(plan),
	};
}
