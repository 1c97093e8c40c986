import { alarmIn } from '../../../etcd/analysis/alarms.ts';
import { currentMembers } from '../../../etcd/analysis/cluster.ts';
import { isOnlyLocal } from '../../../etcd/analysis/local-members.ts';
import { ExpectedError } from '../../../base/errors.ts';
import type { Alarm, Member, MemberList, Status } from '../../../model/facts.ts';
import { sameUrl } from '../../../model/members.ts';
import { t } from '../../../base/localize.ts';
import { unknownInstallation, type Installation } from '../../../procedures/installation.ts';
import type { MemberState } from '../../cluster-state.ts';
import { calls } from '../../../etcd/client/calls.ts';
import { parseVersionPage } from '../../../etcd/client/front.ts';
import type { MemberReader } from './member-reader.ts';
import { createdAtOf, firstNamespaceKey } from '../../../storage/format/cluster-created.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import { compareVersions, minorOf, parseVersion } from '../../../base/version.ts';
import { hasStaleLeader } from './count-votes.ts';
import { readInstallation, readValue } from './installation.ts';
import { ifServed, readQuota } from './optional-pages.ts';

export interface SeenCluster {
	readonly id: string;
	readonly version?: string;
	readonly members: readonly MemberState[];
	readonly alarms: readonly Alarm[];
	readonly createdAt?: string;
	readonly installation: Installation;
	/** Every endpoint at which an etcd has responded, also one of another cluster. */
	readonly responding: readonly string[];
	readonly strayEndpoints: readonly string[];
}

/** A member's response at one endpoint. */
interface Answered {
	readonly endpoint: string;
	readonly status: Status;
	/** Undefined if the client port serves only gRPC. */
	readonly clusterVersion?: string;
	readonly quotaBytes?: number;
	/** Awaited last, because a stale member uses the whole time limit. */
	readonly isStale: Promise<boolean>;
}

interface Silent {
	readonly endpoint: string;
	readonly silence: string;
	readonly isOnlyLocal?: true;
	/** Another member, or a member of another cluster, responds there. */
	readonly isTaken?: true;
}

type Outcome = Answered | Silent;

/** Reads the state of every listed member, not only of the given endpoints, because all count for quorum. */
export async function seeCluster(
	given: readonly MemberReader[],
	open: (url: string) => MemberReader,
): Promise<SeenCluster> {
	// In parallel, because a member that does not respond uses the whole time limit.
	const asking = given.map(client => client.call(calls.memberList));
	const [outcomes, lists, installation, namespace] = await Promise.all([
		Promise.all(given.map(look)),
		Promise.allSettled(asking),
		// `memberListIn` reports why no list came.
		Promise.any(asking).then(
			({ members }) => readInstallation(given, members),
			() => unknownInstallation,
		),
		readValue(given, firstNamespaceKey),
	]);
	const createdAt = namespace && createdAtOf(namespace);
	const list = memberListIn(lists, outcomes);
	const answered = outcomes
		.filter(each => 'status' in each)
		.filter(({ status }) => status.clusterId === list.clusterId);
	const missing = list.members.filter(member => !answered.some(({ status }) => status.memberId === member.id));
	const others = await Promise.all(missing.map(member => lookAt(member, list, outcomes, open)));
	const all = [...answered, ...others.filter(each => each !== undefined)];
	const members = await Promise.all(list.members.map(member => stateOf(member, all)));
	members.sort((a, b) => a.name.localeCompare(b.name));
	const [version = oldestVersion(members)] = all.flatMap(each => ('status' in each && each.clusterVersion) || []);
	const responding = [...outcomes, ...all].filter(each => 'status' in each || each.isTaken);
	const isOfMember = ({ endpoint }: Outcome): boolean =>
		members.some(member => member.endpoint === endpoint || member.clientUrls.some(url => sameUrl(url, endpoint)));
	return {
		responding: [...new Set(responding.map(({ endpoint }) => endpoint))],
		strayEndpoints: outcomes.filter(each => 'silence' in each && !isOfMember(each)).map(({ endpoint }) => endpoint),
		id: list.clusterId,
		members,
		alarms: alarmsOf(members),
		installation,
		...(version !== undefined && { version }),
		...(createdAt !== undefined && { createdAt }),
	};
}

/** A member that answers Status is alive. Its HTTP pages only add details, and can be on another port. */
async function look(client: MemberReader): Promise<Outcome> {
	const { endpoint } = client;
	try {
		const status = await client.call(calls.status);
		const isStale = hasStaleLeader(client, status);
		// If the state is refused first, nothing awaits it.
		void Promise.allSettled([isStale]);
		const clusterVersion = (await ifServed(client.front().then(parseVersionPage)))?.cluster;
		const quotaBytes = await readQuota(client, status);
		return {
			endpoint,
			status,
			isStale,
			...(clusterVersion !== undefined && { clusterVersion }),
			...(quotaBytes !== undefined && { quotaBytes }),
		};
	} catch (error) {
		if (error instanceof ProbeError) {
			return { endpoint, silence: error.message };
		}
		throw error;
	}
}

