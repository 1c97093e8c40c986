import type { YamlPath } from '../../model/finding.ts';
import { minorOf, type Version } from '../../base/version.ts';
import { t } from '../../base/localize.ts';
import { knownApiVersions, shapeAt, shapeOf } from '../schema/config-fields.ts';
import { etcdConfigKeys, etcdConfigMinors } from '../schema/etcd/etcd-config-keys.ts';
import { etcdFlag, etcdMinors, flagStatus } from '../schema/etcd/etcd-flags.ts';
import { kubernetesFlag } from '../schema/flags/kubernetes-flags.ts';
import { kubeadmApis, kubeadmGates, laterFields } from '../schema/kubernetes-versions.ts';

/** Describes in which versions etcd has a flag, and what replaces it. */
export function lifeOfFlag(flag: string, version: Version | undefined): string[] {
	const known = etcdFlag(flag);
	if (!known) {
		return [];
	}
	const minors = etcdMinors.filter(minor => known.in[minor]);
	const [first = '', last = ''] = [minors[0], minors.at(-1)];
	const since = known.in[first]?.since ?? first;
	const old = minors.find(minor => known.in[minor]?.deprecated);
	const removed = etcdMinors[etcdMinors.indexOf(last) + 1];
	return [
		...(first === etcdMinors[0] && since === first ? [] : [t('Since etcd {0}.', since)]),
		...(old === undefined ? [] : [t('Deprecated since etcd {0}.', old)]),
		...(removed === undefined ? [] : [t('Removed in etcd {0}, which does not start if this flag is set.', removed)]),
		...(known.replacement === undefined ? [] : [t('Replacement: {0}', `\`${known.replacement}\``)]),
		...(version && flagStatus(flag, version) === 'unknown'
			? [`⚠ ${t('etcd {0} does not support this flag.', textOf(version))}`]
			: []),
	];
}

/** Describes in which versions a Kubernetes component has a flag. */
export function lifeOfKubernetesFlag(component: string, flag: string): string[] {
	const { first, last, deprecated, deprecatedUntil } = kubernetesFlag(component, flag) ?? {};
	return [
		...(first === undefined ? [] : [t('Since Kubernetes 1.{0}.', first)]),
		...(deprecated === undefined || deprecatedUntil !== undefined ? [] : [t('Deprecated.')]),
		...(last === undefined
			? []
			: [t('Removed in Kubernetes 1.{0}. {1} does not start if this flag is set.', last + 1, component)]),
	];
}

/** Describes in which versions kubeadm has a feature gate. */
function lifeOfGate(gate: string): string[] {
	const [since, until] = (Object.hasOwn(kubeadmGates, gate) ? kubeadmGates[gate] : undefined) ?? [];
	return [
		...(since === undefined ? [] : [t('Since Kubernetes 1.{0}.', since)]),
		...(until === undefined ? [] : [t('No longer supported since Kubernetes 1.{0}.', until)]),
	];
}

/** Describes in which versions etcd's configuration file has a key. etcd ignores unknown keys. */
export function lifeOfKey(key: string, version: Version | undefined): string[] {
	const has = (minor: string) => {
		const keys = etcdConfigKeys(minor);
		return keys !== undefined && (Object.hasOwn(keys.keys, key) || Object.hasOwn(keys.tls, key.replace(/^peer-/, '')));
	};
	const minors = etcdConfigMinors.filter(has);
	const [first, last] = [minors[0], minors.at(-1)];
	const removed = last === undefined ? undefined : etcdConfigMinors[etcdConfigMinors.indexOf(last) + 1];
	const isMissing = version && etcdConfigMinors.includes(minorOf(version)) && !has(minorOf(version));
	return [
		...(first === undefined || first === etcdConfigMinors[0] ? [] : [t('Since etcd {0}.', first)]),
		...(removed === undefined ? [] : [t('Ignored since etcd {0}.', removed)]),
		...(isMissing ? [`⚠ ${t('etcd {0} ignores this field.', textOf(version))}`] : []),
	];
}

/** Describes in which API versions and from which Kubernetes version a field exists. */
export function lifeOfField(kind: string, apiVersion: string, path: YamlPath): string[] {
	const [, name = ''] = kind.split('/');
	const [group] = apiVersion.split('/');
	const all = knownApiVersions.filter(version => version.startsWith(`${group}/`) && shapeOf(version, name));
	const having = all.filter(version => shapeAt(shapeOf(version, name), path) !== undefined);
	const [first, last] = [having[0], having.at(-1)];
	const removed = last === undefined ? undefined : all[all.indexOf(last) + 1];
	const pattern = path.map(step => (typeof step === 'number' ? '*' : step)).join('.');
	const later = laterFields[kind]?.find(field => !field.values && field.path === pattern);
	const api = kubeadmApis[apiVersion];
	return [
		...(first === undefined || first === all[0] ? [] : [t('Since {0}.', versionOf(first))]),
		...(later ? [t('Since Kubernetes 1.{0}.', later.since)] : []),
		...(removed === undefined ? [] : [t('Removed in {0}.', versionOf(removed))]),
		...(path.join() === 'apiVersion' && api ? lifeOfApi(api) : []),
		...(kind.startsWith('kubeadm/') && path.at(-2) === 'featureGates' ? lifeOfGate(String(path.at(-1))) : []),
	];
}

function lifeOfApi({ since, deprecated, refused }: (typeof kubeadmApis)[string]): string[] {
	return [
		t('Supported by kubeadm since Kubernetes 1.{0}.', since),
		...(deprecated === undefined ? [] : [t('Deprecated since Kubernetes 1.{0}.', deprecated)]),
		...(refused === undefined ? [] : [t('No longer supported since Kubernetes 1.{0}.', refused)]),
	];
}

/** `v1beta4` of `kubeadm.k8s.io/v1beta4`. */
function versionOf(apiVersion: string): string {
	return apiVersion.split('/')[1] ?? apiVersion;
}

function textOf({ major, minor, patch }: Version): string {
	return `${major}.${minor}.${patch}`;
}
