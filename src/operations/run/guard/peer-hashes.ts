import * as v from 'valibot';
import { ExpectedError } from '../../../base/errors.ts';
import { peerFilesOfHost } from '../../../app/nodes/cluster-of-host.ts';
import { findOwnMember } from '../../../host/analysis/own-cluster.ts';
import { runScript } from '../../../host/node/ask-host.ts';
import type { DataHash, Member } from '../../../model/facts.ts';
import { isRunning } from './count-votes.ts';
import type { MemberHost } from './read-cluster.ts';

// The members compare their data over their peer ports, which need no password. The guard asks there if its client may not.

export type Hash = Pick<DataHash, 'hash' | 'compactRevision'>;

export interface PeerHash extends Hash {
	readonly member: Member;
	/** Its newest revision. */
	readonly revision: number;
}

/** Hashing reads the whole database. Quorum default. */
export const hashMs = 30_000;

/** A peer port offers HTTP/2, but serves this path only without it. Arguments: CA, certificate, and key, or empty, then the URL and the revision. */
const hashScript = `curl -q -sg --noproxy '*' -m ${hashMs / 1000} --connect-timeout 3 \${1:+--cacert "$1"} \${2:+--cert "$2"} \${3:+--key "$3"} \\
	--http1.1 -X GET -d "{\\"revision\\":$5}" "$4/members/hashkv" || true`;

const response = v.pipe(
	v.string(),
	v.parseJson(),
	v.object({
		header: v.object({ revision: v.number() }),
		hash: v.optional(v.number(), 0),
		compact_revision: v.optional(v.number(), 0),
	}),
);

/** `behind`: the member has not reached the revision. Undefined if it sends no hash. */
type PeerAnswer = PeerHash | 'behind' | undefined;

/** Asks one member at a time, because a member applies no writes meanwhile. Revision 0 is the newest one of each. Read-only. */
export async function askPeers(
	members: readonly Member[],
	revision: number,
	hosts: readonly MemberHost[],
): Promise<PeerAnswer[]> {
	const answers: PeerAnswer[] = [];
	for (const member of members) {
		answers.push(await askPeer(member, revision, hosts));
	}
	return answers;
}

async function askPeer(member: Member, revision: number, hosts: readonly MemberHost[]): Promise<PeerAnswer> {
	const running = hosts.filter(({ state }) => isRunning(state));
	const host = running.find(({ state }) => findOwnMember([member], state)) ?? running[0] ?? hosts[0];
	const [url] = member.peerUrls;
	if (!host || url === undefined || !/^https?:\/\/\S+$/.test(url)) {
		return undefined;
	}
	const { caFile = '', certFile = '', keyFile = '' } = peerFilesOfHost(host.state);
	const args = [caFile, certFile, keyFile, url, String(revision)];
	const text = await runScript(host.shell, hashScript, args, 2 * hashMs).catch((error: unknown) =>
		error instanceof ExpectedError ? '' : Promise.reject(error),
	);
	const parsed = v.safeParse(response, text);
	if (!parsed.success) {
		return text.includes('future revision') ? 'behind' : undefined;
	}
	const { header, hash, compact_revision: compactRevision } = parsed.output;
	return { member, hash, compactRevision, revision: header.revision };
}

/** The hashes of the members that send one, all at the same revision. */
export async function hashPeers(members: readonly Member[], hosts: readonly MemberHost[]): Promise<PeerHash[]> {
	const askAt = async (asked: readonly Member[], revision: number): Promise<PeerHash[]> => {
		const answers = await askPeers(asked, revision, hosts);
		return answers.filter(answer => typeof answer === 'object');
	};
	const newest = await askAt(members, 0);
	const lowest = Math.min(...newest.map(({ revision }) => revision));
	const ahead = newest.filter(({ revision }) => revision > lowest).map(({ member }) => member);
	return [...newest.filter(({ revision }) => revision === lowest), ...(await askAt(ahead, lowest))];
}

/** Hashes are comparable only after the same compaction. */
export function differsFromAll(own: Hash, others: readonly Hash[]): boolean {
	const comparable = others.filter(({ compactRevision }) => compactRevision === own.compactRevision);
	return comparable.length > 0 && comparable.every(({ hash }) => hash !== own.hash);
}
