import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../cluster-api/lab.ts';
import { followAction } from './follow-node-action.ts';
import { allNodes, installQuorum, makeFault, nodesOf, onNode, removeFault, untilNodeWorks } from './lab-node.ts';
import { nodeFaults } from './node-fault-list.ts';
import { movedData, type NodeFault } from './node-fault-recipes.ts';
import { assertNamesCause, saveNodeRecording } from './node-recordings.ts';
import { diagnoseFrom, recordOnNode, reportFrom } from './node-reports.ts';
import { cluster } from './shared-cluster.ts';

async function assertNoCause(): Promise<void> {
	for (const { causes, summary } of await Promise.all([reportFrom('node'), reportFrom('ssh')])) {
		// Three nodes share the cores of this machine, so they can really be short of CPU.
		assert.deepEqual(
			causes.filter(({ cause }) => cause !== 'etcd/member-starved'),
			[],
			summary,
		);
	}
}

/** An error in the log of a running component counts for 30 s, and components that start together slow down the other nodes. */
function assertRepaired(): Promise<void> {
	return eventually(45, assertNoCause, 10_000);
}

async function assertHealthy(name: string): Promise<void> {
	const [{ recording }] = await Promise.all([recordOnNode(), assertNoCause()]);
	await saveNodeRecording(name, undefined, recording);
}

async function assertDiagnosed(fault: NodeFault): Promise<string> {
	const [local, remote] = await Promise.all([recordOnNode(), diagnoseFrom('ssh', [], fault.address)]);
	assertNamesCause(fault, local.stdout);
	assertNamesCause(fault, remote.stdout);
	if (fault.at) {
		const [file, line, lineOverSsh = line] = fault.at;
		const find = async (pattern: string) => Number.parseInt(await onNode('cp3', `grep -n -m1 -e '${pattern}' ${file}`));
		assert.match(local.stdout, new RegExp(`${file}:${await find(line)}\\b`));
		assert.match(remote.stdout, new RegExp(`cp3:${file}:${await find(lineOverSsh)}\\b`));
	}
	return local.recording;
}

/** A report can depend on its moment, so a failure keeps the facts for `--replay`. */
async function followReport(fault: NodeFault): Promise<void> {
	const { stdout, recording } = await recordOnNode('--format', 'json', '--window', '0');
	try {
		await followAction(fault, JSON.parse(stdout));
	} catch (cause) {
		const file = join(tmpdir(), `quorum-${fault.name}-${process.pid}.json`);
		writeFileSync(file, recording);
		throw new Error(`${cause}\nThe recording is in ${file}.`, { cause });
	}
}

describe('The diagnosis of a kubeadm node, on it and over ssh', function () {
	this.timeout(600_000);
	before(async () => {
		await cluster.start();
		await Promise.all(allNodes.map(installQuorum));
		await untilNodeWorks('cp3');
	});

	it('has no cause for a healthy node (node/healthy)', () => assertHealthy('healthy'));

	it('has no cause a minute after a reboot (node/reboot)', async () => {
		await cluster.halt('cp3');
		await cluster.boot('cp3');
		await sleep(60_000);
		await assertHealthy('reboot');
	});

	it('has no cause if the data is in another folder of the node (node/host-path)', async () => {
		await onNode('cp3', `save; off\n${movedData.make}\nsystemctl start kubelet`);
		try {
			await untilNodeWorks('cp3');
			await assertHealthy('host-path');
		} finally {
			await onNode('cp3', `off\n${movedData.undo}\nsystemctl start kubelet`);
			await untilNodeWorks('cp3');
		}
	});

	for (const fault of nodeFaults) {
		it(`names ${fault.title}, and its action repairs it (node/${fault.name})`, async () => {
			let isRepaired = false;
			try {
				await makeFault(fault);
				await saveNodeRecording(fault.name, fault, await assertDiagnosed(fault));
				await followReport(fault);
				await Promise.all(nodesOf(fault).map(untilNodeWorks));
				if (fault.isOnAllNodes) await onNode('cp3', "within 120 'all_ready && leases_held'");
				isRepaired = true;
				await assertRepaired();
			} finally {
				await removeFault(fault, isRepaired);
			}
		});
	}
});
