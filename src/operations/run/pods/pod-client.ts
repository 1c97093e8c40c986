import { ExpectedError } from '../../../base/errors.ts';
import { Message } from '../../../base/formats/protobuf.ts';
import { t } from '../../../base/localize.ts';
import type { EtcdPods } from '../../../connect/members-of-pods.ts';
import { calls, type Call } from '../../../etcd/client/calls.ts';
import type { Budget } from '../../../etcd/client/member-client.ts';
import { Json } from '../../../etcd/import/json.ts';
import { hashOf, memberListOf, parseAlarms, statusOf } from '../../../etcd/import/messages.ts';
import type { EtcdPod } from '../../../kubernetes/analysis/etcd/etcd-pods.ts';
import type { StreamCall } from '../../../kubernetes/client/api-client.ts';
import { apiCalls, etcdctlWords } from '../../../kubernetes/client/calls.ts';
import { metricsClientOf } from '../../../kubernetes/client/etcd-routes.ts';
import { etcdctlError, etcdctlFlagsOf, etcdctlSlackMs } from '../../../kubernetes/client/etcdctl-probes.ts';
import { runInPod, type CommandOutput } from '../../../kubernetes/client/exec.ts';
import { sameUrl } from '../../../model/members.ts';
import type { Page } from '../../../net/http.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import type { MemberReader } from '../etcd/member-reader.ts';

/** The etcdctl command for a read-only call, and how its output becomes the answer of that call. */
interface Query {
	readonly args: readonly string[];
	/** The field of the first item that has the answer, for a command that prints a list of endpoints. */
	readonly item?: 'Status' | 'HashKV';
	read(answer: Json): unknown;
}

/**
 * Answers the read-only calls of a plan with etcdctl in the pod of one member, so that the same guards decide on both routes.
 * A call that cannot be answered fails like a member that does not respond. The time limit is that of each command.
 */
export class PodClient implements MemberReader {
	readonly endpoint: string;
	readonly #pods: EtcdPods;
	readonly #budget: Budget;
	readonly #clusterId: string | undefined;
	readonly #closed = new AbortController();

	/** With `clusterId`, a response of another cluster is an `ExpectedError`. */
	constructor(pods: EtcdPods, endpoint: string, { timeoutMs, signal }: Budget, clusterId?: string) {
		this.endpoint = endpoint;
		this.#pods = pods;
		this.#budget = { timeoutMs, signal: AbortSignal.any([signal, this.#closed.signal]) };
		this.#clusterId = clusterId;
	}

