import { join } from 'node:path';
import { readCatalogue } from '../../../storage/node/snapshot-catalogue.ts';
import { stateFolder } from '../../../base/node/state-folder.ts';
import { ExpectedError, type NextStep } from '../../../base/errors.ts';
import { readDocument } from '../../../base/node/read-file.ts';
import { forFrontEnd } from '../../../base/front-end.ts';
import { t } from '../../../base/localize.ts';
import { shellCommand } from '../../../base/shell/shell-command.ts';
import type { MemberDisk } from '../../../model/disk-facts.ts';
import { inOneRun } from '../../../net/route/one-run.ts';
import type { Plan } from '../../plan.ts';
import { isAssessed, mayHaveLeader, type Assessed, type Assessment } from '../../recovery/assessment.ts';
import { decide, isRecovery, type Decision, type Method, type Way } from '../../recovery/decide.ts';
import { parseHostsFile, type HostsFile } from '../../recovery/hosts-file.ts';
import { countOwnKeys, entryLoss, listOwnKeys } from '../../recovery/losses.ts';
import { OptionsRequired, waysToChoose, waysToDeclareLost } from '../../recovery/choices/options-required.ts';
import { recoveryPlan, type PlanOrder } from '../../recovery/recovery-plan.ts';
import { restoredToken } from '../../recovery/restore-plan.ts';
import { undoNotes } from '../../recovery/save-present.ts';
import { signsOfEmptyStart } from '../../recovery/started-empty.ts';
import { storedMembersOf } from '../../recovery/stored-members.ts';
import { wayInWords } from '../../recovery/survey-text.ts';
import { unfinishedRecoveryOf, type Unfinished } from '../../recovery/unfinished.ts';
import { whyWithoutEtcd, whyWithoutPlan } from '../../recovery/without-plan.ts';
import { recover } from '../../../procedures/recover.ts';
import { isSameCluster } from '../../../storage/analysis/cluster-identity.ts';
import { isOfOtherCluster } from '../../../storage/analysis/disk-comparison.ts';
import { identityOfSnapshot, type SnapshotRecord } from '../../../storage/analysis/snapshot-record.ts';
import { allJournals } from '../plans.ts';
import { assessWithLosses, type AssessHost } from './assess.ts';
import { compareWithPresent } from './changes-since.ts';
import { clusterIdOf, configuredId } from './cluster-ids.ts';
import { unappliedWrites } from './lost-entries.ts';
import { withKeysSince } from './own-keys.ts';
import { openEtcdPath } from '../../../storage/node/open-packed.ts';
import { verifiedFile } from './restorable-file.ts';
import { withSnapshotMembers } from './snapshot-members.ts';

export interface Survey {
	readonly id: string;
	readonly takenAt: number;
	readonly assessments: readonly Assessment[];
	readonly decision: Decision;
	/** Valid snapshots of this cluster on this machine, newest first. */
	readonly snapshots: readonly SnapshotRecord[];
	/** Snapshots of another cluster with the same ID. */
	readonly foreignSnapshots: readonly SnapshotRecord[];
	readonly unfinished?: Unfinished | undefined;
}

export async function readHosts(path: string, configFile?: string): Promise<HostsFile> {
	return parseHostsFile(await readDocument(path), path, configFile);
}

/** Hosts by address. The ssh configuration of the user has everything else. */
export function hostsAt(addresses: readonly string[], where: string): HostsFile {
	return parseHostsFile(JSON.stringify(addresses.map(host => ({ host, sudo: true }))), where);
}

/** Read-only. Copies of the members' files stay in the user's state folder as a backup. */
export async function survey({ hosts, secrets }: HostsFile, face: AssessHost, folder = stateFolder()): Promise<Survey> {
	const takenAt = Date.now();
	const id = `${new Date(takenAt).toISOString().replace(/[-:]|\..*/g, '')}-recover`;
	const assessments = await inOneRun(() => assessWithLosses(hosts, secrets, join(folder, 'recovery', id), face));
	const decision = decide(assessments);
	const { identity } = decision.comparison;
	const saved = (await readCatalogue(folder)).filter(
		each => each.clusterId === identity?.clusterId && each.state === 'good',
	);
	const isOwn = (each: SnapshotRecord) => identity !== undefined && isSameCluster(identityOfSnapshot(each), identity);
	const foreignSnapshots = saved.filter(each => !isOwn(each));
	const journals = await allJournals(folder, message => face.progress(t('this machine'), message));
	const clusterIds = decision.ranking.flatMap(({ rank }) => rank.clusterId ?? []);
	const unfinished = unfinishedRecoveryOf(journals, clusterIds);
	return { id, takenAt, assessments, decision, snapshots: saved.filter(isOwn), foreignSnapshots, unfinished };
}

