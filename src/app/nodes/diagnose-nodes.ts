import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { patientTimeout } from '../../base/node/patient-timeout.ts';
import type { Collected } from '../../engine/collect.ts';
import { checks as etcdChecks } from '../../etcd/checks/index.ts';
import type { EtcdQuestions } from '../../etcd/client/questions.ts';
import { waitAtMost } from '../../base/node/wait.ts';
import { timeToSecondSample } from '../../base/sampling.ts';
import { etcdPodsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { followedFactNames } from '../../kubernetes/client/etcd-routes.ts';
import type { ComponentSpec, FactName, Probe, Probes } from '../../model/facts.ts';
import type { HostState } from '../../model/host.ts';
import { kubernetesFacts } from '../../model/kubernetes.ts';
import { isAnswered } from '../../model/reply.ts';
import type { HostRoute } from '../../net/route/host-route.ts';
import { inOneRun } from '../../net/route/one-run.ts';
import { snapshotsKnownHere } from '../../storage/inspect/snapshots/known-here.ts';
import { allChecks } from '../checks-for.ts';
import { askFor } from '../diagnose.ts';
import { chooseChecks } from '../checks-for.ts';
import { judgeAsked, judgeLive } from '../judge.ts';
import { type DiagnoseOptions, type Run } from '../diagnosis.ts';
import { orUnknown, type KubernetesHost, type KubernetesRun } from '../kubernetes/diagnose.ts';
import { openApi } from './api-of-nodes.ts';
import { hasComponentDown } from './cluster-of-host.ts';
import { neededMs, testNodes, type Listed } from './connections-of-nodes.ts';
import { openEtcd, type NodeProbes } from './etcd-of-nodes.ts';
import { listLogins, type NodeChoice } from './node-choice.ts';
import { openRoutes, readNode, shareOfHost, type OpenNode, type ReadNode, type RoutedLogin } from './open-node.ts';

export interface NodeOptions extends DiagnoseOptions {
	/** The user chose `windowMs`. Otherwise, an outage is reported without waiting for it. */
	readonly isWindowChosen?: boolean | undefined;
	/** From files that the user named, besides those on the hosts. */
	readonly manifests?: readonly ComponentSpec[] | undefined;
}

/** How long the cluster waits for the other hosts after the first one was read. Quorum default. */
const graceMs = 1500;
/** After a host has waited for a program that hangs, the cluster gets the rest of the timeout and this time. */
const extraMs = 1000;

/** Reads the hosts, then their cluster with the credentials on them. What does not respond is a fact, not an error. */
export async function diagnoseNodes(
	choice: NodeChoice,
	options: NodeOptions,
	host: KubernetesHost,
): Promise<KubernetesRun> {
	chooseChecks(options.only);
	return inOneRun(async () => {
		const logins = openRoutes(listLogins(choice));
		const loggedIn = new Set<HostRoute>();
		try {
			const readers = logins.map(login => readerOf(login, loggedIn));
			const hasAskedSince = (time: number): boolean => logins.some(({ route }) => route.hasAskedSince(time));
			return await diagnoseWith(
				await startReading(readers, hasAskedSince, options.timeoutMs, host),
				choice,
				options,
				host,
			);
		} finally {
			logins.forEach(({ route }) => route.close());
		}
	});
}

/** A host that has not let Quorum in is not tried again in the same diagnosis. */
function readerOf(login: RoutedLogin, loggedIn: Set<HostRoute>): NodeReader {
	let first: Promise<ReadNode> | undefined;
	return (limitMs, signal) => {
		if (first && login.route.tunnelAs && !loggedIn.has(login.route)) {
			return first;
		}
		const reading = readNode(login, limitMs, signal, loggedIn);
		first ??= reading;
		return reading;
	};
}

type NodeReader = (timeoutMs: number, signal: AbortSignal) => Promise<ReadNode>;

interface FirstReading {
	readonly readers: readonly NodeReader[];
	readonly takenAt: number;
	readonly pending: readonly Promise<ReadNode>[];
	readonly early: readonly OpenNode[];
}

/** If the user had to answer a question, the diagnosis begins after that, so that its facts are from one moment. */
async function startReading(
	readers: readonly NodeReader[],
	hasAskedSince: (time: number) => boolean,
	timeoutMs: number,
	host: KubernetesHost,
): Promise<FirstReading> {
	const start = async (): Promise<FirstReading> => {
		const takenAt = Date.now();
		const pending = readers.map(read => read(timeoutMs, host.signal));
		host.progress(0, pending.length, t('Reading the hosts'));
		return { readers, takenAt, pending, early: await firstNodes(pending, host.signal) };
	};
	const first = await start();
	if (!hasAskedSince(first.takenAt)) {
		return first;
	}
	await Promise.all(first.pending);
	return start();
}

async function diagnoseWith(
	{ readers, takenAt, pending, early }: FirstReading,
	choice: NodeChoice,
	options: NodeOptions,
	host: KubernetesHost,
): Promise<KubernetesRun> {
	const { timeoutMs } = options;
	const { nodes, foreign } = ofOneCluster(early);
	const isOutage = early.some(({ state }) => hasComponentDown(state));
	const skipsWindow = !options.isWindowChosen && (isOutage || early.length < pending.length);
	const leftMs = early.some(({ state }) => hasWaited(state)) ? timeoutMs * (1 - shareOfHost) + extraMs : timeoutMs;
	// Hosts that take more than half a timeout to read do so at the cost of the window, of which half remains.
	const sampleBy = options.isWindowChosen ? undefined : takenAt + options.windowMs + timeoutMs / 2;
	const windowMs = timeToSecondSample({ windowMs: options.windowMs, sampleBy }, Date.now(), options.windowMs / 2);
	const limits = { timeoutMs: Math.min(timeoutMs, Math.round(leftMs)), windowMs: skipsWindow ? 0 : windowMs };
	const secrets = listLogins(choice).flatMap(login => Object.values(login.secrets ?? {}));
	const notes = foreign.map(each =>
		t('{0} has other CAs than the first host, so its cluster was not queried.', each.name),
	);
	let reading = Promise.all(pending);
	const cluster = openParts(nodes, { ...options, ...limits }, isOutage, host, {
		// The window ends when it would have without the time for the hosts.
		startedAt: skipsWindow ? Date.now() : takenAt + options.windowMs - windowMs,
		sampleBy,
		onChange: limitMs => (reading = readAgain(readers, reading, limitMs, host.signal)),
	});
	const testing = testReadNodes(pending, cluster.listed, limits.timeoutMs + windowMs / 2, host.signal);
	const judgeWith = async (judge: typeof judgeLive, asked: Collected): Promise<Run> => {
		const read = await reading;
		const hosts = read.map(({ reply }) => reply).map(await testing);
		const name = hosts.map(each => each.name).join(', ');
		return judge(
			{ ...asked, facts: { ...asked.facts, hosts } },
			secrets,
			{ name, notes: [...notes, ...read.flatMap(({ refusal }) => refusal ?? [])] },
			options,
			takenAt,
			host.signal,
		);
	};
	const [asked] = await Promise.all([
		askCluster(nodes, cluster, { ...options, ...limits }, takenAt, host, soFar => judgeWith(judgeAsked, soFar)),
		reading,
		testing,
	]);
	// One timeout on a host is no outage. If the cluster has not responded either, that was the second try.
	if (
		(await reading).some(({ node }) => node && hasWaited(node.state) && !hasFrozen(node.state)) &&
		hasResponded(asked)
	) {
		reading = readAgain(readers, reading, timeoutMs, host.signal);
	}
	const run = await judgeWith(judgeLive, asked);
	return { ...run, skipVerify: false };
}

/** What a host showed before a member ended or started is outdated, and so are the tests of its connections. */
async function readAgain(
	readers: readonly NodeReader[],
	earlier: Promise<readonly ReadNode[]>,
	limitMs: number,
	runSignal: AbortSignal,
): Promise<ReadNode[]> {
	const signal = AbortSignal.any([runSignal, AbortSignal.timeout(Math.ceil(limitMs))]);
	const again = readers.map(read =>
		read(limitMs, signal).then(
			later => (later.node && !signal.aborted ? later : undefined),
			(error: unknown) => (signal.aborted ? undefined : Promise.reject(error)),
		),
	);
	const [known, newer] = await Promise.all([earlier, Promise.all(again)]);
	return known.map((each, index) => newer[index] ?? each);
}

/** A host is late if its own components hang, and then its connections matter most. */
async function testReadNodes(
	pending: readonly Promise<ReadNode>[],
	listed: Listed,
	withinMs: number,
	signal: AbortSignal,
): ReturnType<typeof testNodes> {
	const end = Date.now() + withinMs;
	const read = await Promise.all(pending.map(each => waitAtMost(each, withinMs - neededMs, signal)));
	const { nodes } = ofOneCluster(read.flatMap(each => each?.node ?? []));
	return testNodes(nodes, listed, end - Date.now(), signal);
}

function hasWaited({ components, kubeconfigs }: HostState): boolean {
	return [...components, ...kubeconfigs].some(({ health }) => health?.outcome === 'timeout');
}

function hasFrozen({ components }: HostState): boolean {
	return components.some(({ process }) => process?.isStopped);
}

function hasResponded({ facts: { statuses = [], apiServerHealth } }: Collected): boolean {
	const isAnyAsked = statuses.length > 0 || apiServerHealth !== undefined;
	return isAnyAsked && statuses.every(isAnswered) && !apiServerHealth?.silence;
}

/** The hosts that are read soon after the first one, in the given order: one that hangs must not delay the cluster. */
async function firstNodes(pending: readonly Promise<ReadNode>[], signal: AbortSignal): Promise<OpenNode[]> {
	const nodes: (OpenNode | undefined)[] = [];
	const noted = pending.map(async (reading, index) => (nodes[index] = (await reading).node));
	const all = Promise.all(noted);
	const hasCluster = (node?: OpenNode) => node?.state.components.some(({ component }) => servers.includes(component));
	await Promise.race([all, ...noted.map(async each => hasCluster(await each) || all)]);
	await waitAtMost(all, graceMs, signal);
	return nodes.filter(node => node !== undefined);
}

const servers: readonly string[] = ['etcd', 'kube-apiserver', 'k3s', 'rke2'];

/** Members of two clusters would look like one cluster that has split, and the cure for that deletes data. */
function ofOneCluster(all: readonly OpenNode[]): { readonly nodes: OpenNode[]; readonly foreign: OpenNode[] } {
	const etcdAuthorities = ({ certificates }: HostState): string[] =>
		certificates.flatMap(({ isAuthority, fingerprint, path }) =>
			isAuthority && fingerprint !== undefined && path.includes('etcd') ? [fingerprint] : [],
		);
	const first = all.map(({ state }) => etcdAuthorities(state)).find(found => found.length > 0) ?? [];
	const foreign = all.filter(({ state }) => {
		const own = etcdAuthorities(state);
		return own.length > 0 && !own.some(fingerprint => first.includes(fingerprint));
	});
	return { nodes: all.filter(node => !foreign.includes(node)), foreign };
}

interface Parts {
	readonly api: Promise<NodeProbes>;
	readonly etcd: Promise<NodeProbes>;
	readonly listed: Listed;
	readonly signal: AbortSignal;
}

function openParts(
	nodes: readonly OpenNode[],
	options: NodeOptions,
	isOutage: boolean,
	host: KubernetesHost,
	watching: Pick<EtcdQuestions, 'startedAt' | 'sampleBy' | 'onChange'>,
): Parts {
	const { timeoutMs, windowMs } = options;
	const within = (ms: number): AbortSignal => AbortSignal.any([host.signal, patientTimeout(ms)]);
	// Otherwise, the lists of a large cluster can take longer.
	const signal = isOutage ? within(timeoutMs + windowMs) : host.signal;
	const api = openApi(nodes, { ...options, sampleBy: watching.sampleBy }, { ...host, signal });
	const urlsOfPods = async (): Promise<string[]> => {
		const pods = await api.then(({ probes }) => probes.pods?.(signal)).catch(orUnknown);
		return etcdPodsIn(pods?.objects ?? []).map(({ clientUrl }) => clientUrl);
	};
	const etcd = openEtcd(nodes, urlsOfPods, options, {
		...watching,
		budget: { timeoutMs, signal: within(timeoutMs) },
		runSignal: host.signal,
	});
	// The probes of the same parts report why they fail.
	const listed = {
		members: etcd.then(async part => (await part.listMembers?.()) ?? []).catch(() => []),
		nodes: api.then(async ({ probes }) => (await probes.nodes?.(signal))?.objects ?? []).catch(() => []),
	};
	return { api, etcd, listed, signal };
}

async function askCluster(
	nodes: readonly OpenNode[],
	{ api, etcd, signal }: Parts,
	options: NodeOptions,
	takenAt: number,
	host: KubernetesHost,
	judgeEarly: (soFar: Collected) => Promise<Run>,
): Promise<Collected> {
	const hasKubernetes = nodes.some(({ state }) => state.distribution !== 'etcd' && state.distribution !== 'none');
	const opened = Promise.allSettled([api, etcd]);
	const probes: Partial<Probes> = {
		...probesAfter(etcd, [...followedFactNames, 'peerConnections']),
		...probesAfter(api, hasKubernetes ? kubernetesFacts : []),
		now: async () => takenAt,
		snapshots: () => snapshotsKnownHere(),
		manifests: async () => {
			const ofPods = await api.then(({ probes }) => probes.manifests?.(signal)).catch(orUnknown);
			return [...(options.manifests ?? []), ...(ofPods ?? [])];
		},
	};
	try {
		const asking = chooseChecks(options.only, hasKubernetes ? allChecks : etcdChecks);
		return await askFor(probes, asking, options, { ...host, signal }, { judgeEarly });
	} finally {
		(await opened).forEach(part => part.status === 'fulfilled' && part.value.close());
	}
}

/** Probes that wait for their part of the cluster. If it cannot be opened, the reason is the gap of each fact. */
function probesAfter(part: Promise<NodeProbes>, names: readonly FactName[]): Partial<Probes> {
	const probeOf =
		(name: FactName): Probe<unknown> =>
		async (...args) => {
			const { probes, gap } = await part;
			const probe = probes[name];
			if (probe === undefined) {
				throw new ExpectedError(gap ?? t('The API server is not responding.'));
			}
			return probe(...args);
		};
	return Object.fromEntries(names.map(name => [name, probeOf(name)]));
}
