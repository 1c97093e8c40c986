import { join } from 'node:path';
import { stateFolder } from '../../../base/node/state-folder.ts';
import { ExpectedError } from '../../../base/errors.ts';
import type { Connection } from '../../../etcd/connection/connection.ts';
import { t } from '../../../base/localize.ts';
import type { SeenCluster } from '../../../model/cluster-identity.ts';
import { isSavedAt, ownSnapshots } from '../../../storage/analysis/own-snapshots.ts';
import { isUnchanged } from '../../../storage/node/snapshot-catalogue.ts';
import { identityOfState, liveMembers } from '../../cluster-state.ts';
import { findSnapshotWarning, snapshotPlan } from '../../maintenance/snapshot.ts';
import { readClusterState } from '../cluster-state.ts';
import type { Secrets } from '../../../connect/connect.ts';
import { executePlan } from '../execute-plan.ts';
import type { PlanHost } from '../plan-host.ts';
import { snapshotFolder, newSnapshotPath } from '../maintenance.ts';
import { allSnapshots } from '../plans.ts';

export interface ScheduledSave {
	readonly connection: Connection;
	readonly secrets: Secrets;
	readonly timeoutMs: number;
	/** Number of snapshots to keep; manually saved ones are in another folder and are never deleted. */
	readonly keep: number;
	readonly signal: AbortSignal;
	log(line: string): void;
}

/** Saves one snapshot through the plan runner. The user's schedule in the settings is the approval. */
export async function saveScheduled({
	connection,
	secrets,
	timeoutMs,
	keep,
	signal,
	log,
}: ScheduledSave): Promise<void> {
	demandEntry(connection, secrets);
	const state = await readClusterState(connection, secrets, timeoutMs, signal, { comparesData: true, tell: log });
	const folder = join(snapshotFolder(state), 'scheduled');
	const plan = snapshotPlan(state, { path: newSnapshotPath(state, folder), retention: { folder, keep } });
	const host: PlanHost = {
		signal,
		show: () => undefined,
		approve: async () => ({ approved: true, typed: connection.name }),
		progress: () => undefined,
		ended: (_number, _all, step, outcome, reported) =>
			log(`${step.title}: ${outcome}${reported === undefined ? '' : `. ${reported}`}`),
		byHand: async () => false,
	};
	const end = await executePlan(plan, { connection, secrets }, host);
	if (end.outcome === 'failed' || end.outcome === 'cancelled') {
		throw new ExpectedError(t('Stopped at step "{0}": {1}', end.stopped.title, end.reported));
	}
	const warning = findSnapshotWarning(state, undefined, true);
	if (warning !== undefined) {
		throw new ExpectedError(warning, { next: 'diagnose' });
	}
}

/** Throws before connecting, because an unattended run cannot prompt for a password. */
function demandEntry(connection: Connection, { password }: Secrets): void {
	if (connection.user !== undefined && password === undefined) {
		throw new ExpectedError(
			t('No password is stored for user {0}. Diagnose {1} once to store it.', connection.user, connection.name),
		);
	}
}

/** Reads who the cluster behind a connection is. Undefined if no member responds. */
export async function identifyScheduled({
	connection,
	secrets,
	timeoutMs,
	signal,
	log,
}: Omit<ScheduledSave, 'keep'>): Promise<SeenCluster | undefined> {
	demandEntry(connection, secrets);
	try {
		const state = await readClusterState(connection, secrets, timeoutMs, signal);
		const endpoints = liveMembers(state).map(({ endpoint }) => endpoint);
		return { ...identityOfState(state), at: state.takenAt, endpoints };
	} catch (error) {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		log(error.message);
		return undefined;
	}
}

/**
 * Time of the newest valid snapshot of a cluster, or of the endpoints of one that does not respond. A snapshot that can be
 * of another cluster does not count, and neither does a time in the future, caused by a wrong clock.
 */
export async function newestGoodOf(
	cluster: SeenCluster | Pick<SeenCluster, 'endpoints'>,
	now: number,
	folder = stateFolder(),
): Promise<number | undefined> {
	// An unreadable record must not stop backups. The step that deletes old snapshots reports it.
	const all = await allSnapshots(folder, () => undefined);
	const own = 'clusterId' in cluster ? ownSnapshots(all, cluster) : all;
	return own.find(each => isUnchanged(each) && each.takenAt <= now && isSavedAt(each, cluster.endpoints))?.takenAt;
}