export interface PlanChoice {
	/** Default: the best one. */
	readonly kind?: Way['kind'];
	readonly name?: string;
	/** The snapshot to restore; default: the newest one of this cluster. */
	readonly snapshot?: string;
}

/** The command that resumes a plan. */
export type ResumeCommand = (plan: Plan) => string;

/** What to do instead, if no method applies to the installation of these hosts. */
export function whyWithoutRecovery({ assessments }: Pick<Survey, 'assessments'>): string | undefined {
	return whyWithoutPlan(assessments, recover) ?? whyWithoutEtcd(assessments);
}

/** Throws if a recovery is not needed, because it would lose data. With failing connections, `kind` overrides this. */
export function demandRecovery(seen: Survey, kind?: Way['kind'], resume?: ResumeCommand): void {
	const refusal = whyWithoutRecovery(seen);
	if (refusal !== undefined) {
		throw new ExpectedError(refusal);
	}
	const [first] = seen.decision.ways;
	const isOverridden =
		(first?.kind === 'connect' && kind !== undefined) ||
		(first?.kind === 'choose-source' && seen.decision.ways.some(way => way.kind === kind));
	if (!first || isRecovery(first) || isOverridden) {
		return;
	}
	const advice = adviceWithQuorum(seen, resume);
	const isUnfinished = seen.unfinished && advice.length > 0;
	const lines = [...(isUnfinished ? [] : [wayInWords(first.kind)]), ...first.reasons, ...advice];
	if (first.kind === 'choose-source') {
		throw new OptionsRequired(lines.join('\n'), waysToChoose(seen.decision), true);
	}
	if (first.kind === 'read-hosts') {
		throw new OptionsRequired(lines.join(' '), waysToDeclareLost(seen.decision));
	}
	const next = isUnfinished ? 'resume-plan' : (nextSteps[first.kind] ?? 'start-again');
	throw new ExpectedError(lines.join(' '), { next });
}

/** For a method that the decision does not offer. */
function refusalOf(decision: Decision, kind: Way['kind'] | undefined): ExpectedError {
	const { choice, withheld } = decision;
	if (choice && kind === 'force-new-cluster') {
		return new OptionsRequired(choice.reasons.join('\n'), waysToChoose(decision), true);
	}
	return withheld === undefined
		? new ExpectedError(t('This recovery method is not available here.'))
		: new OptionsRequired(withheld, waysToDeclareLost(decision));
}

/** A member that is down is rarely lost, so even `replace` leads to a diagnosis first. */
const nextSteps: Partial<Record<Way['kind'], NextStep>> = {
	'none-needed': 'diagnose',
	replace: 'diagnose',
	connect: 'diagnose',
};

/** For a user who looks for lost data or members in a cluster that has quorum. */
export function adviceWithQuorum(
	{ assessments, decision, foreignSnapshots, unfinished }: Survey,
	resume: ResumeCommand = ({ id }) => shellCommand(['quorum', 'plan', 'resume', id]),
): string[] {
	const [first] = decision.ways;
	// An interrupted plan leaves two histories.
	const isInterrupted = first?.kind === 'choose-source' && unfinished !== undefined && mayHaveLeader(assessments);
	if (first?.kind !== 'none-needed' && first?.kind !== 'replace' && !isInterrupted) {
		return [];
	}
	if (unfinished) {
		const { plan, next } = unfinished;
		return [
			t('The plan {0} is not completed: it stopped at step "{1}".', plan.id, next.title),
			...forFrontEnd({ commandLine: [t('To continue, run: {0}', resume(plan))], editor: [] }),
		];
	}
	return [
		...signsOfEmptyStart(assessments, foreignSnapshots),
		forFrontEnd({
			commandLine: t(
				'To go back to a snapshot on purpose, run "quorum snapshot restore FILE --hosts hosts.json". To get back deleted objects, run "quorum undelete PATH".',
			),
			editor: t(
				'To go back to a snapshot on purpose, use "Restore Snapshot…". To get back deleted objects, use "Open Backup as Cluster…".',
			),
		}),
	];
}

