import { diagnoseCluster, type DiagnoseOptions, type Host, type OwnFiles } from '../app/diagnose.ts';
import type { Secrets } from '../etcd/client/connect.ts';
import type { ReadRun } from '../app/runs/replay.ts';
import { defaultSettings } from '../engine/check.ts';
import type { Connection } from '../etcd/analysis/connection.ts';
import { ExpectedError } from '../base/errors.ts';
import type { ComponentSpec } from '../model/facts.ts';
import { t } from '../base/localize.ts';
import type { ConnectionFlags, Flags } from './flags.ts';
import { userOfTerminal } from './kubernetes-flags.ts';
import { notify } from './print.ts';
import type { CommandAccess } from '../app/command-writer.ts';
import { accessFlags, connectionOf, type ThroughFlags } from './connection-of.ts';
import { alsoInEtcdctl, ofEndpoints, variableOf } from './etcdctl-flags.ts';

/** Source of the facts for a run. */
export interface Source {
	/** False if no cluster is queried: then it is not an error that no member responded. */
	readonly isLive: boolean;
	/** It reads the files of its hosts itself. */
	readonly isOfHosts?: true;
	/** No file of this machine configures it. */
	readonly isOfStatefulSet?: true;
	run(manifests: readonly ComponentSpec[], host: Host, ownFiles?: OwnFiles): Promise<SourceRun>;
}

export interface SourceRun extends ReadRun {
	/** Why no request to the API server of the kubeconfig succeeded. */
	readonly failure?: ExpectedError | undefined;
}

const defaultEndpoint = '127.0.0.1:2379';

/** Like `sourceOf`. If no option names a source, chooses one and says which. */
export async function chooseSource(flags: Flags, isTyped: (option: keyof Flags) => boolean): Promise<Source> {
	if (single.some(isTyped) || isKubernetes(isTyped) || isTyped('readSecrets')) {
		return sourceOf(flags, isTyped);
	}
	if ((flags.endpoints ?? flags.discoverySrv) !== undefined) {
		const variable = variableOf(flags.discoverySrv === undefined ? 'endpoints' : 'discoverySrv');
		notify(t('Diagnosing the endpoints in {0}.', variable));
		return sourceOf(flags, isTyped);
	}
	if (alsoInEtcdctl.some(isTyped) || isTyped('cluster')) {
		notify(t('Diagnosing {0}, the default endpoint of etcdctl.', defaultEndpoint));
		return sourceOf({ ...flags, endpoints: defaultEndpoint }, isTyped);
	}
	if (ofEndpoints.some(isTyped)) {
		return sourceOf(flags, isTyped);
	}
	const { defaultFlags } = await import('./default-source.ts');
	const chosen = await defaultFlags(isTyped('route'));
	return sourceOf({ ...flags, ...chosen }, option => option in chosen || isTyped(option));
}

