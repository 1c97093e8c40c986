import type { Run } from '../../app/diagnosis.ts';
import { isOfApplications } from '../../engine/applications.ts';
import { explain, type Explained, type ExplainedCause } from '../../engine/explain.ts';
import { hasFault, listSigns } from '../../engine/failures.ts';
import { explainLastRun } from '../../host/analysis/last-log.ts';
import { componentIn, machinesOf } from '../../host/analysis/machine.ts';
import { exits } from '../../host/changes/propose/subject.ts';
import type { Change } from '../../model/changes/change.ts';
import { findChanges } from '../../model/changes/find-changes.ts';
import { subjectKey } from '../../model/subject.ts';
import { identifyFault } from '../../report/fault-ids.ts';
import type { Baseline, Fault, Part } from './diagnosis-shape.ts';
import { readParts, type SeenPart } from './parts.ts';

type Seen = Pick<Run, 'report' | 'collected'>;

/** One diagnosis after a change, against the one before it. */
export interface Comparison {
	/** They worked before, and are not seen to work now. */
	readonly lost: readonly SeenPart[];
	/** They failed before, and work now. */
	readonly gained: readonly Part[];
	/** They did not work before, and have only just started. */
	readonly starting: readonly Part[];
	/** Most urgent first. */
	readonly newCauses: readonly ExplainedCause[];
	/** The new causes that concern only what worked. The others are faults that have become visible. */
	readonly harmful: readonly ExplainedCause[];
	/** The fault that the change was to cure, if it is still there. */
	readonly uncured: ExplainedCause | undefined;
	/** That fault asks for no change any more, and nothing that it concerns fails. Its last errors can stay in a log for minutes. */
	readonly isOnlyReported: boolean;
	/** The words of the fault, if its signs are still there after a guess, or its error after a fix. */
	readonly stillFails: string | undefined;
	/** A host that was read before did not respond in time, and nothing that worked is seen to fail. */
	readonly isOnlyUnread: boolean;
}

export function readBaseline(run: Seen): Baseline {
	const { parts } = readParts(run);
	const { report } = run;
	const causes = explain(report).causes.filter(cause => !isNoise(cause));
	const troubled = new Set(causes.flatMap(({ findings }) => findings.map(({ subject }) => subjectKey(subject))));
	const having = (isMeant: (part: SeenPart) => boolean): Part[] =>
		parts.filter(isMeant).map(({ state: _state, ...part }) => part);
	return {
		at: report.takenAt,
		working: having(({ state }) => state === 'works'),
		failing: having(({ state }) => state === 'fails' || state === 'starting'),
		causes: causes.map(({ because }) => because),
		troubled: [...troubled],
		unchecked: report.verdicts.flatMap(({ check, verdict }) => (verdict.kind === 'unknown' ? check : [])),
	};
}

export function compareRuns(before: Baseline, run: Seen, fault?: Fault): Comparison {
	const { parts, lists } = readParts(run);
	const now = new Map(parts.map(part => [part.id, part]));
	const lost = before.working.flatMap((part): SeenPart[] => {
		const seen = now.get(part.id);
		if (seen) {
			return seen.state === 'works' ? [] : [seen];
		}
		return part.list !== undefined && lists.includes(part.list) ? [] : [{ ...part, state: 'unknown' }];
	});
	const explained = explain(run.report);
	const { causes } = explained;
	const newCauses = causes.filter(cause => !isNoise(cause) && !before.causes.includes(cause.because));
	const uncured = fault && causes.find(cause => isSameFault(cause, fault));
	const hasLateHost = (run.collected.facts.hosts ?? []).some(host => 'failure' in host && host.failure.isUnreachable);
	return {
		lost,
		gained: before.failing.filter(({ id }) => now.get(id)?.state === 'works'),
		starting: before.failing.filter(({ id }) => now.get(id)?.state === 'starting'),
		newCauses,
		harmful: newCauses.filter(cause => concernsWorking(cause, before)),
		uncured,
		stillFails: fault && (hasSigns(explained, fault) || hasSameErrors(run, fault)) ? fault.because : undefined,
		isOnlyUnread: hasLateHost && lost.length > 0 && lost.every(({ state }) => state === 'unknown'),
		isOnlyReported: uncured !== undefined && findChanges(uncured.steps).length === 0 && !hasFailingPart(uncured, parts),
	};
}

