import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { isObject } from '../../base/shapes.ts';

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

/** Throws for fields that leave open whom to trust or whom to sign in as. kubectl refuses the same. */
export function refuseConflicts(context: string, cluster: Fields, user: Fields): void {
	const all = { ...cluster, ...user };
	const isSet = (key: string): boolean =>
		key === 'exec' || key === 'auth-provider'
			? isObject(all[key])
			: all[key] === true || text(all, key) !== undefined || isFilled(all[key]);
	const both = exclusive.find(keys => keys.every(isSet));
	if (both) {
		throw new ExpectedError(t('Context {0} sets both "{1}" and "{2}". Remove one of them.', context, ...both));
	}
	const alone = ['as-uid', 'as-groups', 'as-user-extra'].find(key => isSet(key) && !isSet('as'));
	if (alone !== undefined) {
		throw new ExpectedError(t('Context {0} sets "{1}" without "as", the user to impersonate.', context, alone));
	}
}

function isFilled(value: unknown): boolean {
	return typeof value === 'object' && value !== null && Object.keys(value).length > 0;
}

/** Source: client-go, tools/clientcmd/validation.go and transport */
const exclusive = [
	['certificate-authority', 'certificate-authority-data'],
	['certificate-authority', 'insecure-skip-tls-verify'],
	['certificate-authority-data', 'insecure-skip-tls-verify'],
	['client-certificate', 'client-certificate-data'],
	['client-key', 'client-key-data'],
	['token', 'username'],
	['token', 'password'],
	['tokenFile', 'username'],
	['exec', 'auth-provider'],
] as const;
