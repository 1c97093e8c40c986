import { hostOf, isLoopback } from '../../base/hosts.ts';
import type { Member } from '../../model/facts.ts';
import type { HostState } from '../../model/host.ts';
import { nodeOfMember } from '../../model/members.ts';
import { isAssessed, type Assessed, type Assessment } from './assessment.ts';

/** The members in a host's database or a snapshot, else in its `--initial-cluster`, which has neither IDs nor client URLs. */
export function storedMembersOf({ disk, look, snapshotMembers }: Assessed): readonly Member[] {
	if (disk?.database?.members.length) {
		return disk.database.members;
	}
	if (snapshotMembers) {
		return snapshotMembers;
	}
	const own = URL.parse(look?.flags['advertise-client-urls']?.split(',')[0] ?? '');
	const peers = [...(look?.flags['initial-cluster'] ?? '').matchAll(/(?<![^,=\s])([^,=\s]+)=([^,\s]+)/g)];
	return [...Map.groupBy(peers, ([, name = '']) => name)].map(([name, urls]) => {
		const peerUrls = urls.map(([, , url = '']) => url);
		// Members on different hosts usually have the same client port.
		const clientUrls = peerUrls
			.filter(url => !isLoopback(url))
			.flatMap(url => URL.parse(url) ?? [])
			.flatMap(({ hostname }) => (own ? [`${own.protocol}//${hostname}:${own.port}`] : []));
		return { id: '', name, peerUrls, clientUrls, isLearner: false };
	});
}

/** The members as the best files list them; without any, as the hosts are set up. */
export function membersOf(assessments: readonly Assessment[], stored: readonly Member[]): readonly Member[] {
	const all = stored.length > 0 ? stored : assessments.filter(isAssessed).flatMap(storedMembersOf);
	return [...new Map(all.map(member => [member.id || member.name, member])).values()];
}

/** By the best evidence that the host has: its files, its peer URL, then its names and its address. */
export function isHostOf(assessment: Assessment, { id, name, peerUrls }: Member): boolean {
	const { host } = assessment;
	const { disk, look } = isAssessed(assessment) ? assessment : {};
	const peers = look?.flags['initial-advertise-peer-urls']?.split(',');
	if (disk?.memberId === id || peers?.some(url => peerUrls.includes(url))) {
		return true;
	}
	if (disk?.memberId !== undefined && id !== '') {
		return false;
	}
	const addresses = peerUrls.filter(url => !isLoopback(url)).map(hostOf);
	const names = [look?.flags['name'] ?? host.memberName ?? host.name, 'ssh' in host ? host.ssh.destination : host.name];
	const all = [...names, ...(look?.state ? namesOfServer(look.state, addresses) : [])];
	return all.some(each => [id, name, nodeOfMember(name), ...addresses].includes(each.replace(/^.*@/, '')));
}

/** A server of K3s or RKE2 keeps the name and the URLs of its member with its data, so they are lost together. */
function namesOfServer({ nodeName, hostname, addresses }: HostState, ofMember: readonly string[]): string[] {
	return [nodeName ?? hostname, ...addresses.filter(each => ofMember.includes(each))];
}
