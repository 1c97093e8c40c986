import { isMasked } from '../../../base/masks.ts';
import type { HostState } from '../../../model/host.ts';
import { conditionOf } from '../../analysis/condition.ts';
import { componentIn, filesOf } from '../../analysis/machine.ts';
import { exits, findMainAddress, listSettings, type KnownValue, type OwnSetting, type Subject } from './subject.ts';

export interface Peer {
	readonly state: HostState;
	readonly settings: readonly OwnSetting[];
}

/** The other hosts on which the component works. For one that exits, it is enough that it runs there, as etcd does without quorum. */
export function listPeers({ machine, one, machines }: Subject): Peer[] {
	const others = machines.flatMap(({ name, state }) => {
		const same = name === machine.name ? undefined : componentIn(state, one.component);
		const isRunning = same?.supervisor === one.supervisor && !exits(same, state);
		const settings = isRunning ? listSettings(same, state) : [];
		return same && settings.length > 0 ? [{ state, settings, works: conditionOf(same, state) === 'works' }] : [];
	});
	const working = others.filter(({ works }) => works);
	if (exits(one, machine.state)) {
		return working.length === 0 ? others : working;
	}
	// A program can run with a wrong setting. Then the files that were edited later are the less likely to be right.
	return working.filter(
		({ state }) => findLastEdit(one.component, state) <= findLastEdit(one.component, machine.state),
	);
}

/** By the clock of the diagnosis. */
function findLastEdit(component: string, state: HostState): number {
	const one = componentIn(state, component);
	return Math.max(...(one ? filesOf(one, state) : []).map(({ modifiedAt }) => modifiedAt)) - state.clockOffsetMs;
}

/** The values on which most peers agree, with the name and the address of this host in place of theirs. */
export function listPeerValues(peers: readonly Peer[], own: HostState): KnownValue[] {
	const keys = new Set(peers.flatMap(({ settings }) => settings.map(({ key }) => key)));
	return [...keys].flatMap(key => {
		const written = peers.map(({ state, settings }) => ({ state, models: settings.filter(each => each.key === key) }));
		const asWritten = written.map(({ models }) => models.map(model => ({ model, value: model.value })));
		const translated = written.map(({ state, models }) =>
			models.map(model => ({ model, value: translate(model.value, state, own) })),
		);
		const agreed = (peers.length > 1 ? findMajority(asWritten) : undefined) ?? findMajority(translated) ?? [];
		return agreed.flatMap(({ model, value }) =>
			value === undefined || isMasked(value) ? [] : [{ key, value, model, origin: 'other-nodes' as const }],
		);
	});
}

function findMajority<T extends { readonly value: string | undefined }>(lists: readonly T[][]): T[] | undefined {
	const groups = Map.groupBy(lists, list => JSON.stringify(list.map(({ value }) => value)));
	return [...groups.values()].find(({ length }) => length * 2 > lists.length)?.[0];
}

/** Undefined if the value has an address of the peer whose counterpart on this host is not known. */
function translate(value: string, peer: HostState, own: HostState): string | undefined {
	const addresses = value.match(/\d{1,3}(?:\.\d{1,3}){3}/g) ?? [];
	// A list of all nodes is the same everywhere.
	if (addresses.some(each => isOf(each, own)) || hasName(value, own.hostname)) {
		return value;
	}
	const theirs = addresses.filter(each => isOf(each, peer));
	const address = findMainAddress(own);
	const hasOther = peer.addresses.some(each => each.includes(':') && each !== '::1' && value.includes(each));
	if (
		hasOther ||
		(theirs.length > 0 && (address === undefined || theirs.some(each => each !== findMainAddress(peer))))
	) {
		return undefined;
	}
	return value
		.replace(/\d{1,3}(?:\.\d{1,3}){3}/g, each => (theirs.includes(each) ? (address ?? each) : each))
		.replace(matchName(peer.hostname), () => shorten(own.hostname));
}

function isOf(address: string, { addresses }: HostState): boolean {
	return addresses.includes(address) && !address.startsWith('127.');
}

function shorten(hostname: string): string {
	return hostname.replace(/[^\w-].*/, '');
}

function matchName(hostname: string): RegExp {
	return new RegExp(`(?<![a-z\\d])${shorten(hostname) || '(?!)'}(?![a-z\\d])`, 'gi');
}

function hasName(value: string, hostname: string): boolean {
	return matchName(hostname).test(value);
}
