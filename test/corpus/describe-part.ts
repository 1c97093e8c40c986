import assert from 'node:assert/strict';
import { readRows } from '../support/report-table.ts';
import { listViolations } from './invariant.ts';
import { ofEachDrill, ofEachInput } from './invariants/index.ts';
import { judgeInput } from './judge-input.ts';
import { findPart, listSamples, type Part } from './parts.ts';

/**
 * Judges each input of a part once, and applies all invariants to that run. `least` keeps an invariant from passing because
 * it has had nothing to check: it says how often each word must have been counted.
 */
export function describePart(part: Part, least: Readonly<Record<string, number>>): void {
	describe(`All invariants hold in ${part}:`, function () {
		this.timeout(120_000);
		const judgedNames = new Set<string>();
		const counts = new Map<string, number>();
		const count = (what: string) => void counts.set(what, (counts.get(what) ?? 0) + 1);

		for (const { name, read } of listSamples(part)) {
			it(name, async () => {
				const all = [];
				const violations = [];
				for (const input of read()) {
					const judged = await judgeInput(input);
					all.push(judged);
					judgedNames.add(input.name);
					violations.push(...(await listViolations(input.name, judged, ofEachInput, count)));
				}
				if (all[0].drill) violations.push(...(await listViolations(name, all, ofEachDrill, count)));
				assert.ok(violations.length === 0, violations.join('\n\n'));
			});
		}

		it('each row of the table has an input', () => {
			const names = readRows().map(row => row.split(/\t| \(/)[0]);
			assert.deepEqual(
				names.filter(name => findPart(name) === part && !judgedNames.has(name)),
				[],
			);
		});

		it('they have had enough to check', () => {
			const rare = Object.entries(least).filter(([what, times]) => (counts.get(what) ?? 0) < times);
			assert.deepEqual(
				rare.map(([what, times]) => `${what}: ${counts.get(what) ?? 0} instead of ${times}`),
				[],
			);
		});
	});
}
