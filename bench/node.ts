import assert from 'node:assert/strict';
import { assertClusterCanRun, ensureCluster } from '../scripts/setup/cluster.mjs';
import { allNodes, installQuorum, onNode, untilNodeWorks } from '../test/cluster/lab-node.ts';
import { diagnoseFrom } from '../test/cluster/node-reports.ts';
import { cluster } from '../test/support/kubeadm-cluster.ts';
import { sized } from './size.ts';

/**
 * Times `quorum diagnose` without options on a node whose control plane is dead on all nodes. Needs root.
 * Prints medians and their ratio to the goal.
 */
const rounds = Number(process.argv[2] ?? sized(5, 1));
const defaultTimeoutMs = 5000;
const goalMs = 3000 + defaultTimeoutMs;

const onAllNodes = (commands: string): Promise<string[]> => Promise.all(allNodes.map(node => onNode(node, commands)));

async function measure(name: string, make: string, undo: string): Promise<void> {
	const times: number[] = [];
	try {
		await onAllNodes(make);
		for (let round = 0; round < rounds; round++) {
			const { code, stderr, ms } = await diagnoseFrom('node', []);
			assert.equal(code, 1, stderr);
			times.push(ms);
		}
	} finally {
		await onAllNodes(undo);
		await Promise.all(allNodes.map(untilNodeWorks));
	}
	const median = times.sort((a, b) => a - b)[Math.floor(rounds / 2)] ?? NaN;
	console.log(
		`${name}: ${(median / 1000).toFixed(2)} s, ratio ${(median / goalMs).toFixed(2)} to 3 s plus one timeout`,
	);
}

const signal = (name: string): string => `pkill -${name} -x 'etcd|kube-apiserver'`;

await assertClusterCanRun();
await ensureCluster();
try {
	await cluster.start();
	await installQuorum('cp3');
	await measure('connections are refused', 'off', 'systemctl start kubelet');
	// Without the kubelet, which would restart them.
	await measure(
		'etcd and the API servers hang',
		`systemctl stop kubelet; ${signal('STOP')}`,
		`${signal('CONT')}; systemctl start kubelet`,
	);
} finally {
	await cluster.stop();
}
