import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { Access } from '../../../net/access.ts';
import { calls } from '../../../etcd/client/calls.ts';
import { MemberClient } from '../../../etcd/client/member-client.ts';
import { ProbeError } from '../../../net/silence.ts';
import type { Status } from '../../../model/facts.ts';
import type { Condition, Plan } from '../../plan.ts';

const timeoutMs = 5000;

/**
 * Checks that a plan that stops etcd can connect to it afterward. Throws if every running member rejects the credentials, or
 * if none runs and TLS has no CA. For a new plan, also throws if a member has a leader, because then the cluster has quorum.
 */
export async function demandAccess(
	{ steps }: Plan,
	access: Access,
	cancelled: AbortSignal,
	isNew: boolean,
): Promise<void> {
	const urls = new Set(steps.flatMap(({ postcheck }) => (postcheck ? endpointsOf(postcheck) : [])));
	const signal = AbortSignal.any([cancelled, AbortSignal.timeout(timeoutMs)]);
	const answers = await Promise.all(
		[...urls].map(url => answerOf(new MemberClient(url, access, { timeoutMs, signal }))),
	);
	const statuses = answers.flatMap(each => (each instanceof ProbeError ? [] : [each]));
	if (isNew && statuses.some(({ leaderId }) => leaderId !== '0')) {
		throw new ExpectedError(t('The cluster has quorum, there is nothing to recover.'));
	}
	if (urls.size === 0 || statuses.length > 0) {
		return;
	}
	const refusals = answers.filter(each => each instanceof ProbeError);
	const refusal = refusals.find(each => !['dns', 'tcp', 'deadline'].includes(each.silence.stage));
	const isBlind = [...urls].some(url => url.startsWith('https:')) && access.ca === undefined && !access.skipVerify;
	if (refusal || isBlind) {
		throw new ExpectedError(
			t(
				'This plan requires access to etcd. No changes were made. Specify --cacert, --cert and --key. {0}',
				refusal?.message ?? t('etcd uses TLS.'),
			),
		);
	}
}

function endpointsOf(condition: Condition): readonly string[] {
	if (condition.kind === 'all') {
		return condition.conditions.flatMap(endpointsOf);
	}
	return condition.kind === 'etcd' ? condition.endpoints : [];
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
