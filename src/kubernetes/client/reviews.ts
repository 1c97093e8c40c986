import { ExpectedError } from '../../base/errors.ts';
import { PermissionError } from '../../model/permission.ts';
import { isObject } from '../../base/shapes.ts';
import { t } from '../../base/localize.ts';
import { ProbeError } from '../../net/request-failure.ts';
import { ApiError, type ApiClient, type ApiReader } from './api-client.ts';
import { apiCalls, type Review } from './calls.ts';

/** Asks the API server whether the user has a permission. */
export async function isAllowed(client: ApiReader, review: Review, signal: AbortSignal): Promise<boolean> {
	const status = await statusOf(client.json(apiCalls.review(review), signal));
	if (typeof status['allowed'] !== 'boolean') {
		throw new ExpectedError(t('The API server did not report whether this user has permission.'));
	}
	return status['allowed'];
}

export interface Wanted extends Omit<Review, 'verb' | 'name' | 'namespace'> {
	readonly verbs: readonly Review['verb'][];
	readonly namespace: string;
	readonly names: readonly string[];
}

/** Checks each verb and object; throws `PermissionError` with the missing permissions. */
export async function demand(client: ApiClient, wanted: Wanted, signal: AbortSignal): Promise<void> {
	const { verbs, names, ...where } = wanted;
	const asked = verbs.flatMap(verb => names.map(name => ({ verb, name })));
	const answers = await Promise.all(asked.map(each => isAllowed(client, { ...where, ...each }, signal)));
	const denied = asked.filter((_, index) => !answers[index]);
	if (denied.length > 0) {
		const { group = '', resource, subresource, namespace } = where;
		throw new PermissionError({
			verbs: verbs.filter(verb => denied.some(each => each.verb === verb)),
			group,
			resource: subresource === undefined ? resource : `${resource}/${subresource}`,
			namespace,
			names: names.filter(name => denied.some(each => each.name === name)),
		});
	}
}

/** The user name for a role binding; `undefined` if the API server does not support the request. */
export async function ownName(client: ApiClient, signal: AbortSignal): Promise<string | undefined> {
	try {
		const { userInfo } = await statusOf(client.json(apiCalls.whoAmI(), signal));
		const name = isObject(userInfo) ? userInfo['username'] : undefined;
		return typeof name === 'string' && name !== '' ? name : undefined;
	} catch (error) {
		if (error instanceof ApiError || error instanceof ProbeError) {
			// The name is only for a hint, so a failure is ignored.
			return undefined;
		}
		throw error;
	}
}

async function statusOf(answer: Promise<unknown>): Promise<Readonly<Record<string, unknown>>> {
	const body = await answer;
	return isObject(body) && isObject(body['status']) ? body['status'] : {};
}
