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

/** Throws `ExpectedError` for the fields that kubectl refuses together. */
export function refuseConflicts(context: string, cluster: Fields, user: Fields, isTls: boolean): void {
	const all = { ...cluster, ...user };
	const isSet = (key: string): boolean =>
		key === 'exec' || key === 'auth-provider'
			? isObject(all[key])
			: all[key] === true || text(all, key) !== undefined || isFilled(all[key]);
	const hasCertificate = isSet('client-certificate') || isSet('client-certificate-data');
	const pairs = [...exclusive, ...(isTls ? exclusiveWithTls : []), ...(hasCertificate ? [keyFields] : [])];
	const both = pairs.find(keys => keys.every(isSet));
	if (both !== undefined) {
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

/** Source: client-go, tools/clientcmd/validation.go */
const exclusive = [
	['certificate-authority-data', 'certificate-authority'],
	['client-certificate-data', 'client-certificate'],
	['token', 'username'],
	['token', 'password'],
	['exec', 'auth-provider'],
] as const;

/** Without a certificate, the key is not read. */
const keyFields = ['client-key-data', 'client-key'] as const;

/** Without TLS, these fields are not read. Source: client-go, transport */
const exclusiveWithTls = [
	['certificate-authority', 'insecure-skip-tls-verify'],
	['certificate-authority-data', 'insecure-skip-tls-verify'],
	['tokenFile', 'username'],
] as const;
