import { withDeadline } from '../../base/node/with-deadline.ts';
import { patientTimeout } from '../../base/node/patient-timeout.ts';
import { collect, type Collected } from '../../engine/collect.ts';
import { reply } from '../../etcd/client/ask.ts';
import { sampleAll } from '../../etcd/client/metrics.ts';
import { waitAtMost } from '../../base/node/wait.ts';
import { healthOf } from '../../etcd/client/front.ts';
import type { MemberClient, Budget } from '../../etcd/client/member-client.ts';
import { etcdProbes } from '../../etcd/client/probes.ts';
import { withoutExtras } from '../../etcd/client/questions.ts';
import { etcdPodsIn, type EtcdPod } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { reaches } from '../../kubernetes/analysis/etcd/etcd-route-facts.ts';
import { controlPlanePods, staticComponents } from '../../kubernetes/analysis/pods.ts';
import { hasLostEtcd } from '../../kubernetes/analysis/state.ts';
import { memberClientOf, metricsClientOf, ofPod } from '../../kubernetes/client/etcd-routes.ts';
import { SignInError } from '../../kubernetes/client/kubeconfig/exec-plugin.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { healthOfApiServer } from '../../kubernetes/client/own-facts.ts';
import type { Facts, Reply } from '../../model/facts.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { identify, quorumOf } from '../../model/members.ts';
import { answersOf, isOmitted } from '../../model/reply.ts';
import { deadlineError } from '../../net/request-failure.ts';
import { accessOf } from '../../connect/connect.ts';
import { reportWaiting, type Poller, type PollHost } from '../live/poller.ts';
import { orUnknown, type KubernetesOptions } from './diagnose.ts';

export type PollOptions = Pick<KubernetesOptions, 'route' | 'etcd' | 'etcdUrls'> & Pick<PollHost, 'onWaiting'>;

/** Time limit of a poll. An API server needs 2 s to report that etcd does not respond. */
export const pollMs = 3200;
/** A credential that takes longer is being renewed, which says nothing about the cluster. */
const credentialMs = 200;
/** An API server answers from its cache within this time. */
const cacheMs = 200;

/**
 * The health of the API server and the pods of the control plane. With access to etcd also the state of its members, through
 * port-forwards only: nothing runs in a pod. A fact that could not be read is missing. Throws `SignInError`.
 */
export async function pollCluster(
	cluster: OpenCluster,
	options: PollOptions,
	signal: AbortSignal,
): Promise<Partial<Facts>> {
	const now = Date.now();
	const signedIn = cluster.client.clientCertificate(signal).then(() => true);
	if (!(await waitAtMost(signedIn, credentialMs, signal))) {
		return { now };
	}
	const isLost = new AbortController();
	const [apiServerHealth, { pods, ...members }] = await Promise.all([
		withDeadline(pollMs, [signal], async inTime => {
			const health = await healthOfApiServer(cluster.client, inTime, options.etcdUrls).catch(unlessSignedOut);
			if (health && hasLostEtcd(health)) {
				// The pods come from the cache, and the port-forwards would wait for etcd.
				setTimeout(() => isLost.abort(), cacheMs);
			}
			return health;
		}),
		withDeadline(pollMs, [signal, isLost.signal], inTime =>
			askControlPlane(cluster, options, { timeoutMs: pollMs, signal: inTime }),
		),
	]);
	if (signal.aborted || !apiServerHealth) {
		return { now };
	}
	if (hasLostEtcd(apiServerHealth) || apiServerHealth.silence) {
		// No kubelet can report that a pod has stopped, and a port-forward fails before it reaches a member.
		return pods ? { now, apiServerHealth, pods: { ...pods, cached: true } } : { now, apiServerHealth };
	}
	return identify(pods ? { now, apiServerHealth, pods, ...members } : { now, apiServerHealth });
}

function unlessSignedOut(error: unknown): undefined {
	if (error instanceof SignInError) {
		throw error;
	}
	return orUnknown(error);
}

async function askControlPlane(cluster: OpenCluster, options: PollOptions, budget: Budget): Promise<Partial<Facts>> {
	// From the cache of the API server, which costs etcd nothing.
	const query = {
		namespace: 'kube-system',
		labelSelector: `component in (${staticComponents.join(',')})`,
		resourceVersion: '0',
	};
	const listed = await cluster.lists.all(kubernetesResources.pods, budget.signal, query).catch(orUnknown);
	if (!listed) {
		return {};
	}
	const pods = { ...listed, objects: controlPlanePods(listed.objects) };
	const etcd = etcdPodsIn(pods.objects);
	const members = await askMembers(cluster, etcd, options, budget).catch(orUnknown);
	return { pods, ...(members ?? (await askHealth(cluster, etcd, options, budget))) };
}

