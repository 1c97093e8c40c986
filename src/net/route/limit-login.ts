import type { HostRoute } from './host-route.ts';

/** If no host has let Quorum in, a report would be empty, so the logins get this many timeouts. Quorum default. */
const patientTimeouts = 3;

export interface LoginLimit extends Disposable {
	readonly signal: AbortSignal;
	/** The time that the login has had. */
	readonly passedMs: number;
}

/** A period in which the user was asked does not count. */
export function limitLogin(route: HostRoute, timeoutMs: number, areAllLate = (): boolean => false): LoginLimit {
	const controller = new AbortController();
	let count = 0;
	const timer = setInterval(() => {
		if (route.hasAskedSince(Date.now() - timeoutMs)) {
			return;
		}
		count++;
		if (count >= patientTimeouts || !areAllLate()) {
			controller.abort();
		}
	}, timeoutMs);
	return {
		signal: controller.signal,
		get passedMs() {
			return count * timeoutMs;
		},
		[Symbol.dispose]: () => clearInterval(timer),
	};
}
