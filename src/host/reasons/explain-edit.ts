import type { FileChange } from '../../model/changes/file-change.ts';
import { locateLine, type Location } from '../../model/finding.ts';
import { hostFileName, type HostComponent } from '../../model/host.ts';
import { discardsData } from '../../procedures/intent.ts';
import { needsOf } from '../analysis/condition.ts';
import { explainLastRun } from '../analysis/last-log.ts';
import { filesOf, type Machine } from '../analysis/machine.ts';
import { stepsOfFileChange } from '../changes/file-steps.ts';
import { proposeEdit } from '../changes/propose/propose-edit.ts';
import { exits, type Knowledge } from '../changes/propose/subject.ts';
import type { Failure } from '../changes/propose/tie-corrections.ts';
import type { HostExplanation } from './explanation.ts';

/** These say how a component fails, and leave open which setting is wrong. */
const openToSettings = ['host/component-fails', 'host/file-refused', 'host/listens-elsewhere', 'host/api-access-fails'];

/** Replaces the steps of an explanation with the edit that cures it, if Quorum knows one. */
export function withKnownEdit(explanation: HostExplanation, knowledge: Knowledge): HostExplanation {
	const { machine, location, components, steps, stillWorks, needsReplacement } = explanation;
	const [root] = components;
	if (stillWorks || !root) {
		return explanation;
	}
	const { state } = machine;
	const owner = state.components.find(one =>
		filesOf(one, state).some(({ path }) => hostFileName(machine, path) === location?.file),
	);
	// Beside a fault of another kind, the log can show a second one.
	const isOfLog = exits(root, state) && classify(explanation) !== 'other';
	const lastError = isOfLog ? explainLastRun(root, state).lastError : undefined;
	const errors = [explanation.because, ...explanation.evidence, ...(lastError === undefined ? [] : [lastError])];
	for (const one of new Set([owner ?? root, root, ...needsOf(root, state)])) {
		const reason = one === root ? classify(explanation) : 'other';
		const change = proposeEdit(one, machine, { errors, location, reason }, knowledge);
		const isAboutData = needsReplacement === true || steps.some(discardsData);
		if (change && (!isAboutData || state.unusedEtcdData)) {
			return {
				...explanation,
				steps: stepsOfFileChange(change, one, machine),
				location: locateEdit(change, machine, location),
				needsReplacement: false,
				...(one === root && isNamedBy(lastError, change, root, machine, knowledge) && { isConfirmed: true }),
			};
		}
	}
	return explanation;
}

/** Whether the error with which the component exits leads to this edit alone: it names the setting or its value. */
function isNamedBy(
	error: string | undefined,
	change: FileChange,
	one: HostComponent,
	machine: Machine,
	knowledge: Knowledge,
): boolean {
	const named = error && proposeEdit(one, machine, { errors: [error], reason: 'other' }, knowledge);
	return JSON.stringify(named) === JSON.stringify(change);
}

function classify({ id, steps, isQuote, isSymptom }: HostExplanation): Failure['reason'] {
	if (!openToSettings.includes(id) || steps.some(({ changes }) => changes)) {
		return 'other';
	}
	return isQuote ? 'unknown' : isSymptom ? 'symptom' : 'log';
}

/** The line of the first edit that has one. */
export function locateEdit({ path, edits }: FileChange, machine: Machine, former?: Location): Location | undefined {
	const file = hostFileName(machine, path);
	const lines = edits.flatMap(edit => ('line' in edit ? [edit.line] : []));
	if (former?.file === file && (lines.length === 0 || lines.includes(former.line))) {
		return former;
	}
	const [line] = lines;
	return line === undefined ? former : locateLine({ file, line });
}
