import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/health-check-failures.ts';
import { answering, except, factsOf, onlyFinding, verdictOf } from '../../../support/facts.ts';
import { pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const page = (failures: number | undefined) => pageOf({ etcd_server_health_failures: failures });
const sick = { ok: false, reason: 'RAFT NO LEADER' };

describe('etcd/health-check-failures', () => {
	it('passes for failures before the window', () => {
		assert.equal(verdictOf(check, watchedFacts(page(70), page(70))).kind, 'passed');
	});

	it('reports failures although the member is healthy now', () => {
		const finding = onlyFinding(check, watchedFacts(page(70), page(72)));
		assert.match(finding.message, /m1.*2 health checks in 10 s.*passed/);
	});

	it('leaves a member that is unhealthy now to another check', () => {
		const { health } = factsOf();
		const unwell = except(health, 1, answering(1, { health: sick }));
		assert.equal(verdictOf(check, watchedFacts(page(70), page(72), { health: unwell })).kind, 'notApplicable');
	});

	it('is unknown with one sample or without the metric', () => {
		assert.equal(verdictOf(check, watchedFacts(page(70))).kind, 'unknown');
		assert.equal(verdictOf(check, watchedFacts(page(undefined), page(undefined))).kind, 'unknown');
	});
});
