import { GiB } from '../../../base/bytes.ts';
import { goBoolean, goNumber } from '../../../base/formats/go-values.ts';
import { isUnspecified } from '../../../base/hosts.ts';
import { isMasked } from '../../../base/masks.ts';
import { isSecuritySetting } from '../../../procedures/security-settings.ts';
import type { Correction } from './correction.ts';
import { turnsProtectionOff } from './protections.ts';
import { exits, findMisspelled, type Subject } from './subject.ts';

/** Their defaults are no substitute: the component would be another one, or serve nobody. */
const essential = new RegExp(
	[
		'^--(?:name|config|config-file|config-dir|initial-.*|(?:listen|advertise)-(?:client|peer)-urls|advertise-address)$',
		'^--(?:etcd-servers.*|bind-address|secure-port|cluster-(?:cidr|name|dns|domain)|allocate-node-cidrs|leader-elect)$',
		'^--(?:cloud-.*|hostname-override|node-ip|cgroup-driver|container-runtime-endpoint|pod-manifest-path)$',
		'^(?:apiVersion|kind|cgroupDriver|clusterD.*|containerRuntimeEndpoint|resolvConf|staticPodPath|server|node-.*)$',
	].join('|'),
);

export function isEssential(key: string): boolean {
	return essential.test(key);
}

/** Sizes and times of queues and caches. They protect nothing, also if they belong to the audit log or to a webhook. */
const tuning = /^--.*-(?:batch-(?:buffer|max|throttle)-\w+|initial-backoff|cache-size|syncs)$/;

/** The old file cannot undo what another value does. */
const lasting =
	/wal-dir|root-dir|datastore|etcd-prefix|encryption|cluster-(?:init|reset)|disable-etcd|service-cidr|storage-(?:backend|media-type)|eviction|max-?pods|^root$|^version$/i;

export function isOfData(key: string): boolean {
	return /data-dir|^volume\w+\[etcd-data\]\.(?:hostPath\.path|mountPath)$/.test(key);
}

/** Whether an edit keeps the component as safe as it is, and the old file can undo it. */
export function isSafe(correction: Correction, subject: Subject): boolean {
	const { key, edit, own, value } = correction;
	if (lasting.test(key) || key.includes('force-new-cluster')) {
		return false;
	}
	if (value === undefined) {
		return canRemove(correction, subject);
	}
	// A misspelled name has kept its value from taking effect.
	const before = edit.kind === 'rename' ? undefined : own?.value;
	const isHarmless = correction.isUsual ? !turnsProtectionOff(key, before, value) : !lowersSafety(key, before, value);
	return isHarmless && canUndo(correction, subject);
}

function canRemove({ key, own }: Correction, subject: Subject): boolean {
	if (own?.form === 'directive') {
		return /^(?:Limit[A-Z]+|Memory(?:Max|Limit)|TasksMax)$/.test(key);
	}
	const isOfPod = subject.one.supervisor === 'static-pod' && !key.startsWith('--');
	// The other items of a list would be lost.
	const isList = own?.value.includes(',') === true || key.endsWith(']');
	const isNeeded = essential.test(key) || isOfData(key) || key.includes('service-cluster-ip-range');
	const protects = isProtecting(key) || turnsProtectionOff(key, own?.value, undefined);
	return !isOfPod && !isList && !isNeeded && !protects && keepsQuota(key, undefined, subject);
}

export function isProtecting(key: string): boolean {
	return isSecuritySetting(key) && !tuning.test(key);
}

export function lowersSafety(key: string, before: string | undefined, after: string): boolean {
	const listensOnAll = (text = ''): boolean =>
		text.split(',').some(item => item === '0.0.0.0' || item === '::' || isUnspecified(item));
	if (turnsProtectionOff(key, before, after)) {
		return true;
	}
	if (/AlwaysAllow|AlwaysAdmit/.test(after) || (listensOnAll(after) && !before?.includes('0.0.0.0'))) {
		return true;
	}
	if (/^(?:User|Group)$/.test(key)) {
		return after === 'root' || after === '0';
	}
	const isOn = goBoolean(after);
	const opens = /anonymous|insecure|skip|privileged|profiling|debugging|auto-tls|bootstrap-token|^--disable-/i.test(
		key,
	);
	if (isOn !== undefined && goNumber(after) === undefined) {
		return opens ? isOn : !isOn && isSecuritySetting(key);
	}
	// A value that the program takes was chosen by someone.
	const isChosen = Boolean(before) && findMisspelled(before ?? '', [after]) === undefined && !/^\/|:\/\//.test(after);
	return (isSecuritySetting(key) && isChosen) || /^(?:securityContext|Exec(?!Start$))|read-?only-?port/i.test(key);
}

function canUndo(correction: Correction, subject: Subject): boolean {
	const { key, own, value = '', origin, edit } = correction;
	const { one, machine } = subject;
	const { etcdData, unusedEtcdData, runtime } = machine.state;
	if (isOfData(key)) {
		// An etcd that runs has data where it looks now, or has made some there.
		const isBack = value === unusedEtcdData?.path || (edit.kind === 'rename' && value === etcdData?.path);
		// The value of an unknown name is masked. The plan reads it, and checks that the data is there.
		const isHidden = edit.kind === 'rename' && isMasked(value) && unusedEtcdData !== undefined;
		return one.component === 'etcd' && (isBack || isHidden) && exits(one, machine.state);
	}
	if (key === 'image' && edit.kind !== 'rename') {
		// An image that the node lacks has not run there, and has converted no data.
		const images = runtime?.images ?? [];
		return images.includes(value) && !images.includes(own?.value ?? '') && exits(one, machine.state);
	}
	if (/^--initial-cluster(?:-state|-token)?$/.test(key) && edit.kind !== 'rename') {
		return origin === 'member-list' || correction.sign === 'mistake';
	}
	if (key.includes('service-cluster-ip-range')) {
		return exits(one, machine.state);
	}
	const isLower =
		key.includes('quota-backend-bytes') && (goNumber(value) || 2 * GiB) < (goNumber(own?.value ?? '') || 2 * GiB);
	return !key.includes('compaction-retention') && !isLower && keepsQuota(key, value, subject);
}

/** etcd stops all writes if its quota is below the size of its database. */
function keepsQuota(key: string, value: string | undefined, { machine }: Subject): boolean {
	const bytes = goNumber(value) || 2 * GiB;
	return !key.includes('quota-backend-bytes') || (machine.state.etcdData?.databaseBytes ?? Infinity) < bytes;
}
