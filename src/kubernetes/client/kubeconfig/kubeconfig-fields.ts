import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { isObject } from '../../../base/shapes.ts';

/** The fields of a cluster or user of a kubeconfig. */
export type Fields = Readonly<Record<string, unknown>>;

/** An empty value is treated as missing, as in Go. */
export function text(fields: Fields, key: string): string | undefined {
	const [value] = textsIn([fields[key]]);
	return value === '' ? undefined : value;
}

/** The texts and numbers of a list. */
export function textsIn(list: unknown): string[] {
	return listOf(list).flatMap(each => (typeof each === 'string' || typeof each === 'number' ? String(each) : []));
}

export function listOf(value: unknown): readonly unknown[] {
	return Array.isArray(value) ? value : [];
}

/**
 * kubectl refuses fields that exclude each other. Returns a warning for each such pair, and throws if going on would drop
 * the verification of the server or a part of the identity.
 */
export function checkConflicts(context: string, cluster: Fields, user: Fields): string[] {
	const all = { ...cluster, ...user };
	const isSet = (key: string): boolean =>
		key === 'exec' || key === 'auth-provider'
			? isObject(all[key])
			: all[key] === true || text(all, key) !== undefined || isFilled(all[key]);
	const skip = 'insecure-skip-tls-verify';
	const authority = ['certificate-authority', 'certificate-authority-data'].find(isSet);
	if (authority !== undefined && isSet(skip)) {
		throw new ExpectedError(t('Context {0} sets both "{1}" and "{2}". Remove one of them.', context, authority, skip));
	}
	const alone = ['as-uid', 'as-groups', 'as-user-extra'].find(key => isSet(key) && !isSet('as'));
	if (alone !== undefined) {
		throw new ExpectedError(t('Context {0} sets "{1}" without "as", the user to impersonate.', context, alone));
	}
	return exclusive
		.filter(keys => keys.every(isSet))
		.map(keys =>
			t(
				'Context {0} sets both "{1}" and "{2}". Quorum ignores "{2}", but kubectl refuses the context. Remove one of them.',
				context,
				...keys,
			),
		);
}

function isFilled(value: unknown): boolean {
	return typeof value === 'object' && value !== null && Object.keys(value).length > 0;
}

/** The second field of each pair is ignored. Source: client-go, tools/clientcmd/validation.go and transport */
const exclusive = [
	['certificate-authority-data', 'certificate-authority'],
	['client-certificate-data', 'client-certificate'],
	['client-key-data', 'client-key'],
	['token', 'username'],
	['token', 'password'],
	['tokenFile', 'username'],
	['exec', 'auth-provider'],
] as const;
