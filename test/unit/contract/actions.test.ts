import assert from 'node:assert/strict';
import { allCauses } from '../../../src/app/checks-for.ts';
import { logCauses } from '../../../src/causes/of-logs.ts';
import { clusterApiFaults } from '../../cluster-api/faults.ts';
import { objectIncidents } from '../../cluster/objects/recordings.ts';
import { podIncidents } from '../../cluster/pod-incidents.ts';
import { stories } from '../../servers/fault-matrix/incidents.ts';
import { soundWorks } from '../../servers/fault-matrix/sound-works.ts';
import { linkIncidents } from '../../servers/fault-matrix/link-incidents.ts';
import { stallStories } from '../../servers/fault-matrix/stall-incidents.ts';

/** The IDs of the causes whose actions a test follows with real programs; one entry for each table of incidents. */
const proved: readonly (string | undefined)[] = [
	// test/cluster-api
	...clusterApiFaults.map(({ cause }) => cause),
	// test/servers/fault-matrix
	...stories.flatMap(({ incidents }) => incidents.flatMap(each => [each.cause, ...(each.causesAfter ?? [])])),
	...soundWorks.map(({ cause }) => cause),
	...linkIncidents.map(({ cause }) => cause),
	// test/cluster/etcd-stalls.test.ts
	...stallStories.flatMap(({ incidents }) => incidents.map(({ cause }) => cause)),
	// test/cluster/workloads.test.ts
	...podIncidents.map(({ cause }) => cause),
	// test/cluster/node-faults.test.ts, for each recipe
	'host/component-fails',
	// test/cluster/recovery.test.ts
	'kubernetes/node-not-a-member',
	// test/cluster/split-brain.test.ts
	'kubernetes/split-brain',
	// test/servers/object-changes.test.ts
	...['component-without-access', 'container-fails', 'image-pull-fails', 'service-misses-pods'].map(
		name => `kubernetes/${name}`,
	),
	// test/servers/put-back.test.ts
	'kubernetes/nodes-cannot-join',
	// test/cluster/objects
	...objectIncidents.map(({ cause }) => cause),
];

describe('The action of a cause', () => {
	it('runs in an incident on a real cluster, unless only a person can do it', () => {
		const unproved = [...allCauses, ...logCauses].filter(({ id, isManual }) => !isManual && !proved.includes(id));
		assert.deepEqual(
			unproved.map(({ id }) => id),
			[],
			'Add an incident to one of the tables above, or use manualCause.',
		);
	});
});
