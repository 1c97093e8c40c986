import assert from 'node:assert/strict';
import { allCauses } from '../../../src/app/checks-for.ts';
import { logCauses } from '../../../src/logs/causes.ts';
import { stories } from '../../servers/fault-matrix/incidents.ts';

describe('The action of a cause', () => {
	it('runs in an incident on a real cluster, unless only a person can do it', () => {
		const proved = stories.flatMap(({ incidents }) =>
			incidents.flatMap(each => [each.cause, ...(each.causesAfter ?? [])]),
		);
		const unproved = [...allCauses, ...logCauses].filter(({ id, isManual }) => !isManual && !proved.includes(id));
		assert.deepEqual(
			unproved.map(({ id }) => id),
			[],
			'Add an incident to test/servers/fault-matrix, or use manualCause.',
		);
	});
});
