import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { storedPathOf } from '../../base/node/archive/unpacked-files.ts';
import { finish } from '../../base/node/yielding.ts';
import { utcTime } from '../../base/utc-time.ts';
import { findingsOf, withSkipped, type Report } from '../../engine/report.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { findDoubts } from '../../logs/log-doubts.ts';
import { nameOfLog } from '../../logs/log-name.ts';
import { describeOpenError, type OpenError } from '../../logs/open-error.ts';
import type { ComponentSpec, Facts } from '../../model/facts.ts';
import { addEvidence } from '../../saved/evidence/add-evidence.ts';
import { withFoundOwners } from '../../saved/evidence/find-owners.ts';
import { findIncidents } from '../../saved/evidence/incidents.ts';
import { withLogLocations } from '../../saved/evidence/locate-in-logs.ts';
import { withOutputLocations } from '../../saved/evidence/locate-in-outputs.ts';
import { listOpenTroubles } from '../../saved/evidence/open-troubles.ts';
import { findCutOutputs, tolerateDamage } from '../../saved/evidence/unread-texts.ts';
import type { OpenSaved } from '../../saved/node/open-saved.ts';
import { collectingObjectFacts } from '../../saved/objects/object-facts.ts';
import { describeUnjudged } from '../../saved/objects/unjudged-objects.ts';
import type { Saved } from '../../saved/saved.ts';
import type { Host } from '../diagnosis.ts';
import { judgeAsked, type Judging } from '../judge.ts';
import type { ReadRun } from '../runs/replay.ts';
import { withObjectLocations } from './locate-in-saved.ts';
import { findCollectionTime } from './saved-time.ts';
import { summarizeSaved } from './summarize-saved.ts';
import { addLastingErrors, describeUnrelated } from './unrelated-logs.ts';

export type SavedSource = Pick<OpenSaved, 'path' | 'saved' | 'layout' | 'recording'>;

/** Reasons for files that were not read; one more line counts the others. */
const maxSkipped = 5;

/** Judges a cluster by what was saved of it, at the time of collection. What was not saved is unknown. */
export async function diagnoseSaved(
	source: SavedSource,
	specs: readonly ComponentSpec[],
	options: Judging,
	{ signal }: Pick<Host, 'signal'>,
): Promise<ReadRun> {
	const { path, layout, recording } = source;
	const unread = new Set<string>();
	const saved = await withFoundOwners(
		tolerateDamage(source.saved, reason => unread.add(reason)),
		signal,
	);
	if (recording !== undefined) {
		return diagnoseCollected(recording, saved, specs, options);
	}
	const collectedAt = await findCollectionTime(saved, signal);
	const now = collectedAt ?? Date.now();
	const { refutedLogs, unrelatedLogs, ...read } = await addEvidence(
		await finish(collectingObjectFacts(saved, now), signal),
		saved,
		now,
		signal,
		layout === undefined,
	);
	const manifests = [...specs, ...(read.facts.manifests ?? [])];
	const [{ savedObjects }, distribution] = [read.facts, layout?.distribution];
	const ofTool = savedObjects && distribution && { savedObjects: { ...savedObjects, distribution } };
	const asked = { ...read, facts: { ...read.facts, ...ofTool, ...(manifests.length > 0 && { manifests }) } };
	const run = await judgeAsked(asked, [], { name: path, skipVerify: false }, options, now, signal);
	const { facts } = run.collected;
	const collection = { path, tool: layout?.name, at: collectedAt, isStamped: saved.collectedAt !== undefined };
	const report: Report = {
		...withObjectLocations(await withOutputLocations(withLogLocations(run.report, facts), saved, signal), saved),
		...addLastingErrors(run.report, unrelatedLogs),
		notes: [
			describeCollection(collection, run.report),
			...describeAssumption(facts, run.report),
			...describeRefuted(refutedLogs),
			...describeUnrelated(unrelatedLogs),
			...run.report.notes,
		],
		saved: {
			...summarizeSaved(facts, saved, layout),
			isTimeKnown: collectedAt !== undefined,
			incidents: findIncidents(facts),
		},
	};
	const cut = await findCutOutputs(saved, signal);
	const reasons = [...new Set([...saved.skipped, ...unread, ...cut, ...describeUnjudged(saved)])];
	const openTroubles = listOpenTroubles(saved.troubles, facts);
	const troubles = (hasAdvice(report) ? [] : openTroubles).map(({ file, line }) => describeOpenError({ file, line }));
	const uncheckedFiles = [...(report.uncheckedFiles ?? []), ...reasons, ...new Set(troubles)];
	const unchecked = uncheckedFiles.length > 0 && { uncheckedFiles };
	const open = withOpenErrors(report, openTroubles, facts);
	const isInconclusive = layout === undefined && !hasAdvice(report) && leavesDoubt(facts);
	const isUnexplained = (open.openError !== undefined || isInconclusive) && reasons.length === 0;
	return {
		...run,
		report: { ...withSkipped(open, shorten(reasons)), ...unchecked, ...(isUnexplained && { isUnexplained }) },
		skipVerify: false,
	};
}

