import { ExpectedError } from '../../base/errors.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { findPlaceholder, isSecretKey } from '../../storage/format/value-secrets.ts';
import { addressFolder, foldersToGuard } from '../api-server-keys.ts';
import { assertQuorum, leaderOf, liveVoters, type ClusterState } from '../cluster-state.ts';
import type { EtcdCall } from '../etcd-call.ts';
import { etcdctl, operands } from '../etcdctl.ts';
import type { Plan } from '../plan.ts';
import { callMs, healthy, planFor } from './parts.ts';

/** What is stored now, as the plan was created. */
export interface StoredKeys {
	/** Number of keys that are replaced or deleted. */
	readonly count: number;
	readonly revision: number;
	/** The current value, if it is one line of text. */
	readonly text?: string;
	/** The lease of the key, in hexadecimal. */
	readonly lease?: string;
	/** The revision of the store. */
	readonly readAt: number;
	/** See `foldersToGuard`. */
	readonly isConfined?: boolean;
}

export function putPlan(state: ClusterState, key: string, value: string, stored: StoredKeys): Plan {
	if (isSecretKey(new TextEncoder().encode(key))) {
		throw new ExpectedError(t('{0} can contain a secret, and plans are saved on disk. Use etcdctl put instead.', key));
	}
	refusePlaceholder(value);
	const { count, revision, readAt, text, lease } = stored;
	const call = { name: 'put', key, value, revision, unless: addressFolders(key, stored), readAt } as const;
	const put = lease === undefined ? ['put'] : ['put', '--ignore-lease'];
	return editPlan(state, call, {
		title: t('Set the value of {0}', key),
		args: [...put, ...operands(key, value)],
		notes: lease === undefined ? [] : [t('The key keeps its lease {0}, and is deleted when that expires.', lease)],
		losses: count === 0 ? [] : [t('The current value of {0} is replaced.', key)],
		undo:
			count === 0
				? etcdctl(state, endpointOf(state), 'del', ...operands(key))
				: text === undefined
					? undefined
					: etcdctl(state, endpointOf(state), ...put, ...operands(key, text)),
	});
}

function refusePlaceholder(value: string): void {
	const placeholder = findPlaceholder(value);
	if (placeholder === undefined) {
		return;
	}
	const next = forFrontEnd({
		commandLine: t('Read the stored value with `keys get --reveal`. To write this text itself, use etcdctl put.'),
		editor: t('Start from the stored value with "Change Value…". To write this text itself, use etcdctl put.'),
	});
	throw new ExpectedError(
		t('The value contains {0}, which Quorum shows in place of a secret. Nothing was written. {1}', placeholder, next),
	);
}

/** They have keys only while an API server runs. */
function addressFolders(key: string, { isConfined }: StoredKeys): string[] {
	return foldersToGuard(key, isConfined).map(folder => folder + addressFolder);
}

export function deletePlan(state: ClusterState, key: string, isPrefix: boolean, stored: StoredKeys): Plan {
	const { count, revision, readAt } = stored;
	if (count === 0) {
		throw new ExpectedError(
			isPrefix ? t('There are no keys with the prefix {0}.', key) : t('There is no key {0}.', key),
		);
	}
	const call = { name: 'delete', key, isPrefix, revision, unless: addressFolders(key, stored), readAt } as const;
	return editPlan(state, call, {
		title: isPrefix ? t('Delete {0} keys with the prefix {1}', count, key) : t('Delete {0}', key),
		args: ['del', ...(isPrefix ? ['--prefix'] : []), ...operands(key)],
		notes: [],
		losses: [t('{0} keys are deleted with their values.', count)],
		undo: undefined,
	});
}

function endpointOf(state: ClusterState): string {
	return (leaderOf(state) ?? liveVoters(state)[0])?.endpoint ?? '';
}

function editPlan(
	state: ClusterState,
	call: Extract<EtcdCall, { name: 'put' | 'delete' }>,
	about: {
		readonly title: string;
		readonly args: readonly string[];
		readonly notes: readonly string[];
		readonly losses: readonly string[];
		readonly undo: string | undefined;
	},
): Plan {
	assertQuorum(state);
	const endpoint = endpointOf(state);
	return planFor(state, call.name, {
		title: about.title,
		notes: [t('Nothing is changed if a key has changed since this plan was created.'), ...about.notes],
		losses: about.losses,
		steps: [
			{
				id: call.name,
				title: about.title,
				action: { kind: 'etcd', endpoint, call },
				command: etcdctl(state, endpoint, ...about.args),
				precheck: healthy(state),
				undo: about.undo ?? t('Cannot be undone, except by restoring an earlier snapshot.'),
				canRepeat: true,
				timeoutMs: callMs,
			},
		],
	});
}
