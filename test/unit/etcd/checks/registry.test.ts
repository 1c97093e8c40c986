import assert from 'node:assert/strict';
import { newestReleases } from '../../../../src/etcd/analysis/known-bugs.ts';
import { existsSync } from 'node:fs';
import { checkIds, fileOfCheck } from '../../../../scripts/check-files.ts';
import { checks } from '../../../../src/etcd/checks/index.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose, findingsOf } from '../../../../src/engine/diagnose.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import { factsOf, now, secureFactsOf } from '../../../support/facts.ts';
import { describeRemedy } from '../../../../src/engine/remedy.ts';

describe('the list of checks', () => {
	const ids = checks.map(({ id }) => id);

	it('contains each file below etcd/ once', async () => {
		const files = checkIds('etcd');
		assert.deepEqual(ids.filter(id => id.startsWith('etcd/')).sort(), files);
		for (const id of files) {
			// A module in this folder only contains a check, which the assertion verifies.
			const module = (await import(new URL(`../../../../${fileOfCheck(id)}`, import.meta.url).href)) as {
				readonly default?: { readonly id?: string };
			};
			assert.deepEqual(Object.keys(module), ['default'], id);
			assert.equal(module.default?.id, id);
		}
	});

	it('has a title and a remedy for each', () => {
		for (const { id, title, remedy } of checks) {
			assert.match(title, /^\S.*[^.\s]$/, id);
			assert.match(describeRemedy({ remedy }), /^\S.*\.$/, id);
		}
	});

	it('has a source and a description for each parameter', () => {
		for (const { id, params } of checks) {
			for (const [name, { description, source }] of Object.entries(params)) {
				assert.ok(description.length > 10 && source.length > 3, `${id}.${name}`);
			}
		}
	});

	it('has a unit test for each', () => {
		const missing = ids.filter(id => !existsSync(new URL(`${id.replace('etcd/', '')}.test.ts`, import.meta.url)));
		assert.deepEqual(missing, []);
	});

	const newestOf36 = newestReleases.find(version => version.startsWith('3.6.'));
	for (const [name, facts] of [
		['a healthy cluster', factsOf()],
		['a healthy cluster with TLS', secureFactsOf()],
		['a busy healthy cluster', busy(factsOf())],
	] as const) {
		it(`reports only information for ${name}`, () => {
			const statuses = facts.statuses.map(reply => ({ ...reply, answer: { ...reply.answer, version: newestOf36 } }));
			const collected = { facts: { ...facts, statuses }, gaps: {} };
			const report = diagnose(checks, collected, defaultSettings, { name: '', takenAt: now });
			const grave = findingsOf(report).filter(({ severity }) => severity !== 'info');
			assert.deepEqual(grave, []);
		});
	}

	it('does not pass without facts', () => {
		const silence = { stage: 'tcp', message: 'refused' } as const;
		const entries = Object.entries(factsOf()).map(([fact, value]) => [
			fact,
			Array.isArray(value)
				? value.map(reply => ('answer' in reply ? { endpoint: reply.endpoint, silence } : reply))
				: value,
		]);
		// Each reply only lost its answer.
		const facts = Object.fromEntries(entries) as Facts;
		const report = diagnose(checks, { facts, gaps: {} }, defaultSettings, { name: '', takenAt: now });
		const passed = report.verdicts.filter(({ verdict }) => verdict.kind === 'passed').map(({ check }) => check);
		assert.deepEqual(passed, []);
	});
});

/** Under load, members respond at slightly different times, so their values differ. */
function busy(facts: Facts): Facts {
	return {
		...facts,
		statuses: facts.statuses.map((reply, index) =>
			'answer' in reply
				? {
						...reply,
						answer: {
							...reply.answer,
							revision: reply.answer.revision + 40 * index,
							raftIndex: reply.answer.raftIndex + 45 * index,
							raftAppliedIndex: reply.answer.raftAppliedIndex + 40 * index,
							dbSizeInUseBytes: reply.answer.dbSizeInUseBytes * (1 + index / 4),
						},
					}
				: reply,
		),
	};
}
