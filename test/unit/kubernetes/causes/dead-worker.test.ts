import assert from 'node:assert/strict';
import { defaultSettings } from '../../../../src/engine/check.ts';
import kubeletStopped from '../../../../src/kubernetes/causes/kubelet-stopped.ts';
import { kubernetesFactsOf, listingOf } from '../../../support/kubernetes-facts.ts';
import { controlPlaneNodeOf, nodeOf } from '../../../support/kubernetes-objects.ts';

const findings = [
	{ check: 'kubernetes/node-not-ready', subject: { kind: 'object', kindName: 'Node', name: 'dead' } },
	{ check: 'kubernetes/api-server-missing', subject: { kind: 'cluster' } },
	{
		check: 'kubernetes/api-endpoints-differ',
		subject: { kind: 'object', kindName: 'EndpointSlice', name: 'kubernetes' },
	},
];

function listExplained(makeNode) {
	const nodes = listingOf(controlPlaneNodeOf('cp-1'), makeNode('dead', { states: { Ready: 'Unknown' } }));
	const [cause] = kubeletStopped.find(kubernetesFactsOf({ nodes }), findings, new Set(), defaultSettings);
	return cause.explains;
}

describe('A kubelet that has stopped', () => {
	it('explains a missing API server only on a control plane node', () => {
		assert.deepEqual(listExplained(controlPlaneNodeOf), findings);
		assert.deepEqual(listExplained(nodeOf), findings.slice(0, 1));
	});
});
