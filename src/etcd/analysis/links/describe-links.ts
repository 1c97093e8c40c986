import { formatBytes } from '../../../base/bytes.ts';
import { t } from '../../../base/localize.ts';
import { allNamesOf, namesOf } from '../../../base/name-list.ts';
import type { Member } from '../../../model/facts.ts';
import { quorumOf } from '../../../model/members.ts';
import { findLosingLarge, findSides, listEnds, type BrokenPair } from './broken-pairs.ts';
import { isBroken, type Link, type Links } from './find-links.ts';
import { findGroups, listVoters, type Group } from './groups.ts';

type Pairs = readonly BrokenPair[];

export function listNames(members: readonly Member[]): string[] {
	return members.map(({ name, id }) => name || id).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

function nameAll(members: readonly Member[]): string {
	return namesOf(listNames(members));
}

function nameIds(ids: readonly string[], { members }: Links): string {
	return nameAll(members.filter(({ id }) => ids.includes(id)));
}

/** Completes "… because": the most specific thing that the broken links have in common. */
export function describeFault(pairs: Pairs, links: Links): string {
	const losing = findLosingLarge(pairs, links);
	if (losing.length > 0) {
		return t('the network of {0} is losing large packets, while small ones pass', nameAll(losing));
	}
	const isCut = pairs.some(({ kind }) => kind === 'cut');
	const isBlocked = pairs.some(pair => pair.links.some(({ smallRequests }) => smallRequests === 'fails'));
	const failing = pairs.filter(({ kind }) => kind === 'failing');
	return (
		describeBlockedPort(pairs, links) ??
		(isCut ? undefined : describeOneWay(pairs, links)) ??
		(failing.length > 0 && !(isCut && isBlocked) ? describeFailing(pairs, links) : describeCut(pairs, links))
	);
}

/** Whether the links lead from each of their senders to each of their receivers. */
function isProduct(some: readonly Link[]): boolean {
	const [senders, receivers] = [new Set(some.map(({ from }) => from)), new Set(some.map(({ to }) => to))];
	return some.length > 0 && some.length === senders.size * receivers.size;
}

/** Connections can be opened in only one direction. */
function describeBlockedPort(pairs: Pairs, links: Links): string | undefined {
	const blocked = pairs.flatMap(pair => pair.links.filter(({ smallRequests }) => smallRequests === 'fails'));
	const isOneWay = pairs.every(
		pair => pair.kind !== 'cut' && pair.links.filter(each => blocked.includes(each)).length === 1,
	);
	const [sources, targets] = [blocked.map(({ from }) => from), blocked.map(({ to }) => to)];
	return isOneWay && isProduct(blocked)
		? t('{0} cannot connect to the peer port of {1}', nameIds(sources, links), nameIds(targets, links))
		: undefined;
}

function describeOneWay(pairs: Pairs, links: Links): string | undefined {
	const unheard = pairs.flatMap(pair =>
		pair.links.filter(({ state }) => pair.kind === 'one-way' && state === 'not-heard'),
	);
	if (unheard.length === 0) {
		return undefined;
	}
	const [senders, receivers] = [unheard.map(({ from }) => from), unheard.map(({ to }) => to)];
	return isProduct(unheard)
		? t(
				'the messages of {0} do not reach {1}, although small messages pass the other way',
				nameIds(senders, links),
				nameIds(receivers, links),
			)
		: t('messages between {0} pass in only one direction', nameIds([...senders, ...receivers], links));
}

function describeFailing(pairs: Pairs, links: Links): string {
	const broken = pairs.flatMap(pair => pair.links.filter(isBroken));
	if (broken.every(({ sign }) => sign?.kind === 'too-little')) {
		const [senders, receivers] = [broken.map(({ from }) => from), broken.map(({ to }) => to)];
		return t(
			'the network from the leader {0} to {1} carries too little data',
			nameIds(senders, links),
			nameIds(receivers, links),
		);
	}
	const [left, right] = (pairs.length > 1 && findSides(pairs)) || [];
	return left && right
		? t('the connections from {0} to {1} keep breaking, although small messages pass', nameAll(left), nameAll(right))
		: t('the connections between {0} keep breaking, although small messages pass', nameAll(listEnds(pairs)));
}

function describeCut(pairs: Pairs, links: Links): string {
	const groups = findGroups(links);
	const ends = listEnds(pairs);
	const [left, right] = findSides(pairs) ?? [];
	if (pairs.length === (ends.length * (ends.length - 1)) / 2) {
		return isOpenButSilent(pairs)
			? t('the connections between {0} are open, but carry no data', nameAll(ends))
			: t('{0} cannot connect to each other', nameAll(ends));
	}
	if (groups.length === 2 && groups[1]?.members.length === 1) {
		return t('{0} is cut off from all other members', nameAll(groups[1].members));
	}
	if (groups.length > 1) {
		return t('the network has split the members into {0} groups: {1}', groups.length, describeGroups(groups));
	}
	return left && right
		? t('{0} cannot connect to {1}', nameAll(left), nameAll(right))
		: t('{0} {0|pair|pairs} of members cannot connect to each other', pairs.length);
}

function isOpenButSilent(pairs: Pairs): boolean {
	return pairs.every(pair =>
		pair.links.every(({ isOpen, smallRequests }) => isOpen && ['quiet', 'passes'].includes(smallRequests)),
	);
}

function describeGroups(groups: readonly Group[]): string {
	const named = groups.map(({ members }) => listNames(members));
	named.sort((a, b) => b.length - a.length || a.join().localeCompare(b.join(), 'en', { numeric: true }));
	return allNamesOf(named.map(names => `(${names.join(', ')})`));
}

/** Which members can still form a quorum. Empty if the broken links separate nobody. */
export function describeQuorum(links: Links): string[] {
	const groups = findGroups(links);
	const able = groups.find(({ canElect }) => canElect);
	const needed = quorumOf(listVoters(links.members).length);
	if (!able) {
		return groups.length > 1
			? [t('No group has quorum, which needs {0} connected {0|voter|voters}.', needed)]
			: [t('No voter is connected to enough others for a quorum of {0}.', needed)];
	}
	const others = links.running.filter(member => !able.members.includes(member));
	return others.length > 0
		? [t('{0} can still form a quorum. Requests to {1} fail.', allNamesOf(listNames(able.members)), nameAll(others))]
		: [];
}

/** What the counters show of each broken link. Members that miss the same peers share a sentence. */
export function describeSigns(pairs: Pairs, links: Links): string[] {
	const all = pairs.flatMap(pair => pair.links);
	const unheard = Map.groupBy(
		all.filter(({ state }) => state === 'not-heard'),
		({ to }) => to,
	);
	const alike = Map.groupBy(unheard, ([, some]) =>
		nameIds(
			some.map(({ from }) => from),
			links,
		),
	);
	const silences = [...alike].map(([senders, entries]) =>
		t(
			'No messages from {0} reach {1}.',
			senders,
			nameIds(
				entries.map(([to]) => to),
				links,
			),
		),
	);
	const failures = pairs.flatMap(pair => pair.links.flatMap(link => describeFailure(link, links)).slice(0, 1));
	const hasNoFailedProbe = all.every(({ smallRequests }) => smallRequests === 'quiet' || smallRequests === 'passes');
	const probes = all.every(({ smallRequests }) => smallRequests === 'passes')
		? t('Small requests between their hosts pass in both directions.')
		: t('etcd reports no failed probe between them. Unless the fault is newer than 35 s, small requests pass.');
	return [...silences, ...failures, ...(hasNoFailedProbe ? [probes] : [])];
}

function describeFailure({ from, to, sign }: Link, links: Links): string[] {
	const names = [nameIds([from], links), nameIds([to], links)] as const;
	switch (sign?.kind) {
		case 'breaks':
			return [
				t('From {0} to {1}, lost connections: {2}, failed sends: {3}.', ...names, sign.disconnects, sign.sendFailures),
			];
		case 'too-little':
			return [
				t(
					'{0} gets {1}/s of the {2}/s that the cluster writes, and does not wait for its disk.',
					names[1],
					formatBytes(Math.round(sign.bytesPerSecond)),
					formatBytes(Math.round(sign.neededPerSecond)),
				),
			];
		default:
			return [];
	}
}
