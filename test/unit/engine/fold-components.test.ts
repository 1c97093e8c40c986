import assert from 'node:assert/strict';
import { foldByComponents } from '../../../src/engine/fold-components.ts';

function candidateOf(id, proposed) {
	return { id, isFallback: false, findings: [id], proposed: { impact: 'redundancy', ...proposed } } as never;
}

const fold = (...all) =>
	foldByComponents(all).map(({ id, proposed, findings }) => `${id} ${proposed.impact} ${findings}`);
const kubelet = node => ({ program: 'kubelet', node });
const dns = candidateOf('dns', { impact: 'workloads', misses: [kubelet('a'), kubelet('b')], span: { since: 9e6 } });
const onA = candidateOf('a', { breaks: [kubelet('a')] });

describe('A cause that only misses components', () => {
	it('follows from the causes that account for all of them, and makes them as urgent', () => {
		const runtime = candidateOf('b', { breaks: [{ program: 'containerd', node: 'b' }] });
		assert.deepEqual(fold(dns, onA, runtime), ['a workloads a,dns', 'b redundancy b']);
	});

	it('does not wait until morning as part of another one', () => {
		const urgent = candidateOf('urgent', { isUrgent: true, misses: [kubelet('a')] });
		assert.deepEqual(
			foldByComponents([onA, urgent]).map(({ id, proposed }) => [id, proposed.isUrgent]),
			[['a', true]],
		);
	});

	for (const [what, proposed] of Object.entries({
		'on another node': { breaks: [kubelet('c')] },
		'on a node that is not known': { breaks: [kubelet(undefined)] },
		'of a program that they do not need': { breaks: [{ program: 'kube-proxy', node: 'b' }] },
		'that had ended before': { breaks: [kubelet('b')], span: { until: 1e6 } },
	})) {
		it(`stays beside a fault ${what}`, () => {
			assert.equal(fold(dns, onA, candidateOf('other', proposed))[0], 'dns workloads dns');
		});
	}

	it('leaves one of two that miss each other', () => {
		const both = { breaks: [{ program: 'etcd' }], misses: [{ program: 'etcd' }] };
		assert.deepEqual(fold(candidateOf('x', both), candidateOf('y', both)), ['y redundancy y,x']);
	});
});
