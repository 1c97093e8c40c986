import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { LiveKeys } from '../../keys/live-keys.ts';
import { fieldOf, type KubeObject } from '../../model/kubernetes.ts';
import { decodeValue } from '../../storage/format/decoded-value.ts';
import { bytesOf, mapKeyOf } from '../../storage/format/live-keys.ts';
import { decodeText } from '../../storage/format/value-kind.ts';
import type { ClusterState } from '../cluster-state.ts';
import { deletePlan, putPlan, type StoredKeys } from '../maintenance/edit-keys.ts';
import type { Plan } from '../plan.ts';

export type KeyEdit = { readonly key: string } & ({ readonly value: string } | { readonly isPrefix: boolean });

/** An API server renews its Lease every 10 s (`IdentityLeaseRenewIntervalPeriod` in k8s.io/kubernetes). */
const renewedMs = 60_000;

/**
 * Throws below the prefix of a running API server, which caches its objects and expects to be the only one that writes
 * them. Its address is a key with a lease of 15 s.
 */
export async function planEdit(state: ClusterState, keys: LiveKeys, edit: KeyEdit): Promise<Plan> {
	const { key } = edit;
	const isPrefix = 'isPrefix' in edit && edit.isPrefix;
	if (key === '') {
		throw new ExpectedError(t('The key must not be empty.'));
	}
	const name = mapKeyOf(new TextEncoder().encode(key));
	const roots = await rootsAround(keys, name, isPrefix);
	for (const root of roots) {
		if (await isServed(keys, root)) {
			throw new ExpectedError(
				t('{0} belongs to Kubernetes, and an API server is running. Use kubectl to change its objects.', key),
			);
		}
	}
	const unless = roots.map(root => new TextDecoder().decode(bytesOf(`${root}masterleases/`)));
	const stored: StoredKeys = { ...(await storedAt(keys, name, isPrefix)), unless };
	return 'value' in edit ? putPlan(state, key, edit.value, stored) : deletePlan(state, key, isPrefix, stored);
}

async function storedAt(keys: LiveKeys, name: string, isPrefix: boolean): Promise<Omit<StoredKeys, 'unless'>> {
	if (isPrefix) {
		return keys.countAt(name);
	}
	const stored = await keys.value(bytesOf(name));
	const text = stored && decodeText(stored.value);
	return { count: stored ? 1 : 0, revision: stored?.revision ?? 0, ...(text?.includes('\n') === false && { text }) };
}

/** Folders above the key, and those directly below a prefix: any of them can be the `--etcd-prefix` of API servers. */
async function rootsAround(keys: LiveKeys, name: string, isPrefix: boolean): Promise<string[]> {
	const above = [...name.matchAll(/\//g)].map(({ index }) => name.slice(0, index + 1)).filter(root => root !== '/');
	const below = isPrefix ? (await keys.page(name)).rows.flatMap(row => (row.kind === 'folder' ? [row.name] : [])) : [];
	return [...new Set([...above, ...below])];
}

async function isServed(keys: LiveKeys, root: string): Promise<boolean> {
	if ((await keys.count(`${root}masterleases/`)) > 0) {
		return true;
	}
	const { rows } = await keys.page(`${root}leases/kube-system/apiserver-`);
	for (const { name } of rows) {
		const stored = await keys.value(bytesOf(name));
		const object = stored && (decodeValue(stored.key, stored.value).object as KubeObject | undefined);
		const renewed = Date.parse(String(fieldOf(object, 'spec', 'renewTime') ?? ''));
		if (Date.now() - renewed < renewedMs) {
			return true;
		}
	}
	return false;
}
