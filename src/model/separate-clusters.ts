import type { Facts, Member, Status } from './facts.ts';
import { answersOf, type Answered } from './reply.ts';

type Known = Partial<Pick<Facts, 'statuses' | 'memberLists' | 'metrics' | 'hashes'>>;

/** A process that is the only member and the leader of its cluster. */
export interface LoneMember {
	readonly status: Answered<Status>;
	/** As it lists itself. */
	readonly member: Member;
}

/**
 * The processes, if each one that responds is a cluster of its own and there are several. IDs do not tell them apart:
 * they are hashes of the peer URL and the token, so every etcd that first started with the defaults has the same ones.
 */
export function findSeparateClusters(facts: Known): LoneMember[] {
	const { statuses = [], memberLists = [] } = facts;
	const lone = answersOf(statuses).flatMap((status): LoneMember[] => {
		const [member, other] = answersOf(memberLists).find(isAt(status))?.answer.members ?? [];
		return member?.id === status.answer.memberId && !other ? [{ status, member }] : [];
	});
	const distinct = lone.filter((each, index) => lone.slice(0, index).every(other => differ(each, other, facts)));
	return lone.length === answersOf(statuses).length && distinct.length > 1 ? distinct : [];
}

function isAt(status: Answered<Status>): (reply: Pick<Answered<Status>, 'endpoint'>) => boolean {
	return ({ endpoint }) => endpoint === status.endpoint;
}

/** One process can respond at several endpoints, and can restart between two requests. */
function differ(a: LoneMember, b: LoneMember, facts: Known): boolean {
	const describe = ({ status, member }: LoneMember) => JSON.stringify([status.answer.clusterId, member]);
	const [own = [], others = []] = [a, b].map(({ status }) => readStarts(status, facts));
	const isOtherProcess = own.length > 0 && others.length > 0 && own.every(start => !others.includes(start));
	return describe(a) !== describe(b) || isOtherProcess || haveOtherHashes(a, b, facts);
}

function readStarts(status: Answered<Status>, { metrics = [] }: Known): number[] {
	const { first = [], second = [] } = answersOf(metrics).find(isAt(status))?.answer ?? {};
	return [first, second].flatMap(
		samples => samples.find(({ name }) => name === 'process_start_time_seconds')?.value ?? [],
	);
}

export function haveOtherHashes(a: LoneMember, b: LoneMember, { hashes = [] }: Known): boolean {
	const [own, other] = [a, b].map(({ status }) => answersOf(hashes).find(isAt(status))?.answer);
	return (
		own !== undefined &&
		own.hashRevision === other?.hashRevision &&
		own.compactRevision === other.compactRevision &&
		own.hash !== other.hash
	);
}
