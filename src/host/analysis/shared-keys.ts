import type { FileStamp, HostComponent } from '../../model/host.ts';
import { adminKubeconfig, pathOf } from './certificates.ts';
import { componentIn, filesOf, type Machine } from './machine.ts';

export const sharedKeys = ['ca', 'front-proxy-ca', 'etcd-ca', 'service-account', 'encryption'] as const;
export type SharedKey = (typeof sharedKeys)[number];

/** What one node has of a key that all must share. The keys are salted digests. */
export interface KeyHolder {
	readonly machine: Machine;
	readonly component: HostComponent;
	/** The flag that names the first of `files`. */
	readonly flag: string;
	readonly files: readonly FileStamp[];
	/** The key with which it signs or encrypts. Missing for a CA. */
	readonly uses?: string | undefined;
	readonly accepts: readonly string[];
}

const flags: Readonly<Record<SharedKey, readonly [component: string, accepted: string, used?: string]>> = {
	ca: ['kube-apiserver', 'client-ca-file'],
	'front-proxy-ca': ['kube-apiserver', 'requestheader-client-ca-file'],
	'etcd-ca': ['etcd', 'peer-trusted-ca-file'],
	'service-account': ['kube-apiserver', 'service-account-key-file', 'service-account-signing-key-file'],
	encryption: ['kube-apiserver', 'encryption-provider-config', 'encryption-provider-config'],
};

/** Undefined if the node has no such key, or if it is not known completely. */
export function readHolder(key: SharedKey, machine: Machine): KeyHolder | undefined {
	const { state } = machine;
	const [name, flag, usedFlag] = flags[key];
	const component = componentIn(state, name);
	if (!component || !state.stamps) {
		return undefined;
	}
	if (key === 'encryption' && component.flags[flag] === undefined) {
		const isRead = Object.keys(component.flags).length > 0;
		return isRead ? { machine, component, flag, files: [], uses: 'identity', accepts: ['identity'] } : undefined;
	}
	const [accepted, used] = [flag, usedFlag ?? flag].map(each =>
		state.stamps?.find(({ path, keys }) => path === pathOf(component, each) && keys && !keys.includes('unknown')),
	);
	// During a rotation, the flag is repeated. Only its last value was read.
	const isRepeated = filesOf(component, state).some(
		({ text }) => text.split(`--${flag}`).length > 2 && key === 'service-account',
	);
	if (!accepted?.keys || !used?.keys || isRepeated) {
		return undefined;
	}
	const files = [...new Set([accepted, used])];
	return { machine, component, flag, files, uses: usedFlag && used.keys[0], accepts: accepted.keys };
}

/** Whether one of them rejects what the other signs or encrypts. A rotation that is done in the right order has no conflict. */
export function isInConflict(a: KeyHolder, b: KeyHolder): boolean {
	return a.uses === undefined || b.uses === undefined
		? !a.accepts.some(key => b.accepts.includes(key))
		: !b.accepts.includes(a.uses) || !a.accepts.includes(b.uses);
}

/** Nodes of two clusters have no CA in common, and use different API servers. */
export function isOfOneCluster(a: Machine, b: Machine): boolean {
	const [server, other] = [a, b].map(({ state }) => adminKubeconfig(state)?.server);
	const isShared = (key: SharedKey): boolean => {
		const [own, theirs] = [readHolder(key, a), readHolder(key, b)];
		return key !== 'encryption' && own !== undefined && theirs !== undefined && !isInConflict(own, theirs);
	};
	return a === b || (server !== undefined && server === other) || sharedKeys.some(isShared);
}

export function findLastChange({ files }: KeyHolder): number {
	return Math.max(0, ...files.map(({ changedAt }) => changedAt));
}
