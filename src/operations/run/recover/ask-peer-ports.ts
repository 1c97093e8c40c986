import { ExpectedError } from '../../../base/errors.ts';
import { isHttp } from '../../../base/hosts.ts';
import { peerConnections } from '../../../etcd/client/peer-connections.ts';
import { runScript } from '../../../host/node/ask-host.ts';
import type { HostShell } from '../../../host/node/shell.ts';
import { openPeersScript } from '../../../host/peer-ports.ts';
import type { Access } from '../../../net/access.ts';
import { isAssessed, type Assessment } from '../../recovery/assessment.ts';
import { isHostOf, storedMembersOf } from '../../recovery/stored-members.ts';

const timeoutMs = 5000;

/**
 * Tries the peer URLs of the members whose host was not read, from each host and from this machine. A firewall that hides ssh and
 * the client port of a running member has to leave that port open.
 */
export async function findOpenPeers(
	assessments: readonly Assessment[],
	shells: ReadonlyMap<string, HostShell>,
	access: Access | undefined,
	signal: AbortSignal,
): Promise<string[]> {
	const seen = assessments.filter(isAssessed);
	const unseen = seen
		.flatMap(storedMembersOf)
		.filter(member => !seen.some(each => each.look && isHostOf(each, member)));
	const urls = [...new Set(unseen.flatMap(({ peerUrls }) => peerUrls))].filter(isHttp);
	if (urls.length === 0) {
		return [];
	}
	const fromHosts = [...shells.values()].map(shell => askFromHost(shell, urls));
	const open = (await Promise.all([...fromHosts, askFromHere(urls, access, signal)])).flat();
	signal.throwIfAborted();
	return urls.filter(url => open.includes(url));
}

/** A host that fails now shows nothing. */
async function askFromHost(shell: HostShell, urls: readonly string[]): Promise<string[]> {
	try {
		return (await runScript(shell, openPeersScript, urls)).split('\n');
	} catch (error) {
		if (error instanceof ExpectedError) {
			return [];
		}
		throw error;
	}
}

async function askFromHere(
	urls: readonly string[],
	access: Access | undefined,
	signal: AbortSignal,
): Promise<string[]> {
	const budget = { timeoutMs, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) };
	// With an ID, only this URL is asked.
	const peers = urls.map(endpoint => ({ endpoint, memberId: '' }));
	const replies = await peerConnections(peers, access ?? {}, budget);
	return replies.filter(reply => 'answer' in reply).map(({ endpoint }) => endpoint);
}
