import assert from 'node:assert/strict';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose } from '../../../../src/engine/diagnose.ts';
import { clusterChecks } from '../../../../src/kubernetes/checks/index.ts';
import { offersNodes } from '../../../../src/vscode/nodes/unresponsive.ts';
import { now } from '../../../support/facts.ts';

describe('A context of which only the health of its API server is known', () => {
	function isOffered(ok: boolean): boolean {
		const page = { ok, checks: [{ name: 'etcd', ok }] };
		const collected = { facts: { now, apiServerHealth: { readyz: page, livez: page } }, gaps: {} };
		const report = diagnose(clusterChecks, collected, defaultSettings, { name: 'prod', takenAt: now });
		const shown = { source: { kind: 'kubernetes', key: 'prod' }, collected, report };
		// Doubles of the lists of a window.
		return offersNodes({ clusters: { stateOf: () => ({ shown }) }, kubernetes: { known: () => undefined } }, 'prod');
	}

	it('offers to check the nodes while that has lost etcd', () => {
		assert.deepEqual([isOffered(false), isOffered(true)], [true, false]);
	});
});
