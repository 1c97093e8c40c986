import { parseAddress } from '../../../base/formats/ip.ts';
import { hostOf, isHttp, isLoopback, isUnspecified } from '../../../base/hosts.ts';
import type { Member } from '../../../model/facts.ts';
import type { HostState } from '../../../model/host.ts';
import { sameUrl } from '../../../model/members.ts';
import { findPort } from '../../connections/targets.ts';
import { findMainAddress, findValue, type KnownValue, type Subject } from './subject.ts';

/** The members that the data of the host lists, or else the cluster. */
function listMembers({ machine: { state }, members, machines }: Subject): readonly Member[] {
	const lists = [
		state.etcdData?.members,
		members,
		state.unusedEtcdData?.members,
		...machines.map(other => other.state.etcdData?.members),
	];
	return lists.find(list => list?.length) ?? [];
}

function findOwnMember(subject: Subject): Member | undefined {
	const { addresses, hostname } = subject.machine.state;
	const members = listMembers(subject);
	const isHere = (host: string): boolean => addresses.includes(host) || host.split('.')[0] === hostname.split('.')[0];
	const here = members.filter(({ peerUrls }) => peerUrls.map(hostOf).some(isHere));
	return here.length === 1 ? here[0] : members.find(({ name }) => name === findValue(subject, '--name'));
}

/** The settings of etcd that must agree with its member list. */
export function listMemberValues(subject: Subject): KnownValue[] {
	const member = findOwnMember(subject);
	if (!member) {
		return listAdvertisedValues(subject);
	}
	const members = listMembers(subject);
	const initial = findValue(subject, '--initial-cluster');
	const isListed = (entry: string): boolean =>
		members.some(({ peerUrls }) => peerUrls.some(url => sameUrl(url, entry.replace(/^[^=]*=/, ''))));
	const whole = members.flatMap(({ name, peerUrls }) => peerUrls.map(url => `${name}=${url}`)).toSorted();
	const isWrong = initial !== undefined && !initial.split(',').every(isListed) && members.every(({ name }) => name);
	const listened = findValue(subject, '--listen-peer-urls') ?? '';
	const values = {
		'--name': member.name,
		'--initial-advertise-peer-urls': member.peerUrls.join(),
		// If no address of the host fits, the host has changed, and no other source may offer a value.
		'--listen-peer-urls': serveUrl(listened, member.peerUrls[0] ?? '', subject.machine.state) ?? listened,
		'--initial-cluster': isWrong ? whole.join() : initial,
	};
	return Object.entries(values).flatMap(([key, value]) => (value ? [{ key, value, origin: 'member-list' }] : []));
}

/** Without a member list: etcd must listen at the peer URL on which its other two settings agree. */
function listAdvertisedValues(subject: Subject): KnownValue[] {
	const [name, advertised = '', initial = '', listened = ''] = [
		'--name',
		'--initial-advertise-peer-urls',
		'--initial-cluster',
		'--listen-peer-urls',
	].map(key => findValue(subject, key));
	const isAgreed = initial.split(',').includes(`${name}=${advertised}`);
	const value = isAgreed ? serveUrl(listened, advertised, subject.machine.state) : undefined;
	return value === undefined ? [] : [{ key: '--listen-peer-urls', value, origin: 'own-files' }];
}

/** A member writes its client URLs into the list at each start, so the list proves only what a value that etcd refuses was before. */
export function listClientValues(subject: Subject): KnownValue[] {
	const advertised = findValue(subject, '--advertise-client-urls') ?? '';
	const listed = findOwnMember(subject)?.clientUrls.join() ?? '';
	if (!advertised.split(',').every(isHttp)) {
		return listed === '' ? [] : [{ key: '--advertise-client-urls', value: listed, origin: 'member-list' }];
	}
	const listened = findValue(subject, '--listen-client-urls') ?? '';
	const { state } = subject.machine;
	const value = serveUrl(listened, advertised.split(',')[0] ?? '', state);
	// If etcd can listen at these URLs, the advertised one can as well be wrong, or be that of a proxy.
	const isUsable = listened.split(',').every(url => isAtHost(url, state));
	return value === undefined || isUsable ? [] : [{ key: '--listen-client-urls', value, origin: 'own-files' }];
}

function isAtHost(url: string, { addresses }: HostState): boolean {
	return isHttp(url) && (isLoopback(url) || isUnspecified(url) || addresses.includes(hostOf(url)));
}

/** The URLs to listen on, with the least change after which they serve `url`. Undefined if that is at no address of the host. */
function serveUrl(listened: string, url: string, state: HostState): string | undefined {
	const address = parseAddress(hostOf(url)) ? hostOf(url) : findMainAddress(state);
	if (!isHttp(url) || address === undefined || !state.addresses.includes(address)) {
		return undefined;
	}
	const scheme = url.replace(/:.*/, '');
	const at = (host: string): string => `${scheme}://${host.includes(':') ? `[${host}]` : host}:${findPort(url)}`;
	const items = listened.split(',').filter(item => item !== '');
	const serves = (item: string): boolean =>
		isHttp(item) && sameUrl(item, at(hostOf(item))) && (isUnspecified(item) || hostOf(item) === address);
	const repaired = items.flatMap(item => {
		const whole = item.includes('://') ? item : `${scheme}://${item}`;
		const isKept = items.some(serves) || (hostOf(whole) !== address && whole.startsWith(`${scheme}:`));
		return isAtHost(whole, state)
			? [isKept && !(isUnspecified(whole) && !items.some(serves)) ? whole : at(hostOf(whole))]
			: [];
	});
	return [...new Set(repaired.some(serves) ? repaired : [at(address), ...repaired])].join();
}