/** Output about a machine, such as its disks, shows neither that a program works nor what a log beside it means. */
function leavesDoubt({ hosts, logs = [], savedObjects, metrics, apiServerMetrics }: Partial<Facts>): boolean {
	if (!hosts || savedObjects || metrics || apiServerMetrics) {
		return false;
	}
	return logs.length > 0
		? findDoubts(logs).doubts.length > 0
		: machinesOf(hosts).every(({ state }) => state.components.length === 0);
}

/** Without advice, the first line quotes the output that can show a fault. */
function withOpenErrors(report: Report, troubles: readonly OpenError[], { logs = [] }: Partial<Facts>): Report {
	if (hasAdvice(report)) {
		return report;
	}
	const errors = troubles.length > 0 ? troubles.map(describeOpenError) : [findDoubts(logs).openError ?? []].flat();
	const [openError, ...others] = new Set(errors);
	return openError === undefined ? report : { ...report, openError, notes: [...report.notes, ...shorten(others)] };
}

/** A recording says itself why it lacks a fact. */
async function diagnoseCollected(
	path: string,
	saved: Saved,
	specs: readonly ComponentSpec[],
	options: Judging,
): Promise<ReadRun> {
	const { replayFile } = await import('../runs/replay.ts');
	const { report, ...run } = await replayFile(storedPathOf(path), options, specs);
	const tool = 'quorum collect';
	const summary = { ...summarizeSaved(run.collected.facts, saved, undefined), tool, lacks: [] };
	const notes = [describeCollection({ path, tool, at: report.takenAt, isStamped: true }, report), ...report.notes];
	return { ...run, report: { ...report, notes, saved: { ...summary, isTimeKnown: true, incidents: [] } } };
}

interface Collection {
	readonly path: string;
	readonly tool: string | undefined;
	readonly at: number | undefined;
	/** Without a stamp, `at` is the newest time in the data. */
	readonly isStamped: boolean;
}

function describeCollection({ path, tool = t('saved output'), at, isStamped }: Collection, report: Report): string {
	const name = nameOfLog(path);
	const what =
		at === undefined
			? t('{0} ({1}) does not show when it was collected.', name, tool)
			: isStamped
				? t('{0} ({1}) was collected at {2}.', name, tool, utcTime(at))
				: t('{0} ({1}) was collected at {2} or later.', name, tool, utcTime(at));
	return hasAdvice(report)
		? [what, t('The steps need access to the cluster. Check first that the fault still exists.')].join(' ')
		: what;
}

function hasAdvice(report: Report): boolean {
	return (
		(report.causes ?? []).length > 0 || findingsOf(report).some(each => each.severity === 'error' && !each.isHygiene)
	);
}

function describeAssumption({ savedObjects }: Partial<Facts>, report: Report): string[] {
	return savedObjects?.isNowEstimated && findingsOf(report).some(({ severity }) => severity !== 'info')
		? [t('The output does not show how long this state lasted. Quorum assumes at least a few minutes.')]
		: [];
}

function describeRefuted(files: readonly string[]): string[] {
	return files.length === 0
		? []
		: [
				t(
					'The errors in {0} do not count: they are older than the other output, or that shows no fault of their program. To judge such a log, inspect it alone.',
					namesOf(files.map(nameOfLog)),
				),
			];
}

function shorten(reasons: readonly string[]): readonly string[] {
	const more = reasons.length - maxSkipped;
	return more > 1 ? [...reasons.slice(0, maxSkipped), t('{0} more files or parts were not checked.', more)] : reasons;
}
