import { dataScript, readData, walFolderOf, type HostData, type MemberFolders } from '../data-directory.ts';
import type { EtcdHints } from '../find-etcd.ts';
import { HostFacts } from '../host-facts.ts';
import {
	leaderArguments,
	leaderScript,
	membersScript,
	memberStateOf,
	parseStatusDump,
	readsScript,
	tlsFilesOf,
	type MemberState,
} from '../leader.ts';
import { lookOf, type HostLook } from '../look.ts';
import { linesOf } from '../state/answers.ts';
import { askHost, forPlan, runScript } from './ask-host.ts';
import { readHostState } from './read-state.ts';
import type { HostShell } from './shell.ts';

/** Collects facts about etcd on the host, as if the files at the paths in `texts` had these. Read-only. */
export async function lookAtHost(
	shell: HostShell,
	hints: EtcdHints,
	texts: ReadonlyMap<string, string> = new Map(),
): Promise<HostLook> {
	const look = await askHost(shell, { ...forPlan, texts }, facts => lookOf(facts, hints));
	if (look.distribution !== 'k3s' && look.distribution !== 'rke2') {
		return look;
	}
	// Their settings have tokens, so they are read like those of a diagnosis.
	const state = await readHostState(shell, { timeoutMs: forPlan.timeoutMs, isForPlan: true, texts });
	return { ...look, state };
}

/** Whether the running etcd has a leader and therefore a quorum; undefined if it could not be queried. */
export async function probeLeader(shell: HostShell, look: HostLook): Promise<boolean | 'learner' | undefined> {
	const value = look.process ? await runScript(shell, `${leaderScript}echo "$value"`, leaderArguments(look)) : '';
	return { '0': false, '1': true, learner: 'learner' as const }[value.trim()];
}

type Certificates = Pick<HostLook, 'flags' | 'mounts'>;

/** A server certificate is not always valid for clients, but a peer certificate is. */
async function askWithEach(
	shell: HostShell,
	script: string,
	look: Certificates,
	urls: readonly string[],
): Promise<string> {
	const prefixes = look.flags['peer-cert-file'] ? ['', 'peer-'] : [''];
	const outputs = await Promise.all(
		prefixes.map(prefix => {
			const files = tlsFilesOf(look, ['trusted-ca-file', `${prefix}cert-file`, `${prefix}key-file`]);
			return runScript(shell, script, [...files, ...urls]);
		}),
	);
	return outputs.join('');
}

/** The URLs at which a member completes a linearizable read. */
export async function probeReads(shell: HostShell, look: Certificates, urls: readonly string[]): Promise<string[]> {
	return linesOf(await askWithEach(shell, readsScript, look, urls));
}

/** Asks members from this host, by URL. */
export async function probeMembers(
	shell: HostShell,
	look: Certificates,
	urls: readonly string[],
): Promise<[string, MemberState][]> {
	const facts = new HostFacts(await askWithEach(shell, membersScript, look, urls));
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