/** Exactly one source must be specified; `isTyped` distinguishes options from environment variables. */
export function sourceOf(flags: Flags, isTyped: (option: keyof Flags) => boolean): Source {
	const options = optionsOf(flags);
	const optionsWith = (ownFiles?: OwnFiles): DiagnoseOptions => ({ ...options, ownFiles });
	const named = ([...single, 'kubernetes'] as const).filter(source =>
		source === 'kubernetes' ? isKubernetes(isTyped) : isTyped(source),
	);
	// As in etcdctl, --discovery-srv can be given with --endpoints.
	if (named.filter(source => source !== 'endpoints' || !isTyped('discoverySrv')).length > 1) {
		throw new ExpectedError(
			t(
				'Specify only one source: --endpoints, --discovery-srv, --connection, --kubeconfig, --local, --ssh, --hosts, --replay, --import or --backup.',
			),
		);
	}
	const { replay, import: imports, backup: path, at, encryptionProviderConfig } = flags;
	const reading = { at, ...(encryptionProviderConfig !== undefined && { encryptionProviderConfig }) };
	if (at !== undefined && path === undefined) {
		throw new ExpectedError(t('--at requires --backup PATH.'));
	}
	if (flags.readSecrets && !isStatefulSet(isTyped)) {
		throw new ExpectedError(t('--read-secrets requires --namespace, --selector or --statefulset.'));
	}
	if (flags.sshConfig !== undefined && !isTyped('ssh') && !isTyped('hosts')) {
		throw new ExpectedError(t('--ssh-config requires --ssh or --hosts.'));
	}
	if (isTyped('local') || isTyped('ssh') || isTyped('hosts')) {
		const unused = [...ofEndpoints.filter(option => option !== 'discover'), 'route' as const].find(isTyped);
		if (unused !== undefined) {
			const option = `--${unused.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`;
			throw new ExpectedError(t('{0} cannot be used here: nodes are diagnosed with their own certificates.', option));
		}
		return {
			isLive: true,
			isOfHosts: true,
			run: async (manifests, host, ownFiles) => {
				const { askNodes } = await import('./ask-nodes.ts');
				// The variables of etcdctl do not name the credentials of a node.
				const access = { variables: options.access?.variables ?? [] };
				return askNodes(
					flags,
					{ ...optionsWith(ownFiles), access, manifests, isWindowChosen: isTyped('window') },
					host,
				);
			},
		};
	}
	if (isStatefulSet(isTyped)) {
		return {
			isLive: true,
			isOfStatefulSet: true,
			async run(_manifests, host) {
				// The variables of etcdctl are for another cluster.
				const typed = Object.fromEntries(
					Object.entries(flags).filter(([name]) =>
						ofEndpoints.some(each => each === name && isTyped(each === 'password' ? 'user' : each)),
					),
				);
				const given = await enterWithoutEndpoints({ ...typed, timeout: flags.timeout });
				const route = isTyped('route') ? flags.route : 'metrics';
				return (await import('./stateful-set-source.ts')).askStatefulSet({ ...flags, route }, given, options, host);
			},
		};
	}
	if (isKubernetes(isTyped)) {
		return {
			isLive: true,
			run: (manifests, host, ownFiles) => askKubernetes(flags, isTyped, optionsWith(ownFiles), manifests, host),
		};
	}
	if (path !== undefined) {
		return {
			isLive: false,
			run: async (manifests, host, ownFiles) => {
				const { diagnoseBackup } = await import('../app/kubernetes/diagnose-backup.ts');
				return diagnoseBackup({ path, ...reading }, manifests, optionsWith(ownFiles), host);
			},
		};
	}
	if (replay !== undefined) {
		return {
			isLive: false,
			run: async (manifests, _host, ownFiles) =>
				(await import('../app/runs/replay.ts')).replayFile(replay, optionsWith(ownFiles), manifests),
		};
	}
	if (imports.length > 0) {
		return {
			isLive: false,
			run: async (manifests, _host, ownFiles) =>
				(await import('../app/runs/import.ts')).importFiles(imports, optionsWith(ownFiles), manifests),
		};
	}
	return {
		isLive: true,
		run: (manifests, host, ownFiles) => askCluster(flags, optionsWith(ownFiles), manifests, host),
	};
}

const single = [
	'endpoints',
	'discoverySrv',
	'connection',
	'local',
	'ssh',
	'hosts',
	'replay',
	'import',
	'backup',
] as const;

function isKubernetes(isTyped: (option: keyof Flags) => boolean): boolean {
	return isTyped('kubeconfig') || isTyped('context') || isTyped('workload') || isStatefulSet(isTyped);
}

function isStatefulSet(isTyped: (option: keyof Flags) => boolean): boolean {
	return isTyped('namespace') || isTyped('selector') || isTyped('statefulset');
}

