import { leadSources } from '../../src/app/leads/sources/index.ts';
import { replay } from '../../src/app/runs/replay.ts';
import { compareWithEarlier } from '../../src/app/states/earlier-state.ts';
import { takingState } from '../../src/app/states/take-state.ts';
import { atOnce } from '../../src/base/at-once.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { explain } from '../../src/engine/explain.ts';
import { listFailures } from '../../src/engine/failures.ts';
import { readRecording } from './recordings.ts';

const { signal } = new AbortController();

/** The run of a recording, with its state. An `edit` gets the facts and the whole recording, and makes them a model. */
export function runOf(name: string, edit?: (facts, recording) => unknown) {
	return runOfText(readRecording(name), edit);
}

export function runOfText(text: string, edit?: (facts, recording) => unknown) {
	const recording = JSON.parse(text);
	edit?.(recording.facts, recording);
	const run = replay(JSON.stringify(recording), { settings: defaultSettings, only: [] });
	return { ...run, state: atOnce(takingState(run, listFailures(explain(run.report)), leadSources)) };
}

export function compareRuns(earlier, present) {
	const baseline = { ...earlier.state, path: 'earlier.json' };
	return compareWithEarlier(present, { baseline, usesKept: false }, leadSources, signal);
}

export function compareWithKept(present) {
	return compareWithEarlier(present, { usesKept: true }, leadSources, signal);
}

/** The sentences of the changes in a report, without their times and writers. */
export function listChanges({ leads = [] }): string[] {
	const items = leads.flatMap(({ kind, items }) => (kind === 'change' ? items : []));
	return items.map(({ text, event }) => (event ? text.slice(text.indexOf(': ') + 2) : text));
}

export function objectIn(listing, name: string) {
	return listing.objects.find(({ metadata }) => metadata.name === name);
}
