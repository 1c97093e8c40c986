import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { etcdPlaces, etcdPodsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { etcdSetsIn, labelOfSet, podsOfSet, type EtcdSet } from '../../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { statefulSetNameOf } from '../../kubernetes/analysis/pods.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import type { Listing } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import type { MemberSummary } from '../../model/members.ts';
import { roleWord } from '../../report/report-words.ts';
import { isPodReady, makePodRow, markPod } from './pod-rows.ts';
import { compareMarks, decideMark, findWorstMark, pageRows, type Mark, type Row } from './rows.ts';
import { findProblems, keepSystemPods, readSeen, type Seen } from './seen.ts';

/** The members as their pods show them. `members` adds role and version. */
function listEtcdPodRows(seen: Seen, members: readonly MemberSummary[] = []): (Row & { readonly isReady: boolean })[] {
	return (keepSystemPods(seen.facts).pods?.objects ?? []).flatMap(pod =>
		etcdPodsIn([pod]).map(({ memberName }) => {
			const member = members.find(({ name, asked }) => asked && name === memberName);
			const words = member ? [roleWord(member), member.version ?? ''] : [];
			return { ...makePodRow(pod, seen, memberName, ...words), isReady: isPodReady(pod) };
		}),
	);
}

/** The pods of etcd, read once, for a view that does not report when it is hidden. */
export async function etcdRows(
	{ lists }: OpenCluster,
	members: readonly MemberSummary[],
	signal: AbortSignal,
): Promise<Row[]> {
	for (const place of etcdPlaces) {
		const pods = await lists.all(kubernetesResources.pods, signal, place);
		const rows = listEtcdPodRows(readSeen({ facts: { pods }, gaps: {} }), members);
		if (rows.length > 0) {
			return rows;
		}
	}
	return [];
}

/** For a backup, whose members cannot be asked. */
export function makeEtcdPodSection(seen: Seen): Row | undefined {
	const children = listEtcdPodRows(seen);
	const description = `${children.filter(({ isReady }) => isReady).length}/${children.length}`;
	const mark = findWorstMark(children.flatMap(row => row.mark ?? []));
	return children.length === 0 ? undefined : { id: 'etcd', label: t('etcd'), description, mark, children };
}

const filterSetPods = memoize(({ objects }: Listing) => objects.filter(pod => statefulSetNameOf(pod) !== undefined));

/** The etcd clusters of applications and of hosted control planes. */
export function makeEtcdSetSection(seen: Seen): Row | undefined {
	const { statefulSets, pods } = seen.facts;
	// Without all pods, each member would look missing.
	if (!pods || seen.gaps.pods !== undefined) {
		return undefined;
	}
	const rows = etcdSetsIn(statefulSets?.objects ?? [], filterSetPods(pods))
		.map(set => makeSetRow(set, seen))
		.sort((a, b) => compareMarks(a.mark, b.mark));
	if (rows.length === 0) {
		return undefined;
	}
	return {
		id: 'etcdSets',
		label: t('etcd in StatefulSets'),
		description: `${rows.filter(({ isReady }) => isReady).length}/${rows.length}`,
		mark: findWorstMark(rows.map(({ mark }) => mark)),
		children: () => pageRows(rows, row => row),
	};
}

function makeSetRow(set: EtcdSet, seen: Seen): Row & { readonly mark: Mark; readonly isReady: boolean } {
	const { namespace, name } = set;
	const members = podsOfSet(set);
	const ready = set.pods.filter(isPodReady).length;
	const isReady = ready >= members.length;
	const own = decideMark(findProblems(seen, { kind: 'StatefulSet', namespace, name }), isReady);
	const listRows = () =>
		members.map(({ name: id, memberName, object, exists }): Row =>
			exists
				? makePodRow(object, seen, memberName)
				: { id, label: memberName, description: t('no pod'), mark: 'unready' },
		);
	return {
		id: labelOfSet(set),
		label: labelOfSet(set),
		description: `${ready}/${members.length}`,
		mark: findWorstMark([own, ...set.pods.map(pod => markPod(pod, seen))]),
		isReady,
		diagnoses: { namespace, name },
		children: members.length > 0 ? listRows : undefined,
	};
}
