import assert from 'node:assert/strict';
import { Command } from 'commander';
import type { Run } from '../../src/app/diagnosis.ts';
import { explainFiles } from '../../src/app/explain-text.ts';
import { render } from '../../src/app/render.ts';
import { chooseSource } from '../../src/cli/choose-source.ts';
import { runOnce } from '../../src/cli/diagnose-command.ts';
import { exitOfDiagnosis } from '../../src/cli/exit-code.ts';
import { withFlags, type Flags } from '../../src/cli/flags.ts';
import { judgedJson, judgedText } from '../../src/cli/inspect/judged-files.ts';
import { version } from '../../src/cli/product.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { decideVerdict } from '../../src/engine/verdict.ts';
import type { Evidence } from '../drills/drill.ts';
import { unpackEvidence } from '../drills/replay.ts';
import { score } from '../drills/score.ts';
import { judgeScreen, reportIn, writeRow, type Result } from '../support/report-table.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import type { Input, Judged } from './invariant.ts';

interface Diagnosis {
	readonly code: number;
	readonly json: string;
	text(): string;
	readonly run?: Run;
}

const { signal } = new AbortController();

async function replay(args: readonly string[]): Promise<Diagnosis> {
	const command = withFlags(new Command()).parse(args, { from: 'user' });
	const flags = command.opts<Flags>();
	const source = await chooseSource(flags, option => command.getOptionValueSource(option) === 'cli');
	const run = await runOnce(source, { signal, progress: () => undefined, bug: assert.ifError });
	const { code } = exitOfDiagnosis(run, source.isLive, flags.failOn);
	return { code, json: render(run, 'json', version), text: () => render(run, 'text', version), run };
}

async function inspect(paths: readonly string[]): Promise<Diagnosis> {
	const files = await explainFiles(paths, { settings: defaultSettings, targets: {}, now: Date.now() }, signal);
	const { exitCode } = decideVerdict(files.report, { source: 'files' });
	return { code: exitCode, json: judgedJson(files, version), text: () => judgedText(files) };
}

/** A command prints one format. This calls what it calls, and has both; `judge-input.test.ts` compares the two. */
export async function diagnoseOnce(evidence: Evidence): Promise<Diagnosis> {
	const [previous, folder] = [process.cwd(), makeTempDir('replay')];
	try {
		const [command, ...args] = unpackEvidence(evidence, folder);
		// Reports name the files as they were given.
		process.chdir(folder);
		return await (command === 'inspect' ? inspect(args) : replay(args));
	} finally {
		process.chdir(previous);
		removeTempDir(folder);
	}
}

async function judgeEvidence(evidence: Evidence): Promise<Result & Pick<Judged, 'run'>> {
	if (evidence.refusal !== undefined) return { code: 2, report: {} };
	const { code, json, text, run } = await diagnoseOnce(evidence);
	const report = reportIn({ stdout: json }) ?? assert.fail(`No report: ${json}`);
	return { code, report, screen: await judgeScreen(report, text), run };
}

/** The row of a drill has its score in its name, so that a diff shows whether a change is for the better. */
function nameRow({ name, drill }: Input, result: Result): string {
	if (!drill) return name;
	const answer = drill.activity ?? drill.faults.map(({ target, change }) => `${target} ${change}`).join(' + ');
	return `${name} (${answer}: ${score(drill, result)})`;
}

export async function judgeInput(input: Input): Promise<Judged> {
	const result = await judgeEvidence(input.evidence);
	return { ...input, ...result, row: writeRow(nameRow(input, result), result) };
}
