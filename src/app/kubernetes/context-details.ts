import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { factsOf } from '../../engine/check.ts';
import { collect, type Collected } from '../../engine/collect.ts';
import { componentSpecsOf } from '../../kubernetes/analysis/component-specs.ts';
import { hasLostEtcd } from '../../kubernetes/analysis/state.ts';
import { etcdFactNames } from '../../kubernetes/client/etcd-routes.ts';
import type { ListProbes } from '../../kubernetes/client/list-probes.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { kubernetesProbes, listProbes } from '../../kubernetes/client/probes.ts';
import type { FactName, Facts } from '../../model/facts.ts';
import { kubernetesFacts } from '../../model/kubernetes.ts';
import { resourceNames, watchedNames } from '../../model/kubernetes-resources.ts';
import { snapshotsKnownHere } from '../../storage/inspect/snapshots/known-here.ts';
import { allCauses, allChecks } from '../checks-for.ts';
import type { DetailsRequest } from '../live/poller.ts';
import { etcdRoutesOf } from './diagnose.ts';
import type { PollOptions } from './poll-cluster.ts';

const judged = new Set([...allChecks, ...allCauses].flatMap(factsOf));
/** Hashes read all keys, and the other two enter the raft log. */
const onlyDiagnosed: readonly FactName[] = ['hashes', 'alarms', 'authentication'];
/** Without a client certificate, etcdctl in the pods reads them. */
const ofEtcdctl: readonly FactName[] = ['statuses', 'memberLists', 'linearizableReads'];

/** Whether requests can reach more than the cache of the API server. */
export function isServing({ apiServerHealth: health }: Partial<Facts>): boolean {
	return health !== undefined && !health.silence && !hasLostEtcd(health);
}

/** What a diagnosis reads besides the watched lists, with the access to etcd that the user has allowed. */
export async function readContextDetails(
	cluster: OpenCluster,
	options: PollOptions,
	request: DetailsRequest,
): Promise<Collected> {
	const { known, timeoutMs, windowMs, signal, onInterim } = request;
	const names = chooseDetails(request);
	const listed = reuseLists(cluster, known, names);
	const limits = { timeoutMs, windowMs: 0, deep: false, hashLimitBytes: undefined };
	const etcd = await etcdRoutesOf(cluster, listed, { ...options, ...limits }, signal);
	// They show whose logs are worth reading.
	const statuses = names.includes('statuses') ? etcd.probes.statuses : async () => known.facts.statuses ?? [];
	const routes = { ...etcd, probes: { ...etcd.probes, statuses } };
	const probes = {
		...kubernetesProbes(cluster.client, cluster.discovery, listed, routes, { windowMs }),
		...etcd.probes,
		snapshots: () => snapshotsKnownHere(),
		manifests: async () => [...request.manifests, ...componentSpecsOf(known.facts.pods?.objects ?? [])],
	};
	try {
		return await collect(probes, names, signal, (_, error) => request.bug(error), { onInterim });
	} finally {
		etcd.close();
	}
}

function chooseDetails({ known, reason, wanted, polled }: DetailsRequest): FactName[] {
	const isAll = reason === 'all';
	const asksEtcd = isAll || reason === 'change' || (reason === 'cause' && wanted.includes('statuses'));
	const isWanted = (name: FactName) => isAll || wanted.includes(name);
	const ofEtcd = etcdFactNames.filter(name => asksEtcd || (isWanted(name) && !ofEtcdctl.includes(name)));
	const ofKubernetes = kubernetesFacts.filter(name => judged.has(name) && isWanted(name));
	const names = new Set<FactName>([
		...ofEtcd,
		...ofKubernetes,
		...(['podLogs', 'manifests', 'snapshots'] as const),
		...(asksEtcd ? (['etcdAccess'] as const) : []),
		// Causes of pods name the Secrets that are missing and the revision that works, and one sample of the metrics is not enough.
		...(reason === 'cause' && wanted.includes('pods')
			? (['secrets', 'replicaSets', 'controllerRevisions'] as const)
			: []),
		...(isWanted('apiServerMetrics') ? (['apiServerMetricsLater'] as const) : []),
	]);
	// The content of Secrets is read only after a diagnosis has done so.
	const unasked: readonly FactName[] = known.facts.secretCertificates ? [] : ['secretCertificates'];
	const others = new Set([...polled, ...watchedNames, ...onlyDiagnosed, ...unasked]);
	return [...names].filter(name => !others.has(name));
}

/** Requests only the lists of `names`, and those that are not watched and not known. */
function reuseLists({ lists }: OpenCluster, { facts, gaps }: Collected, names: readonly FactName[]): ListProbes {
	const fresh = listProbes(lists);
	const entries = resourceNames.map(name => {
		const isMissing = !facts[name] && judged.has(name) && !watchedNames.some(each => each === name);
		const reuse = async () => facts[name] ?? Promise.reject(new ExpectedError(gaps[name] ?? explainUncollected()));
		return [name, names.includes(name) || isMissing ? fresh[name] : reuse];
	});
	return { ...fresh, ...Object.fromEntries(entries) };
}

function explainUncollected(): string {
	return t('This data was not collected.');
}
