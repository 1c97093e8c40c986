import assert from 'node:assert/strict';
import { explain } from '../../../src/engine/explain.ts';
import { findingsSection } from '../../../src/report/page/findings-section.ts';
import { silent } from '../../support/facts.ts';
import { runOf } from '../vscode/run-of.ts';

describe('The findings on the page', () => {
	it('lead to their live object if they are in no file', () => {
		const none = [0, 1, 2].map(index => silent(index));
		const { report } = runOf({ key: 'a', facts: { statuses: none, linearizableReads: none, memberLists: none } });
		const placeOf = () => ({ label: 'Pod etcd-cp-1', href: 'command:show' });
		const cards = findingsSection(report, explain(report), { placeOf }).html.match(/<article.*?<\/article>/gs) ?? [];
		assert.ok(cards.length > 0);
		cards.forEach(card => assert.match(card, /<a class="place" href="command:show">Pod etcd-cp-1<\/a>/));
	});
});
