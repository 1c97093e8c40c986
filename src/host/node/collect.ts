import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { dataScript, readData, walFolderOf, type HostData, type MemberFolders } from '../data-directory.ts';
import type { EtcdHints } from '../find-etcd.ts';
import { HostFacts } from '../host-facts.ts';
import {
	leaderArguments,
	leaderScript,
	membersScript,
	memberStateOf,
	parseStatusDump,
	tlsFilesOf,
	type MemberState,
} from '../leader.ts';
import { answerScript, lookScript } from '../look-scripts.ts';
import { lookOf, type HostLook } from '../look.ts';
import { lookMs, type HostShell } from './shell.ts';

/** More than the longest chain of files that name each other: unit, environment, kubelet, manifest, configuration, database. */
const maxRounds = 10;

/** Collects facts about etcd on the host. Read-only. */
export async function lookAtHost(shell: HostShell, hints: EtcdHints): Promise<HostLook> {
	let output = await runScript(shell, lookScript, hints.unit === undefined ? [] : [hints.unit]);
	for (let round = 0; round < maxRounds; round++) {
		const facts = new HostFacts(output);
		const look = lookOf(facts, hints);
		if (facts.open.size === 0 && look.hostname !== '') {
			return look;
		}
		output += await runScript(shell, answerScript, [...facts.open]);
	}
	throw new ExpectedError(t('{0}: could not determine how etcd is started.', shell.name));
}

/** Whether the running etcd has a leader and therefore a quorum; undefined if it could not be queried. */
export async function probeLeader(shell: HostShell, look: HostLook): Promise<boolean | 'learner' | undefined> {
	const value = look.process ? await runScript(shell, `${leaderScript}echo "$value"`, leaderArguments(look)) : '';
	return { '0': false, '1': true, learner: 'learner' as const }[value.trim()];
}

/** Asks members from this host, by URL. A server certificate is not always valid for clients, but a peer certificate is. */
export async function probeMembers(
	shell: HostShell,
	look: HostLook,
	urls: readonly string[],
): Promise<[string, MemberState][]> {
	const prefixes = look.flags['peer-cert-file'] ? ['', 'peer-'] : [''];
	const outputs = await Promise.all(
		prefixes.map(prefix => {
			const files = tlsFilesOf(look, ['trusted-ca-file', `${prefix}cert-file`, `${prefix}key-file`]);
			return runScript(shell, membersScript, [...files, ...urls]);
		}),
	);
	const facts = new HostFacts(outputs.join(''));
	const read = (kind: string, parse: (text: string) => MemberState | undefined) =>
		facts.all(kind).flatMap(({ subject, text }): [string, MemberState][] => {
			const state = parse(text);
			return state ? [[subject, state]] : [];
		});
	const fromMetrics = read('metrics', memberStateOf);
	const fromStatus = read('status', parseStatusDump).filter(([url]) => !fromMetrics.some(([other]) => other === url));
	return [...fromMetrics, ...fromStatus];
}

/** Files in the data directory, and the member's certificates. */
export async function lookAtData(
	shell: HostShell,
	folders: MemberFolders,
	certificates: readonly string[],
): Promise<HostData> {
	return readData(
		await runScript(shell, dataScript, [folders.dataDir, walFolderOf(folders), ...certificates]),
		folders,
	);
}

/** Returns the output; throws if the script fails. */
export async function runScript(
	shell: HostShell,
	script: string,
	args: readonly string[],
	timeoutMs = lookMs,
): Promise<string> {
	const { code, stdout, stderr } = await shell.run(['sh', '-c', script, 'sh', ...args], { timeoutMs });
	if (code !== 0) {
		const reason = wholeMessage(stderr.trim().split('\n').at(-1) ?? '');
		throw new ExpectedError(t('{0}: the command exited with code {1}: {2}', shell.name, code, reason));
	}
	return stdout;
}
