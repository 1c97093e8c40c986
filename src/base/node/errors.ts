import { messageOf } from '../errors.ts';

/** Error code and failed system call of a Node.js error; empty if it has none. */
export function detailsOf(error: unknown): { readonly code: string; readonly syscall: string } {
	// Safe for any value: a missing property is undefined.
	const { code, syscall } = Object(error) as { code?: unknown; syscall?: unknown };
	return { code: String(code ?? ''), syscall: String(syscall ?? '') };
}

/**
 * The reason in an OpenSSL message, such as `tlsv13 alert certificate required`. Desktop VS Code has BoringSSL, which writes
 * the number in lower case and the reason as `TLSV1_ALERT_CERTIFICATE_REQUIRED`.
 */
export function opensslReason(error: unknown): string {
	const [, reason] = /(?:^|:)error:[0-9A-Fa-f]+:[^:]*:[^:]*:([^:\n]+)/.exec(messageOf(error)) ?? [];
	return (reason?.replace(/^[A-Z\d_]+$/, name => name.toLowerCase().replaceAll('_', ' ')) ?? messageOf(error)).trim();
}

/** `ENOENT: no such file or directory`, without the system call and path. */
export function reasonOf(error: unknown): string {
	const message = messageOf(error);
	return detailsOf(error).syscall === '' ? message : (message.split(', ')[0] ?? '');
}
