import assert from 'node:assert/strict';
import { explain } from '../../../src/engine/explain.ts';
import { gradeFinding, sortByGrade } from '../../../src/report/grade.ts';
import { listCards } from '../../../src/report/page/cards.ts';
import { findingsSection } from '../../../src/report/page/findings-section.ts';
import { actionsOf } from '../../../src/vscode/findings/finding-actions.ts';
import { placeLinkOf } from '../../../src/vscode/findings/finding-place.ts';
import { Watcher, withStopped } from '../../support/course.ts';
import { withoutFiles } from '../../support/polls.ts';

describe('The cards', () => {
	const finding = (check: string, severity: string, more = {}) => ({
		...{ check, severity, title: check, message: check, remedy: 'Run `quorum x y`.' },
		subject: { kind: 'member', id: 'a1', endpoint: 'http://a' },
		...more,
	});
	const findings = [
		finding('dead', 'error'),
		finding('slow', 'warning'),
		finding('open', 'error', { isHygiene: true }),
		finding('fragmented', 'warning', { isHygiene: true }),
		finding('old', 'info'),
	];
	const verdicts = findings.map(each => ({ check: each.check, verdict: { kind: 'failed', findings: [each] } }));
	const report = { takenAt: 0, members: [], notes: [], verdicts };

	it('have one scale of urgency, which the Findings view shares', () => {
		assert.deepEqual(
			sortByGrade(explain(report)).map(({ title, groups }) => [title, ...groups.map(({ check }) => check)].join(' ')),
			['Act now dead', 'Can wait slow open', 'Improvements fragmented old'],
		);
		const [urgent, improvements] = findingsSection(report, explain(report), {}).html.split('<h2>Improvements');
		const looks = [...urgent.matchAll(/class="card (\w+)".*?class="urgency">(.*?)</g)].map(match =>
			match.slice(1).join(),
		);
		assert.deepEqual(looks, ['error,act now', 'warning,can wait until morning', 'warning,can wait until morning']);
		assert.doesNotMatch(improvements, /error|warning|urgency/);
		assert.deepEqual(
			findings.map(each => gradeFinding(report, each)),
			listCards(explain(report)).map(({ grade }) => grade),
		);
	});

	it('have IDs that are unique, and stay when another card goes', () => {
		const ids = of => listCards(explain(of)).map(({ id }) => id);
		assert.equal(new Set(ids(report)).size, 5);
		assert.deepEqual(ids({ ...report, verdicts: verdicts.slice(1) }), ids(report).slice(1));
	});

	it('fold a remedy only if their button does all of it', () => {
		const run = withoutFiles({ report, collected: { facts: {}, gaps: {} } });
		const does = (check: string) => actionsOf(run, finding(check, 'error'))[0].does;
		assert.equal(does('etcd/learner-not-promoted'), 'remedy');
		// It says to compare the members first.
		assert.equal(does('etcd/data-differs'), undefined);
	});

	it('do not link to the status document, which only repeats them', () => {
		const { run, cards } = new Watcher().see(withStopped([2]));
		assert.equal(placeLinkOf(withoutFiles(run), cards[0].about), undefined);
	});
});
