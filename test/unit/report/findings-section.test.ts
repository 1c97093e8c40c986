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

	it('show the change that the steps of a cause make, and say what it is for', () => {
		const none = [0, 1, 2].map(index => silent(index));
		const { report } = runOf({ key: 'a', facts: { statuses: none, linearizableReads: none, memberLists: none } });
		const explained = explain(report);
		const cause = { cause: 'full', title: 'Full', evidence: [], impact: 'writes' };
		const setting = (flag: string) => ({
			...explained.risks[0].findings[0],
			check: flag,
			title: `No ${flag}`,
			proposal: { component: 'etcd', members: [], flags: { [flag]: '1' } },
			change: { removed: [], added: [`--${flag}=1`], files: ['etcd.yaml'] },
		});
		const steps = [{ kind: 'restart', text: '', setFlags: ['--retention=1'] }];
		const causes = [{ ...cause, steps, findings: [setting('quota'), setting('retention')] }];
		assert.match(
			findingsSection(report, { ...explained, causes }, {}).html,
			/change for \S+No retention.*?<ins>--retention=1.*?Symptoms.*?<ins>--quota=1/s,
		);
	});
});
