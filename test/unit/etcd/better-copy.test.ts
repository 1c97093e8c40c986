import assert from 'node:assert/strict';
import { findBetterCopy } from '../../../src/etcd/analysis/copies/better-copy.ts';
import { manual } from '../../../src/model/action.ts';
import { unknownInstallation } from '../../../src/procedures/installation.ts';
import { requireProof } from '../../../src/procedures/proof.ts';

const names = ['a', 'b', 'c'];
const memberOf = name => ({ id: name, name, endpoint: `http://${name}:2379` });
const listed = names.map(name => ({
	id: name,
	name,
	clientUrls: [`http://${name}:2379`],
	peerUrls: [`http://${name}:2380`],
	isLearner: false,
}));

/** For each member that was asked: its revision, `down`, or `alone` if it has no leader. */
function factsOf(states) {
	const statuses = Object.entries(states).map(([name, state]) => {
		const from = { endpoint: memberOf(name).endpoint, memberId: name, memberName: name };
		const revision = state === 'alone' ? 100 : state;
		return state === 'down'
			? { ...from, silence: { stage: 'tcp', message: 'ECONNREFUSED' } }
			: { ...from, answer: { memberId: name, clusterId: '1', leaderId: state === 'alone' ? '0' : 'b', revision } };
	});
	const memberLists = statuses.map(each => (each.answer ? { ...each, answer: { members: listed } } : each));
	return { statuses, memberLists };
}

const moveAside = manual('move', { members: [memberOf('a')], discardsData: true });

describe('The better copy', () => {
	const remove = manual('remove', { calls: [{ program: 'etcdctl', args: ['member', 'remove', 'a'] }] });
	const force = manual('force', { members: [memberOf('b')], setFlags: ['--force-new-cluster'] });
	for (const [expected, when, steps, states] of [
		['known', 'the others have quorum', [moveAside], { a: 'down', b: 100, c: 100 }],
		['missing', 'no member responds', [moveAside], { a: 'down', b: 'down', c: 'down' }],
		['missing', 'the others have no leader', [moveAside], { a: 'down', b: 'alone', c: 'alone' }],
		['missing', 'the quorum needs the member that a command removes', [remove], { a: 100, b: 100, c: 'down' }],
		['missing', 'the member has more data than the quorum', [moveAside], { a: 900, b: 100, c: 100 }],
		['unseen', 'too few members were asked', [moveAside], { b: 100 }],
		['unseen', 'no member was asked', [moveAside], {}],
		['known', 'the forced member has the most data', [moveAside, force], { a: 100, b: 900, c: 100 }],
		['missing', 'another has more than the forced member', [moveAside, force], { a: 900, b: 100, c: 100 }],
		['unseen', 'a member that a force drops does not respond', [moveAside, force], { a: 'down', b: 100, c: 100 }],
	]) {
		it(`is ${expected} if ${when}`, () => assert.equal(findBetterCopy(steps, factsOf(states)), expected));
	}
});

describe('An action that discards data', () => {
	const [look, stop, start] = [manual('look'), manual('stop', { intent: { to: 'stop' } }), manual('start')];
	const check = manual('check', { isProof: true });
	const pass = (steps, isProved, copy) =>
		requireProof(steps, { isProved, copy }, unknownInstallation)
			.map(step => (steps.includes(step) ? step.text : `[${step.calls?.[0].args[1] ?? 'cluster'}]`))
			.join(' ');

	it('passes with a proved cause and a known copy', () => {
		assert.equal(pass([look, stop, moveAside, start], true, 'known'), 'look stop move start');
	});

	it('becomes the comparison of all hosts without a better copy, whatever the user would check', () => {
		assert.equal(pass([look, check, stop, moveAside, start], true, 'missing'), 'look [cluster] [recover]');
	});

	it('becomes a diagnosis for a cause that is not proved, unless it has a check of its own', () => {
		assert.equal(pass([look, stop, moveAside, start], false, 'known'), 'look [diagnose]');
		assert.equal(pass([moveAside, check], false, 'known'), '[diagnose]');
		assert.equal(pass([check, moveAside], false, 'known'), 'check move');
	});

	it('begins with the check of the cluster where Quorum cannot look', () => {
		assert.equal(pass([look, moveAside], true, 'unseen'), '[cluster] look move');
	});

	it('needs a check of its own if no member keeps the data', () => {
		const restore = { ...moveAside, keeps: [] };
		assert.equal(pass([restore], true, 'unseen'), '[diagnose]');
		assert.equal(pass([check, restore], true, 'unseen'), 'check move');
	});
});
