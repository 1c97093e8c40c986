import assert from 'node:assert/strict';
import { decideUrgency } from '../../../src/engine/urgency.ts';
import { judgeRecorded } from '../../support/judged-drills.ts';

describe('A member whose own clients fail @ci', function () {
	this.timeout(60_000);

	it('costs only redundancy while others serve, but cannot wait, also with votes to spare', () => {
		const { causes, report } = judgeRecorded('servers/etcd-crash-loop');
		assert.equal(causes[0].impact, 'redundancy');
		assert.equal(decideUrgency(causes[0], { state: { ...report.state, tolerates: 1 } }), 'now');
	});

	it('stops the applications if it is their only endpoint', () => {
		const [{ impact, isUrgent }] = judgeRecorded('servers/etcd-certificate-unloadable').causes;
		assert.deepEqual([impact, isUrgent], ['workloads', true]);
	});
});
