import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/learner-promotion-failing.ts';
import {
	each,
	except,
	factsOf,
	findingsIn,
	memberListOf,
	memberOf,
	silent,
	verdictOf,
} from '../../../support/facts.ts';
import { labelled, pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const withLearner = {
	memberLists: each(() => memberListOf({ members: [memberOf(0), memberOf(1), memberOf(2, { isLearner: true })] })),
};
const page = (count: number) =>
	pageOf({}, [labelled('etcd_server_learner_promote_failures', { Reason: 'learner not ready' }, count)]);

describe('etcd/learner-promotion-failing', () => {
	it('passes without a failed promotion', () => {
		assert.equal(verdictOf(check, watchedFacts(pageOf(), pageOf(), withLearner)).kind, 'passed');
	});

	it('reports the failures since the process start and their reason', () => {
		for (const facts of [watchedFacts(page(2), page(2), withLearner), watchedFacts(page(2), undefined, withLearner)]) {
			const [finding] = findingsIn(check, facts);
			assert.match(finding?.message ?? '', /m1.*failed 2 times since.*process started 24 hr ago: learner not ready/);
		}
	});

	it('passes if there is no learner left', () => {
		assert.equal(verdictOf(check, watchedFacts(page(2), page(2))).kind, 'notApplicable');
	});

	it('is unknown if a member does not respond', () => {
		const { metrics } = watchedFacts(pageOf(), pageOf());
		assert.equal(verdictOf(check, factsOf({ ...withLearner, metrics: except(metrics, 0, silent(0)) })).kind, 'unknown');
	});
});
