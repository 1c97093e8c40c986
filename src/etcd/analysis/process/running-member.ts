import { hostOf, isLoopback } from '../../../base/hosts.ts';
import type { Facts, From, PeerConnection } from '../../../model/facts.ts';
import type { Listener } from '../../../model/host.ts';
import { sameUrl, toPeerAddress } from '../../../model/members.ts';
import { answersOf, failedReplies, type Answered, type FailedReply } from '../../../model/reply.ts';
import { isPortClosed } from '../quorum.ts';

/** A member whose client URL refuses connections although its process runs. Its host or its peer port shows that. */
export interface RunningMember {
	readonly reply: FailedReply;
	readonly host: { readonly listeners: readonly Listener[]; readonly isListening: boolean } | undefined;
	readonly peer: Answered<PeerConnection> | undefined;
}

type Known = Partial<Pick<Facts, 'now' | 'statuses' | 'peerConnections' | 'presence' | 'hosts'>>;

/** A closed port alone does not prove that a process has ended. */
export function findRunningMembers(facts: Known): RunningMember[] {
	return failedReplies(facts.statuses ?? [])
		.filter(reply => isPortClosed(reply) && !wasOpen(reply, facts))
		.map(reply => ({ reply, host: findHost(reply, facts), peer: findPeerPort(reply, facts) }))
		.filter(({ host, peer }) => host !== undefined || peer !== undefined);
}

export function isRunning({ endpoint }: From, facts: Known): boolean {
	return findRunningMembers(facts).some(({ reply }) => reply.endpoint === endpoint);
}

/** Then the process has ended during the diagnosis, and its signs of life are from before. */
function wasOpen({ endpoint }: From, { presence = [] }: Known): boolean {
	const { sightings = [] } = answersOf(presence).find(each => each.endpoint === endpoint)?.answer ?? {};
	return sightings.some(({ contact }) => contact !== 'closed');
}

/** A younger process may not have opened its ports when it was asked. Quorum default. */
const startMs = 3000;

/** A host can run several members, so its address alone does not identify one. */
function findHost({ endpoint, memberName }: From, { hosts = [], now = 0 }: Known): RunningMember['host'] {
	const name = hostOf(endpoint);
	const read = hosts.filter(host => 'state' in host);
	return read.flatMap(({ state, destination }) => {
		const { process, unit, flags = {} } = state.components.find(({ component }) => component === 'etcd') ?? {};
		if (!process || process.isStopped || process.startedAt - (state.clockOffsetMs ?? 0) > now - startMs) {
			return [];
		}
		const addresses = state.names.find(each => each.name === name)?.addresses ?? [name];
		const isAdvertised = (flags['advertise-client-urls'] ?? '').split(',').some(url => sameUrl(url, endpoint));
		const isHere = isLoopback(endpoint)
			? destination === undefined
			: isAdvertised || addresses.some(each => state.addresses.includes(each));
		const isMeant = isHere && (memberName ? memberName === flags['name'] : isAdvertised);
		const listeners = state.listeners.filter(({ pid }) => pid === process.pid);
		const port = Number(URL.parse(endpoint)?.port);
		// A name that the host has not resolved can stand for any of its addresses but the loopback ones.
		const isName = addresses.some(each => !/^[\d.]+$|:/.test(each));
		const accepts = (address: string): boolean =>
			['*', '0.0.0.0', '::', ...addresses].includes(address) ||
			(isName && /^127\.|^::1$/.test(address) === isLoopback(endpoint));
		const isListening = listeners.some(each => each.port === port && accepts(each.address.replace(/^::ffff:/, '')));
		// Then the refusal and the sockets can be those of different runs, or of one that opens or closes its ports.
		const isConfigured = (process.flags['listen-client-urls'] ?? '').split(',').some(url => sameUrl(url, endpoint));
		const isRestarting = isListening ? unit?.active === 'activating' : isConfigured;
		return isMeant && !isRestarting && port > 0 && listeners.length > 0 ? [{ listeners, isListening }] : [];
	})[0];
}

/** Only without a member list. With one, the peers of the member show whether it takes part. */
function findPeerPort({ endpoint }: From, { peerConnections = [] }: Known): RunningMember['peer'] {
	return answersOf(peerConnections).find(
		peer =>
			peer.memberId === undefined &&
			URL.parse(peer.endpoint)?.host === toPeerAddress(endpoint) &&
			mayBeEtcd(peer.answer),
	);
}

/** A peer port that demands the certificate of a peer shows only its own. */
export function mayBeEtcd({ clusterId, refusal }: PeerConnection): boolean {
	return clusterId !== undefined || refusal !== undefined;
}

/** A reply that comes too late through SSH says less than the probe that the member has passed on its own host. */
export function isReadyOnHost({ memberName, silence }: FailedReply, { hosts = [] }: Known): boolean {
	const components = hosts.flatMap(host => ('state' in host && !host.state.isSaved ? host.state.components : []));
	const own = components.find(({ component, flags }) => component === 'etcd' && flags['name'] === memberName);
	return silence.stage === 'deadline' && own?.health?.outcome === 'ok' && own.health.url.includes('/readyz');
}
