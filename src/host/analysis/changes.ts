import { booleanFlag } from '../../model/flags.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { certificateAt } from './certificates.ts';
import { filesOf } from './machine.ts';

export interface ChangedFile {
	readonly path: string;
	readonly modifiedAt: number;
	/** A kubeconfig or a certificate. */
	readonly isCredential: boolean;
	/** A running process does not notice the change. */
	readonly needsRestart: boolean;
}

/** Source: the dynamic certificates of the API server library, and the TLS transport of etcd, which reads them at each handshake. */
const reloadedFlag =
	/^(?:tls-cert-file|(?:requestheader-)?client-ca-file|(?:peer-|proxy-client-)?cert-file|etcd-certfile|kubelet-client-certificate)$/;

const readOnceFlag =
	/^(?:(?:encryption-provider-)?config|(?:audit-policy|admission-control-config|service-account-(?:\w+-)?key)-file)$/;

/** The times of files have whole seconds, and that of a process follows from the time of the boot. */
const roundingMs = 2000;

/** The files that a component reads, with the time of their last change. */
export function listOwnFiles(one: HostComponent, state: HostState): ChangedFile[] {
	const configs = filesOf(one, state).map(({ path, use, modifiedAt }) => {
		// The kubelet replaces a pod whose manifest changes.
		return { path, modifiedAt, isCredential: false, needsRestart: use !== 'manifest' };
	});
	const credentials = one.paths.flatMap(({ namedBy, path }) => {
		const modifiedAt =
			state.kubeconfigs.find(each => each.path === path)?.modifiedAt ?? certificateAt(state, path)?.modifiedAt;
		return path === undefined || modifiedAt === undefined || namedBy.startsWith('volume ')
			? []
			: [{ path, modifiedAt, isCredential: true, needsRestart: !reloadedFlag.test(namedBy) }];
	});
	const isReloaded = booleanFlag(one.flags, 'encryption-provider-config-automatic-reload') === true;
	const others = one.paths.flatMap(({ namedBy, path }) => {
		const stamp = readOnceFlag.test(namedBy) ? state.stamps?.find(each => each.path === path) : undefined;
		const needsRestart = !(isReloaded && namedBy === 'encryption-provider-config');
		return stamp && configs.every(each => each.path !== path)
			? [{ path: stamp.path, modifiedAt: stamp.changedAt, isCredential: false, needsRestart }]
			: [];
	});
	// A time in the future is that of a clock that was wrong.
	return [...credentials, ...configs, ...others].filter(({ modifiedAt }) => modifiedAt <= state.now + roundingMs);
}

/** The files whose former content a run uses, credentials first. By default, that is the present run. */
export function findOutdatedFiles(
	one: HostComponent,
	state: HostState,
	startedAt: number = one.process?.startedAt ?? Infinity,
): ChangedFile[] {
	// A kubelet that joins writes its kubeconfig itself.
	const ownWritesMs = one.component === 'kubelet' ? 30_000 : 0;
	const outdated = listOwnFiles(one, state).filter(
		({ modifiedAt, needsRestart, isCredential }) =>
			needsRestart && modifiedAt > startedAt + roundingMs + (isCredential ? ownWritesMs : 0),
	);
	return [...new Map(outdated.map(file => [file.path, file])).values()];
}
