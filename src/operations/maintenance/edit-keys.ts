import { ExpectedError } from '../../base/errors.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { findPlaceholder, isSecretKey } from '../../storage/format/value-secrets.ts';
import { addressFolder, foldersToGuard } from '../api-server-keys.ts';
import { assertQuorum, leaderOf, liveVoters, type ClusterState } from '../cluster-state.ts';
import type { KeyCall } from '../etcd-call.ts';
import { etcdctl, operands } from '../etcdctl.ts';
import { countKeys, hasSecret, listKeys, previewValue } from '../keys/keys-in-words.ts';
import type { Plan } from '../plan.ts';
import { callMs, healthy, planFor, planId } from './parts.ts';

/** What is stored now, as the plan was created. */
export interface StoredKeys {
	/** Number of keys that are replaced or deleted. */
	readonly count: number;
	readonly revision: number;
	/** The current value of a single key. */
	readonly value?: Uint8Array;
	/** The printable names of the first keys with a prefix. */
	readonly names?: readonly string[];
	/** The folders directly below a prefix, with their number of keys. */
	readonly folders?: readonly { readonly name: string; readonly count: number }[];
	/** The lease of the key, in hexadecimal. */
	readonly lease?: string;
	/** The revision of the store. */
	readonly readAt: number;
	/** See `foldersToGuard`. */
	readonly isConfined?: boolean;
}

/** The step reads and writes each value of a prefix, which can be a whole database. Each read has its own limit. */
const manyKeysMs = 60 * 60_000;

export function putPlan(state: ClusterState, key: string, value: string, stored: StoredKeys): Plan {
	const encoder = new TextEncoder();
	if (isSecretKey(encoder.encode(key))) {
		throw new ExpectedError(t('{0} can contain a secret, and plans are saved on disk. Use etcdctl put instead.', key));
	}
	refusePlaceholder(value);
	const { revision, readAt, lease, isConfined } = stored;
	const isSecret = hasSecret(key, value);
	const fields = { key, value, revision, unless: addressFolders(key, isConfined), readAt };
	const flags = lease === undefined ? [] : ['--ignore-lease'];
	const preview = (bytes: Uint8Array): string => previewValue(encoder.encode(key), bytes);
	return planKeyCall(state, isSecret ? { name: 'put-secret', ...fields } : { name: 'put', ...fields }, {
		title: t('Set the value of {0}', key),
		// A copied command must not write a placeholder.
		command: isSecret
			? `${etcdctl(state, endpointOf(state), 'put', ...flags, '--', key)} "\${VALUE:?}"`
			: etcdctl(state, endpointOf(state), 'put', ...flags, ...operands(key, value)),
		notes: [
			t('New value: {0}', preview(encoder.encode(value))),
			...(lease === undefined ? [] : [t('The key keeps its lease {0}, and is deleted when that expires.', lease)]),
		],
		losses: stored.value ? [t('The current value of {0} is replaced: {1}', key, preview(stored.value))] : [],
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
export function addressFolders(key: string, isConfined: boolean | undefined): string[] {
	return foldersToGuard(key, isConfined).map(folder => folder + addressFolder);
}

export function deletePlan(state: ClusterState, key: string, isPrefix: boolean, stored: StoredKeys): Plan {
	const { count, revision, readAt, names = [key], folders = [], isConfined } = stored;
	if (count === 0) {
		throw new ExpectedError(
			isPrefix ? t('There are no keys with the prefix {0}.', key) : t('There is no key {0}.', key),
		);
	}
	const call = { name: 'delete', key, isPrefix, revision, unless: addressFolders(key, isConfined), readAt } as const;
	const inFolders = folders.map(folder => `${folder.name} (${countKeys(folder.count)})`);
	return planKeyCall(state, call, {
		title: isPrefix ? t('Delete {0} with the prefix {1}', countKeys(count), key) : t('Delete {0}', key),
		command: etcdctl(state, endpointOf(state), 'del', ...(isPrefix ? ['--prefix'] : []), ...operands(key)),
		notes: inFolders.length > 1 ? [t('The prefix includes several folders, such as {0}.', inFolders.join(', '))] : [],
		losses: [t('The plan deletes {0}:', countKeys(count)), ...listKeys({ count, names })],
	});
}

function endpointOf(state: ClusterState): string {
	return (leaderOf(state) ?? liveVoters(state)[0])?.endpoint ?? '';
}

export function undoCommand(state: ClusterState, id: string, isForced = false): string {
	const access =
		state.name === '' ? [`--endpoints=${endpointOf(state)}`, ...state.etcdctlFlags] : [`--connection=${state.name}`];
	return shellCommand(['quorum', 'keys', 'undo', id, ...(isForced ? ['--force'] : []), ...access, '--unlock']);
}

export function planKeyCall(
	state: ClusterState,
	call: KeyCall,
	{ title, command, notes, losses }: Pick<Plan, 'title' | 'notes' | 'losses'> & { readonly command: string },
): Plan {
	assertQuorum(state);
	const kind = call.name === 'put-secret' ? 'put' : call.name;
	return planFor(state, kind, {
		title,
		notes: [
			t('Nothing is changed if a key has changed since this plan was created.'),
			t('If you run the command yourself, no old values are saved, and there is no undo.'),
			...notes,
		],
		losses,
		steps: [
			{
				id: kind,
				title,
				action: { kind: 'etcd', endpoint: endpointOf(state), call },
				command,
				precheck: healthy(state),
				undo: undoCommand(state, planId(state.takenAt, kind)),
				canRepeat: true,
				timeoutMs: 'isPrefix' in call && call.isPrefix ? manyKeysMs : callMs,
			},
		],
	});
}
