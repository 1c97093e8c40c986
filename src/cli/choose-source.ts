import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { alsoInEtcdctl, ofEndpoints, variableOf } from './etcdctl-flags.ts';
import type { Flags } from './flags.ts';
import { withKubeconfig } from './kubernetes-flags.ts';
import { notify } from './print.ts';

/** Distinguishes options from defaults and environment variables. */
export type IsTyped = (option: keyof Flags) => boolean;

/** The options that name each kind of source. */
const optionsByKind = {
	nodes: ['local', 'ssh', 'hosts'],
	statefulSet: ['namespace', 'selector', 'statefulset'],
	kubernetes: ['kubeconfig', 'context', 'workload'],
	backup: ['backup'],
	recording: ['replay'],
	import: ['import'],
	endpoints: ['endpoints', 'discoverySrv', 'connection'],
} as const;

type Kind = keyof typeof optionsByKind;

// The keys of the object literal match its type.
const kinds = Object.keys(optionsByKind) as Kind[];

/** Options that name exactly one source. No file has been read yet. */
export interface ChosenSource {
	readonly kind: Kind;
	/** False if no cluster is queried: then it is not an error that no member responded. */
	readonly isLive: boolean;
	readonly flags: Flags;
	readonly isTyped: IsTyped;
}

const defaultEndpoint = '127.0.0.1:2379';

/** Like `checkSource`. If no option names a source, chooses one and says which. */
export async function chooseSource(flags: Flags, isTyped: IsTyped): Promise<ChosenSource> {
	if (findKind(isTyped) !== undefined || isTyped('readSecrets')) {
		const chosen = checkSource(flags, isTyped);
		return chosen.kind === 'kubernetes' || chosen.kind === 'statefulSet'
			? { ...chosen, flags: await withKubeconfig(flags) }
			: chosen;
	}
	if ((flags.endpoints ?? flags.discoverySrv) !== undefined) {
		const variable = variableOf(flags.discoverySrv === undefined ? 'endpoints' : 'discoverySrv');
		notify(t('Diagnosing the endpoints in {0}.', variable));
		return checkSource(flags, isTyped);
	}
	if (alsoInEtcdctl.some(isTyped) || isTyped('cluster')) {
		notify(t('Diagnosing {0}, the default endpoint of etcdctl.', defaultEndpoint));
		return checkSource({ ...flags, endpoints: defaultEndpoint }, isTyped);
	}
	if (ofEndpoints.some(isTyped)) {
		return checkSource(flags, isTyped);
	}
	const { defaultFlags } = await import('./default-source.ts');
	const chosen = await defaultFlags(isTyped('route'), flags.timeout);
	return checkSource({ ...flags, ...chosen }, option => option in chosen || isTyped(option));
}

/** Throws `ExpectedError` if the options name several sources, or do not fit their source. */
export function checkSource(flags: Flags, isTyped: IsTyped): ChosenSource {
	const kind = findKind(isTyped) ?? 'endpoints';
	assertOneSource(isTyped);
	assertRequiredOptions(kind, flags, isTyped);
	if (kind === 'nodes') {
		assertNoCredentials(isTyped);
	}
	return { kind, isLive: !['backup', 'recording', 'import'].includes(kind), flags, isTyped };
}

function findKind(isTyped: IsTyped): Kind | undefined {
	return kinds.find(kind => optionsByKind[kind].some(isTyped));
}

function assertOneSource(isTyped: IsTyped): void {
	const { kubernetes, statefulSet, ...others } = optionsByKind;
	// The options of a cluster complement each other. As in etcdctl, --discovery-srv can be given with --endpoints.
	const isCluster = [...kubernetes, ...statefulSet].some(isTyped);
	const named = Object.values(others)
		.flat()
		.filter(option => isTyped(option) && !(option === 'endpoints' && isTyped('discoverySrv')));
	if (named.length + Number(isCluster) > 1) {
		throw new ExpectedError(
			t(
				'Specify only one source: --endpoints, --discovery-srv, --connection, --kubeconfig, --local, --ssh, --hosts, --replay, --import or --backup.',
			),
		);
	}
}

function assertRequiredOptions(kind: Kind, flags: Flags, isTyped: IsTyped): void {
	if (flags.at !== undefined && kind !== 'backup') {
		throw new ExpectedError(t('--at requires --backup PATH.'));
	}
	if (flags.readSecrets && kind !== 'statefulSet') {
		throw new ExpectedError(t('--read-secrets requires --namespace, --selector or --statefulset.'));
	}
	if (flags.sshConfig !== undefined && !isTyped('ssh') && !isTyped('hosts')) {
		throw new ExpectedError(t('--ssh-config requires --ssh or --hosts.'));
	}
}

function assertNoCredentials(isTyped: IsTyped): void {
	const unused = [...ofEndpoints.filter(option => option !== 'discover'), 'route' as const].find(isTyped);
	if (unused !== undefined) {
		const option = `--${unused.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`;
		throw new ExpectedError(t('{0} cannot be used here: nodes are diagnosed with their own certificates.', option));
	}
}
