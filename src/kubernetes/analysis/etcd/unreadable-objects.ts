import { samplesOf } from '../../../etcd/analysis/counters.ts';
import type { Sample } from '../../../model/facts.ts';
import type { StorageRead } from '../../../model/kubernetes.ts';

/** The first that matches applies. Source: Kubernetes, apiserver/pkg/storage/value and apiextensions-apiserver conversion */
const reasons = [
	['kms', /failed to decrypt DEK|(?:to transform key|transformed).*(?:rpc error|\bkms)/i],
	['not-configured', /identity transformer tried to read encrypted data/],
	['key-missing', /no matching (?:key was|prefix) found/],
	['key-differs', /unable to transform key|data from the storage is not transformable/],
	['version-removed', /convert CR from an invalid group\/version/],
	['damaged', /\bproto: |object not decodable|Object 'Kind' is missing|is registered for version/],
] as const;

export type UnreadableReason = (typeof reasons)[number][0];

export interface Unreadable {
	readonly resource: string;
	readonly reason: UnreadableReason;
	readonly error: string;
}

/** By resource, in the format of kubectl. */
export function decodeFailuresIn(metrics: readonly Sample[]): Map<string, number> {
	const failing = samplesOf(metrics, 'apiserver_storage_decode_errors_total').filter(({ value }) => value > 0);
	return new Map(
		failing.map(({ labels: { group = '', resource = '?' }, value }) => [
			group === '' ? resource : `${resource}.${group}`,
			value,
		]),
	);
}

/** The error of a call to the conversion webhook of this resource. */
export function failedConversionOf(reads: readonly StorageRead[], name: string): string | undefined {
	return reads.find(({ resource, error }) => resource === name && error?.includes('conversion webhook for'))?.error;
}

/** The resources whose lists fail now because of a stored object, and not because of etcd or a conversion webhook. */
export function unreadableIn(reads: readonly StorageRead[], metrics: readonly Sample[]): Unreadable[] {
	const counted = decodeFailuresIn(metrics);
	const found = new Map<string, Unreadable>();
	for (const { resource, error = '' } of reads) {
		const isCounted =
			counted.has(resource) && /HTTP 500/.test(error) && !/etcd|webhook|context |time(?:d )?out/i.test(error);
		const reason = reasons.find(([, pattern]) => pattern.test(error))?.[0] ?? (isCounted ? 'damaged' : undefined);
		if (reason !== undefined && !found.has(resource)) {
			found.set(resource, { resource, reason, error });
		}
	}
	return [...found.values()];
}
