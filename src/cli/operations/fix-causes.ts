import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { sleep } from '../../base/node/wait.ts';
import { explain } from '../../engine/explain.ts';
import type { Fix } from '../../model/changes/find-fix.ts';
import { objectLabel } from '../../model/kubernetes.ts';
import {
	describeOffer,
	listFixes,
	listPutBacks,
	maxUnattended,
	whyOwnApproval,
	type OfferedFix,
} from '../../operations/changes/choose-fix.ts';
import { clusterOfRun } from '../../operations/changes/cluster-of-run.ts';
import { isSettling } from '../../operations/changes/settling.ts';
import { clusterLabel, isCluster, type PlanCluster } from '../../operations/plan.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { demandUniqueId } from '../../operations/run/known-clusters.ts';
import { runbook } from '../../operations/runbook.ts';
import { whyUnreached } from '../exit-code.ts';
import { notify, print, printLines } from '../print.ts';
import type { SourceRun } from '../sources.ts';
import { terminalHost, uninterrupted } from '../terminal.ts';
import { confirmInterrupted } from './fix-interrupted.ts';
import { fixCommandOf } from './fix-hint.ts';
import { planFix, type FixPlan } from './fix-plan.ts';
import type { FixFlags, FixSource } from './fix-source.ts';
import { printChanged, printLeft, type Attempt } from './fix-summary.ts';
import { executeFix } from './operate.ts';
import { demandCluster } from './terminal-host.ts';

/** How long what a change has restarted may take to disappear from the diagnosis. Quorum default. */
const afterChangeMs = 60_000;
const pauseMs = 2000;

/** Diagnoses, fixes the first cause that has a fix, and repeats. Returns the exit code. */
export async function fixCauses(source: FixSource, flags: FixFlags): Promise<number> {
	let run = await source.diagnose();
	const unreached = whyUnreached(run);
	if (unreached !== undefined) {
		await printLeft(run, []);
		throw new ExpectedError(unreached);
	}
	const cluster = clusterOfRun(run, source.targetOf(run));
	await confirmCluster(cluster, flags);
	const confirmed = await confirmInterrupted(run, source, flags);
	if (confirmed.length > 0) {
		run = await source.diagnose();
	}
	const attempts: Attempt[] = [];
	try {
		for (let next = findNext(run, attempts); next; next = findNext(run, attempts)) {
			const attempt = await attemptFix(next, run, attempts, source, flags);
			attempts.push(attempt);
			if (attempt.end && attempt.end.outcome !== 'refused') {
				run = await diagnoseAfter(attempts, run, source);
				demandSameCluster(cluster, clusterOfRun(run, source.targetOf(run)));
			}
			if (attempt.end && !mayGoOn(attempt.end)) {
				break;
			}
		}
	} catch (error) {
		if (attempts.some(({ end }) => end)) {
			await printChanged(attempts, confirmed, flags);
		}
		throw error;
	}
	await printChanged(attempts, confirmed, flags);
	const code = await printLeft(run, attempts);
	if (attempts.some(({ isCovered }) => isCovered)) {
		const consent = ['--yes', '--cluster', clusterLabel(cluster)];
		await printLines([t('To fix without questions, run: {0}', fixCommandOf(source.chosen, consent))]);
	}
	return code;
}

async function confirmCluster(cluster: PlanCluster, { yes, dryRun, cluster: named }: FixFlags): Promise<void> {
	demandCluster({ cluster }, named);
	if (yes && !dryRun && named === undefined) {
		throw new ExpectedError(t('--yes requires --cluster {0} to confirm the cluster.', clusterLabel(cluster)));
	}
	await printLines([t('Cluster: {0}', clusterLabel(cluster))]);
}

/** The confirmation is for the cluster of the first diagnosis. One that shows no ID does not contradict it. */
function demandSameCluster(first: PlanCluster, now: PlanCluster): void {
	const ids = [now.id, ...(now.otherIds ?? [])];
	if (now.id !== '' && !ids.some(id => isCluster(first, id))) {
		throw new ExpectedError(t('Another cluster responds now: {0} instead of {1}.', now.id, first.id));
	}
}

