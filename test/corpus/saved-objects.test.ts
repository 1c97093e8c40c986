import assert from 'node:assert/strict';
import { readLabRecordings } from '../support/recordings.ts';
import { compare } from '../unit/saved/objects/compare.ts';

describe('Each recording whose objects were saved as YAML @release', () => {
	it('has the same causes, and no others if parts are left out', function () {
		this.timeout(600_000);
		assert.deepEqual(
			[...readLabRecordings()].flatMap(([name, recording]) => compare(name, recording)),
			[],
		);
	});
});
