import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/member-name-ambiguous.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import {
	each,
	endpoints,
	factsOf,
	isQuiet,
	memberListOf,
	memberOf,
	onlyFinding,
	silent,
	unknownReason,
} from '../../../support/facts.ts';

const named = (...names: readonly string[]): Facts =>
	factsOf({ memberLists: each(() => memberListOf({ members: names.map((name, i) => memberOf(i, { name })) })) });

describe('etcd/member-name-ambiguous', () => {
	it('passes for unique names, members that never started, and a single member', () => {
		isQuiet(check, factsOf());
		const unstarted = [0, 1].map(i => memberOf(i, { name: '', clientUrls: [] }));
		isQuiet(
			check,
			factsOf({ memberLists: each(() => memberListOf({ members: [...unstarted, memberOf(2)] })) }),
			'notApplicable',
		);
		isQuiet(check, named('default'), 'notApplicable');
	});

	it('reports a duplicate name once, and a missing name', () => {
		const twins = onlyFinding(check, named('a', 'b', 'a'));
		assert.equal(twins.severity, 'error');
		assert.match(twins.message, /8e9e05c52164694d, fd422379fda50e48 have.*name, "a"/);
		const unnamed = onlyFinding(check, named('a', 'default', 'c'));
		assert.equal(unnamed.severity, 'warning');
		assert.match(unnamed.message, /default.*name/);
	});

	it('is unknown without a member list', () => {
		const memberLists = endpoints.map((_, i) => silent(i, 'tls', 'refused'));
		assert.match(unknownReason(check, factsOf({ memberLists })), /refused/);
	});
});
