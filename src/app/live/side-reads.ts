import { sleep } from '../../base/node/wait.ts';
import { finish } from '../../base/node/yielding.ts';
import type { Collected } from '../../engine/collect.ts';
import { removingSecrets } from '../../engine/redact.ts';
import { followOwnFailures } from '../../etcd/client/own-calls.ts';
import type { FactName } from '../../model/facts.ts';
import { isAnswered } from '../../model/reply.ts';
import type { UserFiles } from '../sources/diagnose.ts';
import { listNames, readHeldFacts, type Held, type Reading } from './held-facts.ts';
import type { Judgment } from './judge-current.ts';
import { omitFacts } from './outdated-facts.ts';
import type { Poller, ReadHost } from './poller.ts';
import { Rhythm, windowMs, type DueDetails } from './rhythm.ts';

export interface SideHost extends Pick<ReadHost, 'signal' | 'bug'> {
	readonly poller: Poller;
	held(): Held;
	timeoutMs(): number;
	readFiles(signal: AbortSignal): Promise<UserFiles | undefined>;
	add(reading: Reading): void;
}

/** Until the window ends, the earlier values of these are better than their first sample. */
const sampled: readonly FactName[] = ['pauses', 'apiServerMetrics', 'apiServerMetricsLater'];

interface Running {
	readonly changes: number;
	readonly end: AbortController;
	/** Whether another read must wait for this one. */
	isBlocking: boolean;
}

/** Reads the metrics and the details of a cluster beside its polls. A read that a change overtakes is dropped. */
export class SideReads {
	readonly #host: SideHost;
	readonly #rhythm = new Rhythm();
	#details: Running | undefined;
	#metricsAt: number;
	#ownFailures = new Map<string, () => Record<string, number>>();

	constructor(host: SideHost) {
		this.#host = host;
		this.#metricsAt = host.held().metricsAt ?? -Infinity;
		this.#followOwnFailures();
		host.signal.addEventListener('abort', () => this.#details?.end.abort(), { once: true });
	}

	/** Starts what is due. Resolves when the first details of a read that it has started are there. */
	async start(judgment: Judgment | undefined): Promise<void> {
		const [held, now] = [this.#host.held(), Date.now()];
		if (this.#host.signal.aborted) {
			return;
		}
		if (this.#details?.changes !== held.changes) {
			this.#details?.end.abort();
			this.#details = undefined;
		}
		const due = this.#details?.isBlocking ? undefined : this.#rhythm.takeDue(held, judgment, now);
		if (due?.reason === 'all' || due?.reason === 'change') {
			// These details include the metrics.
			this.#metricsAt = now;
		} else if (Math.abs(now - this.#metricsAt) >= windowMs) {
			this.#readMetrics('other', this.#host.signal).catch(this.#fail(this.#host.signal));
		}
		if (due) {
			this.#details?.end.abort();
			const running: Running = { changes: held.changes, end: new AbortController(), isBlocking: true };
			this.#details = running;
			await new Promise<void>(onFirst => {
				void this.#readDetails(due, judgment?.wanted ?? [], running, onFirst)
					.catch(this.#fail(running.end.signal))
					.finally(() => {
						// The listeners of its signal would keep the facts of that time in memory.
						this.#details = this.#details === running ? undefined : this.#details;
						onFirst();
					});
			});
		}
	}

	async #readDetails(
		due: DueDetails,
		wanted: readonly FactName[],
		running: Running,
		onFirst: () => void,
	): Promise<void> {
		const { poller, bug } = this.#host;
		const { signal } = running.end;
		const [at, files] = [Date.now(), await this.#host.readFiles(signal)];
		signal.throwIfAborted();
		const held = this.#host.held();
		const addFailures = this.#followOwnFailures();
		const addFirst = async (collected: Collected) => {
			const isAll = due.reason === 'all' && collected.facts.snapshots !== undefined;
			await this.#add(
				{ ...addFailures(collected), kind: 'details', at, isAll, ownFiles: files?.ownFiles },
				running,
				signal,
			);
			running.isBlocking = due.reason === 'cause' && due.watchesPauses;
			this.#metricsAt = collected.facts.metrics ? at : this.#metricsAt;
			onFirst();
		};
		let first: Promise<void> | undefined;
		const whole = await poller.readDetails({
			...due,
			...{ signal, bug, windowMs, timeoutMs: this.#host.timeoutMs() },
			known: readHeldFacts(held),
			manifests: files?.specs ?? [],
			wanted: [...wanted, ...held.dropped],
			polled: listNames(held.newest?.facts ?? {}),
			onInterim: ({ facts, gaps }) => {
				first = addFirst({ facts: omitFacts(facts, sampled), gaps }).catch(this.#fail(signal));
			},
		});
		await (first ?? addFirst(whole));
		if (first) {
			const others = listNames({ ...whole.facts, ...whole.gaps }).filter(name => !sampled.includes(name));
			const rest = { facts: omitFacts(whole.facts, others), gaps: omitFacts(whole.gaps, others) };
			await this.#add({ ...rest, kind: 'other', at }, running, signal);
		}
		if (due.watchesPauses) {
			await sleep(at + windowMs - Date.now(), signal);
			await this.#readMetrics('window', signal);
		}
	}

	async #readMetrics(kind: 'other' | 'window', signal: AbortSignal): Promise<void> {
		signal.throwIfAborted();
		const { poller, bug } = this.#host;
		const [held, at] = [this.#host.held(), (this.#metricsAt = Date.now())];
		const addFailures = this.#followOwnFailures();
		const known = readHeldFacts(held);
		const read = await poller.readMetrics({ signal, bug, known, timeoutMs: this.#host.timeoutMs() });
		await this.#add({ ...addFailures(read), kind, at }, held, signal);
	}

	async #add(reading: Reading, { changes }: Pick<Held, 'changes'>, signal: AbortSignal): Promise<void> {
		const clean = await finish(removingSecrets(reading, this.#host.poller.secrets), signal);
		if (!signal.aborted && changes === this.#host.held().changes) {
			this.#host.add({ ...reading, ...clean });
		}
	}

	/** The result adds the calls of Quorum that have failed since the previous sample, which are not those of an application. */
	#followOwnFailures(): (read: Collected) => Collected {
		const { endpoints = [] } = this.#host.held().facts;
		const next = new Map(endpoints.map(({ url }) => [url, followOwnFailures(url)]));
		if (this.#ownFailures.size === 0) {
			this.#ownFailures = next;
		}
		return read => {
			const metrics = read.facts.metrics?.map(reply => {
				const ownFailures = this.#ownFailures.get(reply.endpoint)?.() ?? {};
				return isAnswered(reply) ? { ...reply, answer: { ...reply.answer, ownFailures } } : reply;
			});
			this.#ownFailures = metrics ? next : this.#ownFailures;
			return metrics ? { ...read, facts: { ...read.facts, metrics } } : read;
		};
	}

	/** The read is repeated when it is due again. */
	#fail(signal: AbortSignal): (error: unknown) => void {
		return error => (signal.aborted ? undefined : this.#host.bug(error));
	}
}