/** `undefined` without a client certificate for etcd, or if no port-forward could be opened. */
async function askMembers(
	{ client }: OpenCluster,
	pods: readonly EtcdPod[],
	{ route, etcd, onWaiting }: PollOptions,
	budget: Budget,
): Promise<Partial<Facts> | undefined> {
	if (route !== 'direct' || !etcd) {
		return undefined;
	}
	const access = await accessOf({ name: '', endpoints: [], ...etcd }, {});
	const clients = pods.map(pod => memberClientOf(client, pod, access, budget));
	const endpoints = pods.map(({ clientUrl }) => ({ url: clientUrl, source: 'discovered' as const }));
	const { signal } = budget;
	const probes = etcdProbes({
		endpoints,
		clients,
		access,
		budget,
		runSignal: signal,
		...withoutExtras,
		onStatusRequests: responses => reportPods(pods, responses, { signal, onWaiting }),
	});
	const [statuses, statusesLater, memberLists, linearizableReads] = await closing(clients, () =>
		Promise.all([
			probes.statuses(signal),
			probes.statusesLater(signal),
			probes.memberLists(signal),
			probes.linearizableReads(signal),
		]),
	);
	return statuses.every(isOmitted)
		? undefined
		: { endpoints, statuses: withHanging(statuses, clients), statusesLater, memberLists, linearizableReads };
}

/** The health pages on the metrics port need no certificate. */
async function askHealth(
	{ client }: OpenCluster,
	pods: readonly EtcdPod[],
	{ route, onWaiting }: PollOptions,
	budget: Budget,
): Promise<Partial<Facts>> {
	const asked = findPodsWithPages(pods, route);
	const clients = asked.map(pod => metricsClientOf(client, pod, budget));
	const responses = clients.map(each => reply(each, () => healthOf(each)));
	reportPods(asked, responses, { signal: budget.signal, onWaiting });
	const replies = await closing(clients, () => Promise.all(responses));
	// A timeout can come from a member that hangs, so it counts against what the diagnosis saw.
	const isUnavailable = replies.length === 0 || (replies.every(isOmitted) && !budget.signal.aborted);
	return isUnavailable ? {} : { health: withHanging(replies, clients).map((each, index) => ofPod(each, asked[index])) };
}

function findPodsWithPages(pods: readonly EtcdPod[], route: PollOptions['route']): readonly EtcdPod[] {
	return reaches(route, 'metrics') ? pods.filter(({ metricsPort }) => metricsPort !== undefined) : [];
}

/** If no member responds, the port-forwards can be the reason. */
function reportPods(
	pods: readonly EtcdPod[],
	responses: readonly Promise<unknown>[],
	{ signal, onWaiting }: Pick<PollHost, 'signal' | 'onWaiting'>,
): void {
	const urls = pods.map(({ clientUrl }) => clientUrl);
	reportWaiting(urls, responses, { signal, onWaiting: open => onWaiting?.(open.length < urls.length ? open : []) });
}

/** One sample of the metrics of each member, through port-forwards. Empty if the allowed access leads to none. */
export async function readPodMetrics(
	{ client }: OpenCluster,
	{ route, etcd }: PollOptions,
	{ known, timeoutMs, signal, bug }: Parameters<Poller['readMetrics']>[0],
): Promise<Collected> {
	const all = etcdPodsIn(controlPlanePods(known.facts.pods?.objects ?? []));
	const access = route === 'direct' && etcd ? await accessOf({ name: '', endpoints: [], ...etcd }, {}) : undefined;
	const pods = access ? all : findPodsWithPages(all, route);
	const budget = { timeoutMs, signal: AbortSignal.any([signal, patientTimeout(timeoutMs)]) };
	const clients = pods.map(pod =>
		access ? memberClientOf(client, pod, access, budget) : metricsClientOf(client, pod, budget),
	);
	const questions = { ...withoutExtras, endpoints: [], clients, access: access ?? {}, budget, runSignal: signal };
	const metrics = async () => (await sampleAll(clients, questions)).map((each, index) => ofPod(each, pods[index]));
	return closing(clients, () =>
		collect({ metrics }, pods.length > 0 ? ['metrics'] : [], signal, (_, error) => bug(error)),
	);
}

/**
 * A timeout behind a port-forward proves nothing alone. If the port-forward was open and most members responded through
 * theirs, this member hangs.
 */
function withHanging<T>(replies: readonly Reply<T>[], clients: readonly MemberClient[]): Reply<T>[] {
	const { silence } = deadlineError(pollMs, true);
	const doOthersWork = answersOf(replies).length >= quorumOf(replies.length);
	return replies.map((each, index) =>
		doOthersWork && isOmitted(each) && clients[index]?.hasTimedOutInTunnel ? { ...each, silence } : each,
	);
}

function closing<T>(clients: readonly MemberClient[], ask: () => Promise<T>): Promise<T> {
	return ask().finally(() => clients.forEach(each => each.close()));
}