function hasSigns(explained: Explained, { signs }: Fault): boolean {
	return signs !== undefined && hasFault(new Set(listSigns(explained)), signs);
}

/** The same error of the same component is the same fault, whatever the diagnosis proposes for it now. */
function hasSameErrors(run: Seen, { errors = [] }: Fault): boolean {
	return errors.length > 0 && errors.every(({ host, component, error }) => findError(run, host, component) === error);
}

/** The errors with which the components of these changes exit. */
export function listErrors(run: Seen, changes: readonly Change[]): NonNullable<Fault['errors']> {
	return changes.flatMap(change => {
		if (!('host' in change)) {
			return [];
		}
		const { host } = change;
		const components = change.kind === 'edit-file' ? [change.component] : change.components;
		return components.flatMap(component => {
			const error = findError(run, host, component);
			return error === undefined ? [] : [{ host, component, error }];
		});
	});
}

/** Without the date and the process ID that some programs put before it. */
function findError({ collected }: Seen, host: string, component: string): string | undefined {
	const state = machinesOf(collected.facts.hosts ?? []).find(({ name }) => name === host)?.state;
	const one = state && componentIn(state, component);
	if (!one || !exits(one, state)) {
		return undefined;
	}
	const { lastError, ending } = explainLastRun(one, state);
	return ending === 'signal' ? undefined : lastError?.replace(/^[\d/-]{10}[ T][\d:.]{8,}\S* |\[\d+\](?=: )/g, '');
}

function hasFailingPart({ findings }: ExplainedCause, parts: readonly SeenPart[]): boolean {
	const subjects = findings.map(({ subject }) => subjectKey(subject));
	return parts.some(({ subject, state }) => state !== 'works' && subject !== undefined && subjects.includes(subject));
}

export function isWorse({ lost, harmful }: Comparison): boolean {
	return lost.length + harmful.length > 0;
}

/** Faults that come and go with the load of a machine. If one stops something, that part is lost. */
const faultsOfLoad = ['slow-disk', 'slow-network', 'member-starved', 'member-pauses', 'client-overload'];

function isNoise(cause: ExplainedCause): boolean {
	return (
		cause.impact === 'load' ||
		faultsOfLoad.includes(identifyFault(cause)) ||
		cause.findings.every(({ hasEnded }) => hasEnded)
	);
}

function concernsWorking(cause: ExplainedCause, { working, failing, troubled, unchecked }: Baseline): boolean {
	const subjects = cause.findings.filter(({ check }) => !unchecked.includes(check)).map(one => subjectKey(one.subject));
	// Many healthy clusters have a Service without endpoints, or a port that is closed on purpose.
	const hadFault = failing.some(({ list }) => list === undefined || list === 'nodes');
	// While a part of the cluster is down, the faults of applications can be hidden.
	if (subjects.length === 0 || (hadFault && isOfApplications(cause))) {
		return false;
	}
	const isAbout = ({ subject }: Part): boolean => subject !== undefined && subjects.includes(subject);
	if (failing.some(isAbout) || subjects.some(subject => troubled.includes(subject))) {
		return false;
	}
	return !hadFault || working.some(isAbout);
}

/** Equal for the same change, also after an earlier edit has moved its line. */
export function changeKey(change: Change): string {
	return JSON.stringify(change, (name, value: unknown) => (name === 'line' || name === 'origin' ? undefined : value));
}

export function faultOf({ cause, because }: Pick<Fault, 'cause' | 'because'>, changes: readonly Change[]): Fault {
	return { cause, because, changes: changes.map(changeKey) };
}

/** A cause that asks for other changes now is the next fault, even if it has the same words. */
function isSameFault({ cause, because, steps }: ExplainedCause, fault: Fault): boolean {
	const proposed = findChanges(steps).map(changeKey);
	return (
		cause === fault.cause &&
		(proposed.length > 0 ? proposed.some(key => fault.changes.includes(key)) : because === fault.because)
	);
}