export async function planOf(seen: Survey, choice: PlanChoice, signal: AbortSignal): Promise<Plan> {
	const { decision, snapshots } = seen;
	const { kind, name = '', snapshot } = choice;
	demandRecovery(seen, kind);
	const way = decision.ways
		.filter(isRecovery)
		.find(each => each.kind === 'stop-new-cluster' || (kind ?? each.kind) === each.kind);
	if (!way) {
		throw refusalOf(decision, kind);
	}
	const path = way.kind === 'restore-snapshot' ? (snapshot ?? snapshots[0]?.path) : undefined;
	return path === undefined ? planOfWay(seen, way, name, {}) : restorePlanOf(seen, way, name, path, {}, signal);
}

/** Verifies the file, and adds what the restore changes to the plan. */
export async function restorePlanOf(
	seen: Survey,
	way: Way & { readonly kind: Method },
	name: string,
	path: string,
	order: Pick<PlanOrder, 'deliberate'>,
	signal: AbortSignal,
): Promise<Plan> {
	using opened = await openEtcdPath(path, signal);
	const file = await verifiedFile(opened, seen.decision.comparison.identity, signal);
	if (file.sqlite) {
		throw new ExpectedError(t('{0} is a SQLite database, not a snapshot of etcd.', path));
	}
	const disks = bestOf(seen).flatMap(({ disk }) => disk ?? []);
	const copy = disks[0]?.document;
	const unapplied = await unappliedWrites(disks, signal);
	const effect = copy === undefined ? undefined : await compareWithPresent(file.path, copy, signal);
	const { notes = [], losses = [], keys = [] } = effect ?? {};
	const others = await Promise.all(conflictingHosts(seen, copy).map(host => withKeysSince(file.path, host, signal)));
	const shown = {
		...way,
		reasons: [
			...notes,
			...way.reasons,
			...(order.deliberate ? undoNotes(seen.assessments, order.deliberate, disks, unapplied) : []),
		],
		losses: [
			...losses,
			...countOwnKeys(others),
			...way.losses,
			...keys,
			...listOwnKeys(others),
			...unapplied.map(entryLoss),
		],
	};
	return planOfWay(await withSnapshotMembers(seen, file.path, signal), shown, name, { ...order, file });
}

/** The hosts whose data is in conflict with a copy, so that a comparison with it does not show their keys. */
function conflictingHosts({ assessments, decision }: Survey, copy: string | undefined): Assessed[] {
	const { conflicts = [] } = decision.ranking.find(({ rank }) => rank.document === copy)?.rank ?? {};
	// A difference between members that are writing can come from the copy, but a key that is listed needlessly does no harm.
	const mayDiffer = ({ database }: MemberDisk): boolean =>
		database?.comparisons?.some(({ document, isSame }) => document === copy && !isSame) ?? false;
	return assessments
		.filter(isAssessed)
		.filter(({ disk }) => disk && (conflicts.includes(disk.document) || mayDiffer(disk)));
}

/** The hosts with a database of this cluster, best first. */
export function bestOf({ assessments, decision }: Survey): Assessed[] {
	return decision.ranking
		.filter(({ rank }) => !isOfOtherCluster(rank))
		.flatMap(({ host }) =>
			assessments.filter(isAssessed).filter(each => each.host.name === host && each.disk?.database),
		);
}

function planOfWay(
	{ id, takenAt, assessments, decision }: Survey,
	way: Way & { readonly kind: Method },
	name: string,
	order: Pick<PlanOrder, 'file' | 'deliberate'>,
): Plan {
	const { clusterId = configuredId(assessments), identity } = decision.comparison;
	const members = assessments.filter(isAssessed).flatMap(storedMembersOf);
	const urls = [...new Set(members.flatMap(({ peerUrls, clientUrls }) => [...peerUrls, ...clientUrls]))];
	const plan = recoveryPlan(way, decision, assessments, {
		...order,
		id,
		createdAt: takenAt,
		restoredId: peerUrl => clusterIdOf([[peerUrl]], restoredToken(id)),
		cluster: { name, id: clusterId, isProduction: false, urls, ...(identity && { identity }) },
	});
	if (typeof plan === 'string') {
		throw new ExpectedError(plan, { next: 'start-again' });
	}
	return plan;
}
