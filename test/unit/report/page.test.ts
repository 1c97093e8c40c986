import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { replay } from '../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { pageOf, toHtml } from '../../../src/report/page/page.ts';
import { each, except, factsOf, memberListOf, memberOf, secureFactsOf, silent, statusOf } from '../../support/facts.ts';
import { runOf, withReport } from './sample-run.ts';

const recorded = (name: string) => {
	const text = readFileSync(new URL(`../../recordings/${name}`, import.meta.url), 'utf8');
	const { report, collected } = replay(text, { settings: defaultSettings, only: [] });
	return { report, facts: collected.facts, checks: [] };
};

/** Removes spaces around tags, which depend on the formatting of the templates. */
const flat = (page: string) => page.replace(/\s*([<>])\s*/g, '$1');

describe('The cluster page', () => {
	it('starts with the state and the cause, and shows the member that does not respond', () => {
		const page = flat(toHtml(recorded('one-member-down-3.6.json'), '1'));
		assert.match(
			page,
			/<h1>m0 is not running\.<\/h1>\s*<p class="detail">The cluster is up, but one more failure loses quorum\./,
		);
		assert.match(
			page,
			/<span class="node down error[^>]*><span class="disc"[^>]*>✕<\/span><b title="m0">m0<\/b><small>no response<\/small>/,
		);
		assert.match(page, /<output>m0 is not responding\. 2 of 3 voters are left\./);
		assert.match(page, /<output>Without m1: 1 of 3 voters is left\. The cluster loses quorum/);
	});

	it('counts the checks that have passed, unless there is none', () => {
		const run = recorded('one-member-down-3.6.json');
		assert.match(toHtml(run, '1'), /\d+ checks passed/);
		const verdicts = run.report.verdicts.filter(({ verdict }) => verdict.kind !== 'passed');
		assert.doesNotMatch(toHtml({ ...run, report: { ...run.report, verdicts } }, '1'), /checks passed/);
	});

	it('does not call a member without a leader a follower', () => {
		const page = flat(toHtml(runOf(factsOf({ statuses: each(index => statusOf(index, { leaderId: '0' })) })), '1'));
		assert.match(page, /<small>no leader<\/small>/);
		assert.doesNotMatch(page, /<small>follower/);
	});

	it('does not count on a partitioned member for the quorum', () => {
		const statuses = each(index => statusOf(index, index === 2 ? { leaderId: '0' } : {}));
		assert.match(
			toHtml(runOf(factsOf({ statuses })), '1'),
			/Without m1: 1 of 3 voters is left\. The cluster loses quorum/,
		);
	});

	it('does not count a learner that is down as a voter', () => {
		const members = [memberOf(0), memberOf(1), memberOf(2, { isLearner: true })];
		const statuses = except(each(statusOf), 2, silent(2));
		const facts = factsOf({ statuses, memberLists: each(() => memberListOf({ members })) });
		assert.match(toHtml(runOf(facts), '1'), /2 of 2 voters are responding/);
	});

	it('shows tolerated failures and databases of a healthy cluster, and no cause', () => {
		const page = flat(toHtml(recorded('healthy-3.6.json'), '1'));
		assert.match(page, /<output>Without m1: 2 of 3 voters are left\. The cluster stays up/);
		assert.match(page, /<td>[\d.]+ [KM]iB of 2 GiB<\/td><td>4 KiB<\/td><td>0<\/td>/);
		assert.doesNotMatch(page, /Fix these/);
	});

	it('does not show a cluster as healthy if any client can read its data', () => {
		const run = runOf(secureFactsOf({ anonymousReads: each(() => ({ accepted: true })) }));
		const page = flat(toHtml(run, '1'));
		assert.match(page, /<header class="top warning">/);
		assert.doesNotMatch(page, /<span class="node [a-z]+ error/);
	});

	it('shows the actions for all findings of a group once, and marks flags as code', () => {
		const run = runOf(secureFactsOf({ anonymousReads: each(() => ({ accepted: true })) }));
		const explain = { label: 'Explain', href: 'command:explain' };
		const fix = { label: 'Fix', href: 'command:fix', isMain: true };
		const page = flat(
			pageOf(run, { actionsOf: about => ('findings' in about && !('cause' in about) ? [explain] : [fix, explain]) }),
		);
		const card = /Any client can read the data.*?<\/article>/.exec(page)?.[0] ?? '';
		assert.equal(card.split('>Explain<').length - 1, 1);
		assert.equal(card.split('>Fix<').length - 1, 3);
		assert.match(card, /Set<code>--client-cert-auth<\/code>and/);
	});

	it('has no scripts or external resources, and escapes text from a cluster', () => {
		const run = runOf(factsOf());
		const members = run.report.members.map(member => ({ ...member, name: '"><img src=x onerror=a()>\u202e' }));
		const page = toHtml(withReport(run, { members }), '1');
		assert.doesNotMatch(page, /<(img|script|link|iframe)|\u202e/);
		assert.match(page, /default-src 'none'; style-src 'unsafe-inline'/);
	});

	it('links to files and checks if they can be opened', () => {
		const page = pageOf(recorded('one-member-down-3.6.json'), { check: id => `command:open?${id}` });
		assert.match(page, /<a class="check" href="command:open\?etcd\/member-unreachable">/);
	});
});
