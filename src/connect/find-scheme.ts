import { normalizeEndpoint } from '../etcd/connection/connection.ts';
import { assertEtcd } from '../etcd/client/front.ts';
import { MemberClient } from '../etcd/client/member-client.ts';
import { ProbeError } from '../net/request-failure.ts';

/**
 * The URL of a typed endpoint, found without sending credentials. An endpoint without a scheme gets `http` only if etcd
 * responds there without TLS and not with it. A typed `http` becomes `https` if only that works; `https` always stays.
 */
export async function findScheme(typed: string, timeoutMs: number, signal: AbortSignal): Promise<string> {
	const url = normalizeEndpoint(typed, true);
	if (/^https:/i.test(typed)) {
		return url;
	}
	const [secure, plain] = [url.replace(/^https?/, 'https'), url.replace(/^https?/, 'http')];
	const other = url === secure ? plain : secure;
	const first = await tryUrl(url, timeoutMs, signal);
	return first === 'other-protocol' && (await tryUrl(other, timeoutMs, signal)) === 'responds' ? other : url;
}

async function tryUrl(
	url: string,
	timeoutMs: number,
	signal: AbortSignal,
): Promise<'responds' | 'other-protocol' | 'unreachable'> {
	const budget = { timeoutMs, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) };
	const client = new MemberClient(url, {}, budget);
	try {
		await assertEtcd(client);
		return 'responds';
	} catch (error) {
		if (!(error instanceof ProbeError)) {
			throw error;
		}
		// A certificate proves TLS, even if it is not trusted.
		if (client.handshake) {
			return 'responds';
		}
		return ['tls', 'protocol'].includes(error.silence.stage) ? 'other-protocol' : 'unreachable';
	} finally {
		client.close();
	}
}
