import { setTimeout } from 'node:timers/promises';
import { alarmIn } from '../../../etcd/analysis/alarms.ts';
import { afterRemoval, spareVotes, whileInterrupted } from '../../../etcd/analysis/quorum.ts';
import { formatBytes } from '../../../base/bytes.ts';
import { ExpectedError } from '../../../base/errors.ts';
import type { Member, MemberList, Status } from '../../../model/facts.ts';
import { sameUrl } from '../../../model/members.ts';
import { t } from '../../../base/localize.ts';
import { memberInWords } from '../../condition-in-words.ts';
import type { EtcdQuestion, MemberRef } from '../../etcd-call.ts';
import type { Seen } from '../../executor.ts';
import { tallyInWords } from '../../tally-in-words.ts';
import { compareMembers } from './compare-members.ts';
import { askCertificateDate } from './served-certificate.ts';
import { countVotes } from './count-votes.ts';
import { calls } from '../../../etcd/client/calls.ts';
import type { MemberReader } from './member-reader.ts';
import { readQuota, reportsPeer } from './optional-pages.ts';
import { ProbeError } from '../../../net/request-failure.ts';

interface Around {
	/** A client for a URL of the member list; the caller must close it. */
	open(url: string): MemberReader;
}

type Ask<Q> = (question: Q, clients: readonly MemberReader[], around: Around) => Promise<Seen>;

/** Implements each question with read-only calls. */
const queries: { readonly [N in EtcdQuestion['name']]: Ask<Extract<EtcdQuestion, { name: N }>> } = {
	healthy: async ({ despite = [] }, clients) =>
		firstUnmet(await Promise.all(clients.map(client => healthOf(client, despite)))) ??
		seen(true, t('All members respond.')),
	'not-leader': async (_, clients) => leadOf(await fromAny(clients, statusOf)),
	leader: async ({ memberId }, clients) => {
		const { leaderId } = await fromAny(clients, statusOf);
		return seen(
			leaderId === memberId,
			leaderId === '0' ? t('The cluster has no leader.') : t('Member {0} is the leader.', leaderId),
		);
	},
	compacted: async ({ revision }, clients) => compaction(revision, clients),
	'no-alarm': async ({ alarm, memberId }, clients) => {
		const all = await fromAny(clients, client => client.call(calls.alarms));
		const raised = all.filter(each => each.alarm === alarm && (memberId ?? each.memberId) === each.memberId);
		const ids = raised.map(each => each.memberId).join(', ');
		return raised.length > 0
			? seen(false, t('Alarm {0} is active on {1}.', alarm, ids))
			: seen(true, t('Alarm {0} is not active.', alarm));
	},
	'member-listed': async ({ member, isLearner }, clients) => {
		const found = findMember(await listOf(clients), member);
		const name = memberInWords(member);
		return found
			? seen(isLearner === undefined || found.isLearner === isLearner, roleInWords(name, found))
			: seen(false, t('The member list does not contain {0}.', name));
	},
	'member-gone': async ({ memberId }, clients) => {
		const isThere = findMember(await listOf(clients), { id: memberId }) !== undefined;
		return seen(
			!isThere,
			isThere ? t('Member {0} is in the member list.', memberId) : t('Member {0} is not in the member list.', memberId),
		);
	},
	'peer-urls': async ({ memberId, peerUrls }, clients) => {
		const urls = findMember(await listOf(clients), { id: memberId })?.peerUrls ?? [];
		const isSame = urls.length === peerUrls.length && peerUrls.every(url => urls.some(own => sameUrl(own, url)));
		return seen(isSame, t('Peer URLs of member {0}: {1}.', memberId, urls.join(', ') || t('none')));
	},
	'caught-up': (question, clients, around) => matchOf(question, clients, around),
	'quorum-without': async ({ memberId, staysMember }, clients, { open }) => {
		const now = await countVotes(await listOf(clients), memberId, clients, open);
		const after = staysMember ? whileInterrupted(now, memberId) : afterRemoval(now, memberId);
		return seen(spareVotes(after) >= 0, tallyInWords(after));
	},
	'quota-at-least': async ({ bytes }, clients) =>
		firstUnmet(await Promise.all(clients.map(client => quotaAt(client, bytes)))) ??
		seen(true, t('The space quota is at least {0} on all members.', formatBytes(bytes))),
	'same-data': async (_, clients) => sameData(clients),
	'one-history': async (_, clients, { open }) => {
		const endpoints = clients.map(({ endpoint }) => endpoint);
		// Large databases were compared when the plan was created, and a condition has only seconds.
		const { differences } = await compareMembers(endpoints, {
			hashes: 'small',
			open,
			signal: AbortSignal.timeout(10_000),
		});
		return differences.length === 0
			? seen(true, t('No difference between the members was found.'))
			: seen(false, differences.map(({ message }) => message).join(' '));
	},
	'certificate-renewed': (_, [client]) => askCertificateDate(client),
	'no-downgrade': async (_, clients) => {
		const { downgradeTarget } = await fromAny(clients, statusOf);
		return downgradeTarget === undefined
			? seen(true, t('No downgrade is in progress.'))
			: seen(false, t('A downgrade to {0} is in progress.', downgradeTarget));
	},
	'same-members': async (question, clients) => sameMembers(question, await listOf(clients)),
	'not-voting': async ({ memberId }, clients, { open }) => {
		const { voting } = await countVotes(await listOf(clients), '', clients, open);
		return voting.some(({ id }) => id === memberId)
			? seen(false, t('Member {0} takes part in the quorum again.', memberId))
			: seen(true, t('Member {0} does not take part in the quorum.', memberId));
	},
	'revision-at-least': async ({ revision }, clients) => {
		const lowest = Math.min(...(await Promise.all(clients.map(statusOf))).map(status => status.revision));
		return lowest >= revision
			? seen(true, t('The cluster is at revision {0}.', lowest))
			: seen(false, t('The new cluster has lost data: it is at revision {0}, and started at {1}.', lowest, revision));
	},
	'no-leader': async (_, clients) =>
		firstUnmet(await Promise.all(clients.map(askWhetherLeaderless))) ?? seen(true, t('The cluster has no leader.')),
	silent: async (_, clients) =>
		firstUnmet(await Promise.all(clients.map(askWhetherSilent))) ?? seen(true, t('etcd does not respond.')),
};

