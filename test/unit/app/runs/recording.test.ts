import assert from 'node:assert/strict';
import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { fuzzRuns } from '../../../support/fuzz-runs.ts';
import { allChecks } from '../../../../src/app/checks-for.ts';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { type Run } from '../../../../src/app/diagnosis.ts';
import { record } from '../../../../src/app/runs/record.ts';
import { render } from '../../../../src/app/render.ts';
import { replay, replayFile } from '../../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { ExpectedError } from '../../../../src/base/errors.ts';
import { replaceFile } from '../../../../src/base/node/write-file.ts';
import { factShapes } from '../../../../src/model/shapes/facts-shape.ts';
import { parseRecording } from '../../../../src/report/recording.ts';
import { factsOf, now, secureFactsOf, silent } from '../../../support/facts.ts';

const options = { settings: defaultSettings, only: [] };
const about = { quorum: '1.2.3', skipVerify: false, anonymize: false };

function run(): Run {
	const { statuses } = secureFactsOf();
	const facts = secureFactsOf({ statuses: [...statuses.slice(0, 2), silent(2, 'tcp', 'refused')] });
	return judgeRun({ facts, gaps: {} }, { name: 'prod' }, options, now);
}

describe('a recording', () => {
	it('has the same report as the original run', () => {
		const original = run();
		assert.deepEqual(replay(record(original, about), options).report, original.report);
	});

	it('keeps the fact that certificates were not verified', () => {
		const original = judgeRun({ facts: factsOf(), gaps: {} }, { name: 'prod', skipVerify: true }, options, now);
		const again = replay(record(original, { ...about, skipVerify: true }), options);
		assert.equal(again.skipVerify, true);
		assert.deepEqual(again.report.notes, original.report.notes);
		assert.equal(again.report.notes.length, 1);
	});

	it('lists disabled checks and does not report a healthy cluster if all are disabled', () => {
		const severity = Object.fromEntries(allChecks.map(({ id }) => [id, 'off' as const]));
		const { report } = replay(record(run(), about), { settings: { severity, params: {} }, only: [] });
		for (const format of ['text', 'markdown'] as const) {
			const text = render({ ...run(), report }, format, '1.2.3').replace(/\s+/g, ' ');
			assert.match(text, /quorum\.severity disables these checks: .*etcd\/member-unreachable/);
			assert.doesNotMatch(text, /No problems/);
		}
	});

	it('keeps the reasons of unknown results', () => {
		const { statuses: _statuses, ...facts } = factsOf();
		const original = judgeRun({ facts, gaps: { statuses: 'Nobody came.' } }, { name: '' }, options, now);
		const text = record(original, about);
		assert.match(text, /Nobody came\./);
		assert.deepEqual(replay(text, options).report, original.report);
	});

	it('uses new manifests instead of the recorded ones', () => {
		const spec = { document: 'etcd.yaml', component: 'etcd', flags: { name: 'm0' } };
		const again = replay(record(run(), about), options, [spec]);
		assert.deepEqual(again.collected.facts.manifests, [spec]);
	});

	it('is only readable by its owner, even if the file existed with other permissions', async function () {
		if (process.platform === 'win32') {
			this.skip();
		}
		const dir = mkdtempSync(join(tmpdir(), 'quorum-'));
		try {
			const path = join(dir, 'run.json');
			writeFileSync(path, 'old');
			chmodSync(path, 0o644);
			await replaceFile(path, record(run(), about), { isPrivate: true });
			assert.equal(statSync(path).mode & 0o777, 0o600);
			assert.equal((await replayFile(path, options)).report.verdicts.length, run().report.verdicts.length);
			await assert.rejects(replaceFile(join(dir, 'no', 'such'), ''), ExpectedError);
			await assert.rejects(replayFile(join(dir, 'none'), options), ExpectedError);
		} finally {
			rmSync(dir, { recursive: true });
		}
	});
});

describe('reading a recording', () => {
	const good = record(run(), about);

	function refusal(text: string): string {
		try {
			parseRecording(text);
		} catch (error) {
			assert.ok(error instanceof ExpectedError, String(error));
			return error.message;
		}
		return assert.fail('was accepted');
	}

	it('reports why it is invalid', () => {
		assert.match(refusal('etcd: yaml'), /not JSON/);
		assert.match(refusal(good.slice(0, 500)), /This recording is truncated or damaged: it/);
		assert.match(refusal('{"results": []}'), /no format number/);
		assert.match(refusal(good.replace('"format":1', '"format":7')), /has format 7.*reads format 1/);
		assert.match(refusal(good.replace('"dbSizeBytes":', '"dbSize":')), /facts\.statuses\[0\]\.answer\.dbSizeBytes/);
		assert.match(refusal(good.replace(/"now":\d+/, '"now":1e300')), /facts\.now/);
	});

	it('ignores facts of later versions', () => {
		const later = good.replace('"facts":{', '"facts":{"weather":[1,2],');
		assert.equal('weather' in parseRecording(later).facts, false);
		assert.deepEqual(replay(later, options).report, run().report);
	});

	it('validates the format of every fact', () => {
		assert.deepEqual(
			Object.keys(factShapes).sort(),
			[...Object.keys(factsOf()), 'hosts', 'presence', 'savedObjects', 'series'].sort(),
		);
	});

	it('either rejects a damaged recording or can check it', async () => {
		const whole = JSON.parse(good) as unknown;
		const paths: (readonly (string | number)[])[] = [];
		const walk = (value: unknown, path: readonly (string | number)[]): void => {
			paths.push(path);
			if (typeof value === 'object' && value !== null) {
				Object.entries(value).forEach(([key, item]) => walk(item, [...path, key]));
			}
		};
		walk(whole, []);
		const junk = fc.constantFrom(null, -1, 1e308, '', 'x', '::', 'https://', [], {}, true, [null], undefined);
		await fc.assert(
			fc.property(fc.constantFrom(...paths.slice(1)), junk, (path, value) => {
				const copy = structuredClone(whole);
				const parent = path.slice(0, -1).reduce((at, key) => (at as Record<string, unknown>)[key], copy);
				(parent as Record<string, unknown>)[String(path.at(-1))] = value;
				try {
					replay(JSON.stringify(copy), options);
				} catch (error) {
					assert.ok(error instanceof ExpectedError, String(error instanceof Error ? error.stack : error));
				}
			}),
			fuzzRuns(4000),
		);
	});
});

describe('recordings of real clusters', () => {
	const expected = {
		// Their etcd is older than a fix of its access control.
		'healthy-3.6.json': ['etcd/version-with-known-bug'],
		'nospace-3.6.json': ['etcd/alarm-nospace', 'etcd/quota-near-limit', 'etcd/version-with-known-bug'],
		'one-member-down-3.6.json': ['etcd/member-unreachable', 'etcd/quorum-at-risk', 'etcd/version-with-known-bug'],
	};
	for (const [file, ids] of Object.entries(expected)) {
		it(`${file} has the expected errors and warnings`, () => {
			const { report } = replay(readFileSync(new URL(`../../../recordings/${file}`, import.meta.url), 'utf8'), options);
			const failed = report.verdicts.filter(
				({ verdict }) => verdict.kind === 'failed' && verdict.findings.some(each => each.severity !== 'info'),
			);
			assert.deepEqual(failed.map(({ check }) => check).sort(), ids);
			const passed = report.verdicts.filter(({ verdict }) => verdict.kind === 'passed');
			assert.ok(passed.length >= 8);
		});
	}
});
