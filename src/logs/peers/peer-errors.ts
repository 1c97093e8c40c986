import { canonicalHost, hostOf } from '../../base/hosts.ts';
import type { MissedPeer } from '../../model/log-facts.ts';
import { parseErrorChain } from '../error-chain.ts';
import type { Failure } from '../failures/index.ts';
import type { LogLine } from '../log-line.ts';
import { findSeries } from '../time/recurrence.ts';

/** A line in which a member of etcd reports that a connection to or from a peer has failed. */
export interface PeerError {
	/** Index of the line. */
	readonly index: number;
	readonly time: number;
	/** Missing if its words are not known. */
	readonly failure: Failure | undefined;
	readonly text: string;
	/** A TLS error names only the ID, and a rejected connection only the host. */
	readonly peerId: string | undefined;
	readonly host: string | undefined;
	/** Missing if the peer has opened the connection. */
	readonly address: string | undefined;
	readonly isIncoming: boolean;
	/** A peer has connected or was removed after it. */
	readonly isOutdated: boolean;
}

export interface PeerLog {
	readonly errors: readonly PeerError[];
	/** The time of the last line. */
	readonly last: number | undefined;
}

/** A member repeats these every few seconds, for as long as it misses a peer. */
const outgoing =
	/^(?:prober detected unhealthy status|failed to reach the peer ?URL|health check for peer \S+ could not)/;
const incoming = /^rejected connection(?! on client)/;
const change = /^(?:peer (?:\S+ )?became active|established (?:a )?TCP streaming|(?:removed|stopped) (?:remote )?peer)/;

/** The prober logs its last result, which can be this old. Source: etcd, rafthttp/probing_status.go */
const proberLagMs = 10_000;

/** Errors in the certificate that the peer has shown. */
const certificateFailures: readonly Failure[] = ['expired', 'not-yet-valid', 'unknown-authority', 'wrong-name'];

/** Whether a message says how the connection to a peer does. */
export function isAboutLink(message: string): boolean {
	return outgoing.test(message) || change.test(message);
}

/** Whether errors about one peer go on until `end`, the time of the last line of their log. */
export function lastsUntil(errors: readonly PeerError[], end: number): boolean {
	return end < (findSeries(errors.map(({ time }) => time))?.endsAt ?? 0);
}

/** Nothing comes back from the host of the peer, so the fault is not only a closed port. */
export function isUnanswered({ failure }: PeerError): boolean {
	return failure === 'timeout' || failure === 'no-route';
}

/** The peers that a member still misses at `end`. */
export function findMissedPeers(lines: readonly LogLine[], end: number): MissedPeer[] {
	return [...Map.groupBy(readPeerLog(lines).errors, ({ peerId }) => peerId)].flatMap(([id, errors]) => {
		const last = errors.findLast(({ failure }) => failure !== undefined);
		if (id === undefined || !last || last.isOutdated || !lastsUntil(errors, end)) {
			return [];
		}
		const addresses = [...new Set(errors.flatMap(({ address }) => address ?? []))];
		return [{ id, addresses, isSilent: isUnanswered(last) }];
	});
}

/** The groups of a log cannot show this: they join lines that differ only in numbers, as the addresses of peers do. */
export function readPeerLog(parsed: readonly (LogLine | undefined)[]): PeerLog {
	const changedAt = parsed.findLast(line => change.test(line?.msg ?? ''))?.time ?? 0;
	const found = parsed.flatMap((line, index) => {
		const { msg = '', time, fields = {} } = line ?? {};
		const isIncoming = incoming.test(msg);
		if (time === undefined || !(isIncoming || outgoing.test(msg))) {
			return [];
		}
		const read = (name: string): string | undefined => (typeof fields[name] === 'string' ? fields[name] : undefined);
		const text = [msg, read('error') ?? []].flat().join(': ');
		const { failure, address } = parseErrorChain(text) ?? {};
		const remote = isIncoming ? (read('remote-addr') ?? /^rejected connection from "([^"]+)"/.exec(msg)?.[1]) : address;
		const host = remote && canonicalHost(hostOf(`http://${remote}`));
		const peerId = read('remote-peer-id') ?? read('remote-member-id') ?? /(?:for peer|of member) (\w+)/.exec(msg)?.[1];
		const isOutdated = time <= changedAt + (/^(?:prober|health check)/.test(msg) ? proberLagMs : 0);
		// A rejection of its own certificate says nothing about the peer.
		const isOfPeer = isIncoming ? certificateFailures.some(each => each === failure) : failure !== 'client-rejected';
		return isOfPeer
			? [
					{
						index,
						time,
						failure,
						text,
						peerId,
						host,
						address: isIncoming ? undefined : address,
						isIncoming,
						isOutdated,
					},
				]
			: [];
	});
	// Before etcd 3.6, the line is the same for a client.
	const missesPeer = found.some(({ isIncoming }) => !isIncoming);
	return {
		errors: found.filter(({ isIncoming, text }) => !isIncoming || missesPeer || text.includes('on peer endpoint')),
		last: parsed.findLast(line => line?.time !== undefined)?.time,
	};
}
