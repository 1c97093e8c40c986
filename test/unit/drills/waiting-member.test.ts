import assert from 'node:assert/strict';
import { inspectSaved, judgeRecorded } from '../../support/judged-drills.ts';

describe('A member that rejects the certificates of its peers @ci', function () {
	this.timeout(60_000);

	for (const drill of ['etcd-1-052', 'etcd-1-053']) {
		it(`is one cause, and is not told to restart: ${drill}`, async () => {
			const text = await inspectSaved(drill);
			assert.match(text, /etcd-\d rejects a certificate.*\sThe cluster is up/);
			assert.doesNotMatch(text, /is not responding|Restart etcd/);
		});
	}
});

describe('A leader whose large messages reach no majority @ci', function () {
	this.timeout(60_000);

	it('is not said to work', () => {
		const { text } = judgeRecorded('links/proxy-cuts with etcd 3.6');
		assert.match(text, /^Writes can fail because the connections between .*\nReads still work\.\n/);
	});
});
