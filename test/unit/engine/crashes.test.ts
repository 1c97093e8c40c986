import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { ownFilesIn } from '../../../src/app/own-files.ts';
import { finish } from '../../../src/base/node/yielding.ts';
import { failsOn } from '../../../src/cli/exit-code.ts';
import { configChecks } from '../../../src/config/checks/index.ts';
import { cause, type Cause } from '../../../src/engine/cause.ts';
import { check, defaultSettings, pause, type Check } from '../../../src/engine/check.ts';
import { diagnose, diagnosing, type Report } from '../../../src/engine/diagnose.ts';
import { stateOf } from '../../../src/etcd/analysis/state.ts';
import { logChecks } from '../../../src/logs/checks/index.ts';
import { toJson } from '../../../src/report/json.ts';
import { toLintText } from '../../../src/report/lint-text.ts';
import { toPrometheus } from '../../../src/report/prometheus.ts';
import { toText } from '../../../src/report/text.ts';
import { summaryInWords } from '../../../src/vscode/ui/words-of.ts';
import { factsOf, now } from '../../support/facts.ts';
import { expectBugs } from '../../support/fail-on-bugs.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { etcdPod, setOf } from '../config/parse/sample.ts';

const collected = { facts: factsOf(), gaps: {} };
const about = { name: '', takenAt: now, state: stateOf(collected.facts) ?? assert.fail() };
const problem = { message: 'Wrong.', subject: { kind: 'cluster' } } as const;
const checkOf = (id: string, run: () => ReturnType<Check['run']>): Check =>
	check({ id, title: id, remedy: 'Fix it.', severity: 'error', needs: ['now'], run });
const throwing = (error: unknown) => (): never => {
	throw error;
};
const broken = checkOf('x/broken', throwing(new TypeError('boom')));
const passing = checkOf('x/passing', () => []);
const failing = checkOf('x/failing', () => [problem]);
const reportOf = (checks: readonly Check[], causes: readonly Cause[] = []): Report =>
	diagnose(checks, collected, defaultSettings, { ...about, causes });
const kindsOf = ({ verdicts }: Report): string[] => verdicts.map(({ verdict }) => verdict.kind);

