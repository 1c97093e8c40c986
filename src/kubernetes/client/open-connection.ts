import { t } from '../../base/localize.ts';
import { type Opened } from '../../net/socket.ts';
import { ProbeError } from '../../net/request-failure.ts';

/** With two of three API servers down, one of 57 connections still fails after this many attempts. */
const maxAttempts = 10;
/** Quorum default: a TLS handshake takes three round trips, which are rarely longer than 300 ms. */
const firstTimeoutMs = 1000;

/**
 * Opens a connection to an API server. Until its health checks react, a load balancer can lead to a server that is down, so
 * this tries again if a connection is closed or silent, and uses the first one that succeeds. Throws `ProbeError` after
 * `limitMs`, or with the reason of the last attempt.
 */
export function openConnection(
	open: (signal: AbortSignal) => Promise<Opened>,
	limitMs: number,
	signal: AbortSignal,
): Promise<Opened> {
	return new Promise((resolve, reject) => {
		const pending = new Set<AbortController>();
		let attempts = 0;
		let next: NodeJS.Timeout | undefined;
		const settle = (act: () => void) => {
			clearTimeout(next);
			clearTimeout(limit);
			attempts = maxAttempts;
			pending.forEach(attempt => attempt.abort());
			pending.clear();
			act();
		};
		const attempt = () => {
			clearTimeout(next);
			const own = new AbortController();
			pending.add(own);
			attempts++;
			next = setTimeout(() => attempts < maxAttempts && attempt(), firstTimeoutMs * 2 ** (attempts - 1));
			open(AbortSignal.any([signal, own.signal])).then(
				opened => (pending.delete(own) ? settle(() => resolve(opened)) : opened.socket.destroy()),
				(error: unknown) => {
					if (!pending.delete(own)) {
						return;
					}
					if (isCut(error) && attempts < maxAttempts && !signal.aborted) {
						attempt();
					} else if (!isCut(error) || pending.size === 0) {
						settle(() => reject(error));
					}
				},
			);
		};
		const limit = setTimeout(
			() => settle(() => reject(new ProbeError('deadline', t('No response within {0} s.', limitMs / 1000)))),
			limitMs,
		);
		attempt();
	});
}

/** Whether the connection failed without a response. Certificate errors are not retried. */
function isCut(error: unknown): boolean {
	return error instanceof ProbeError && ['tcp', 'tls'].includes(error.silence.stage) && !('handshake' in error);
}
