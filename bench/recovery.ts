import { assertClusterCanRun, ensureCluster } from '../scripts/setup/cluster.mjs';
import type { Journal } from '../src/operations/journal.ts';
import { createConfigMap, cutPower, putKey, runPlan, saveSnapshot, WritingClient } from '../test/cluster/outages.ts';
import { cluster } from '../test/support/kubeadm-cluster.ts';

/**
 * Measures two plans in the kubeadm lab while one client writes to etcd and one to the API servers: the recovery after two of
 * three nodes rebooted with damaged data, and a deliberate restore. Times count from the approval. Writes work from the end of
 * the last gap of more than 5 s between two acknowledgments. Needs root and `npm run build`. `--steps` also prints each step.
 */
const gapMs = 5000;
const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;

async function measure(name: string, prepare: () => Promise<readonly string[]>): Promise<void> {
	await using etcd = new WritingClient(putKey, 250);
	await using api = new WritingClient(createConfigMap, 250);
	await Promise.all([etcd.hasWritten(10), api.hasWritten(10)]);
	const id = await cluster.id();
	const { journal } = await runPlan(id, ...(await prepare()));
	await Promise.all([etcd, api].map(client => client.hasWritten(client.times.length + 1)));
	const [approved, end] = [timeOf(journal, 'approved'), timeOf(journal, 'end')];
	const working = ({ times }: WritingClient) => {
		const since = times.findLast((at, index) => at > approved && at - (times[index - 1] ?? at) > gapMs);
		return since === undefined ? 'no gap' : seconds(since - approved);
	};
	console.log(`${name}: etcd writes ${working(etcd)}, API writes ${working(api)} (goal 60 s)`);
	console.log(`${name}: whole plan ${seconds(end - approved)} (goal 240 s)`);
	for (const entry of process.argv.includes('--steps') ? journal.entries : []) {
		if (entry.kind === 'after') console.log(`  ${seconds(entry.at - approved)} ${entry.step} ${entry.reported ?? ''}`);
	}
}

function timeOf({ entries }: Journal, kind: 'approved' | 'end'): number {
	return entries.find(entry => entry.kind === kind)?.at ?? NaN;
}

await assertClusterCanRun();
await ensureCluster();
try {
	await cluster.start();
	await measure('Power loss', () => cutPower().then(() => ['recover', 'run']));
	await measure('Deliberate restore', async () => ['snapshot', 'restore', await saveSnapshot()]);
} finally {
	await cluster.stop();
}
