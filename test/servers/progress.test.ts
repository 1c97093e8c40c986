import assert from 'node:assert/strict';
import { diagnoseCluster } from '../../src/app/diagnose.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { startSingle, type Cluster } from '../support/etcd-cluster.ts';

describe('the progress of a diagnosis', () => {
	let cluster: Cluster;
	before(async () => {
		cluster = await startSingle();
	});
	after(() => cluster?.close());

	it('shows the state while the metrics are still sampled', async () => {
		const steps: string[] = [];
		const options = { timeoutMs: 5000, windowMs: 3000, deep: false, settings: defaultSettings, only: [] };
		await diagnoseCluster({ name: '', endpoints: cluster.endpoints }, {}, [], options, {
			signal: new AbortController().signal,
			progress: (_done, _all, step) => steps.push(step),
			bug: error => assert.fail(String(error)),
		});
		assert.match(
			steps.join('\n'),
			/^Sampling metrics, \d s left\. So far: The cluster is up: its only etcd member is healthy/m,
		);
	});
});