/** The version from which etcd derives the cluster version; undefined unless every member has answered. */
function oldestVersion(members: readonly MemberState[]): string | undefined {
	const versions = members.flatMap(({ status }) => parseVersion(status?.version ?? '') ?? []);
	const [oldest] = versions.sort(compareVersions);
	return oldest && versions.length === members.length ? `${minorOf(oldest)}.0` : undefined;
}

/** The list that the diagnosis takes. Learners cannot serve one; voters can, even without a quorum. */
function memberListIn(lists: readonly PromiseSettledResult<MemberList>[], outcomes: readonly Outcome[]): MemberList {
	const statuses = outcomes.flatMap(each => ('status' in each ? { endpoint: each.endpoint, answer: each.status } : []));
	const memberLists = lists.flatMap((each, index) =>
		each.status === 'fulfilled' ? { endpoint: outcomes[index]?.endpoint ?? '', answer: each.value } : [],
	);
	const members = currentMembers({ statuses, memberLists });
	const found = memberLists.find(({ answer }) => answer.members === members) ?? memberLists[0];
	if (found) {
		return found.answer;
	}
	const reasons = lists.flatMap((each): unknown[] => (each.status === 'rejected' ? [each.reason] : []));
	const bug = reasons.find(reason => !(reason instanceof ProbeError));
	const why = outcomes.map(each => `${each.endpoint}: ${'silence' in each ? each.silence : ''}`).join(' ');
	throw bug ?? new ExpectedError(t('No endpoint returned the member list. {0}', why));
}

/** Queries the member's client URLs that were not queried before. */
async function lookAt(
	member: Member,
	{ members, clusterId }: MemberList,
	asked: readonly Outcome[],
	open: (url: string) => MemberReader,
): Promise<(Outcome & { readonly id: string }) | undefined> {
	if (isOnlyLocal(member, members)) {
		// A given endpoint that does not respond can be a tunnel to this member.
		const [endpoint = ''] = member.clientUrls;
		const notQueried: Outcome = { endpoint, silence: t('reachable only on its own host'), isOnlyLocal: true };
		const failed = asked.find(each => 'silence' in each) ?? notQueried;
		return { ...failed, id: member.id };
	}
	const silent = asked.find(each => 'silence' in each && member.clientUrls.some(url => sameUrl(url, each.endpoint)));
	if (silent) {
		return { ...silent, id: member.id };
	}
	const [url] = member.clientUrls;
	if (url === undefined) {
		return undefined;
	}
	const outcome = asked.find(each => sameUrl(each.endpoint, url)) ?? (await look(open(url)));
	if (!('status' in outcome) || (outcome.status.memberId === member.id && outcome.status.clusterId === clusterId)) {
		return { ...outcome, id: member.id };
	}
	const silence =
		outcome.status.clusterId === clusterId
			? t('A different member responds at this URL: {0}.', outcome.status.memberId)
			: t('A member of another cluster responds at this URL: cluster {0}.', outcome.status.clusterId);
	return { endpoint: outcome.endpoint, id: member.id, silence, isTaken: true };
}

async function stateOf(
	member: Member,
	outcomes: readonly (Outcome & { readonly id?: string })[],
): Promise<MemberState> {
	const own = outcomes.find(each => ('status' in each ? each.status.memberId : each.id) === member.id);
	const endpoint = own?.endpoint ?? member.clientUrls[0];
	return {
		...member,
		...(endpoint !== undefined && { endpoint }),
		...(own && 'status' in own && { status: own.status }),
		...(own && 'status' in own && (await own.isStale) && { isStale: true }),
		...(own && 'silence' in own && { silence: own.silence }),
		...(own && 'isOnlyLocal' in own && { isOnlyLocal: true }),
		...(own && 'quotaBytes' in own && own.quotaBytes !== undefined && { quotaBytes: own.quotaBytes }),
	};
}

/** From each member's status, which needs no quorum; without duplicates. */
function alarmsOf(members: readonly MemberState[]): Alarm[] {
	const fromStatus = members.flatMap(({ status }) => status?.errors.flatMap(alarmIn) ?? []);
	const byKey = new Map(fromStatus.map(alarm => [`${alarm.memberId} ${alarm.alarm}`, alarm]));
	return [...byKey.values()].filter(({ memberId }) => memberId !== '0');
}
