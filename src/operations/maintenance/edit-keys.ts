import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { isSecretKey } from '../../storage/format/value-secrets.ts';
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
	/** Prefixes that have keys only while an API server runs. */
	readonly unless: readonly string[];
}

export function putPlan(state: ClusterState, key: string, value: string, stored: StoredKeys): Plan {
	if (isSecretKey(new TextEncoder().encode(key))) {
		throw new ExpectedError(t('{0} can contain a secret, and plans are saved on disk. Use etcdctl put instead.', key));
	}
	const { count, revision, unless, text } = stored;
	const call = { name: 'put', key, value, revision, unless } as const;
	return editPlan(state, call, {
		title: t('Set the value of {0}', key),
		args: ['put', ...operands(key, value)],
		losses: count === 0 ? [] : [t('The current value of {0} is replaced.', key)],
		undo:
			count === 0
				? etcdctl(state, endpointOf(state), 'del', ...operands(key))
				: text === undefined
					? undefined
					: etcdctl(state, endpointOf(state), 'put', ...operands(key, text)),
	});
}

export function deletePlan(state: ClusterState, key: string, isPrefix: boolean, stored: StoredKeys): Plan {
	const { count, revision, unless } = stored;
	if (count === 0) {
		throw new ExpectedError(
			isPrefix ? t('There are no keys with the prefix {0}.', key) : t('There is no key {0}.', key),
		);
	}
	const call = { name: 'delete', key, isPrefix, revision, unless } as const;
	return editPlan(state, call, {
		title: isPrefix ? t('Delete {0} keys with the prefix {1}', count, key) : t('Delete {0}', key),
		args: ['del', ...(isPrefix ? ['--prefix'] : []), ...operands(key)],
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
		readonly losses: readonly string[];
		readonly undo: string | undefined;
	},
): Plan {
	assertQuorum(state);
	const endpoint = endpointOf(state);
	return planFor(state, call.name, {
		title: about.title,
		notes: [t('Nothing is changed if a key has changed since this plan was created.')],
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
