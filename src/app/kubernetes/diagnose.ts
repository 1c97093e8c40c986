import type { ApiHost } from '../../kubernetes/client/api-client.ts';
import {
	probeThroughRoutes,
	type EtcdCertificates,
	type EtcdRouteProbes,
} from '../../kubernetes/client/etcd-routes.ts';
import { expiredIn } from '../../causes/access/access-expired.ts';
import {
	attemptOf,
	certificatesOfApiServer,
	isNoResponse,
	reasonOf,
	silentHealth,
	versionOfApiServer,
	type Attempt,
} from '../../kubernetes/client/own-facts.ts';
import { confirmHealth } from '../../kubernetes/client/confirm-health.ts';
import { patientTimeout } from '../../base/node/patient-timeout.ts';
import { retryLimit } from '../../net/retry.ts';
import type { Lists } from '../../kubernetes/client/lists.ts';
import { ownName } from '../../kubernetes/client/reviews.ts';
import { kubernetesProbes, listProbes } from '../../kubernetes/client/probes.ts';
import { onceForRun } from '../../etcd/client/ask.ts';
import type { Collected } from '../../engine/collect.ts';
import { componentSpecsOf } from '../../kubernetes/analysis/component-specs.ts';
import { routeInWords } from '../../kubernetes/analysis/etcd/etcd-route-facts.ts';
import { ProbeError } from '../../net/request-failure.ts';
import type { EtcdFiles } from '../../etcd/connection/connection.ts';
import { factsNeeded, type Report } from '../../engine/diagnose.ts';
import { ExpectedError } from '../../base/errors.ts';
import type { DistributionSigns } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import type { ComponentSpec, Facts, KubernetesProbes, LiveProbes } from '../../model/facts.ts';
import type { ApiServerHealth, EtcdRoute, Listing, ThrottledRequests } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { allChecks } from '../checks-for.ts';
import { askFor, hashLimitOf } from '../diagnose.ts';
import { chooseChecks } from '../checks-for.ts';
import { judgeAsked, judgeLive } from '../judge.ts';
import { type DiagnoseOptions, type Host, type Run } from '../diagnosis.ts';
import { accessOf } from '../../connect/connect.ts';
import { snapshotsKnownHere } from '../../storage/inspect/snapshots/known-here.ts';
import { openCluster, signInMs, type ClusterChoice, type OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { openWorkload } from '../../kubernetes/client/open-workload.ts';
import type { WorkloadName } from '../../kubernetes/client/workload-name.ts';
import { inWords } from '../../procedures/in-words.ts';
import { describeSilence, reachCluster } from '../../procedures/reach-cluster.ts';

export interface KubernetesOptions extends DiagnoseOptions {
	/** The most privileged route to etcd that can be used. */
	readonly route: EtcdRoute;
	/** Certificates of etcd on this host, for the route `direct`. */
	readonly etcd?: EtcdFiles;
	/** Alternatively, create a short-lived certificate from the CA of a workload cluster. */
	readonly makeCertificate?: boolean;
	/** Set for a workload cluster of Cluster API that the cluster of the context manages. */
	readonly workload?: WorkloadName;
	/** Last known client URLs of etcd, which the report offers if the API server does not respond. */
	readonly etcdUrls?: readonly string[];
}

/** Further callbacks of the user interface. */
export interface KubernetesHost extends Host, Pick<ApiHost, 'onMessage'> {
	/** Environment of the user's shell. */
	readonly env: NodeJS.ProcessEnv;
}

export interface KubernetesRun extends Run {
	readonly skipVerify: boolean;
	/** Why no request to the API server succeeded. The report then has only what the attempt showed. */
	readonly failure?: ExpectedError | undefined;
}

/** Time limit for one request after the first response: lists of large clusters are slow. */
const listMs = 30_000;

/** The time limits of a cluster, for the editor and the command line. */
export function limitsOf(timeoutMs: number): Pick<ApiHost, 'timeoutMs' | 'requestMs' | 'responseMs'> {
	return { timeoutMs: signInMs, requestMs: listMs, responseMs: timeoutMs };
}

/** The first request to an API server got no response. */
export class NoResponseError extends ExpectedError {
	readonly reason: string;
	readonly attempt: Attempt;

	constructor(reason: string, attempt: Attempt = {}) {
		super(describeNoResponse(reason, attempt), { next: attempt.place ? 'diagnose' : 'check-nodes' });
		this.reason = reason;
		this.attempt = attempt;
	}
}

function describeNoResponse(reason: string, { place, isUnconnected = false }: Attempt): string {
	if (place) {
		const first = inWords(reachCluster(place, isUnconnected).slice(0, 1));
		return `${describeSilence(place, isUnconnected)} ${first} ${reason}`;
	}
	return forFrontEnd({
		commandLine: t('The API server is not responding. Check its nodes with `quorum diagnose --ssh HOST…`. {0}', reason),
		editor: `${t('The API server is not responding.')} ${reason}`,
	});
}

/** Diagnoses a cluster through its API server, and its etcd up to the chosen route. */
export async function diagnoseKubernetes(
	choice: ClusterChoice,
	manifests: readonly ComponentSpec[],
	options: KubernetesOptions,
	host: KubernetesHost,
): Promise<KubernetesRun> {
	const cluster = await openChosen(choice, options, host);
	const throttled = cluster.client.watchThrottling();
	try {
		const failure = await firstContact(cluster, options.timeoutMs, host.signal).then(() => undefined, asExpected);
		if (failure) {
			return { ...(await judgeFailure(cluster, failure, options, host)), failure };
		}
		// The kubeconfig of a workload cluster is not on this machine, and the current context can change.
		const kubernetes = options.workload ? undefined : { ...choice, context: cluster.context.name };
		const access = { ...options.access, kubernetes, etcd: options.etcd };
		return withFlagHint(await diagnoseOpen(cluster, manifests, { ...options, access }, host, throttled));
	} finally {
		cluster.close();
	}
}

function asExpected(error: unknown): ExpectedError {
	if (error instanceof ExpectedError) {
		return error;
	}
	throw error;
}

/** The report of a first request that failed. Throws the failure if the server responded, and no certificate has expired. */
async function judgeFailure(
	cluster: OpenCluster,
	failure: ExpectedError,
	options: KubernetesOptions,
	host: Host,
): Promise<KubernetesRun> {
	const now = Date.now();
	const kubernetesCertificates = await certificatesOfApiServer(cluster.client, host.signal).catch(() => {
		throw failure;
	});
	if (failure instanceof NoResponseError) {
		const apiServerHealth = silentHealth(failure.reason, options.etcdUrls ?? [], failure.attempt);
		return judgeFew(cluster, { now, apiServerHealth, kubernetesCertificates }, options, host);
	}
	if (expiredIn(kubernetesCertificates, now) === undefined) {
		throw failure;
	}
	return judgeFew(cluster, { now, kubernetesCertificates }, options, host, failure.message);
}

/** The editor has a button for this. */
function withFlagHint(run: KubernetesRun): KubernetesRun {
	const untried = (run.collected.facts.etcdAccess?.steps ?? []).filter(({ outcome }) => outcome === 'notTried');
	const flags = untried.map(({ route }) => `\`--route ${route}\` (${routeInWords(route)})`);
	const hints = flags.length > 0 ? [t('To check more of etcd, use {0}.', flags.join(', '))] : [];
	return { ...run, report: { ...run.report, notes: [...run.report.notes, ...hints] } };
}

/** Opens the cluster of the context, or a workload cluster that it manages. */
export async function openChosen(
	choice: ClusterChoice,
	{ workload, timeoutMs }: KubernetesOptions,
	{ env, signal, onMessage }: KubernetesHost,
): Promise<OpenCluster> {
	const apiHost = {
		env,
		...limitsOf(timeoutMs),
		...(onMessage && { onMessage }),
	};
	const chosen = await openCluster(choice, apiHost);
	if (workload === undefined) {
		return chosen;
	}
	try {
		await firstContact(chosen, timeoutMs, signal);
		const opened = await openWorkload(chosen, workload, apiHost, signal);
		return { ...opened, close: () => [opened, chosen].forEach(each => each.close()) };
	} catch (error) {
		chosen.close();
		throw error;
	}
}

export async function answering(cluster: OpenCluster, timeoutMs: number, signal: AbortSignal): Promise<OpenCluster> {
	try {
		await firstContact(cluster, timeoutMs, signal);
		return cluster;
	} catch (error) {
		cluster.close();
		throw error;
	}
}

/** Signing in has its own time limit; the request itself has that of one member. */
export async function firstContact({ client }: OpenCluster, timeoutMs: number, signal: AbortSignal): Promise<string> {
	await client.clientCertificate(signal);
	const ask = (limitMs: number) => versionOfApiServer(client, AbortSignal.any([signal, patientTimeout(limitMs)]));
	// A refused connection fails again at once. The first failure has had the full time.
	const askAgain = (first: unknown) =>
		ask(retryLimit(timeoutMs)).catch((second: unknown) => Promise.reject(isNoResponse(second) ? first : second));
	try {
		const version = await ask(timeoutMs).catch((error: unknown) =>
			isNoResponse(error) && !signal.aborted ? askAgain(error) : Promise.reject(error),
		);
		return version.gitVersion;
	} catch (error) {
		if (!(error instanceof ProbeError)) {
			throw error;
		}
		const reason = reasonOf(client, error);
		throw isNoResponse(error) ? new NoResponseError(reason, attemptOf(client, error)) : new ExpectedError(reason);
	}
}

/** `diagnoseKubernetes` for an open cluster, which stays open. */
export async function diagnoseOpen(
	cluster: OpenCluster,
	manifests: readonly ComponentSpec[],
	options: KubernetesOptions,
	host: Host,
	throttled: () => ThrottledRequests = cluster.client.watchThrottling(),
): Promise<KubernetesRun> {
	const takenAt = Date.now();
	const askHealth = () => confirmHealth(cluster.client, options.timeoutMs, host.signal, options.etcdUrls);
	// Before all other requests: without a response, each of them would wait for its own time limit.
	const health = askHealth();
	const first = await health.catch(orUnknown);
	if (first?.silence) {
		return judgeOutage(cluster, first, options, host);
	}
	const listed = listProbes(cluster.lists);
	const hashLimitBytes = hashLimitOf(options.settings);
	const etcd = await etcdRoutesOf(cluster, listed, { ...options, hashLimitBytes }, host.signal);
	try {
		const probes: LiveProbes & KubernetesProbes = {
			...kubernetesProbes(cluster.client, cluster.discovery, listed, etcd, options, options.withLogs),
			...etcd.probes,
			now: async () => takenAt,
			apiServerHealth: () => health,
			snapshots: () => snapshotsKnownHere(),
			manifests: async signal => [...manifests, ...componentSpecsOf((await listed.pods(signal)).objects)],
		};
		const asked = await askFor(probes, chooseChecks(options.only, allChecks), options, host, {
			besides: ['etcdAccess'],
			judgeEarly: soFar => judgeAsked(soFar, [], judgedOf(cluster), options, takenAt, host.signal),
		});
		// An API server checks etcd at most once a second, and answers other probes with its previous result.
		const last = first?.readyz.ok ? await askHealth().catch(orUnknown) : undefined;
		const facts = { ...asked.facts, ...(last && { apiServerHealth: last }), throttledRequests: throttled() };
		const run = await judge(cluster, { ...asked, facts }, options, takenAt, host);
		const refused = await refusedOf(cluster, asked, host.signal);
		return { ...run, report: { ...run.report, ...(refused && { refused }) } };
	} finally {
		etcd.close();
	}
}

/** The report of a cluster whose API server does not respond. Sends no request. */
export function judgeOutage(
	cluster: OpenCluster,
	apiServerHealth: ApiServerHealth,
	options: DiagnoseOptions,
	host: Host,
): Promise<KubernetesRun> {
	return judgeFew(cluster, { now: Date.now(), apiServerHealth }, options, host);
}

/** `gap` is the reason for all other facts. */
function judgeFew(
	cluster: OpenCluster,
	facts: Partial<Facts> & Pick<Facts, 'now'>,
	options: DiagnoseOptions,
	host: Host,
	gap: string = t('The API server is not responding.'),
): Promise<KubernetesRun> {
	const missing = [...factsNeeded(allChecks, options.settings)].filter(name => !(name in facts));
	const gaps = Object.fromEntries(missing.map(name => [name, gap]));
	const access = { ...options.access, apiServer: hostOf(cluster.client.server.href) };
	return judge(cluster, { facts, gaps }, { ...options, access }, facts.now, host);
}

async function judge(
	cluster: OpenCluster,
	asked: Collected,
	options: DiagnoseOptions,
	takenAt: number,
	{ signal }: Host,
): Promise<KubernetesRun> {
	const judged = judgedOf(cluster);
	const run = await judgeLive(asked, [], judged, options, takenAt, signal);
	const notes = [...(cluster.notes ?? []), ...run.report.notes];
	return { ...run, report: { ...run.report, notes }, skipVerify: judged.skipVerify };
}

function judgedOf({ client, context }: OpenCluster): { readonly name: string; readonly skipVerify: boolean } {
	return { name: context.name, skipVerify: client.access.tls.skipVerify ?? false };
}

/** For a fact that can be missing. Other errors are bugs. */
export function orUnknown(error: unknown): undefined {
	if (error instanceof ExpectedError) {
		return undefined;
	}
	throw error;
}

interface RouteOptions extends Pick<
	KubernetesOptions,
	'route' | 'etcd' | 'makeCertificate' | 'timeoutMs' | 'windowMs' | 'deep'
> {
	readonly hashLimitBytes: number | undefined;
}

/** Reads the facts about etcd, up to the chosen route. */
export async function etcdRoutesOf(
	cluster: OpenCluster,
	listed: ReturnType<typeof listProbes>,
	options: RouteOptions,
	runSignal: AbortSignal,
): Promise<EtcdRouteProbes> {
	const { route, timeoutMs, windowMs, deep, hashLimitBytes } = options;
	const certificates = await certificatesFor(cluster, options);
	return probeThroughRoutes({
		client: cluster.client,
		highest: route,
		signs: onceForRun(signal => signsOf(cluster, listed, signal)),
		...(certificates && { certificates }),
		budgetMs: timeoutMs,
		runSignal,
		windowMs,
		deep,
		hashLimitBytes,
	});
}

async function refusedOf(
	{ client }: OpenCluster,
	{ refused }: Collected,
	signal: AbortSignal,
): Promise<Report['refused']> {
	if (refused === undefined) {
		return undefined;
	}
	const user = await ownName(client, signal);
	return { permissions: refused, ...(user !== undefined && { user }) };
}

/** The user specified these files, so an error ends the run. */
async function certificatesFor(
	{ etcdCertificates }: OpenCluster,
	{ etcd, makeCertificate }: Pick<KubernetesOptions, 'etcd' | 'makeCertificate'>,
): Promise<EtcdCertificates | undefined> {
	if (makeCertificate) {
		if (etcdCertificates === undefined) {
			throw new ExpectedError(t('A client certificate can be issued only for a Cluster API workload cluster.'));
		}
		return etcdCertificates;
	}
	const named = etcd && (await accessOf({ name: '', endpoints: [], ...etcd }, {}));
	return named && { note: '', get: async () => named };
}

/** Objects that show the type of the cluster. Nodes are optional: not every user can list them. */
export async function signsOf(
	{ client, discovery, lists }: OpenCluster,
	listed: ReturnType<typeof listProbes>,
	signal: AbortSignal,
): Promise<DistributionSigns> {
	const [{ gitVersion }, groups, nodes, pods] = await Promise.all([
		versionOfApiServer(client, signal),
		discovery.groups(signal),
		listed.nodes(signal).catch((error: unknown) => {
			if (error instanceof ExpectedError) {
				return { objects: [] };
			}
			throw error;
		}),
		listed.pods(signal).catch((error: unknown) => ownPods(lists, error, signal)),
	]);
	return { gitVersion, groups: [...groups.keys()], nodes: nodes.objects, pods: pods.objects };
}

/** A user who cannot list all pods can often list those in kube-system, which is enough here. */
async function ownPods(lists: Lists, error: unknown, signal: AbortSignal): Promise<Listing> {
	if (!(error instanceof ExpectedError)) {
		throw error;
	}
	return lists.all(kubernetesResources.pods, signal, { namespace: 'kube-system' }).catch(() => {
		// Reports the permission for all pods, which most checks need.
		throw error;
	});
}
