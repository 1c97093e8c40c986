import assert from 'node:assert/strict';
import { nospacePlan } from '../../../src/operations/maintenance/alarms.ts';

describe('Alarms', () => {
	it('are unknown, not inactive, if no member has sent its status', () => {
		const member = { id: '1', name: 'm0', isLearner: false, peerUrls: [], clientUrls: [], silence: 'Timed out.' };
		const state = {
			name: '',
			id: 'c',
			isProduction: false,
			takenAt: 0,
			members: [member],
			alarms: [],
			etcdctlFlags: [],
		};
		assert.throws(
			() => nospacePlan(state, { snapshotPath: 'a.db', placeOf: () => undefined }),
			/The alarms are unknown, because no member responds\. m0 \(1\) is not responding: Timed out\./,
		);
	});
});
