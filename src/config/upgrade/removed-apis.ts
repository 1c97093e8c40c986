import { t } from '../../base/localize.ts';
import { groupOf } from '../../model/anchor.ts';
import { locateLine, type Location } from '../../model/finding.ts';
import { listItemsOf } from '../parse/list-items.ts';
import { positionIn } from '../parse/location.ts';
import type { SourceFile } from '../parse/source.ts';
import { newestMinor, oldestMinor } from '../schema/flags/kubernetes-flags.ts';
import { findBestVersion, servedKinds } from '../schema/kubernetes-apis.ts';

/** These went before the generated table begins, in 1.22. Source: the deprecated API migration guide of Kubernetes. */
const removedIn22: Readonly<Record<string, readonly string[]>> = {
	'admissionregistration.k8s.io/v1beta1': ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'],
	'apiextensions.k8s.io/v1beta1': ['CustomResourceDefinition'],
	'apiregistration.k8s.io/v1beta1': ['APIService'],
	'certificates.k8s.io/v1beta1': ['CertificateSigningRequest'],
	'extensions/v1beta1': ['Ingress'],
	'networking.k8s.io/v1beta1': ['Ingress', 'IngressClass'],
	'rbac.authorization.k8s.io/v1beta1': ['ClusterRole', 'ClusterRoleBinding', 'Role', 'RoleBinding'],
	'scheduling.k8s.io/v1beta1': ['PriorityClass'],
	'storage.k8s.io/v1beta1': ['CSIDriver', 'StorageClass'],
};

/** The first minor version of Kubernetes 1.x without a kind, by names such as `batch/v1beta1 CronJob`. */
const removals: ReadonlyMap<string, number> = new Map([
	...Object.entries(removedIn22).flatMap(([apiVersion, kinds]) =>
		kinds.map(kind => [`${apiVersion} ${kind}`, 22] as const),
	),
	...[...servedKinds]
		.map(([name, minors]) => [name, Math.max(...minors) + 1] as const)
		.filter(([, minor]) => minor <= newestMinor),
]);

const apiVersions = [...new Set([...removals.keys()].map(name => name.split(' ')[0] ?? ''))];

export function mayUseRemovedApi(text: string): boolean {
	return apiVersions.some(apiVersion => text.includes(apiVersion));
}

export interface RemovedApi {
	readonly minor: number;
	readonly apiVersion: string;
	readonly kind: string;
	readonly location: Location;
}

/** The objects of a file whose API version a release has removed. It reads only their heads, so it also works for templates. */
export function findRemovedApis(source: SourceFile): RemovedApi[] {
	return (mayUseRemovedApi(source.text) ? splitObjects(source.text) : []).flatMap(({ start, text }) => {
		// An object in a list or in JSON is indented. Its first field shows how far.
		const margin = /^(?:( *- )|\s*\{\r?\n( +))/.exec(text)?.slice(1).join('').length ?? 0;
		const findField = (name: string): RegExpExecArray[] => [
			...text.matchAll(new RegExp(`^[ -]{${margin}}"?${name}"?: *["']?([\\w./]+)`, 'gm')),
		];
		// A chart that has two versions chooses between them.
		const [head, alternative] = findField('apiVersion');
		const [apiVersion = '', kind = ''] = [head?.[1], findField('kind')[0]?.[1]];
		const minor = removals.get(`${apiVersion} ${kind}`);
		if (!head || minor === undefined || alternative) {
			return [];
		}
		const location = locateLine({ file: source.path, line: positionIn(source, start + head.index).line });
		return { minor, apiVersion, kind, location };
	});
}

/** The items of a `List`, or else the documents. */
function splitObjects(text: string): { readonly start: number; readonly text: string }[] {
	const starts = [0, ...[...text.matchAll(/^---/gm)].map(({ index }) => index)];
	const ranges = listItemsOf(text) ?? starts.map((start, at) => ({ start, end: starts[at + 1] ?? text.length }));
	return ranges.map(({ start, end }) => ({ start, text: text.slice(start, end) }));
}

/** What to do with such an object for an upgrade between two minor versions. */
export function describeReplacement({ apiVersion, kind }: RemovedApi, from: number, to: number): string {
	if (kind === 'PodSecurityPolicy') {
		return t('Use Pod Security Admission instead.');
	}
	const group = groupOf(apiVersion) === 'extensions' ? 'networking.k8s.io' : groupOf(apiVersion);
	const replacement = findBestVersion(group, kind, to);
	if (replacement === undefined) {
		return t('Kubernetes {0} has no other version of {1}. Read its changelog for a replacement.', `1.${to}`, kind);
	}
	const convert = t('Convert the object to {0}. Its fields can differ.', replacement);
	const isServedNow = from < oldestMinor || servedKinds.get(`${replacement} ${kind}`)?.includes(from);
	return isServedNow
		? convert
		: `${convert} ${t('Apply it after the upgrade: {0} does not serve that version.', `1.${from}`)}`;
}
