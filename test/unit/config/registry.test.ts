import assert from 'node:assert/strict';
import { checkIds } from '../../../scripts/check-files.ts';
import { configChecks } from '../../../src/config/checks/index.ts';
import { checks } from '../../../src/etcd/checks/index.ts';
import { describeRemedy } from '../../../src/engine/remedy.ts';

describe('the list of configuration rules', () => {
	it('contains each file of its folder once', async () => {
		assert.deepEqual(configChecks.map(({ id }) => id).sort(), checkIds('config'));
	});

	it('needs only files, so that its rules can run in the editor', () => {
		for (const { id, needs, title, remedy } of configChecks) {
			assert.deepEqual(
				needs.filter(need => !['documents', 'targets', 'certificateFiles', 'now'].includes(need)),
				[],
				id,
			);
			assert.match(title, /^\S.*[^.\s]$/, id);
			assert.match(describeRemedy({ remedy }), /^\S.*\.$/, id);
		}
	});

	it('contains no live checks', () => {
		assert.deepEqual(
			checks.filter(({ needs }) => needs.includes('documents') || needs.includes('targets')),
			[],
		);
	});
});
