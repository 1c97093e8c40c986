import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/alarm-corrupt.ts';
import {
	answering,
	each,
	endpoints,
	factsOf,
	ids,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

/** As reported by etcd: a decimal ID, and a trailing space. */
const reported = `memberID:${BigInt(`0x${ids[1]}`)} alarm:CORRUPT `;

describe('etcd/alarm-corrupt', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports alarms from the alarm list, once per member', () => {
		const facts = factsOf({
			alarms: each(() => [{ memberId: ids[1] ?? '', alarm: 'CORRUPT' } as const]),
			statuses: each(i => statusOf(i, { errors: [reported] })),
		});
		const finding = onlyFinding(check, facts);
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /data.*m1/);
		assert.deepEqual(finding.subject, { kind: 'member', endpoint: endpoints[1], id: ids[1], name: 'm1' });
		assert.deepEqual(finding.anchor, { kind: 'image', component: 'etcd', member: 'm1' });
	});

	it("reports alarms from a member's status without quorum", () => {
		const alarms = endpoints.map((_, i) => silent(i, 'deadline'));
		const statuses = [silent(0), silent(1), answering(2, statusOf(2, { errors: [reported, 'etcdserver: no leader'] }))];
		const finding = onlyFinding(check, factsOf({ alarms, statuses }));
		assert.match(finding.message, /data.*m1/);
		assert.equal(finding.subject.kind === 'member' && finding.subject.id, ids[1]);
	});

	it('passes if either source contains no such alarm', () => {
		isQuiet(check, factsOf({ alarms: endpoints.map((_, i) => silent(i, 'deadline')) }));
		isQuiet(check, factsOf({ statuses: endpoints.map((_, i) => silent(i, 'deadline')) }));
		isQuiet(check, factsOf({ alarms: each(() => [{ memberId: ids[1] ?? '', alarm: 'NOSPACE' } as const]) }));
	});

	it('is unknown without both sources', () => {
		const late = endpoints.map((_, i) => silent(i, 'deadline', 'late'));
		assert.match(unknownReason(check, factsOf({ alarms: late, statuses: late })), /m0 .*late/);
	});

	it('reports an alarm without a known member', () => {
		const finding = onlyFinding(check, factsOf({ statuses: each(i => statusOf(i, { errors: ['alarm:CORRUPT '] })) }));
		assert.match(finding.message, /cannot.*member/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
	});
});
