import assert from 'node:assert/strict';
import { inspectSaved, judgeRecorded } from '../../support/judged-drills.ts';

describe('A member that rejects the certificates of its peers @ci', function () {
	this.timeout(60_000);

	for (const drill of ['etcd-1-052', 'etcd-1-053']) {
		it(`is one cause, and is not told to restart: ${drill}`, async () => {
			const text = await inspectSaved(drill);
			assert.match(text, /^The cluster works, but .* because etcd-\d rejects a certificate/);
			assert.doesNotMatch(text, /does not respond|Restart etcd/);
		});
	}
});

describe('A leader whose large messages reach no majority @ci', function () {
	this.timeout(60_000);

	it('is not said to work', () => {
		const [line = ''] = judgeRecorded('links/proxy-cuts with etcd 3.6').text.split('\n');
		assert.match(line, /^Writes can fail because the connections between .* Reads succeed\.$/);
	});
});
