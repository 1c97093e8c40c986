import assert from 'node:assert/strict';
import { endChild, start } from '../../scripts/setup/exec.mjs';
import { shellCommand } from '../../src/base/shell/shell-command.ts';
import type { ActionStep } from '../../src/model/action.ts';
import type { NodeName } from '../support/kubeadm-cluster.ts';
import { allNodes, labScript, nodesOf, onNode } from './lab-node.ts';
import type { NodeFault } from './node-fault-recipes.ts';
import type { NodeReport } from './node-reports.ts';

/** The nodes share the kernel of this machine. */
const changesKernel = /\b(swapoff|swapon|sysctl|modprobe|timedatectl set|chronyc makestep|hwclock|date -s|reboot|fsck)/;

/** Does what the first cause of a report on cp3 says: commands as printed, and the recipe's work for a manual step. */
export async function followAction(fault: NodeFault, { summary, causes: [cause] }: NodeReport): Promise<void> {
	assert.ok(cause?.steps.length, `The report has no action: ${summary}`);
	let byHand = fault.byHand;
	for (const step of cause.steps) {
		// The action for a fault of all nodes says to do the same on each.
		const places = step.host === undefined || step.host === fault.nodeName ? nodesOf(fault) : [step.host];
		await Promise.all(places.map(place => runCommands(step, place)));
		if (step.kind === 'manual' && byHand !== undefined) {
			const { file = '', line = '' } = cause.location ?? {};
			await onNode('cp3', `FILE=${shellCommand([file])} LINE=${line}\n${byHand}`);
			byHand = undefined;
		}
	}
}

/** Does what the first cause of a report over ssh says, on one host after the other. */
export async function followOnEachHost(fault: NodeFault, { summary, causes: [cause] }: NodeReport): Promise<void> {
	assert.ok(cause?.steps.length, `The report has no action: ${summary}`);
	let last: NodeName | undefined;
	for (const step of cause.steps) {
		const node = allNodes.find(name => name === step.host);
		if (node === undefined) {
			assert.ok(step.kind === 'wait' && last, `No host: ${step.text}`);
			await onNode(last, "within 90 'curl -fsk https://127.0.0.1:6443/readyz'");
			continue;
		}
		if (step.kind === 'manual' && node !== last) await onNode(node, fault.byHand ?? 'false');
		await runCommands(step, node);
		last = node;
	}
}

async function runCommands(step: ActionStep, place: string): Promise<void> {
	const node = allNodes.find((name, index) => [name, `10.77.0.1${index + 1}`].includes(place));
	assert.ok(node, `No node is named ${place}.`);
	assert.ok(['manual', 'wait'].includes(step.kind) || step.commands?.length, `No command: ${step.text}`);
	for (const command of step.commands ?? []) {
		assert.doesNotMatch(command, changesKernel);
		const { code, output } = await runInTerminal(node, command);
		// The commands of a manual step help a person to look, often with journalctl or crictl, which the nodes lack.
		// The check before a replacement must find the damage.
		const isExpected = step.isProof ? code === 1 : code === 0 || step.kind === 'manual';
		assert.ok(isExpected, `${command}\nended with ${code}:\n${output.slice(-2000)}`);
	}
}

/** The replacement of a member asks the user to stop etcd and move its data aside, and later to start it with two flags. */
async function doForPlan(node: NodeName, asked: string): Promise<void> {
	const flags = asked.match(/--initial-cluster(-state)?=[^\s']*\w/g);
	if (!flags) {
		const stop = `mv manifests/etcd.yaml /root/; within 60 '! pgrep -x etcd'`;
		await onNode(node, `${stop}; mv /var/lib/etcd/member "$(mktemp -d)"`);
		return;
	}
	// A recovery puts a list of members in quotes.
	const edits = flags.map(flag => `-e 's|${flag.split('=')[0]}=[^"]*|${flag}|'`).join(' ');
	await onNode(node, `sed -i ${edits} /root/etcd.yaml; mv /root/etcd.yaml manifests/; systemctl restart kubelet`);
}

/** `script` provides the terminal, on which the user agrees. */
function runInTerminal(node: NodeName, command: string): Promise<{ code: number | null; output: string }> {
	const inNode = shellCommand([labScript, 'on', node, 'bash', '-c', `cd; ${command}`]);
	const child = start('script', ['--quiet', '--return', '--command', inNode, '/dev/null'], { stdio: 'pipe' });
	const deadline = setTimeout(() => endChild(child, 'SIGKILL'), 240_000);
	let [output, unanswered] = ['', ''];
	child.stdout.on('data', (data: Buffer) => {
		output += data;
		unanswered += data;
		if (unanswered.includes('[y/N]')) {
			const work = unanswered.includes('Done?') ? doForPlan(node, unanswered) : Promise.resolve();
			unanswered = '';
			work.then(
				() => child.stdin.write('y\n'),
				(error: unknown) => {
					output += String(error);
					endChild(child, 'SIGKILL');
				},
			);
		}
	});
	return new Promise((resolve, reject) => {
		child.on('error', reject);
		child.on('close', (code: number | null) => {
			clearTimeout(deadline);
			resolve({ code, output });
		});
	});
}
