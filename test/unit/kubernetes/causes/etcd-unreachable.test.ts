import assert from 'node:assert/strict';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { writeSteps } from '../../../../src/engine/commands.ts';
import { controlPlaneOf as describeControlPlane } from '../../../../src/kubernetes/analysis/control-plane.ts';
import cause from '../../../../src/causes/network/etcd-unreachable.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { controlPlaneNodeOf, controlPlaneOf, nodeOf } from '../../../support/kubernetes-objects.ts';

const failing = { ok: false, checks: [{ name: 'etcd', ok: false }] };
const apiServerHealth = { livez: failing, readyz: failing };
const findings = [{ check: 'kubernetes/api-server-loses-etcd', severity: 'error', message: '' }];

function stepsFor(facts) {
	const [found] = cause.find({ apiServerHealth, ...facts }, findings, new Set(), defaultSettings);
	return writeSteps(found.action);
}

describe('The steps for an API server without etcd', () => {
	it('have the hosts and URLs of the etcd pods', () => {
		const [nodes, etcd] = stepsFor({ pods: listingOf(...controlPlaneOf('cp-1', 'cp-2')) });
		assert.deepEqual(nodes.commands, ['quorum diagnose --ssh 10.0.0.1 10.0.0.2']);
		assert.match(etcd.text, /--endpoints https:..10\.0\.0\.1:2379,https:..10\.0\.0\.2:2379`/);
	});

	it('have the last known hosts if no pods can be listed', () => {
		const etcdUrls = ['https://[fd00::1]:2379'];
		const facts = { apiServerHealth: { ...apiServerHealth, etcdUrls } };
		assert.deepEqual(stepsFor(facts)[0].commands, ['quorum diagnose --ssh fd00::1']);
		const { storageNote, storageUrls } = describeControlPlane(facts);
		assert.deepEqual([storageNote, storageUrls], ['Last known client URLs:', etcdUrls]);
	});

	it('have the control plane nodes otherwise, and the command for a node only if nothing is known', () => {
		const [nodes] = stepsFor({ nodes: listingOf(controlPlaneNodeOf('cp-1'), nodeOf('worker-1')) });
		assert.deepEqual(nodes.commands, ['quorum diagnose --ssh cp-1']);
		assert.deepEqual(stepsFor({})[0].commands, ['quorum diagnose --local']);
	});
});
