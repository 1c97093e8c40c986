import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ActionStep } from '../../src/model/action.ts';
import type { Location } from '../../src/model/finding.ts';
import { quorum, type Ran } from '../support/command-line.ts';
import { cluster } from '../support/kubeadm-cluster.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import { labScript, onNode } from './lab-node.ts';

/** Where the user is: on cp3, or on a machine in the network of the nodes. */
export type Place = 'node' | 'ssh';

export interface NodeReport {
	readonly summary: string;
	readonly causes: readonly {
		readonly cause: string;
		readonly because: string;
		readonly steps: readonly ActionStep[];
		readonly location?: Location;
	}[];
}

/** What a user has in `~/.ssh/config`. */
function sshConfig(): string {
	const lab = dirname(cluster.hosts);
	const file = join(makeTempDir('ssh'), 'config');
	const login = `  User root\n  IdentityFile ${join(lab, 'ssh-key')}\n`;
	const newAddress = 'Host 10.77.0.53\n  HostKeyAlias 10.77.0.13\n';
	writeFileSync(file, readFileSync(join(lab, 'ssh-config'), 'utf8') + login + newAddress);
	return file;
}

/** `address` is that of cp3. */
export async function diagnoseFrom(place: Place, args: readonly string[], address = '10.77.0.13'): Promise<Ran> {
	if (place === 'node') {
		return quorum(['diagnose', ...args], {}, [labScript, 'on', 'cp3', 'sh', '-c', 'shift 2; quorum "$@"', 'sh']);
	}
	const hosts = ['--ssh', '10.77.0.11', '10.77.0.12', address, '--ssh-config', sshConfig()];
	const diagnose = (...more: string[]) =>
		cluster.quorum({ XDG_STATE_HOME: makeTempDir('state') }, 'diagnose', ...hosts, ...args, ...more);
	const ran = await diagnose();
	// Three nodes and two diagnoses share the cores, so a login can be late. The user then does what the report says.
	const [, longer] = /only slow, add `--timeout (\w+)`/.exec(ran.stdout.replace(/\s+/g, ' ')) ?? [];
	return longer === undefined ? ran : diagnose('--timeout', longer);
}

export async function reportFrom(place: Place): Promise<NodeReport> {
	const { stdout, stderr } = await diagnoseFrom(place, ['--format', 'json', '--window', '0']);
	assert.notEqual(stdout, '', stderr);
	return JSON.parse(stdout);
}

/** The report on cp3, and the recording of its facts. */
export async function recordOnNode(...args: readonly string[]): Promise<Ran & { readonly recording: string }> {
	await onNode('cp3', 'rm -f /root/recording.json');
	const ran = await diagnoseFrom('node', ['--record', '/root/recording.json', ...args]);
	assert.notEqual(ran.stdout, '', ran.stderr);
	return { ...ran, recording: await onNode('cp3', 'cat /root/recording.json') };
}
