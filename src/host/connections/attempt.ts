import { t } from '../../base/localize.ts';
import type { ConnectionOutcome } from '../../model/host.ts';
import { refusesCertificate } from '../../net/tls-alerts.ts';
import type { Target } from './targets.ts';

/** One run of curl. */
export interface Attempt {
	readonly outcome: ConnectionOutcome;
	readonly detail: string | undefined;
	readonly address: string | undefined;
	/** The TCP connection and the TLS handshake were completed. */
	readonly hasSent: boolean;
	/** The small request ended in a quarter of the time limit. */
	readonly isPrompt: boolean;
	/** curl was ended before its own time limit, as on a host that is slow to start it. */
	readonly isCutShort: boolean;
}

interface Output {
	readonly text: string;
	readonly exit: number;
	/** Of the small request; 0 without a reply. */
	readonly status: number;
	readonly isConnected: boolean;
	readonly hasSent: boolean;
	readonly isPrompt: boolean;
}

/** Reads the answer of `connectScript`. `text` is undefined if the host gave none. */
export function readAttempt(text: string | undefined, target: Target, limitMs: number): Attempt {
	if (text === undefined) {
		const detail = t('The test did not end in time.');
		return { outcome: 'unknown', detail, address: undefined, hasSent: false, isPrompt: false, isCutShort: true };
	}
	const exit = Number(/^exit=(\d+)/m.exec(text)?.[1]);
	const [status = 0, connect = 0, total = Infinity] = /^result=(.*)/m.exec(text)?.[1]?.split(' ').map(Number) ?? [];
	// The versions of curl differ in which of these they show before the end of a handshake.
	const isConnected = connect > 0 || /^\* +(?:Connected to|ALPN)/m.test(text);
	const [hasSent, isPrompt] = [/^> GET/m.test(text), total * 1000 < limitMs / 4];
	const output = { text, exit, status, isConnected, hasSent, isPrompt };
	const found = status > 0 ? judgeReply(output, target) : judgeError(output, target);
	// A server is right to refuse a client without a certificate.
	const outcome = found === 'certificate-refused' && target.credentials.cert === undefined ? 'closed' : found;
	const address = [...text.matchAll(/Trying \[?([\da-f.:]+?)\]?(?::\d+)?\.\.\./g)].at(-1)?.[1];
	const detail = outcome === 'works' ? undefined : describeError(output);
	return { outcome, detail, address, hasSent, isPrompt, isCutShort: exit === 124 };
}

function judgeReply({ text, exit, status, isPrompt }: Output, { service }: Target): ConnectionOutcome {
	if (status === 401) {
		return 'certificate-refused';
	}
	// A proxy for the clients of etcd need not have the page.
	const mark = service === 'etcd-peer' ? '"etcdserver"' : '"gitVersion"';
	const hasMark = service === 'etcd-client' || service === 'kubelet' || text.includes(mark);
	if (!hasMark && (status < 400 || status === 404)) {
		return 'other-program';
	}
	if (exit === 28 || exit === 124) {
		// If curl was cut short, the large request may have had no time at all.
		const ofLarge = exit === 28 ? 'only-small' : 'unknown';
		return isPrompt ? ofLarge : 'no-response';
	}
	return status === 400 || status >= 500 ? 'closed' : 'works';
}

/** By the exit codes of curl, and that of `timeout`. */
function judgeError(output: Output, target: Target): ConnectionOutcome {
	const { text, exit, isConnected } = output;
	switch (exit) {
		case 6:
			return 'unresolved';
		case 7:
			return judgeConnectError(findConnectError(text) ?? text);
		case 28:
		case 124:
			if (isConnected) {
				return 'no-response';
			}
			return text.includes('Trying')
				? 'dropped'
				: /^[\d.]+$|:/.test(new URL(target.url).hostname)
					? 'unknown'
					: 'unresolved';
		case 51:
		case 60:
			return /subject name|does not match/.test(text) ? 'wrong-name' : 'untrusted';
		case 1:
			return isConnected && target.service === 'etcd-peer' ? 'other-program' : 'unknown';
		case 35:
		case 52:
		case 55:
		case 56:
			return judgeEnd(output, target);
		default:
			return 'unknown';
	}
}

/** A route of the type blackhole or prohibit gives the last two. */
function judgeConnectError(error: string): ConnectionOutcome {
	if (/refused/.test(error)) {
		return 'refused';
	}
	return /No route|unreachable|Invalid argument|Permission denied/.test(error) ? 'no-route' : 'unknown';
}

function judgeEnd({ text, hasSent }: Output, { service, url }: Target): ConnectionOutcome {
	if (/wrong version number|packet length too long/.test(text)) {
		return 'no-tls';
	}
	// etcd checks the address and the name of a peer after the handshake, and then closes the connection without an alert.
	const isPeerRefused = service === 'etcd-peer' && url.startsWith('https:') && hasSent;
	return isPeerRefused || refusesCertificate(text) ? 'certificate-refused' : 'closed';
}

function findConnectError(text: string): string | undefined {
	return [...text.matchAll(/(?:connect fail for|connect to) .*: (.*)/gi)]
		.filter(match => !/^Couldn't|^Could not/.test(match[1] ?? ''))
		.at(-1)?.[1];
}

function describeError({ text, exit, status }: Output): string {
	if (exit === 127) {
		return t('{0} is missing or failed.', 'curl');
	}
	const message = (exit === 7 ? findConnectError(text) : undefined) ?? /^curl: (?:\(\d+\) )?(.*)/m.exec(text)?.[1];
	return message ?? (exit === 0 ? `HTTP ${status}` : t('The test did not end in time.'));
}

/** What two attempts prove. */
export function joinAttempts(first: Attempt, second: Attempt): Attempt {
	if (second.outcome === 'works' || second.outcome === 'unknown' || first.outcome === second.outcome) {
		return second;
	}
	// The kernel gives up on a neighbor only after 3 s, and a reset can overtake the alert of TLS.
	const pairs = [
		['no-route', 'dropped'],
		['certificate-refused', 'closed'],
	] as const;
	const find = (outcome: ConnectionOutcome) => [first, second].find(each => each.outcome === outcome);
	const [specific] = pairs.flatMap(([exact, vague]) => (find(vague) && find(exact)) ?? []);
	return specific ?? { ...second, outcome: 'unknown', detail: t('Two attempts failed in different ways.') };
}

/**
 * A TLS handshake has large packets itself, so a path that loses them looks like a server that hangs. But that server would not
 * reject a small request at once. `isFast`: the host has the CPU for a handshake.
 */
export function losesLargePackets(secure: Attempt, [small, large]: readonly Attempt[], isFast: boolean): boolean {
	const isOutgoing = large?.outcome === 'no-response' && !large.isCutShort;
	return (
		secure.outcome === 'no-response' &&
		small?.hasSent === true &&
		small.isPrompt &&
		(isOutgoing || (isFast && !secure.hasSent && !secure.isCutShort))
	);
}
