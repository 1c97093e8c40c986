import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/requests-rejected.ts';
import { answering, factsOf, findingsIn, metricsOf, verdictOf } from '../../../support/facts.ts';
import { handled, pageOf, watchedFacts } from '../../../support/metrics-page.ts';

describe('etcd/requests-rejected', () => {
	const page = (method: string, code: string, failed: number, fine = 0) =>
		pageOf({}, [handled('OK', fine, method), handled(code, failed, method)]);
	const facts = (method: string, code: string, failed: number, fine = 0) =>
		watchedFacts(page(method, code, 0), page(method, code, failed, fine));

	for (const [method, code, remedy] of [
		['Put', 'PermissionDenied', /roles of this user/],
		['Range', 'Unauthenticated', /renew its token/],
		['Authenticate', 'InvalidArgument', /current password/],
		['Txn', 'InvalidArgument', /--max-txn-ops/],
		['Range', 'OutOfRange', /current revision/],
		['Put', 'NotFound', /new lease/],
		['Put', 'Aborted', /log has the code Aborted/],
	] as const) {
		it(`names ${method} with ${code}`, () => {
			const [finding] = findingsIn(check, facts(method, code, 30));
			assert.deepEqual(finding?.data, { method, code });
			assert.match(finding.message, /30 of 30/);
			assert.match(finding?.remedy ?? '', remedy);
		});
	}

	it('is never milder for more failures', () => {
		const severities = [2, 30, 300, 3000].map(
			count => findingsIn(check, facts('Put', 'PermissionDenied', count, 2000))[0]?.severity,
		);
		assert.deepEqual(severities, [undefined, 'warning', 'error', 'error']);
	});

	it('names a client that retries a wrong password slowly, but not one typing error', () => {
		const count = (before: number, failed: number) => {
			const at = (all: number, fine: number) => page('Authenticate', 'InvalidArgument', all, fine);
			return verdictOf(check, watchedFacts(at(before, 0), at(before + failed, 2))).kind;
		};
		assert.deepEqual([count(0, 1), count(0, 3), count(40, 1), count(40, 0)], ['passed', 'failed', 'failed', 'passed']);
	});

	it('gives transactions the reason of the reads that fail with them', () => {
		const both = (count: number) =>
			pageOf(
				{},
				['Range', 'Txn'].map(each => handled('InvalidArgument', count, each)),
			);
		const anonymousReads = [answering(1, { accepted: false, refusedBy: 'authentication' as const })];
		const [ofReads, ofTransactions] = findingsIn(check, watchedFacts(both(0), both(30), { anonymousReads }));
		assert.match(ofReads?.remedy ?? '', /^Give the client a user/);
		assert.equal(ofTransactions?.remedy, ofReads?.remedy);
	});

	it('adds up the failures of a client that uses all members', () => {
		const spread = (members: number[]) => {
			const window = metricsOf(page('Put', 'NotFound', 0), page('Put', 'NotFound', 8, 20));
			return factsOf({ metrics: members.map(index => answering(index, window)) });
		};
		assert.equal(findingsIn(check, spread([0, 1, 2])).length, 3);
		assert.equal(verdictOf(check, spread([0])).kind, 'passed');
		assert.equal(verdictOf(check, spread([0, 0, 0])).kind, 'passed');
	});

	it('suspects the member if only one rejects tokens, and another one serves the requests', () => {
		const remedyWith = (failed: number, fine: number) => {
			const window = (...counts: [number, number]) =>
				metricsOf(page('Range', 'Unauthenticated', 0), page('Range', 'Unauthenticated', ...counts));
			const metrics = [answering(0, window(40, 4)), answering(1, window(failed, fine))];
			return findingsIn(check, factsOf({ metrics }))[0]?.remedy ?? '';
		};
		assert.match(remedyWith(0, 45), /^Compare --auth-token of m0/);
		assert.match(remedyWith(0, 4), /^Restart the client/);
		assert.match(remedyWith(20, 45), /^Restart the client/);
	});

	it('ignores what sound clients do', () => {
		for (const each of [
			facts('Range', 'OutOfRange', 8, 100),
			facts('Compact', 'OutOfRange', 9),
			facts('LeaseRevoke', 'NotFound', 50),
			facts('Watch', 'Canceled', 200),
		]) {
			assert.equal(verdictOf(check, each).kind, 'passed');
		}
	});

	it('does not take a second diagnosis, which waits for a member to reach a revision, for an application', () => {
		assert.equal(verdictOf(check, facts('HashKV', 'OutOfRange', 10)).kind, 'passed');
	});

	it('ignores the requests of Quorum', () => {
		const window = metricsOf(page('Range', 'PermissionDenied', 0), page('Range', 'PermissionDenied', 6));
		const withOwn = (count: number) =>
			factsOf({ metrics: [answering(0, { ...window, ownFailures: { Range: count } })] });
		assert.deepEqual(
			[0, 6].map(count => verdictOf(check, withOwn(count)).kind),
			['failed', 'passed'],
		);
	});
});