export function seenOf(question: EtcdQuestion, clients: readonly MemberReader[], around: Around): Promise<Seen> {
	// Each entry accepts the question of its name, which a mapped type cannot express for a union.
	const ask = queries[question.name] as Ask<EtcdQuestion>;
	return ask(question, clients, around);
}

export function findMember({ members }: MemberList, ref: MemberRef): Member | undefined {
	return members.find(member =>
		'id' in ref ? member.id === ref.id : member.peerUrls.some(url => sameUrl(url, ref.peerUrl)),
	);
}

function seen(holds: boolean, reported: string): Seen {
	return { holds, reported };
}

function firstUnmet(all: readonly Seen[]): Seen | undefined {
	return all.find(({ holds }) => !holds);
}

function statusOf(client: MemberReader): Promise<Status> {
	return client.call(calls.status);
}

function listOf(clients: readonly MemberReader[]): Promise<MemberList> {
	return fromAny(clients, client => client.call(calls.memberListNow));
}

/** The result of the first member that responds. */
async function fromAny<T>(clients: readonly MemberReader[], ask: (client: MemberReader) => Promise<T>): Promise<T> {
	try {
		return await Promise.any(clients.map(ask));
	} catch (error) {
		const reasons: readonly unknown[] = error instanceof AggregateError ? error.errors : [error];
		const bug = reasons.find(reason => !(reason instanceof ProbeError));
		throw bug ?? reasons[0] ?? new ExpectedError(t('The plan has no endpoint for this step.'));
	}
}

/** A learner does not support linearizable reads, so only its status is checked. */
async function healthOf(client: MemberReader, despite: readonly string[]): Promise<Seen> {
	const where = client.endpoint;
	try {
		const status = await statusOf(client);
		const errors = status.errors.filter(error => !alarmIn(error).some(({ alarm }) => despite.includes(alarm)));
		if (status.leaderId === '0' || errors.length > 0) {
			return seen(false, t('{0} is unhealthy: {1}', where, errors.join('; ') || t('it has no leader')));
		}
		if (!status.isLearner) {
			await client.call(calls.read(false));
		}
		return seen(true, t('{0} responds.', where));
	} catch (error) {
		if (error instanceof ProbeError) {
			return seen(false, t('{0} is not responding: {1}', where, error.message));
		}
		throw error;
	}
}

/** A refusal is a response, too, and so is one from another cluster. */
async function askWhetherSilent(client: MemberReader): Promise<Seen> {
	const responds = seen(false, t('etcd still responds at {0}. Stop it.', client.endpoint));
	try {
		await statusOf(client);
		return responds;
	} catch (error) {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		return isUnanswered(error) ? seen(true, error.message) : responds;
	}
}

/** A learner keeps its last leader without a quorum. */
async function askWhetherLeaderless(client: MemberReader): Promise<Seen> {
	try {
		const { leaderId, isLearner } = await statusOf(client);
		return leaderId === '0' || isLearner
			? seen(true, t('The cluster has no leader.'))
			: seen(false, t('The cluster has quorum, there is nothing to recover. {0} has a leader.', client.endpoint));
	} catch (error) {
		if (error instanceof ExpectedError) {
			return seen(true, error.message);
		}
		throw error;
	}
}

function sameMembers({ members, leavingId }: Extract<EtcdQuestion, { name: 'same-members' }>, now: MemberList): Seen {
	const describe = ({ id, isLearner, peerUrls }: (typeof members)[number]): string =>
		[id, ...(isLearner ? [t('learner')] : []), ...peerUrls.toSorted()].join(' ');
	const expected = members.filter(({ id }) => id !== leavingId || findMember(now, { id }));
	const [before = '', after = ''] = [expected, now.members].map(list => list.map(describe).toSorted().join(', '));
	return before === after
		? seen(true, t('The members are unchanged.'))
		: seen(false, t('The members have changed. Then: {0}. Now: {1}.', before, after));
}

