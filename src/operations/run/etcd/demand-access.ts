import { ExpectedError } from '../../../base/errors.ts';
import { forFrontEnd } from '../../../base/front-end.ts';
import { t } from '../../../base/localize.ts';
import { sleep } from '../../../base/node/wait.ts';
import { isIdentified, type Access } from '../../../net/access.ts';
import { calls } from '../../../etcd/client/calls.ts';
import { MemberClient } from '../../../etcd/client/member-client.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import type { RequestFailure, Status } from '../../../model/facts.ts';
import type { Condition, EtcdCondition, Plan } from '../../plan.ts';

const timeoutMs = 5000;
const retryPausesMs = [200, 500];

/**
 * Checks that a plan that stops etcd can connect to it afterward. Throws if credentials are missing or rejected. For a new
 * plan, also throws if a client port is not reachable, or if a member has a leader, because then the cluster has quorum.
 */
export async function demandAccess(
	{ steps, access: needs }: Plan,
	access: Access,
	cancelled: AbortSignal,
	isNew: boolean,
): Promise<void> {
	const conditions = steps.flatMap(({ postcheck }) => (postcheck ? etcdConditionsOf(postcheck) : []));
	const urlsOf = (isLeftOut: boolean) =>
		conditions.filter(({ question }) => (question.name === 'silent') === isLeftOut).flatMap(each => each.endpoints);
	const urls = [...new Set(urlsOf(false))];
	if (urls.length === 0) {
		return;
	}
	if (access.dial) {
		throw new ExpectedError(
			t(
				'This plan stops etcd, so it cannot reach etcd through the API server. Use a direct connection. No changes were made.',
			),
		);
	}
	const demandsNoLeader = isNew && !needs?.allowsLeader;
	const signal = AbortSignal.any([cancelled, AbortSignal.timeout(timeoutMs)]);
	const answers = await Promise.all(
		[...urls, ...(demandsNoLeader ? urlsOf(true) : [])].map(async url => ({
			url,
			answer: await askMember(url, access, signal),
		})),
	);
	const led = answers.find(
		({ answer }) => !(answer instanceof ProbeError) && answer.leaderId !== '0' && !answer.isLearner,
	);
	if (demandsNoLeader && led) {
		throw new ExpectedError(t('The cluster has quorum, there is nothing to recover. {0} has a leader.', led.url));
	}
	const failures = answers.flatMap(({ url, answer }) =>
		answer instanceof ProbeError && urls.includes(url) ? [{ url, ...answer.silence }] : [],
	);
	assertCredentials(urls, failures, needs, access, isNew);
	// A host on which etcd is stopped refuses the connection, which proves the network path.
	const closed = failures.find(
		failure =>
			failure.stage === 'dns' ||
			(failure.stage === 'tcp' && (!isRefused(failure) || needs?.running.includes(failure.url))),
	);
	if (isNew && closed) {
		throw new ExpectedError(
			t(
				'This machine cannot reach {0}, which the plan needs after it has stopped etcd. {1} Run Quorum on a machine that reaches the client ports of etcd, such as a control plane node. No changes were made.',
				closed.url,
				closed.message.replace(/\.?$/, '.'),
			),
		);
	}
}

function assertCredentials(
	urls: readonly string[],
	failures: readonly (RequestFailure & { readonly url: string })[],
	needs: Plan['access'],
	access: Access,
	isNew: boolean,
): void {
	const isAccepted = failures.length < urls.length;
	// In a resumed plan, a learner rejects a user while no voter responds.
	const refusal = isNew || !isAccepted ? failures.find(({ stage }) => refusals.includes(stage)) : undefined;
	const missing = refusal
		? `${refusal.url}: ${refusal.message}`
		: isAccepted
			? undefined
			: whatIsMissing(urls, needs, access);
	const lacksUser = needs?.requires === 'identity' && !isIdentified(access);
	if (lacksUser || refusal?.stage === 'authentication') {
		throw new ExpectedError(
			forFrontEnd({
				commandLine: t(
					'This plan requires an etcd user with the role root. No changes were made. Specify --user, and without TLS also --endpoints {0}. {1}',
					urls.join(','),
					missing ?? '',
				),
				editor: t(
					'This plan requires an etcd user with the role root, and without TLS the endpoints {0}. No changes were made. {1}',
					urls.join(', '),
					missing ?? '',
				),
			}).trim(),
			{ next: 'edit-connection' },
		);
	}
	if (missing !== undefined) {
		throw new ExpectedError(
			forFrontEnd({
				commandLine: t(
					'This plan requires access to etcd. No changes were made. Specify --cacert, --cert and --key. {0}',
					missing,
				),
				editor: t(
					'This plan requires access to etcd: a CA, a client certificate and its key. No changes were made. {0}',
					missing,
				),
			}),
			{ next: 'edit-connection' },
		);
	}
}

/** Other failures are normal without quorum. */
const refusals = ['tls', 'protocol', 'authentication', 'permission'];

/** What can be said about credentials that no member has accepted. */
function whatIsMissing(urls: readonly string[], needs: Plan['access'], access: Access): string | undefined {
	if (urls.some(url => url.startsWith('https:')) && access.ca === undefined && !access.skipVerify) {
		return t('etcd uses TLS.');
	}
	return needs?.requires === 'certificate' && access.cert === undefined
		? t('etcd requires a client certificate.')
		: undefined;
}

function etcdConditionsOf(condition: Condition): readonly EtcdCondition[] {
	if (condition.kind === 'all') {
		return condition.conditions.flatMap(etcdConditionsOf);
	}
	return condition.kind === 'etcd' ? [condition] : [];
}

function isRefused({ stage, message }: RequestFailure): boolean {
	return stage === 'tcp' && message.includes('ECONNREFUSED');
}

/**
 * etcd opens its port before it reads its data, so a member that keeps crashing breaks connections as a firewall or a wrong
 * certificate does. Only a later response or a closed port replaces such a failure: a timeout shows nothing.
 */
async function askMember(url: string, access: Access, signal: AbortSignal): Promise<Status | ProbeError> {
	const ask = (): Promise<Status | ProbeError> => answerOf(new MemberClient(url, access, { timeoutMs, signal }));
	const first = await ask();
	if (
		!(first instanceof ProbeError) ||
		isRefused(first.silence) ||
		!['tcp', 'tls', 'protocol'].includes(first.silence.stage)
	) {
		return first;
	}
	for (const pauseMs of retryPausesMs) {
		await sleep(pauseMs, signal);
		const later = signal.aborted ? first : await ask();
		if (!(later instanceof ProbeError) || isRefused(later.silence)) {
			return later;
		}
	}
	return first;
}

async function answerOf(client: MemberClient): Promise<Status | ProbeError> {
	try {
		return await client.call(calls.status);
	} catch (error) {
		if (error instanceof ProbeError) {
			return error;
		}
		throw error;
	} finally {
		client.close();
	}
}
