import { accessFailures } from './access.ts';
import type { FailureRow } from './failure.ts';
import { hostFailures } from './host.ts';
import { closed, noRoute, notReady, proxy, refused, timeout, unknownHost } from './network.ts';
import { tlsFailures } from './tls.ts';

const rows = [
	proxy,
	...tlsFailures,
	unknownHost,
	...hostFailures,
	noRoute,
	refused,
	...accessFailures,
	timeout,
	closed,
	notReady,
];

export type Failure = (typeof rows)[number]['id'];

/** The last link of an error, most specific first. Source: Go's `net`, `crypto/tls`, `crypto/x509` and `syscall`. */
export const failures: readonly (FailureRow & { readonly id: Failure })[] = rows;

export function findFailure(id: Failure | undefined): FailureRow | undefined {
	return failures.find(row => row.id === id);
}
