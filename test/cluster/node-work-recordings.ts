import assert from 'node:assert/strict';
import type { NodeReport } from './node-reports.ts';
import type { WorkFault } from './node-work-recipes.ts';

export const workSources = ['ssh', 'kubeconfig'] as const;
export type WorkSource = (typeof workSources)[number];

/** The report has one cause for the fault of all nodes, with its effect on the cluster. */
export function assertOneCause(fault: WorkFault, source: WorkSource, report: NodeReport, code: number | null): void {
	const { summary, causes } = report;
	const because = (source === 'kubeconfig' && fault.becauseInApi) || fault.because;
	assert.match(summary, new RegExp(`${fault.effect.source}.* because .*${because.source}`));
	assert.equal(code, 1);
	// A busy machine can also slow down etcd.
	const [first, ...others] = causes.filter(({ cause }) => !cause.startsWith('etcd/'));
	assert.deepEqual(others, [], summary);
	if (source === 'ssh') {
		assert.deepEqual([...new Set(first?.steps.flatMap(({ host }) => host ?? []))].sort(), ['cp1', 'cp2', 'cp3']);
		assert.equal(first?.location?.file.replace(/^cp\d:/, ''), fault.at?.[0]);
	}
}
