import type { CommandAccess } from '../app/command-writer.ts';
import type { DiagnoseOptions } from '../app/diagnosis.ts';
import type { DiagnosisSource } from '../app/sources/source.ts';
import { defaultSettings } from '../engine/check.ts';
import type { ChosenSource } from './choose-source.ts';
import { accessFlags } from './connection-of.ts';
import { enterOf } from './enter.ts';
import type { Flags } from './flags.ts';

export type { SourceRun } from '../app/sources/diagnose.ts';

/** Turns options into a source. Reads the files that they name, such as that of a password, and can ask for a password. */
export async function readSource({ kind, flags, isTyped }: ChosenSource): Promise<DiagnosisSource> {
	const { backup = '', at, encryptionProviderConfig, replay = '' } = flags;
	switch (kind) {
		case 'endpoints':
			return { kind, ...(await enterOf(flags)) };
		case 'kubernetes':
			return (await import('./kubernetes-source.ts')).readKubernetesSource(flags, isTyped);
		case 'statefulSet':
			return (await import('./kubernetes-source.ts')).readStatefulSetSource(flags, isTyped);
		case 'nodes': {
			const { readNodeChoice } = await import('./node-choice.ts');
			return { kind, choice: await readNodeChoice(flags), isWindowChosen: isTyped('window') };
		}
		case 'backup':
			return {
				kind,
				file: { path: backup, at, ...(encryptionProviderConfig !== undefined && { encryptionProviderConfig }) },
			};
		case 'recording':
			return { kind, path: replay };
		case 'import':
			return { kind, paths: flags.import };
	}
}

export function readOptions({ kind, flags }: ChosenSource): DiagnoseOptions {
	const access = commandAccessOf(flags);
	return {
		timeoutMs: flags.timeout,
		windowMs: flags.window,
		deep: flags.deep ?? false,
		settings: defaultSettings,
		only: flags.check,
		quotaBytes: flags.etcdStorageQuotaBytes,
		// The variables of etcdctl do not name the credentials of a node.
		access: kind === 'nodes' ? { variables: access.variables ?? [] } : access,
		...(flags.keepRuns !== undefined && { keepRuns: flags.keepRuns }),
		...(flags.logs && { withLogs: true }),
	};
}

/** A recording has no credentials: its commands get those that are given with it. */
function commandAccessOf(flags: Flags): CommandAccess {
	const { connection, passwordFile, passphraseFile, hosts: hostsFile, sshConfig, sudoPasswordFile } = flags;
	const variables = Object.keys(process.env).filter(name => name.startsWith('ETCDCTL_'));
	const etcd = { ...accessFlags(flags), ...(flags.user !== undefined && { user: flags.user.replace(/:.*/s, '') }) };
	const isGiven = (flags.cacert ?? flags.cert ?? flags.user) !== undefined;
	return {
		connection,
		passwordFile,
		passphraseFile,
		hostsFile,
		sshConfig,
		sudoPasswordFile,
		variables,
		needsToken: flags.authJwtToken !== undefined && !flags.fromVariables?.includes('authJwtToken'),
		etcd: isGiven ? etcd : undefined,
	};
}
