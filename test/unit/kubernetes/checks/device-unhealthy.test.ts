import assert from 'node:assert/strict';
import deviceUnhealthy from '../../../../src/kubernetes/checks/devices/device-unhealthy.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose } from '../../../../src/engine/diagnose.ts';
import { factsOf } from '../../../support/facts.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { podOf } from '../../../support/kubernetes-objects.ts';

describe('kubernetes/device-unhealthy', () => {
	it('does not pass a device without a health status', () => {
		const resources = [{ resourceID: 'gpu-0', health: 'Unknown' }];
		const pod = podOf('train', { running: { allocatedResourcesStatus: [{ name: 'vendor.example/gpu', resources }] } });
		const about = { name: '', takenAt: 0 };
		const facts = factsOf({ pods: listingOf(pod) });
		const { verdicts } = diagnose([deviceUnhealthy], { facts, gaps: {} }, defaultSettings, about);
		assert.match(JSON.stringify(verdicts), /main.*vendor\.example\/gpu/);
	});
});
