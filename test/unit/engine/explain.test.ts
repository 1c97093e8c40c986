import assert from 'node:assert/strict';
import { cause, type Cause } from '../../../src/engine/cause.ts';
import { check, defaultSettings } from '../../../src/engine/check.ts';
import { diagnose } from '../../../src/engine/diagnose.ts';
import { explain } from '../../../src/engine/explain.ts';
import type { Impact } from '../../../src/model/cause.ts';
import type { Severity } from '../../../src/model/finding.ts';
import { factsOf, now } from '../../support/facts.ts';

const failing = (id: string, severity: Severity = 'warning', isHygiene?: true) =>
	check({
		id,
		title: id,
		remedy: 'Fix it.',
		severity,
		...(isHygiene && { isHygiene }),
		needs: ['now'],
		params: {},
		*run() {
			yield { message: `${id} failed`, subject: { kind: 'cluster' } };
		},
	});

interface Claim {
	readonly id: string;
	readonly explains: readonly string[];
	readonly impact?: Impact;
	readonly isFallback?: true;
	readonly verify?: string;
}

const claiming = ({ id, explains, impact = 'redundancy', isFallback, verify }: Claim): Cause =>
	cause({
		id,
		title: id,
		needs: ['now'],
		explains,
		...(isFallback && { isFallback }),
		*find() {
			yield {
				because: id,
				evidence: [],
				action: [{ kind: 'manual', text: 'Act.' }],
				impact,
				...(verify && { verify }),
			};
		},
	});

function explained(checks: readonly ReturnType<typeof failing>[], causes: readonly Cause[]) {
	const about = { name: '', takenAt: now, causes };
	return explain(diagnose(checks, { facts: factsOf(), gaps: {} }, defaultSettings, about));
}

describe('explain', () => {
	const checks = ['a', 'b', 'c'].map(id => failing(id));

	it('selects the fewest causes, and lists unexplained findings as risks', () => {
		const { causes, risks } = explained(checks, [
			claiming({ id: 'only a', explains: ['a'] }),
			claiming({ id: 'a and b', explains: ['a', 'b'] }),
			claiming({ id: 'only b', explains: ['b'] }),
		]);
		assert.deepEqual(
			causes.map(each => [each.cause, each.findings.map(finding => finding.check)]),
			[['a and b', ['a', 'b']]],
		);
		assert.deepEqual(
			risks.map(group => group.check),
			['c'],
		);
	});

	it('uses a fallback only for otherwise unexplained findings', () => {
		const { causes } = explained(checks, [
			claiming({ id: 'down', explains: ['a', 'b', 'c'], isFallback: true }),
			claiming({ id: 'why', explains: ['a', 'b'] }),
		]);
		assert.deepEqual(
			causes.map(each => [each.cause, each.findings.length]),
			[
				['why', 2],
				['down', 1],
			],
		);
	});

	it('lists an outage first, and omits causes that explain nothing', () => {
		const { causes } = explained(checks, [
			claiming({ id: 'slow', explains: ['a', 'b'], impact: 'load' }),
			claiming({ id: 'outage', explains: ['c'], impact: 'outage' }),
			claiming({ id: 'idle', explains: ['d'], impact: 'outage' }),
		]);
		assert.deepEqual(
			causes.map(each => each.cause),
			['outage', 'slow'],
		);
	});

	it('keeps hygiene findings separate, whatever their severity', () => {
		const { risks, hygiene } = explained([failing('old', 'error', true), failing('new'), failing('fyi', 'info')], []);
		assert.deepEqual(
			[risks, hygiene].map(groups => groups.map(group => group.check)),
			[['new'], ['old', 'fyi']],
		);
	});

	for (const [graver, milder] of [
		['error', 'warning'],
		['error', 'info'],
		['warning', 'info'],
	] as const) {
		it(`prefers the cause of one ${graver} to that of two findings of severity ${milder}`, () => {
			const { causes } = explained(
				[failing('shared'), failing('a', graver), failing('b', milder), failing('c', milder)],
				[
					claiming({ id: 'mild', explains: ['shared', 'b', 'c'] }),
					claiming({ id: 'grave', explains: ['shared', 'a'] }),
				],
			);
			assert.deepEqual(
				causes.map(each => [each.cause, each.findings.length]),
				[
					['grave', 2],
					['mild', 2],
				],
			);
		});
	}
});
