import { join } from 'node:path';
import { ExpectedError } from '../../../base/errors.ts';
import { forFrontEnd } from '../../../base/front-end.ts';
import { t } from '../../../base/localize.ts';
import { stateFolder } from '../../../base/node/state-folder.ts';
import { restore } from '../../../procedures/restore.ts';
import { openEtcdPath } from '../../../storage/node/open-packed.ts';
import type { Plan, Step } from '../../plan.ts';
import { isAssessed } from '../../recovery/assessment.ts';
import { restoreWay } from '../../recovery/decide.ts';
import { OptionsRequired, waysToDeclareLost } from '../../recovery/choices/options-required.ts';
import { sqlitePlan } from '../../recovery/rancher-plan.ts';
import { findOnlyServer, serversOf } from '../../recovery/rancher-server.ts';
import { savePresentSteps } from '../../recovery/save-present.ts';
import { signsOfEmptyStart } from '../../recovery/started-empty.ts';
import { whyWithoutEtcd, whyWithoutPlan } from '../../recovery/without-plan.ts';
import { wrongHostsOf } from '../../recovery/wrong-hosts.ts';
import { snapshotFolder } from '../maintenance.ts';
import { compareWithPresent, unknownEffect } from './changes-since.ts';
import { bestOf, demandRecovery, restorePlanOf, type ResumeCommand, type Survey } from './recover.ts';
import { verifiedFile } from './restorable-file.ts';

/** The plan that replaces the data of a cluster with a snapshot on purpose, whether it has quorum or not. */
export async function deliberateRestoreOf(
	seen: Survey,
	{
		snapshot,
		name = '',
		resume,
	}: { readonly snapshot: string; readonly name?: string; readonly resume?: ResumeCommand },
	signal: AbortSignal,
	folder = stateFolder(),
): Promise<Plan> {
	const { assessments, decision } = seen;
	const refusal = whyWithoutPlan(assessments, installation => restore(installation, snapshot));
	if (refusal !== undefined) {
		throw new ExpectedError(refusal);
	}
	const ofSqlite = await sqliteRestoreOf(seen, snapshot, name, signal);
	if (ofSqlite) {
		return ofSqlite;
	}
	if (decision.withheld !== undefined) {
		throw new OptionsRequired(decision.withheld, waysToDeclareLost(decision));
	}
	demandOneCluster(seen, resume);
	const path = join(snapshotFolder({ name, id: decision.comparison.clusterId ?? '' }, folder), `before-${seen.id}.db`);
	const save = saveSteps(seen, name, path);
	const keepsMore = decision.ways.some(({ kind }) => kind === 'start' || kind === 'force-new-cluster');
	const reasons = [
		...signsOfEmptyStart(assessments, seen.foreignSnapshots),
		...(keepsMore
			? [
					forFrontEnd({
						commandLine: t(
							'The hosts still have usable data. "quorum recover run --hosts hosts.json" gets quorum back without a snapshot.',
						),
						editor: t(
							'The hosts still have usable data. "Recover from Quorum Loss…" gets quorum back without a snapshot.',
						),
					}),
				]
			: []),
	];
	const way = { ...restoreWay(assessments, decision), reasons };
	return restorePlanOf(seen, way, name, snapshot, { deliberate: save }, signal);
}

/** Undefined unless the only server has no etcd data, and the file is a `state.db`. Throws if only the server has SQLite. */
async function sqliteRestoreOf(
	{ assessments, id, takenAt }: Survey,
	path: string,
	name: string,
	signal: AbortSignal,
): Promise<Plan | undefined> {
	const server = findOnlyServer(assessments);
	if (!server || server.state.datastore === 'etcd') {
		return undefined;
	}
	using opened = await openEtcdPath(path, signal);
	const file = await verifiedFile(opened, undefined, signal);
	const cluster = { name, id: server.state.hostname, isProduction: false };
	const plan = file.sqlite
		? sqlitePlan(server, file, { id, createdAt: takenAt, cluster })
		: whyWithoutEtcd(assessments);
	if (typeof plan === 'string') {
		throw new ExpectedError(plan, { next: 'start-again' });
	}
	const { sqliteCopy = { problem: t('Its files were not read.') } } = server.assessed;
	const { losses, keys } =
		'path' in sqliteCopy
			? await compareWithPresent(file.path, sqliteCopy.path, signal)
			: unknownEffect(sqliteCopy.problem);
	return plan && { ...plan, losses: [...losses, ...plan.losses, ...keys] };
}

/** This plan stops members that have a leader, so a wrong entry in the hosts file would break a second cluster. */
function demandOneCluster(seen: Survey, resume: ResumeCommand | undefined): void {
	const { assessments, decision, unfinished } = seen;
	const wrong = wrongHostsOf(assessments);
	if (wrong.length > 0) {
		throw new ExpectedError([...wrong, t('No changes were made.')].join(' '), { next: 'start-again' });
	}
	const { clusterId } = decision.comparison;
	for (const { host, hasLeader, disk } of assessments.filter(isAssessed)) {
		if (hasLeader && disk?.clusterId !== undefined && disk.clusterId !== clusterId) {
			if (unfinished?.plan.restoredId === disk.clusterId) {
				// This is the first member of an interrupted restore.
				demandRecovery(seen, undefined, resume);
			}
			throw new ExpectedError(
				forFrontEnd({
					commandLine: t(
						'{0} is a working member of cluster {1}, not of {2}. Remove it from the hosts file, or stop etcd on it. No changes were made.',
						host.name,
						disk.clusterId,
						clusterId ?? '?',
					),
					editor: t(
						'{0} is a working member of cluster {1}, not of {2}. Leave this host out, or stop etcd on it. No changes were made.',
						host.name,
						disk.clusterId,
						clusterId ?? '?',
					),
				}),
				{ next: 'start-again' },
			);
		}
	}
}

/** Without a leader, the present state is in the data directories, which the plan moves aside. */
function saveSteps(seen: Survey, name: string, path: string): Step[] {
	const { host, look, disk } = bestOf(seen).find(({ hasLeader }) => hasLeader === true) ?? {};
	const [endpoint] = look?.flags['advertise-client-urls']?.split(',') ?? [];
	if (
		!host ||
		endpoint === undefined ||
		disk?.memberId === undefined ||
		disk.clusterId === undefined ||
		serversOf(seen.assessments).length > 0
	) {
		return [];
	}
	return savePresentSteps(endpoint, path, {
		cluster: name,
		clusterId: disk.clusterId,
		member: disk.memberName ?? host.name,
		memberId: disk.memberId,
		etcdVersion: look?.version ?? '',
		takenAt: seen.takenAt,
		atLeastRevision: disk.database?.revision ?? 0,
	});
}
