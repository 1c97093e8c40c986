import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { etcdSetsIn, optionsOfSet, type EtcdSet } from '../../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { ApiError } from '../../kubernetes/client/api-client.ts';
import type { ListQuery } from '../../kubernetes/client/calls.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { PermissionError } from '../../model/permission.ts';

/** Which etcd of an application the user means. */
export interface SetSelection {
	/** Default: all namespaces. */
	readonly namespace?: string | undefined;
	/** A label selector for the pods or the StatefulSet. */
	readonly selector?: string | undefined;
	readonly name?: string | undefined;
}

/** The one StatefulSet that is selected, with all its pods, also those that the labels leave out. */
export async function findStatefulSet(
	{ lists }: ReadableCluster,
	{ namespace, selector, name }: SetSelection,
	signal: AbortSignal,
): Promise<EtcdSet> {
	const list = async (query: ListQuery): Promise<EtcdSet[]> => {
		const [pods, sets] = await Promise.all([
			lists.all(kubernetesResources.pods, signal, query),
			lists.all(kubernetesResources.statefulSets, signal, query).then(({ objects }) => objects, noneIfDenied),
		]);
		return etcdSetsIn(sets, pods.objects);
	};
	const [all, labeled] = await Promise.all([
		list(namespace === undefined ? {} : { namespace }),
		selector === undefined
			? undefined
			: list({ ...(namespace !== undefined && { namespace }), labelSelector: selector }).catch(asBadSelector),
	]);
	const isLabeled = (set: EtcdSet): boolean =>
		labeled?.some(each => each.namespace === set.namespace && each.name === set.name) ?? true;
	const matches = all.filter(set => (name ?? set.name) === set.name && isLabeled(set));
	const [only, other] = matches;
	if (only && !other) {
		return only;
	}
	const choices = (only ? matches : all).slice(0, 10).map(set => `\`${optionsOfSet(set)}\``);
	if (only) {
		throw new ExpectedError(
			t('{0} StatefulSets with etcd match. Select one: {1}.', matches.length, choices.join(', ')),
		);
	}
	if (choices.length > 0) {
		throw new ExpectedError(t('No StatefulSet with etcd matches. These exist: {0}.', choices.join(', ')));
	}
	throw new ExpectedError(
		namespace === undefined
			? t('No StatefulSet with etcd found.')
			: t('No StatefulSet with etcd found in namespace {0}.', namespace),
	);
}

/** The pods name their StatefulSet. Only missing pods are then not known. */
function noneIfDenied(error: unknown): readonly KubeObject[] {
	if (error instanceof PermissionError) {
		return [];
	}
	throw error;
}

function asBadSelector(error: unknown): never {
	throw error instanceof ApiError && error.status === 400
		? new ExpectedError(t('The label selector is not valid: {0}', error.message))
		: error;
}
