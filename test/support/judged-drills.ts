import { replay } from '../../src/app/runs/replay.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { decideVerdict } from '../../src/engine/verdict.ts';
import { toText } from '../../src/report/text.ts';
import { unpackEvidence } from '../drills/replay.ts';
import { keptFolder, readDrill } from '../drills/store.ts';
import { readRecording } from './recordings.ts';
import { runInProcess } from './run-in-process.ts';
import { makeTempDir, removeTempDir } from './temp-dir.ts';

/** `name` is that of a recording, or of a kept drill and its access, such as `etcd-1-015/ssh`. An `edit` makes the facts a model. */
export function judgeRecorded(name: string, edit?: (facts) => unknown) {
	const [drill, access] = name.split('/');
	const text = /-\d{3}$/.test(drill) ? readDrill(keptFolder, drill).evidence[access].recording : readRecording(name);
	const recording = JSON.parse(text ?? '');
	edit?.(recording.facts);
	const { report } = replay(JSON.stringify(recording), { settings: defaultSettings, only: [] });
	const { explained, exitCode } = decideVerdict(report);
	return { report, exitCode, causes: explained.causes, text: toText(report), facts: recording.facts };
}

/** The text of `inspect` for the saved output of a kept drill. */
export async function inspectSaved(drill: string): Promise<string> {
	const folder = makeTempDir('saved');
	try {
		return (await runInProcess(unpackEvidence(readDrill(keptFolder, drill).evidence.saved, folder), folder)).stdout;
	} finally {
		removeTempDir(folder);
	}
}

export function findComponent(facts, host: string, program: string) {
	const { state } = facts.hosts.find(({ name }) => name === host);
	return { state, one: state.components.find(({ component }) => component === program) };
}
