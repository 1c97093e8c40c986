import { goDuration } from '../../base/formats/go-duration.ts';
import { flagFieldsOf, kubernetesFlag } from '../schema/flags/kubernetes-flags.ts';

/** Source: `DefaultEvictionHard` of the kubelet. */
export const defaultEvictionHard = {
	'memory.available': '100Mi',
	'nodefs.available': '10%',
	'nodefs.inodesFree': '5%',
	'imagefs.available': '15%',
	'imagefs.inodesFree': '5%',
};

/** Defaults of fields that have no flag, or a flag with another default. Source: the reference of KubeletConfiguration. */
const ownDefaults: ReadonlyMap<string, string> = new Map([
	['authentication.anonymous.enabled', 'false'],
	['authentication.webhook.enabled', 'true'],
	['authorization.mode', 'Webhook'],
	['enableDebugFlagsHandler', 'true'],
	['enableProfilingHandler', 'true'],
	['enableSystemLogHandler', 'true'],
	...Object.entries(defaultEvictionHard).map(([signal, value]) => [`evictionHard.${signal}`, value] as const),
	['readOnlyPort', '0'],
]);

/** Whether kubeadm writes this value for a field that is not set. */
export function isUnsetValue(field: string, value: string): boolean {
	return value === '0s' || (value === '0' && field.startsWith('logging.'));
}

/** Whether a kubelet of this minor version has the value without being configured. */
export function isKubeletDefault(field: string, value: string, minor: number | undefined): boolean {
	const flag = flagFieldsOf('kubelet').find(each => each.field === field)?.flag;
	const entry = flag === undefined ? undefined : kubernetesFlag('kubelet', flag);
	const ofFlag = entry?.defaultBy?.findLast(([since]) => since <= (minor ?? Infinity))?.[1] ?? entry?.default;
	const known = ownDefaults.get(field) ?? ofFlag;
	if (known !== undefined) {
		return isUnsetValue(field, value) || isSameValue(known, value);
	}
	return /^(?:0s?|false|)$/.test(value) && !field.startsWith('featureGates.');
}

/** A kubelet serves full durations, and its lists are read without spaces. */
export function isSameValue(a: string, b: string): boolean {
	return a.replaceAll(', ', ',') === b.replaceAll(', ', ',') || (goDuration(a) ?? NaN) === goDuration(b);
}
