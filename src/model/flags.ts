import { goDuration } from '../base/formats/go-duration.ts';
import { goBoolean, goNumber } from '../base/formats/go-values.ts';

/**
 * The values of a program's flags by name, without dashes. `config/parse/command-line.ts` collects them from arguments, variables
 * and files. The functions here parse a value as the program does, and return undefined if it is missing or invalid.
 */
export type Flags = Readonly<Record<string, string>>;

export function booleanFlag(flags: Flags, name: string): boolean | undefined {
	return goBoolean(flags[name]);
}

export function integerFlag(flags: Flags, name: string): number | undefined {
	return goNumber(flags[name]);
}

/** In milliseconds. */
export function durationFlag(flags: Flags, name: string): number | undefined {
	return goDuration(flags[name] ?? '');
}

/** A gate in `--feature-gates`; the last one counts. */
export function featureGate(flags: Flags, gate: string): boolean | undefined {
	const pairs = (flags['feature-gates'] ?? '').split(',').map(pair => pair.split('=').map(part => part.trim()));
	return goBoolean(pairs.findLast(([name]) => name === gate)?.[1]);
}

/** A value that is not known, such as a placeholder, counts: one such start removes all other members. */
export function mayForceNewCluster(flags: Flags): boolean {
	return 'force-new-cluster' in flags && booleanFlag(flags, 'force-new-cluster') !== false;
}

/** On a TLS port, etcd also asks for a certificate if it only has a CA. */
export function requiresClientCertificate(flags: Flags): boolean {
	return booleanFlag(flags, 'client-cert-auth') === true || Boolean(flags['trusted-ca-file']);
}

/** Whether etcd compacts by itself. The retention is a number or a duration; one that is not known counts. */
export function compactsAutomatically(flags: Flags): boolean {
	const name = 'auto-compaction-retention';
	return Boolean(flags[name]) && (integerFlag(flags, name) ?? durationFlag(flags, name)) !== 0;
}

/** `quota-backend-bytes` for `ETCD_QUOTA_BACKEND_BYTES`; etcd has no variable for `version`. */
export function flagOfVariable(name: string): string | undefined {
	return /^ETCD_(?!VERSION$)[A-Z0-9_]+$/.test(name) ? name.slice(5).toLowerCase().replaceAll('_', '-') : undefined;
}

/** `ETCD_QUOTA_BACKEND_BYTES` for `quota-backend-bytes`. */
export function variableOfFlag(flag: string): string {
	return `ETCD_${flag.toUpperCase().replaceAll('-', '_')}`;
}
