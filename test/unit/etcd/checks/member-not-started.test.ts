import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/member-not-started.ts';
import {
	each,
	endpoints,
	except,
	factsOf,
	ids,
	isQuiet,
	memberListOf,
	memberOf,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/member-not-started', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports a voter by ID and peer URL', () => {
		const facts = factsOf({
			memberLists: each(() =>
				memberListOf({ members: [memberOf(0), memberOf(1), memberOf(2, { name: '', clientUrls: [] })] }),
			),
		});
		const finding = onlyFinding(check, facts);
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /Voter fd422379fda50e48.*counts.*quorum/);
		assert.equal(finding.subject.kind === 'member' && finding.subject.id, ids[2]);
	});

	it('reports an error if there is no majority without it', () => {
		const members = [memberOf(0), memberOf(1, { name: '', clientUrls: [] })];
		const memberLists = each(() => memberListOf({ members })).slice(0, 1);
		const facts = factsOf({ memberLists, statuses: each(i => statusOf(i)).slice(0, 1) });
		assert.equal(onlyFinding(check, facts).severity, 'error');
	});

	it('has a separate message for a learner', () => {
		const facts = factsOf({
			memberLists: each(() =>
				memberListOf({
					members: [memberOf(0), memberOf(1), memberOf(2, { name: '', clientUrls: [], isLearner: true })],
				}),
			),
		});
		assert.match(onlyFinding(check, facts).message, /Learner fd422379fda50e48/);
	});

	it('ignores a started member that does not respond', () => {
		isQuiet(
			check,
			factsOf({
				statuses: except(
					each(i => statusOf(i)),
					2,
					silent(2),
				),
			}),
		);
	});

	it('is unknown without a member list', () => {
		assert.match(
			unknownReason(check, factsOf({ memberLists: endpoints.map((_, i) => silent(i, 'tls', 'refused')) })),
			/refused/,
		);
	});
});
