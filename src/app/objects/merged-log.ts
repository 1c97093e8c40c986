import { ExpectedError, messageOf } from '../../base/errors.ts';
import { keepLast } from '../../base/keep-last.ts';
import { t } from '../../base/localize.ts';
import { turnsOf } from '../../base/turns.ts';
import { LogStream } from '../../kubernetes/client/log-stream.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { withoutPrefix } from '../../logs/line-prefix.ts';
import { parseLogLine } from '../../logs/log-line.ts';
import { PermissionError } from '../../model/permission.ts';
import type { ObjectReference } from '../../model/shapes/kube-object-shape.ts';
import type { SavedCluster } from '../../saved/served/saved-cluster.ts';
import { maxRequests } from '../browse/kinds.ts';
import { findPods, type PodSummary } from './find-pods.ts';
import { LogBuffer, tailLines } from './log-buffer.ts';
import type { LogSource } from './log-source.ts';
import { createLineFormatter } from './log-text.ts';

/** Each costs a request at every read. Quorum default. */
const maxPods = 20;
/** A list of pods can be large, so new pods are looked for less often than new lines. */
const relistMs = 15_000;

interface TimedLine {
	readonly at: number;
	readonly text: string;
}

/** The logs of the pods of an owner, merged by time. It follows a rollout to the new pods. */
export class MergedLog implements LogSource {
	readonly buffer = new LogBuffer();
	readonly pauseMs = 3000;
	readonly retries = true;
	readonly #cluster: () => OpenCluster;
	readonly #owner: ObjectReference;
	#pods: readonly PodSummary[];
	#listedAt = Date.now();
	#readers = new Map<string, { readonly stream: LogStream; readonly format: (line: string) => string }>();

	constructor(cluster: () => OpenCluster, owner: ObjectReference, pods: readonly PodSummary[]) {
		this.#cluster = cluster;
		this.#owner = owner;
		this.#pods = pods;
	}

	async read(signal: AbortSignal): Promise<boolean> {
		const cluster = this.#cluster();
		if (Date.now() - this.#listedAt > relistMs) {
			this.#pods = await findPods(cluster, this.#owner, signal);
			this.#listedAt = Date.now();
		}
		const pods = this.#pods.slice(0, maxPods);
		const before = this.#readers;
		this.#readers = new Map();
		const lines: TimedLine[] = [];
		const inTurn = turnsOf(maxRequests);
		const reads = pods.map(({ pod: { namespace = '', name }, container, hasCrashed }) =>
			inTurn(async () => {
				const key = `${name}/${container}`;
				const { stream, format } = before.get(key) ?? {
					stream: new LogStream(
						{ namespace, pod: name, container },
						Math.max(200, Math.floor(tailLines / pods.length)),
					),
					format: createPodFormatter(name),
				};
				this.#readers.set(key, { stream, format });
				const handler = {
					onLine: (text: string, time: string): void =>
						void lines.push({ at: Date.parse(time) || Date.now(), text: format(text) }),
					onGap: (): void => void (before.has(key) && this.buffer.addGap()),
				};
				// The reason of a crash is in the run before, and one of the two can be missing.
				const [previous] = await Promise.allSettled(
					hasCrashed && !before.has(key) ? [stream.read(cluster.client, 'previous', handler, signal)] : [],
				);
				await stream.read(cluster.client, 'current', handler, signal).catch((error: unknown) => {
					if (previous?.status !== 'fulfilled') {
						throw error;
					}
				});
			}),
		);
		const errors = (await Promise.allSettled(reads)).flatMap((each): unknown[] =>
			each.status === 'rejected' ? [each.reason] : [],
		);
		addInOrder(this.buffer, lines);
		const fatal = errors.find(error => !(error instanceof ExpectedError) || error instanceof PermissionError);
		if (fatal) {
			throw fatal;
		}
		const status = t(
			'Following {0} of {1} {1|pod|pods} while this tab is visible.',
			pods.length - errors.length,
			this.#pods.length,
		);
		this.buffer.setStatus([status, ...errors.slice(0, 1).map(messageOf)].join(' '));
		return true;
	}
}

/** The same from a bundle. A line without a time stays after the one before it. */
export function mergeSavedLogs(served: SavedCluster, pods: readonly PodSummary[]): LogSource {
	const buffer = new LogBuffer();
	const findLogs = ({ pod: { namespace = 'default', name }, container }: PodSummary) =>
		[true, false].flatMap(isPrevious => served.findLog({ namespace, pod: name, container, isPrevious }) ?? []);
	const read = async (signal: AbortSignal): Promise<boolean> => {
		const shown = pods.filter(pod => findLogs(pod).length > 0).slice(0, maxPods);
		const lines: TimedLine[] = [];
		for (const pod of shown) {
			for (const log of findLogs(pod)) {
				const { kept } = await keepLast(
					log.lines(signal),
					{ count: tailLines, maxLength: 1_000_000 },
					line => line.length,
				);
				const format = createPodFormatter(pod.pod.name);
				let at = 0;
				for (const line of kept) {
					at = Date.parse(withoutPrefix(line).stamp ?? '') || (parseLogLine(line, true)?.time ?? at);
					lines.push({ at, text: format(line) });
				}
			}
		}
		addInOrder(buffer, lines);
		buffer.setStatus(
			t(
				'The ends of the logs of {0} of {1} {1|pod|pods}. The menu of a pod has its whole log.',
				shown.length,
				pods.length,
			),
		);
		return false;
	};
	return { buffer, pauseMs: 0, retries: false, read };
}

/** One for each pod, because a secret can span lines. The prefix is that of `kubectl logs --prefix`. */
function createPodFormatter(pod: string): (line: string) => string {
	const format = createLineFormatter();
	return line => `[pod/${pod}] ${format(line)}`;
}

function addInOrder(buffer: LogBuffer, lines: readonly TimedLine[]): void {
	lines.toSorted((a, b) => a.at - b.at).forEach(({ text }) => buffer.addFormatted(text));
}
