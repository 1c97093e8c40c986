import assert from 'node:assert/strict';
import { findUnsettledPods } from '../../../../src/kubernetes/analysis/workloads/unsettled-pods.ts';

const ready = { type: 'Ready', status: 'True' };
const completed = { name: 'init', state: { terminated: { reason: 'Completed', exitCode: 0 } } };
const podWith = (name: string, status: object, metadata = {}) => ({
	apiVersion: 'v1',
	kind: 'Pod',
	metadata: { name, uid: name, ...metadata },
	status: { phase: 'Running', conditions: [ready], initContainerStatuses: [completed], ...status },
});
const withContainer = (name: string, container: object) => podWith(name, { containerStatuses: [container] });

describe('The pods that checks of a status read', () => {
	it('are all but those that run without anything on record', () => {
		const unsettled = [
			podWith('pending', { phase: 'Pending' }),
			podWith('unready', { conditions: [{ ...ready, status: 'False' }] }),
			podWith('unreported', { conditions: [] }),
			podWith('deleted', {}, { deletionTimestamp: '2026-01-01T00:00:00Z' }),
			withContainer('waiting', { state: { waiting: { reason: 'ErrImagePull' } } }),
			withContainer('killed before', { lastState: { terminated: { reason: 'OOMKilled' } } }),
			withContainer('restarted', { ...completed, restartCount: 9 }),
			withContainer('with a device', { allocatedResourcesStatus: [] }),
		];
		const settled = withContainer('running', { state: { running: {} } });
		assert.deepEqual(findUnsettledPods([settled, ...unsettled]), unsettled);
	});
});
