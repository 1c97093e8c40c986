import assert from 'node:assert/strict';
import { scenarios } from '../../cluster/scenarios.ts';
import type { Invariant } from '../invariant.ts';

export const noReset: Invariant = {
	title: 'A node that its cluster still lists is not reset',
	check({ name, report }, count) {
		const [kind, group] = name.split('/');
		// All nodes are members in these.
		if (kind !== 'recording' || (group !== 'nodes' && !(group in scenarios))) return;
		count('only listed nodes');
		for (const { action } of report.causes) assert.doesNotMatch(action, /kubeadm reset'/);
	},
};
