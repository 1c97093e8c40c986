import assert from 'node:assert/strict';
import { planSection, type PlanView } from '../../../src/operations/plan-section.ts';
import { planOf, stepOf } from '../../support/plans.ts';

describe('The section of a plan', () => {
	const plan = planOf([stepOf(1), stepOf(2), stepOf(3)], { notes: ['A note.'], losses: ['A loss.'] });
	const markupOf = (more: Partial<PlanView>) =>
		planSection({
			...{ stage: 'review', title: 'Compact', plan, steps: new Map(), sentences: ['Run it?'], revealId: 'a' },
			buttons: [{ label: 'Run Plan', href: 'command:run' }],
			...more,
		}).html.replace(/<style>.*<\/style>/s, '');

	it('has notes, commands and losses above the question', () => {
		assert.match(markupOf({}), /A note.*etcdctl compact 1.*etcdctl compact 3.*A loss.*Run it\?.*command:run/s);
	});

	it('has the warnings first', () => {
		assert.match(markupOf({ plan: { ...plan, warnings: ['A warning.'] } }), /class="warnings".*A warning.*A note/s);
		assert.doesNotMatch(markupOf({}), /class="warnings"/);
	});

	it('names each part once, above its steps', () => {
		const steps = [stepOf(1, { part: 'Stop' }), stepOf(2, { part: 'Stop' }), stepOf(3, { part: 'Start' })];
		const names = markupOf({ plan: planOf(steps) }).match(/Stop|Start|Step \d|start="\d"/g);
		assert.deepEqual(names, ['Stop', 'start="1"', 'Step 1', 'Step 2', 'Start', 'start="3"', 'Step 3']);
	});

	it('has the status first while it runs, and the command of the current step', () => {
		const steps = new Map([
			['s1', { state: 'done', detail: 'Compacted.' }],
			['s2', { state: 'running' }],
		] as const);
		const markup = markupOf({ stage: 'running', sentences: ['Second step'], steps });
		assert.match(markup, /max="3" value="1".*Second step.*Step 1.*done.*Compacted\..*Step 2.*running/s);
		assert.deepEqual(markup.match(/etcdctl compact \d/g), ['etcdctl compact 2']);
	});

	it('keeps the names in a cluster as text', () => {
		const text = '"><a href="command:quorum.answerPlan">';
		const odd = planOf([stepOf(1, { title: text, command: text })], { notes: [text], losses: [`\`${text}\``] });
		const markup = markupOf({ plan: odd, title: text, sentences: [text, text], command: text, buttons: [] });
		assert.doesNotMatch(markup, /<a /);
	});
});
