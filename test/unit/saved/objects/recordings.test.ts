import assert from 'node:assert/strict';
import { readRecording } from '../../../support/recordings.ts';
import { compare } from './compare.ts';

describe('A recording whose objects were saved as YAML', () => {
	for (const name of ['secret-missing', 'webhook-and-two-other-faults']) {
		it(`has the same causes, and no others if parts are left out: ${name}`, () => {
			assert.deepEqual(compare(name, readRecording(`objects/${name}`)), []);
		});
	}
});