/** A guess comes only after all that Quorum knows. */
function findNext(run: SourceRun, attempts: readonly Attempt[]): OfferedFix | undefined {
	const tried = new Set(attempts.flatMap(({ keys }) => keys));
	// After a fix, the files that it has written differ from the earlier state, too.
	const changed = new Set(attempts.flatMap(({ fix, end }) => (end?.outcome === 'completed' ? listChanged(fix) : [])));
	const guesses = listPutBacks(run).filter(({ fix }) => !listChanged(fix).some(name => changed.has(name)));
	return [...listFixes(explain(run.report).causes), ...guesses].find(({ keys }) => !keys.some(key => tried.has(key)));
}

function listChanged(fix: Fix): string[] {
	const changes = fix.kind === 'changes' ? fix.changes : [];
	return changes.flatMap(change =>
		'object' in change ? objectLabel(change.object) : 'path' in change ? `${change.host}:${change.path}` : [],
	);
}

async function attemptFix(
	offered: OfferedFix,
	run: SourceRun,
	earlier: readonly Attempt[],
	source: FixSource,
	flags: FixFlags,
): Promise<Attempt> {
	if (flags.yes && !offered.guess && earlier.filter(({ end }) => end).length >= maxUnattended) {
		return { ...offered, reason: t('--yes covers at most {0} fixes. Run `quorum fix` again.', maxUnattended) };
	}
	const terminal = terminalHost();
	const planned = await uninterrupted(terminal, () =>
		planFix(offered, run, source, flags, terminal.signal).catch((error: unknown) =>
			error instanceof ExpectedError ? error : Promise.reject(error),
		),
	);
	if (planned instanceof ExpectedError) {
		return { ...offered, reason: planned.message };
	}
	try {
		return await runFix(offered, planned, flags);
	} finally {
		planned.close?.();
	}
}

async function runFix(offered: OfferedFix, { plan, runner, close }: FixPlan, flags: FixFlags): Promise<Attempt> {
	const why = whyOwnApproval(offered, plan);
	const ownApproval = why && t('It needs your own approval: run `quorum fix` without --yes. {0}', why);
	if (flags.dryRun) {
		await print(`\n${runbook(plan)}`);
		return { ...offered, reason: ownApproval ?? t('This is a dry run.'), isCovered: !ownApproval };
	}
	const asksAnyway = offered.guess !== undefined && process.stdin.isTTY;
	if (flags.yes && ownApproval && !asksAnyway) {
		return { ...offered, reason: ownApproval };
	}
	if (flags.cluster === plan.cluster.id) {
		await demandUniqueId(plan.cluster);
	}
	await printLines(offered.fix.kind === 'changes' ? [''] : ['', describeOffer(offered), '']);
	// A plan can know the confirmed cluster by another ID.
	const consent = {
		...flags,
		...(flags.cluster !== undefined && { cluster: plan.cluster.id }),
		...(asksAnyway && { yes: false }),
	};
	return { ...offered, plan, end: await executeFix(plan, runner, consent, close === undefined) };
}

/** After any other end, the state is not the one that the user has approved, or the user wants to stop. */
function mayGoOn(end: PlanEnd): boolean {
	if (end.outcome === 'put-back') {
		return !end.isCancelled && end.failures.length === 0 && !end.stopped.isKeep && !end.isUndecided;
	}
	return end.outcome === 'completed' || end.outcome === 'refused';
}

/** Waits for the cluster to settle, unless there is more to fix. */
async function diagnoseAfter(attempts: readonly Attempt[], before: SourceRun, source: FixSource): Promise<SourceRun> {
	const last = attempts.at(-1);
	const until = Date.now() + afterChangeMs;
	for (;;) {
		notify(t('Diagnosing again.'));
		const run = await source.diagnose();
		const mayWait = last?.end?.outcome === 'completed' && Date.now() < until && !findNext(run, attempts)?.cause;
		if (!mayWait || !isSettling(before, last.cause, run)) {
			return run;
		}
		const terminal = terminalHost();
		await uninterrupted(terminal, () => sleep(pauseMs, terminal.signal));
	}
}
