import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/versions/cluster-version-lags.ts';
import {
	answering,
	each,
	except,
	factsOf,
	isQuiet,
	metricsOf,
	now,
	onlyFinding,
	samplesOf,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/cluster-version-lags', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports a cluster version that is older than all members', () => {
		const finding = onlyFinding(check, factsOf({ versions: each(() => ({ server: '3.6.14', cluster: '3.5.0' })) }));
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /cluster version is 3\.5.*3\.6/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
	});

	it('is unknown directly after a restart of all members', () => {
		const young = samplesOf({ process_start_time_seconds: now / 1000 - 30 });
		const facts = factsOf({
			versions: each(() => ({ server: '3.6.14', cluster: '3.5.0' })),
			metrics: each(i => metricsOf(young, young, i)),
		});
		assert.match(unknownReason(check, facts), /5 minutes/);
	});

	it('passes while one member has the old version', () => {
		isQuiet(check, factsOf({ versions: each(i => ({ server: i === 2 ? '3.5.33' : '3.6.14', cluster: '3.5.0' })) }));
	});

	it('does not apply during a downgrade', () => {
		isQuiet(check, factsOf({ statuses: each(i => statusOf(i, { downgradeTarget: '3.5.0' })) }), 'notApplicable');
	});

	it('is unknown before the cluster version is set', () => {
		assert.match(
			unknownReason(check, factsOf({ versions: each(() => ({ server: '3.6.14', cluster: 'not_decided' })) })),
			/The cluster version has not been set/,
		);
	});

	it('is unknown if a member does not respond', () => {
		const versions = except(
			each(() => ({ server: '3.6.14', cluster: '3.6.0' })),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, factsOf({ versions })), /m1 .*refused/);
	});

	it('is unknown if a member was not queried', () => {
		assert.match(unknownReason(check, factsOf({ statuses: [answering(0, statusOf(0))] })), /m1/);
	});
});
