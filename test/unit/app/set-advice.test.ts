import assert from 'node:assert/strict';
import { causeInSet } from '../../../src/app/stateful-set/set-advice.ts';
import { etcdctl } from '../../../src/etcd/steps/steps.ts';

const set = { namespace: 'app', name: 'etcd', uid: '1', members: [] };

/** The arguments of the commands that remain of an action with these calls of etcdctl. */
function remaining(...calls: string[][]) {
	const action = calls.map(args => ({ kind: 'run', text: 'Run this.', calls: [etcdctl(undefined, ...args)] }));
	const [found] = causeInSet({ id: 'etcd/any', find: () => [{ action }] }, set).find({}, []);
	return found.action.flatMap(step => step.calls ?? []).map(({ args }) => args);
}

describe('An action for a StatefulSet', () => {
	it('keeps commands that leave the members as they are', () => {
		assert.deepEqual(remaining(['defrag'], ['alarm', 'disarm']), [['defrag'], ['alarm', 'disarm']]);
	});

	for (const verb of ['add', 'remove', 'update', 'promote']) {
		it(`has no command if one of them is "member ${verb}"`, () => {
			assert.deepEqual(remaining(['defrag'], ['member', verb, '1']), []);
		});
	}
});