function isUnanswered(error: unknown): boolean {
	return error instanceof ProbeError && ['dns', 'tcp', 'deadline'].includes(error.silence.stage);
}

function leadOf({ leaderId, memberId }: Status): Seen {
	if (leaderId === '0') {
		return seen(false, t('The cluster has no leader.'));
	}
	return leaderId === memberId
		? seen(false, t('Member {0} is the leader.', memberId))
		: seen(true, t('Member {1} is the leader, not member {0}.', memberId, leaderId));
}

/** Reads below a compacted revision fail with a specific error. */
async function compaction(revision: number, clients: readonly MemberReader[]): Promise<Seen> {
	const isOpen = seen(false, t('Revisions below {0} are not compacted.', revision));
	if (revision <= 1) {
		return isOpen;
	}
	try {
		await fromAny(clients, client => client.call(calls.readAt(revision - 1)));
		return isOpen;
	} catch (error) {
		if (error instanceof ProbeError && /has been compacted/.test(error.message)) {
			return seen(true, t('Revisions below {0} are compacted.', revision));
		}
		throw error;
	}
}

function roleInWords(name: string, { isLearner, id }: Member): string {
	return isLearner ? t('{0} ({1}) is a learner.', name, id) : t('{0} ({1}) is a voter.', name, id);
}

async function sameData(clients: readonly MemberReader[]): Promise<Seen> {
	const revision = Math.min(...(await Promise.all(clients.map(statusOf))).map(status => status.revision));
	const hashes = await Promise.all(clients.map(client => client.call(calls.hashKv(revision))));
	const isSame = new Set(hashes.map(({ hash }) => hash)).size === 1;
	return isSame
		? seen(true, t('All members have the same data at revision {0}.', revision))
		: seen(false, t('Members have different data at revision {0}.', revision));
}

/** The learner's progress relative to the leader, as the leader computes it for a promotion. */
async function matchOf(
	{ member: ref, ratio, isRead }: Extract<EtcdQuestion, { name: 'caught-up' }>,
	clients: readonly MemberReader[],
	around: Around,
): Promise<Seen> {
	const member = findMember(await listOf(clients), ref);
	const url = member?.clientUrls[0];
	if (!member || url === undefined) {
		return seen(false, t('{0} has not started yet.', memberInWords(ref)));
	}
	const learner = around.open(url);
	// Asked now, because a learner that is not reachable can use the whole time limit.
	const peerReports = Promise.allSettled(ratio > 0 ? clients.map(client => reportsPeer(client, member.id)) : []);
	try {
		const [own, { raftIndex: newest }] = await Promise.all([statusOf(learner), fromAny(clients, statusOf)]);
		const share = newest === 0 ? 0 : Math.min(1, own.raftAppliedIndex / newest);
		if (ratio > 0 && share >= ratio && !(await receivesEntries(learner, clients))) {
			return seen(false, t('{0} does not receive new entries from the leader.', memberInWords(ref)));
		}
		return seen(share >= ratio, t('{1} has applied {0} % of the log.', Math.floor(share * 100), memberInWords(ref)));
	} catch (error) {
		if (!(error instanceof ProbeError)) {
			throw error;
		}
		if (error.silence.cause !== 'omitted' || isRead) {
			// A new member is listed with its client URL some seconds before it serves requests.
			return seen(false, t('Could not check the progress of {0}: {1}', memberInWords(ref), error.message));
		}
		// With kubeadm, no API server reaches a learner: its kubelet asks the API server on its node for permission, which does
		// not start before etcd is a voter. etcd itself checks its progress, but not that it still runs, so the plan has a manual step for that.
		return ratio === 0 || (await peerReports).some(each => each.status === 'fulfilled' && each.value)
			? seen(true, t('{0} has started. etcd checks its progress before the promotion.', memberInWords(ref)))
			: seen(false, t('{0} is not reachable, and no voter reports a connection to it.', memberInWords(ref)));
	} finally {
		learner.close();
	}
}

/**
 * A learner that is cut off keeps its leader, and etcd promotes it if it had caught up before. The request for the alarms adds
 * an entry to the log, also in an idle cluster, and changes no data.
 */
async function receivesEntries(learner: MemberReader, clients: readonly MemberReader[]): Promise<boolean> {
	const { raftIndex } = await fromAny(clients, client => client.call(calls.alarms).then(() => statusOf(client)));
	for (const pauseMs of [0, 20, 100, 400, 1500]) {
		await setTimeout(pauseMs);
		if ((await statusOf(learner)).raftIndex >= raftIndex) {
			return true;
		}
	}
	return false;
}

async function quotaAt(client: MemberReader, bytes: number): Promise<Seen> {
	const quota = await readQuota(client, await statusOf(client));
	if (quota === undefined) {
		throw new ExpectedError(t('{0} does not report its space quota.', client.endpoint));
	}
	return seen(quota >= bytes, t('The space quota of {0} is {1}.', client.endpoint, formatBytes(quota)));
}
