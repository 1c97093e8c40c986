import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/clock-offset.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import {
	answering,
	each,
	except,
	factsOf,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

function offsets(...offsetsMs: readonly [number, number, number]): Facts['clocks'] {
	return each(i => ({ offsetMs: offsetsMs[i] ?? 0, uncertaintyMs: 500 }));
}

describe('etcd/clock-offset', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports two members whose clocks certainly differ', () => {
		const finding = onlyFinding(check, factsOf({ clocks: offsets(0, 100, 4000) }));
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /clocks of m2 and m0.*at least 3 s/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
	});

	it('takes the uncertainty of the measurement into account', () => {
		isQuiet(check, factsOf({ clocks: offsets(0, 900, 1900) }));
	});

	it('detects a wrong clock on this machine', () => {
		for (const sign of [1, -1]) {
			const finding = onlyFinding(check, factsOf({ clocks: offsets(sign * 60_000, sign * 60_100, sign * 60_200) }));
			assert.equal(finding.severity, 'info');
			assert.match(finding.message, /clock of this machine is.*at least 59\.5 s/);
		}
	});

	it('is unknown if a member does not respond', () => {
		assert.match(
			unknownReason(check, factsOf({ clocks: except(offsets(0, 0, 0), 1, silent(1, 'tcp', 'refused')) })),
			/m1 .*refused/,
		);
	});

	it('is unknown if a member was not queried', () => {
		assert.match(unknownReason(check, factsOf({ statuses: [answering(0, statusOf(0))] })), /m1/);
	});
});
