import type { From, PeerConnection, Reply } from '../../model/facts.ts';
import { knownMembers } from '../../model/members.ts';
import { secureContextOf, type Access } from '../../net/access.ts';
import { PageReader } from '../../net/http.ts';
import type { Budget } from './member-client.ts';
import { ProbeError } from '../../net/request-failure.ts';

type Lists = Parameters<typeof knownMembers>[0]['memberLists'];

/** Without a member list, the peer URLs of endpoints that do not respond: etcd's default ports are 2379 and 2380. */
export function likelyPeers(clientUrls: readonly string[]): From[] {
	return clientUrls.filter(url => /2379\/*$/.test(url)).map(url => ({ endpoint: url.replace(/2379\/*$/, '2380') }));
}

export function peersIn(memberLists: Lists): From[] {
	return knownMembers({ memberLists }).flatMap(({ id, name, peerUrls }) =>
		peerUrls
			.filter(url => URL.canParse(url))
			.map(url => ({ endpoint: url, memberId: id, ...(name && { memberName: name }) })),
	);
}

/**
 * Connects to each peer URL once: TCP, TLS with the client certificate of this connection, then the
 * member list of the peer port. A member serves it before it has joined, and with it the ID of its cluster. etcd can log a failed handshake as a rejected connection.
 */
export function peerConnections(
	peers: readonly From[],
	access: Access,
	budget: Budget,
): Promise<Reply<PeerConnection>[]> {
	return Promise.all(
		peers.map(async from => {
			const url = new URL(from.endpoint);
			// `serverName` applies to client URLs. Peer certificates are judged by their own names.
			const { serverName: _name, ...rest } = access;
			const own = { ...rest, skipVerify: true };
			const reader = new PageReader(url, own, url.protocol === 'https:' ? secureContextOf(own) : undefined);
			try {
				const { status, clusterId } = await reader.get('/members', budget.signal);
				const { handshake } = reader;
				return { ...from, answer: { status, ...(clusterId && { clusterId }), ...(handshake && { handshake }) } };
			} catch (error) {
				if (!(error instanceof ProbeError)) {
					throw error;
				}
				// The server sent its certificate: that it rejected this connection is not a problem between peers.
				return reader.handshake
					? { ...from, answer: { handshake: reader.handshake } }
					: { ...from, silence: error.silence };
			} finally {
				reader.close();
			}
		}),
	);
}
