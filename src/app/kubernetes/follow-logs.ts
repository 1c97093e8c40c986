import { BackOff } from '../../base/back-off.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { ExpectedError } from '../../base/errors.ts';
import { lineCleaner } from '../../base/secrets.ts';
import { t } from '../../base/localize.ts';
import { sleep } from '../../base/node/wait.ts';
import { apiCalls } from '../../kubernetes/client/calls.ts';
import { LogStream, quietMs } from '../../kubernetes/client/log-stream.ts';
import { itemsOf, textOf, type Json } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { openCluster, signInMs, type ClusterChoice, type OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import type { KubernetesHost } from './diagnose.ts';

export interface LogLine {
	/** RFC 3339, from the container runtime. */
	readonly time: string;
	readonly pod: string;
	readonly text: string;
}

export interface LogHost extends KubernetesHost {
	/** Lines of all pods in the order of their times. */
	onLines(lines: readonly LogLine[]): void;
	/** The log of a pod cannot be read at the moment. */
	onProblem(pod: string, reason: string): void;
}

/** Lines are held back this long, so that those of another node can be put before them. */
const orderMs = 500;

/** Follows the logs of the control-plane pods until the signal of the host aborts, also after a container has restarted. */
export async function followLogs(
	choice: ClusterChoice,
	{ components, tail }: { readonly components: readonly string[]; readonly tail: number },
	timeoutMs: number,
	host: LogHost,
): Promise<void> {
	const cluster = await openCluster(choice, {
		...host,
		timeoutMs: signInMs,
		requestMs: timeoutMs,
		responseMs: quietMs,
	});
	const merger = new Merger(lines => host.onLines(lines));
	try {
		const pods = await podsWithLogs(cluster, components, host.signal);
		await Promise.all(pods.map(pod => followPod(cluster, pod, tail, host, line => merger.add(line))));
	} finally {
		merger.end();
		cluster.close();
	}
}

interface Pod {
	readonly namespace: string;
	readonly name: string;
	readonly container: string;
}

/** Static pods of kubeadm, which have these labels. */
async function podsWithLogs(
	{ client }: OpenCluster,
	components: readonly string[],
	signal: AbortSignal,
): Promise<Pod[]> {
	const query = { namespace: 'kube-system', labelSelector: 'tier=control-plane' };
	// JSON is what the API server returns.
	const list = (await client.json(apiCalls.list(kubernetesResources.pods, 'v1', query), signal)) as Json;
	const pods = itemsOf(list, 'items').map((pod): Pod => ({
		namespace: 'kube-system',
		name: textOf(pod, 'metadata', 'name') ?? '',
		container: textOf(pod, 'metadata', 'labels', 'component') ?? '',
	}));
	const wanted = pods.filter(({ container }) => components.length === 0 || components.includes(container));
	if (wanted.length === 0) {
		const known = [...new Set(pods.map(({ container }) => container))].join(', ') || t('none');
		throw new ExpectedError(t('No control plane pods found. Components in this cluster: {0}.', known));
	}
	return wanted;
}

async function followPod(
	{ client }: OpenCluster,
	{ namespace, name, container }: Pod,
	tail: number,
	host: LogHost,
	add: (line: LogLine) => void,
): Promise<void> {
	const backOff = new BackOff();
	const clean = lineCleaner();
	const stream = new LogStream({ namespace, pod: name, container }, tail);
	const onLine = (text: string, time: string): void =>
		time === ''
			? host.onProblem(name, wholeMessage(clean(text)))
			: add({ time, pod: name, text: wholeMessage(clean(text), 10_000) });
	while (!host.signal.aborted) {
		const since = performance.now();
		try {
			await stream.read(client, 'follow', { onLine }, host.signal);
		} catch (error) {
			if (!host.signal.aborted && error instanceof ExpectedError) {
				host.onProblem(name, error.message);
			} else if (!host.signal.aborted) {
				throw error;
			}
		}
		await sleep(backOff.pauseAfter(performance.now() - since), host.signal);
	}
}

class Merger {
	readonly #print: (lines: readonly LogLine[]) => void;
	readonly #timer: NodeJS.Timeout;
	#waiting: LogLine[] = [];
	#fresh: LogLine[] = [];

	constructor(print: (lines: readonly LogLine[]) => void) {
		this.#print = print;
		this.#timer = setInterval(() => this.#next(), orderMs);
	}

	add(line: LogLine): void {
		this.#fresh.push(line);
	}

	end(): void {
		clearInterval(this.#timer);
		this.#next();
		this.#next();
	}

	/** Prints the lines that are older than the newest one of the previous round. */
	#next(): void {
		const limit = this.#waiting.at(-1)?.time ?? '';
		const all = [...this.#waiting, ...this.#fresh].sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0));
		const ready = all.filter(({ time }) => time <= limit);
		this.#waiting = all.slice(ready.length);
		this.#fresh = [];
		if (ready.length > 0) {
			this.#print(ready);
		}
	}
}