async function askKubernetes(
	flags: Flags,
	isTyped: (option: keyof Flags) => boolean,
	options: DiagnoseOptions,
	manifests: readonly ComponentSpec[],
	host: Host,
): Promise<SourceRun> {
	const [{ diagnoseKubernetes }, { workloadNameOf }] = await Promise.all([
		import('../app/kubernetes/diagnose.ts'),
		import('../kubernetes/client/open-workload.ts'),
	]);
	const { kubeconfig, context, route, workload } = flags;
	const { caFile, certFile, keyFile, serverName } = accessFlags(flags);
	// The variables of etcdctl are for another cluster.
	const etcd = isTyped('cert') && {
		...(caFile !== undefined && { caFile }),
		...(certFile !== undefined && { certFile }),
		...(keyFile !== undefined && { keyFile }),
		...(serverName !== undefined && { serverName }),
	};
	return diagnoseKubernetes(
		{ ...(kubeconfig !== undefined && { file: kubeconfig }), ...(context !== undefined && { context }) },
		manifests,
		{
			...options,
			route,
			...(etcd && { etcd }),
			makeCertificate: mayMakeCertificate(flags, isTyped),
			...(workload !== undefined && { workload: workloadNameOf(workload) }),
		},
		{ ...host, ...userOfTerminal },
	);
}

/** Uses the key of a CA, so all of these options must be given. */
function mayMakeCertificate(
	{ makeClientCertificate = false, workload, route }: Flags,
	isTyped: (option: keyof Flags) => boolean,
): boolean {
	if (makeClientCertificate && (workload === undefined || route !== 'direct' || isTyped('cert'))) {
		throw new ExpectedError(
			t('--make-client-certificate requires --workload and --route direct, and cannot be combined with --cert.'),
		);
	}
	return makeClientCertificate;
}

async function askCluster(
	flags: Flags,
	options: DiagnoseOptions,
	manifests: readonly ComponentSpec[],
	host: Host,
): Promise<ReadRun> {
	const { connection, secrets } = await enterOf(flags);
	const run = await diagnoseCluster(connection, secrets, manifests, options, host);
	return { ...run, skipVerify: connection.skipVerify ?? false };
}

/** The connection for these options, and its secrets. */
export async function enterOf(
	flags: ConnectionFlags & Pick<Flags, 'kubeconfig' | 'context'>,
): Promise<{ connection: Connection; secrets: Secrets }> {
	return connectionOf(await withPods(flags));
}

/** Adds the members in etcd pods, if a kubeconfig is given. */
async function withPods({ kubeconfig, context, ...flags }: Parameters<typeof enterOf>[0]): Promise<ThroughFlags> {
	if (kubeconfig === undefined && context === undefined) {
		return flags;
	}
	const { membersOfPods } = await import('../app/kubernetes/members-of-pods.ts');
	const through = { ...(kubeconfig !== undefined && { file: kubeconfig }), ...(context !== undefined && { context }) };
	return { ...flags, endpoints: (await membersOfPods(through)).urls.join(), through };
}

/** `enterOf` if the endpoints come from elsewhere: returns only the credentials. */
export async function enterWithoutEndpoints(flags: ConnectionFlags): ReturnType<typeof enterOf> {
	const { connection } = flags;
	return connection === undefined ? enterOf({ ...flags, endpoints: flags.endpoints ?? '' }) : enterOf(flags);
}

function optionsOf(flags: Flags): DiagnoseOptions {
	return {
		timeoutMs: flags.timeout,
		windowMs: flags.window,
		deep: flags.deep ?? false,
		settings: defaultSettings,
		only: flags.check,
		quotaBytes: flags.etcdStorageQuotaBytes,
		access: commandAccessOf(flags),
		...(flags.keepRuns !== undefined && { keepRuns: flags.keepRuns }),
		...(flags.logs && { withLogs: true }),
	};
}

/** A recording has no credentials: its commands get those that are given with it. */
function commandAccessOf(flags: Flags): CommandAccess {
	const { connection, passwordFile, passphraseFile, hosts: hostsFile, sshConfig } = flags;
	const variables = Object.keys(process.env).filter(name => name.startsWith('ETCDCTL_'));
	const etcd = { ...accessFlags(flags), ...(flags.user !== undefined && { user: flags.user.replace(/:.*/s, '') }) };
	const isGiven = (flags.cacert ?? flags.cert ?? flags.user) !== undefined;
	return {
		connection,
		passwordFile,
		passphraseFile,
		hostsFile,
		sshConfig,
		variables,
		needsToken: flags.authJwtToken !== undefined && !flags.fromVariables?.includes('authJwtToken'),
		etcd: isGiven ? etcd : undefined,
	};
}
