import assert from 'node:assert/strict';
import { findCauses } from '../../../../src/engine/cause.ts';
import { atOnce } from '../../../../src/base/at-once.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { Crashes } from '../../../../src/engine/crashes.ts';
import kubeletStopped from '../../../../src/causes/nodes/kubelet-stopped.ts';
import { refutations } from '../../../../src/causes/refutations.ts';
import { now } from '../../../support/facts.ts';
import { kubernetesFactsOf, listingOf } from '../../../support/kubernetes-facts.ts';
import {
	conditionsAs,
	controlPlaneNodeOf,
	leaseOf,
	nodeOf,
	podOf,
	staticPodOf,
} from '../../../support/kubernetes-objects.ts';

const findings = [
	{ check: 'kubernetes/node-not-ready', subject: { kind: 'object', kindName: 'Node', name: 'dead' } },
	{ check: 'kubernetes/api-server-missing', subject: { kind: 'cluster' } },
	{
		check: 'kubernetes/api-endpoints-differ',
		subject: { kind: 'object', kindName: 'EndpointSlice', name: 'kubernetes' },
	},
];

function listExplained(makeNode, more = {}, cause = kubeletStopped, found = findings) {
	const nodes = listingOf(controlPlaneNodeOf('cp-1'), makeNode('dead', { states: { Ready: 'Unknown' } }));
	const facts = { ...kubernetesFactsOf({ nodes, ...more }), now };
	const context = { settings: defaultSettings, crashes: new Crashes(), refutations, write: steps => steps };
	return atOnce(findCauses([cause], facts, found, context)).flatMap(each => each.findings);
}

const reported = (secondsAgo: number) => ({ leases: listingOf(leaseOf('kube-node-lease', 'dead', secondsAgo)) });

describe('A fault of a node', () => {
	const onHost = {
		...kubeletStopped,
		find: () => [{ because: '', evidence: [], action: [], impact: 'api-server', isObserved: true }],
	};

	for (const [name, cause] of Object.entries({
		'a stopped kubelet': kubeletStopped,
		'any cause on its host': onHost,
	})) {
		it(`explains a missing API server only on a control plane node (${name})`, () => {
			assert.deepEqual(listExplained(controlPlaneNodeOf, {}, cause), findings);
			assert.deepEqual(listExplained(nodeOf, {}, cause), findings.slice(0, 1));
			const pods = listingOf(staticPodOf('kube-apiserver', 'dead'));
			assert.deepEqual(listExplained(nodeOf, { pods }, cause), findings);
		});
	}

	it('is no stopped kubelet if its lease was just renewed', () => {
		assert.deepEqual(listExplained(nodeOf, reported(5)), []);
		assert.deepEqual(listExplained(nodeOf, reported(300)), findings.slice(0, 1));
	});

	it('does not explain a pod that had failed long before', () => {
		const subject = { kind: 'object', kindName: 'Pod', namespace: 'default', name: 'app' };
		const found = [findings[0], { check: 'kubernetes/pod-not-ready', subject }];
		const unreadyFor = (minutes: number) => {
			const status = { conditions: conditionsAs({ Ready: 'False' }, minutes) };
			const pods = listingOf(podOf('app', { node: 'dead', status }));
			return listExplained(nodeOf, { ...reported(300), pods }, kubeletStopped, found).length;
		};
		assert.deepEqual([unreadyFor(4), unreadyFor(600)], [2, 1]);
	});
});
