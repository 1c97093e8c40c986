import assert from 'node:assert/strict';
import { listMemberRows } from '../../../src/vscode/members/member-look.ts';
import { appliesNow } from '../../../src/vscode/operations/applies-now.ts';
import { renderShown } from '../../../src/vscode/reports/render-shown.ts';
import { etcdFacts, withStopped } from '../../support/course.ts';
import { each, factsOf, ids, now, silent, statusOf } from '../../support/facts.ts';
import { listingOf } from '../../support/kubernetes-facts.ts';
import { nodeOf } from '../../support/kubernetes-objects.ts';
import { down, pollOf } from '../../support/polled-facts.ts';
import { stateAfter } from '../../support/polls.ts';
import { ReplayedWindow } from '../../support/replayed-window.ts';

describe('The fault in the status bar', () => {
	it('is the members that are down, and nothing for a healthy cluster', async () => {
		const faultOf = async facts => (await stateAfter(undefined, pollOf(facts))).health.fault;
		assert.equal(await faultOf({}), undefined);
		assert.equal(await faultOf(down(2)), 'm2 is not responding');
		assert.equal(await faultOf(down(0, 1)), 'm0 and m1 are not responding');
	});

	it('is a missing login, which the rows do not call an outage', async () => {
		const refused = [0, 1, 2].map(index => silent(index, 'authentication', 'user name is empty'));
		const facts = { statuses: refused, memberLists: refused, linearizableReads: refused };
		const state = await stateAfter(undefined, pollOf(facts));
		assert.equal(state.health.short, 'sign-in required');
		assert.match(listMemberRows(state)[0].words[0], /^sign-in required/);
	});
});

describe('An export', () => {
	it('has the state and the timeline of the page, not the last diagnosis or a list of passed checks', async () => {
		const window = await new ReplayedWindow(now).diagnose(withStopped([2]));
		await window.poll(withStopped([2]));
		const { shown, course, health } = (await window.poll(etcdFacts())).state;
		for (const format of ['markdown', 'html']) {
			const text = renderShown(shown, course, format, '1').replaceAll('\\', '');
			assert.ok(text.includes(health.sentence), format);
			assert.match(text, /Resolved.*Timeline.*m2/s);
			assert.doesNotMatch(text, /act now|## Passed|## Not applicable/);
		}
	});
});

describe('The last known nodes', () => {
	it('outlast an outage of the API server', async () => {
		const failed = { ok: false, checks: [] };
		const window = new ReplayedWindow(now);
		await window.poll({ now, apiServerHealth: factsOf().apiServerHealth, nodes: listingOf(nodeOf('w-1')) });
		const silence = { reason: 'No response.', etcdUrls: [] };
		const { facts, lastNodes } = (await window.poll({ apiServerHealth: { livez: failed, readyz: failed, silence } }))
			.state;
		assert.deepEqual(
			[facts.nodes, lastNodes.value.objects[0].metadata.name, lastNodes.at],
			[undefined, 'w-1', now + 2000],
		);
	});
});

describe('The lists of operations', () => {
	const needs = ['alarm', 'downgrade', 'other-voter', 'other-member', 'follower', 'learner'];
	const offered = (state, member?) => needs.filter(need => appliesNow(need, state, member));

	it('omit what the live state rules out', async () => {
		const state = await stateAfter(undefined, pollOf());
		const [leader, follower] = state.members;
		assert.deepEqual(offered(state, follower), ['other-voter', 'other-member', 'follower']);
		assert.deepEqual(offered({ ...state, members: [leader] }, leader), []);
	});

	it('have an alarm and a downgrade while they last, and all operations for an old state', async () => {
		const errors = [`memberID:${BigInt(`0x${ids[0]}`)} alarm:NOSPACE `];
		const statuses = each(index => statusOf(index, { errors, downgradeTarget: '3.5.0' }));
		assert.deepEqual(offered(await stateAfter(undefined, pollOf({ statuses }))), needs);
		const state = await stateAfter(undefined, pollOf());
		assert.deepEqual(offered({ ...state, health: { ...state.health, isLive: false } }, state.members[0]), needs);
	});
});
