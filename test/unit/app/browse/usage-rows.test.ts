import assert from 'node:assert/strict';
import { makeNodeSection } from '../../../../src/app/browse/node-rows.ts';
import { listChildren } from '../../../../src/app/browse/rows.ts';
import { readSeen } from '../../../../src/app/browse/seen.ts';
import { addUsage } from '../../../../src/app/browse/usage-rows.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { nodeOf, podOf } from '../../../support/kubernetes-objects.ts';

const pods = listingOf(
	podOf('api'),
	podOf('web', { namespace: 'shop', states: { Ready: 'False' } }),
	podOf('done', { phase: 'Succeeded' }),
	podOf('other', { node: 'w-2' }),
);
const nodes = listingOf(nodeOf('w-1'), nodeOf('w-2', { states: { Ready: 'Unknown' } }));
const seen = readSeen({ facts: { nodes, pods }, gaps: {} });
const rowOf = name => listChildren(makeNodeSection(seen)).find(({ label }) => label === name);
const lines = rows => rows.map(({ label, description }) => `${label} | ${description}`);

/** A double of an API server with metrics-server, whose user lacks `nodes/proxy`. test/e2e/layout.test.ts has a real one. */
function createCluster() {
	const paths = [];
	const usage = { cpu: '1500m', memory: '6Gi' };
	const json = async ({ path }) => {
		paths.push(path);
		return path.endsWith('reviews')
			? { status: { allowed: false } }
			: { apiVersion: 'metrics.k8s.io/v1beta1', kind: 'NodeMetrics', metadata: { name: 'w-1' }, usage };
	};
	return { paths, client: { json }, discovery: { groups: async () => new Map([['metrics.k8s.io', ['v1beta1']]]) } };
}

describe('The row of a node', () => {
	it('has its pods that have not ended, the unready ones first', () => {
		assert.deepEqual(lines(listChildren(rowOf('w-1'))), ['web | NotReady · shop', 'api | default']);
	});

	it('has the usage from metrics-server, and asks no kubelet without the permission', async () => {
		const cluster = createCluster();
		const rows = await addUsage(rowOf('w-1'), cluster, seen, true).load();
		assert.deepEqual(lines(rows), [
			'CPU | 37 % · 1.5 cores of 4 cores',
			'Memory | 75 % · 6 GiB of 8 GiB',
			'Disk | usage unknown',
		]);
		assert.match(rows[2].details.join(), /nodes\/proxy/);
		assert.ok(!cluster.paths.join().includes('/proxy/'));
	});

	it('has only the capacity of a node that is not ready, without a request', async () => {
		const cluster = createCluster();
		const [cpu] = await addUsage(rowOf('w-2'), cluster, seen, true).load();
		assert.deepEqual([cpu.description, cluster.paths], ['4 cores · usage unknown', []]);
	});

	it('has pods that open only if the cluster has metrics', () => {
		const [pod] = listChildren(rowOf('w-1'));
		const opens = hasMetrics => addUsage(pod, createCluster(), seen, hasMetrics).load !== undefined;
		assert.deepEqual([opens(true), opens(false)], [true, false]);
	});
});
