import { patientTimeout } from '../../base/node/patient-timeout.ts';
import { accessOf, clientsOf, givenMetricsUrls, metricsUrls, type Secrets } from '../../connect/connect.ts';
import { collect, type Collected } from '../../engine/collect.ts';
import { metricsEndpointFinder } from '../../etcd/client/metrics-endpoints.ts';
import { sampleAll } from '../../etcd/client/metrics.ts';
import { etcdProbes } from '../../etcd/client/probes.ts';
import { withoutExtras, type EtcdQuestions } from '../../etcd/client/questions.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import type { FactName, Facts } from '../../model/facts.ts';
import { snapshotsKnownHere } from '../../storage/inspect/snapshots/known-here.ts';
import type { DetailsRequest, Poller } from './poller.ts';

/** What a diagnosis reads besides the facts of a poll, except the hashes and the calls that enter the raft log. */
const memberDetails: readonly FactName[] = [
	...(['metrics', 'serializableReads', 'health', 'versions', 'jsonGateways', 'advertisedUrls'] as const),
	...(['peerConnections', 'certificates', 'ownCertificates', 'clocks', 'anonymousReads'] as const),
];

type MetricsRequest = Parameters<Poller['readMetrics']>[0];

/** Reads the metrics and details of the members that the last poll has asked. Each read has its own connections. */
export function createMemberReaders(
	connection: Connection,
	secrets: Secrets,
): Pick<Poller, 'readMetrics' | 'readDetails'> {
	const ask = async (request: MetricsRequest, work: (questions: EtcdQuestions) => Promise<Collected>) => {
		const { known, timeoutMs, signal } = request;
		const { endpoints = [], manifests = [] } = known.facts;
		const access = await accessOf(connection, secrets);
		const budget = { timeoutMs, signal: AbortSignal.any([signal, patientTimeout(timeoutMs)]) };
		const open = clientsOf(access, budget);
		try {
			return await work({
				...withoutExtras,
				endpoints,
				clients: endpoints.map(({ url }) => open.clientOf(url)),
				access,
				budget,
				runSignal: signal,
				metricsClients: givenMetricsUrls(connection).map(url => open.clientOf(url)),
				metricsUrlsOf: endpoint => metricsUrls(endpoint, manifests),
			});
		} finally {
			open.close();
		}
	};
	return {
		readMetrics: request =>
			ask(request, questions => {
				const metrics = () => sampleMetrics(questions, request.known.facts);
				return collect({ metrics }, ['metrics'], request.signal, (_, error) => request.bug(error));
			}),
		readDetails: request => {
			const { known, manifests } = request;
			const withFiles = { ...request, known: { ...known, facts: { ...known.facts, manifests } } };
			return ask(withFiles, questions => readDetails(questions, request));
		},
	};
}

/** Needs no sign-in, which is costly for etcd. */
function sampleMetrics(questions: EtcdQuestions, { statuses = [] }: Partial<Facts>): Promise<Facts['metrics']> {
	const findEndpoint = metricsEndpointFinder(questions, async client =>
		statuses.find(({ endpoint }) => endpoint === client.endpoint),
	);
	return sampleAll(questions.clients, questions, undefined, findEndpoint);
}

function readDetails(questions: EtcdQuestions, request: DetailsRequest): Promise<Collected> {
	const { reason, wanted, windowMs, signal, onInterim } = request;
	const probes = {
		...etcdProbes({ ...questions, windowMs }),
		metrics: () => sampleMetrics(questions, request.known.facts),
		manifests: async () => request.manifests,
		snapshots: () => snapshotsKnownHere(),
	};
	// etcd logs some of these requests as rejected connections, so they are not repeated without a reason.
	const names: FactName[] = [
		...memberDetails.filter(name => reason !== 'routine' || wanted.includes(name)),
		...(request.watchesPauses ? (['pauses'] as const) : []),
		...(['manifests', 'snapshots'] as const),
	];
	return collect(probes, names, signal, (_, error) => request.bug(error), { onInterim });
}