describe('A check or cause that throws', () => {
	const logged = expectBugs();

	it('is unknown and logged, and the other checks run', () => {
		const report = reportOf([passing, broken, failing]);
		assert.deepEqual(kindsOf(report), ['passed', 'unknown', 'failed']);
		assert.match(report.notes.join(), /^x\/broken .*bug.*TypeError: boom$/);
		assert.match(logged.join(), /^x\/broken: TypeError: boom\n +at .*crashes\.test\.ts/);
	});

	it('is unknown if it throws midway, whatever it throws', () => {
		for (const error of [new RangeError('boom'), 'boom', undefined, Object.create(null)]) {
			const midway = checkOf('x/midway', function* () {
				yield problem;
				yield pause;
				throw error;
			});
			assert.deepEqual(kindsOf(reportOf([midway, passing])), ['unknown', 'passed']);
		}
	});

	it('gives no advice, and leaves the findings and the other causes', () => {
		const causeOf = (id: string, end: () => void): Cause =>
			cause({
				id,
				title: id,
				needs: [],
				explains: [failing.id],
				*find() {
					yield { because: id, evidence: [], action: [{ kind: 'manual', text: 'Act.' }], impact: 'outage' };
					end();
				},
			});
		const report = reportOf([failing], [causeOf('bad', throwing(new Error('boom'))), causeOf('good', () => undefined)]);
		assert.deepEqual(kindsOf(report), ['failed']);
		assert.deepEqual(
			report.causes?.map(each => each.cause),
			['good'],
		);
		assert.deepEqual(report.crashed, ['bad']);
	});

	const acting = (id: string, more = {}): Cause =>
		cause({
			id,
			title: id,
			needs: [],
			explains: [failing.id],
			find: () => [
				{ because: id, evidence: [], action: [{ kind: 'manual', text: 'Start.' }], impact: 'outage', ...more },
			],
		});

	it('puts a caution before all steps if it would have kept them away from a host', () => {
		const guard = { ...acting('guard'), cautionIfCrashed: () => 'Look first.' };
		const stepsOf = (report: Report) => report.causes?.map(({ steps }) => steps.map(({ text }) => text));
		const report = reportOf([failing], [acting('start'), { ...guard, find: throwing(new Error('boom')) }]);
		assert.deepEqual(stepsOf(report), [['Look first.', 'Start.']]);
		assert.ok(report.notes.includes('Look first.'));
		assert.deepEqual(stepsOf(reportOf([failing], [guard])), [['Start.']]);
	});

	it('leaves a cause standing if it throws while that is refuted or folded', () => {
		const boom = throwing(new Error('boom'));
		const causes = [acting('root'), acting('effect', { followsFrom: boom })];
		const folded = reportOf([failing], causes);
		const refuted = diagnose([failing], collected, defaultSettings, { ...about, causes, refutations: [boom] });
		assert.deepEqual([folded.causes?.length, folded.crashed], [2, ['effect']]);
		assert.deepEqual([refuted.causes?.length, refuted.crashed], [2, ['root', 'effect']]);
	});

	it('never reads as healthy', () => {
		const [sound, report] = [reportOf([passing]), reportOf([passing, passing, broken])];
		for (const render of [toText, toLintText, (each: Report) => toJson(each, ''), summaryInWords]) {
			assert.match(render(sound), /no problems|are healthy/i);
			assert.doesNotMatch(render(report), /no problems|are healthy/i);
			assert.match(render(report), /bug/);
		}
		assert.match(toPrometheus({ report }), /^quorum_diagnosis_success\S+ 0$/m);
		assert.deepEqual([failsOn(report, 'error'), failsOn(report, 'never')], [2, 2]);
	});

	it('reveals no secret', () => {
		const report = reportOf([
			checkOf('x/url', throwing(new Error('https://root:CANARY@host\ntoken=CANARY'))),
			checkOf('x/parser', () => JSON.parse('CANARY')),
		]);
		assert.equal(logged.length, 2);
		assert.doesNotMatch(JSON.stringify([report, logged]), /CANARY/);
	});

	it('is not confused with a cancellation', async () => {
		const controller = new AbortController();
		const endless = checkOf('x/endless', function* () {
			controller.abort();
			for (;;) {
				yield pause;
			}
		});
		const start = () => diagnosing([endless], collected, defaultSettings, about);
		await assert.rejects(finish(start(), controller.signal, 1));
		const run = start();
		run.next();
		assert.throws(() => run.throw(new Error('stop')), /stop/);
		assert.throws(() => reportOf([checkOf('x/aborted', throwing(controller.signal.reason))]), { name: 'AbortError' });
		assert.deepEqual(logged, []);
	});

	describe('on files', () => {
		let folder: string;
		beforeEach(() => (folder = makeTempDir('crashes')));
		afterEach(() => {
			mock.restoreAll();
			removeTempDir(folder);
		});

		function breakFirst([first]: readonly Check[], message: string): string {
			assert.ok(first);
			mock.method(first, 'run', throwing(new Error(message)));
			return first.id;
		}

		for (const [command, checks, file, text, message] of [
			['lint', configChecks, 'etcd.yaml', etcdPod('--discovery-password=CANARY1'), 'boom CANARY1'],
			[
				'inspect',
				logChecks,
				'etcd.log',
				'{"level":"info","ts":"2026-08-20T12:00:00Z","msg":"saved snapshot"}\n',
				'boom',
			],
		] as const) {
			it(`leaves the report of ${command}, which exits with 2`, async () => {
				const id = breakFirst(checks, message);
				writeFileSync(join(folder, file), text);
				const { code, stdout, stderr } = await runInProcess([command, file], folder);
				assert.equal(code, 2);
				assert.ok(stdout.includes(`${id} could not run`), stdout);
				assert.match(stderr, /this is a bug.*boom.*\n +at /);
				assert.doesNotMatch(stdout + stderr, /No problems|CANARY/);
			});
		}

		it('is shown in a diagnosis that lints manifests', async () => {
			const id = breakFirst(configChecks, 'boom');
			const ownFiles = ownFilesIn(setOf({ f: etcdPod('--name=a') }), () => () => true);
			const { report } = judgeRun(collected, { name: '' }, { settings: defaultSettings, only: [], ownFiles }, 0);
			assert.deepEqual(report.crashed, [id]);
			assert.match(report.notes.join(), /boom/);
		});
	});
});

describe('A test that expects no bug', () => {
	it('fails if a check throws', () => {
		assert.throws(() => reportOf([broken]), /x\/broken: TypeError: boom/);
	});
});
