import { t } from '../base/localize.ts';
import { itemsOf, textOf, type KubeObject } from '../model/kubernetes.ts';
import type { DeletedObject } from './deleted-objects.ts';
import { groupKindOf, isFinished, isOfHelm, repeatsWork } from './recreated.ts';
import { isUnreadable } from './stored-object.ts';

/** Why an object is not restored together with others. */
export type Reason =
	| 'unreadable'
	| 'hidden'
	| 'not-served'
	| 'other-volume'
	| 'needs-claim'
	| 'deleted-earlier'
	| 'created-later'
	| 'grants-access'
	| 'blocks-requests'
	| 'finished'
	| 'unfinished'
	| 'volume-deleted'
	| 'exists'
	| 'excluded'
	| 'recreated';

export interface LeftOut {
	readonly label: string;
	readonly reason: Reason;
}

/** Deleting one of these is the usual cure if its pods are gone. */
const interceptors = /^(\w+(Configuration|Binding)\.admissionregistration|APIService\.apiregistration)\.k8s\.io$/;

/** What shows whether restoring an object gives access to someone who still exists. */
export interface Access {
	/** The ServiceAccounts that were deleted, too, as `NAMESPACE/NAME`. */
	readonly deletedAccounts: ReadonlySet<string>;
	/** The RoleBindings and ClusterRoleBindings that exist. */
	readonly bindings: readonly KubeObject[];
}

/** Undefined if the object is restored. */
export function reasonToLeaveOut(deleted: DeletedObject, access: Access): Reason | undefined {
	const { object, timing } = deleted;
	if (timing === 'deleted-earlier' || timing === 'created-later') {
		return timing;
	}
	if (isUnreadable(object)) {
		return 'unreadable';
	}
	// Helm would create a missing Job again, so it is restored, but suspended.
	if (isFinished(object) && !(groupKindOf(object) === 'Job.batch' && isOfHelm(object))) {
		return 'finished';
	}
	if (repeatsWork(object)) {
		return 'unfinished';
	}
	if (groupKindOf(object) === 'PersistentVolume' && !isRetained(object)) {
		return 'volume-deleted';
	}
	// A kubelet registers its node again. The old pod CIDR can belong to another node by now.
	if (['Node', 'CSINode.storage.k8s.io'].includes(groupKindOf(object))) {
		return 'recreated';
	}
	if (timing === undefined && interceptors.test(groupKindOf(object))) {
		return 'blocks-requests';
	}
	return timing === undefined && grantsAccess(object, access) ? 'grants-access' : undefined;
}

export function isRetained(volume: KubeObject): boolean {
	return textOf(volume, 'spec', 'persistentVolumeReclaimPolicy') === 'Retain';
}

/** Whether someone who still exists gets access again. Deleting such an object is how access is revoked. */
function grantsAccess(object: KubeObject, { deletedAccounts, bindings }: Access): boolean {
	const { name, namespace } = object.metadata;
	if (object.kind === 'Secret') {
		return object['type'] === 'bootstrap.kubernetes.io/token' && namespace === 'kube-system';
	}
	if (groupKindOf(object).endsWith('Role.rbac.authorization.k8s.io')) {
		return bindings.some(
			each =>
				textOf(each, 'roleRef', 'kind') === object.kind &&
				textOf(each, 'roleRef', 'name') === name &&
				(namespace === undefined || namespace === each.metadata.namespace),
		);
	}
	return (
		object.apiVersion.startsWith('rbac.authorization.k8s.io/') &&
		itemsOf(object, 'subjects').some(
			subject =>
				textOf(subject, 'kind') !== 'ServiceAccount' ||
				!deletedAccounts.has(`${textOf(subject, 'namespace') ?? namespace}/${textOf(subject, 'name')}`),
		)
	);
}

export function reasonsInWords(): Readonly<Record<Reason, string>> {
	return {
		unreadable: t('cannot be read'),
		hidden: t('the values of Secrets are hidden'),
		'not-served': t('its stored version is not served and cannot be converted'),
		'other-volume': t('the volume of that name may be other storage'),
		'needs-claim': t('it would create a claim that can bind to an unrelated volume; create its claims first'),
		'deleted-earlier': t('deleted before its namespace or definition'),
		'created-later': t('created after its namespace or definition was deleted'),
		'grants-access': t('grants access that may have been revoked on purpose'),
		'blocks-requests': t('can block requests, and may have been removed on purpose'),
		finished: t('finished, and would run again'),
		unfinished: t('not finished, and would run again from the beginning'),
		'volume-deleted': t('its reclaim policy deletes the data'),
		exists: t('exists, and is not replaced'),
		excluded: t('excluded'),
		recreated: t('controllers create it again'),
	};
}

const maxListed = 30;

export function listOf(labels: readonly string[]): string {
	const listed = labels.slice(0, maxListed).join(', ');
	return labels.length > maxListed ? t('{0} and {1} more', listed, labels.length - maxListed) : listed;
}

/** One sentence for each reason, the most serious first. What controllers create again is counted by kind. */
export function leftOutInWords(leftOut: readonly LeftOut[]): string[] {
	return Object.entries(reasonsInWords()).flatMap(([reason, words]) => {
		const labels = leftOut.filter(each => each.reason === reason).map(({ label }) => label);
		const kinds = [...Map.groupBy(labels, label => label.split('/')[0])].map(([kind, all]) => `${all.length} ${kind}`);
		const named = reason === 'recreated' ? kinds : labels;
		return labels.length > 0 ? [t('Left out ({0}): {1}.', words, listOf(named))] : [];
	});
}
