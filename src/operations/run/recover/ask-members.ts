import { ExpectedError } from '../../../base/errors.ts';
import { isHttp, isLoopback } from '../../../base/hosts.ts';
import { t } from '../../../base/localize.ts';
import { calls } from '../../../etcd/client/calls.ts';
import { MemberClient } from '../../../etcd/client/member-client.ts';
import { memberStateOf, voterState, type MemberState } from '../../../host/leader.ts';
import { probeMembers } from '../../../host/node/collect.ts';
import type { HostShell } from '../../../host/node/shell.ts';
import type { Access } from '../../../net/access.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import { isAssessed, type Assessment, type MemberAnswer } from '../../recovery/assessment.ts';
import { isHostOf, storedMembersOf } from '../../recovery/stored-members.ts';
import { ifServed } from '../etcd/optional-pages.ts';

const timeoutMs = 5000;

/**
 * Asks every member that a host's files list whether it has a leader, from each host and from this machine: the member may
 * be missing in the hosts file, and a network partition can hide it from some of them.
 */
export async function askMembers(
	assessments: readonly Assessment[],
	shells: ReadonlyMap<string, HostShell>,
	access: Access | undefined,
	signal: AbortSignal,
): Promise<Assessment[]> {
	const seen = assessments.filter(isAssessed);
	const hasAnswered = seen.filter(({ hasLeader }) => hasLeader !== undefined);
	const open = seen.flatMap(storedMembersOf).filter(member => !hasAnswered.some(each => isHostOf(each, member)));
	const urls = [...new Set(open.flatMap(({ clientUrls }) => clientUrls))].filter(isHttp);
	if (urls.length === 0) {
		return [...assessments];
	}
	const fromHosts = seen.map(async ({ host, look }) => {
		const shell = shells.get(host.name);
		const states = shell && look ? await orNothing(probeMembers(shell, look, urls)) : [];
		return states.map(([url, state]) => ({ url, from: host.name, ...state }));
	});
	const fromHere = urls.map(async url => {
		const states = await orNothing(askFromHere(url, access, signal));
		return states.map(state => ({ url, from: t('this machine'), ...state }));
	});
	const replies = (await Promise.all([...fromHosts, ...fromHere])).flat();
	signal.throwIfAborted();
	return assessments.map(each => {
		const answers = (isAssessed(each) ? storedMembersOf(each) : []).flatMap(member =>
			replies
				// Another ID at a member's address is its replacement, but a loopback address is another one on each host.
				.filter(({ url, id }) => member.clientUrls.includes(url) && (id === member.id || !isLoopback(url)))
				.map(({ url, from, hasLeader }): MemberAnswer => ({ name: member.name || member.id, url, from, hasLeader })),
		);
		return answers.length > 0 ? { ...each, answers } : each;
	});
}

export interface KnownMember {
	/** Empty if only the URL is known. */
	readonly name: string;
	readonly endpoint: string;
}

/** Asks the members on the hosts that ssh could not read. One that rejects this machine also responds. */
export async function askUnreadHosts(
	assessments: readonly Assessment[],
	members: readonly KnownMember[],
	access: Access | undefined,
	signal: AbortSignal,
): Promise<Assessment[]> {
	const ask = async (each: Assessment): Promise<Assessment> => {
		const { name, endpoint: url = '' } =
			members.find(({ name, endpoint }) =>
				isHostOf(each, { id: '', name, peerUrls: [endpoint], clientUrls: [], isLearner: false }),
			) ?? {};
		if (isAssessed(each) || !isHttp(url)) {
			return each;
		}
		try {
			const states = await askFromHere(url, access, signal);
			const from = t('this machine');
			const answers = states.map(({ hasLeader }) => ({ name: name || each.host.name, url, from, hasLeader }));
			return { ...each, responds: true, answers };
		} catch (error) {
			signal.throwIfAborted();
			if (!(error instanceof ExpectedError)) {
				throw error;
			}
			const isRejected = error instanceof ProbeError && !['dns', 'tcp', 'deadline'].includes(error.silence.stage);
			return isRejected ? { ...each, responds: true } : each;
		}
	};
	return Promise.all(assessments.map(ask));
}

/** Without a CA, the server is not verified: nothing secret is sent, and an answer can only prevent a recovery. */
async function askFromHere(url: string, given: Access | undefined, signal: AbortSignal): Promise<MemberState[]> {
	const { user: _user, password: _password, token: _token, ...access } = given ?? {};
	const budget = { timeoutMs, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) };
	const client = new MemberClient(url, access.ca ? access : { ...access, skipVerify: true }, budget);
	try {
		const metrics = await ifServed(client.page('/metrics'));
		const state = memberStateOf(metrics?.body ?? '') ?? voterState(await client.call(calls.status));
		return state ? [state] : [];
	} finally {
		client.close();
	}
}

/** A member that does not answer stays unknown. */
async function orNothing<T>(asking: Promise<T[]>): Promise<T[]> {
	try {
		return await asking;
	} catch (error) {
		if (error instanceof ProbeError || error instanceof ExpectedError) {
			return [];
		}
		throw error;
	}
}