	async call<T>(call: Call<T>): Promise<T> {
		const isStatus = call === calls.status;
		const { args, item, read } = findQuery(call);
		const output = await this.etcdctl([...args, '--write-out=json'], this.#budget.timeoutMs);
		if (output.exitCode !== 0) {
			throw etcdctlError(output, isStatus);
		}
		const json = Json.parse(output.stdout);
		const answer = item ? (json.items()[0] ?? json).at(item) : json;
		const found = answer.at('header').id('cluster_id');
		if (this.#clusterId !== undefined && found === '0' && !isStatus) {
			// etcd 3.4 omits the ID in some responses.
			await this.call(calls.status);
		} else if (this.#clusterId !== undefined && found !== this.#clusterId) {
			throw new ExpectedError(t('{0} belongs to cluster {1}, not {2}.', this.endpoint, found, this.#clusterId));
		}
		// Each query reads the type of its call.
		return read(answer) as T;
	}

	/** From the port for metrics, which needs no certificate. */
	async page(path: string): Promise<Page> {
		const { timeoutMs, signal } = this.#budget;
		if (this.#pod.metricsPort === undefined) {
			throw unsupported();
		}
		const budget = { timeoutMs, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) };
		const client = metricsClientOf(this.#pods.cluster.client, this.#pod, budget);
		return client.page(path).finally(() => client.close());
	}

	/** Only the client port serves the version page. */
	front(): Promise<Page> {
		return Promise.reject(unsupported());
	}

	/** Of the disk of the kubelet. Throws `ExpectedError` if it is not readable, as without `get nodes/proxy`. */
	async readFreeBytes(): Promise<number> {
		const { timeoutMs, signal } = this.#budget;
		const deadline = AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]);
		const summary = await this.#pods.cluster.client.json(apiCalls.kubeletStats(this.#pod.node), deadline);
		const disk = new Json(summary).at('node').at('fs');
		if (!disk.has('availableBytes')) {
			throw new ExpectedError(t('The kubelet does not report it.'));
		}
		return disk.number('availableBytes');
	}

	etcdctl(args: readonly string[], limitMs: number): Promise<CommandOutput> {
		const timeout = `--command-timeout=${Math.ceil(limitMs)}ms`;
		return this.run([...etcdctlWords(etcdctlFlagsOf(this.#pod)), ...args, timeout], limitMs);
	}

	/** Throws `ProbeError` if there is no exit code. The command may then have run, or still be running. */
	run(argv: readonly string[], limitMs: number): Promise<CommandOutput> {
		const pod = this.#pod;
		const limits = { openMs, runMs: limitMs + etcdctlSlackMs, signal: this.#budget.signal };
		return runInPod(this.#pods.cluster.client, execCall(pod, argv), `${pod.namespace}/${pod.name}`, limits);
	}

	close(): void {
		this.#closed.abort();
	}

	get #pod(): EtcdPod {
		const pod = this.#pods.pods.find(({ clientUrl }) => sameUrl(clientUrl, this.endpoint));
		if (!pod) {
			throw new ProbeError('etcd', t('No etcd pod has the address {0}.', this.endpoint), 'omitted');
		}
		return pod;
	}
}

/** Includes the search for an API server that is ready. Quorum default. */
const openMs = 10_000;

function execCall({ namespace, name, container }: EtcdPod, argv: readonly string[]): StreamCall {
	const query = new URLSearchParams({ container, stdout: 'true', stderr: 'true' });
	argv.forEach(word => query.append('command', word));
	const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(name)}/exec?${query}`;
	return { verb: 'GET', path, upgrade: 'v4.channel.k8s.io', isOnce: true };
}

function findQuery(call: Call<unknown>): Query {
	switch (call.path) {
		case calls.status.path:
			return { args: ['endpoint', 'status'], item: 'Status', read: statusOf };
		case calls.hashKv(0).path:
			return hashQuery(call);
		case calls.memberList.path:
			return { args: ['member', 'list'], read: memberListOf };
		case calls.alarms.path:
			return { args: ['alarm', 'list'], read: parseAlarms };
		case calls.firstNamespace.path:
			return rangeQuery(call);
		default:
			throw unsupported();
	}
}

/** Before etcd 3.6, the response does not repeat the revision. */
function hashQuery(call: Call<unknown>): Query {
	const hashRevision = new Message(call.request).int(1);
	return {
		args: ['endpoint', 'hashkv', `--rev=${hashRevision}`],
		item: 'HashKV',
		read: answer => ({ ...hashOf(answer), ...(hashRevision > 0 && { hashRevision }) }),
	};
}

/** Plans read single keys, mostly without their values, or count all keys. */
function rangeQuery(call: Call<unknown>): Query {
	const request = new Message(call.request);
	const flags = [`--rev=${request.int(4)}`, `--consistency=${request.bool(7) ? 's' : 'l'}`];
	if (request.bool(9)) {
		// etcdctl has --count-only only for a format that is not JSON.
		return {
			args: ['get', '', '--from-key', '--keys-only', '--limit=1', ...flags],
			read: answer => answer.number('count'),
		};
	}
	const args = ['get', request.text(1), ...flags];
	if (request.bool(8)) {
		return { args: [...args, '--keys-only'], read: () => undefined };
	}
	return {
		args,
		read: answer => ({
			revision: answer.at('header').number('revision'),
			value: answer.list('kvs').map(pair => Buffer.from(pair.text('value'), 'base64'))[0],
		}),
	};
}

function unsupported(): ProbeError {
	return new ProbeError('protocol', t('etcdctl in the pod cannot answer this request.'), 'unsupported');
}
