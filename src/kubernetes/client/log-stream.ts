import type { IncomingMessage } from 'node:http';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { yieldToEventLoop } from '../../base/node/yielding.ts';
import { PermissionError } from '../../model/permission.ts';
import { errorOf, type ApiClient } from './api-client.ts';
import { apiCalls } from './calls.ts';
import { isUserDenied } from './kubelet-failure.ts';

export interface ContainerName {
	readonly namespace: string;
	readonly pod: string;
	readonly container: string;
}

export interface LogHandler {
	/** The API server has accepted the request. */
	onStart?(): void;
	/** `time` is RFC 3339, from the container runtime. It is empty for a message of the kubelet. */
	onLine(text: string, time: string): void;
	/** The response starts after the last line that was read, as after a restart or a rotation of the log. */
	onGap?(): void;
}

/** A container that has written nothing for this long is asked again, because the connection can be dead. */
export const quietMs = 60_000;
/** The rest of a longer line is dropped. */
const maxLineLength = 64 * 1024;
/** Of the lines that were written between two reads, only the last ones are read. Quorum default. */
const maxMissedLines = 5000;
const stamped = /^((\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d))(?: (.*))?$/s;

/** Reads the log of one container. Each read continues after the last line of the read before. */
export class LogStream {
	readonly #name: ContainerName;
	readonly #tailLines: number;
	/** The newest time, also in a form that sorts, and how many lines had it. */
	#last = { time: '', order: '', count: 0 };
	#lastMessage = '';

	constructor(name: ContainerName, tailLines: number) {
		this.#name = name;
		this.#tailLines = tailLines;
	}

	/** `follow` waits for new lines until the container or the connection ends. Throws `ExpectedError`. */
	async read(
		client: ApiClient,
		run: 'follow' | 'current' | 'previous',
		handler: LogHandler,
		signal: AbortSignal,
	): Promise<void> {
		const { namespace, pod, container } = this.#name;
		const { time } = this.#last;
		const from =
			time === '' ? { tailLines: String(this.#tailLines) } : { sinceTime: time, tailLines: String(maxMissedLines) };
		const call =
			run === 'follow'
				? apiCalls.followLog(namespace, pod, container, from)
				: apiCalls.timedLog(namespace, pod, container, this.#tailLines, run === 'previous');
		const response = await client.stream(call, signal);
		try {
			if (response.statusCode !== 200) {
				throw await this.#readRefusal(response);
			}
			handler.onStart?.();
			await readLines(response, this.#skipKnown(handler));
		} catch (error) {
			const isCut = error instanceof Error && 'code' in error;
			if (!isCut) {
				throw error;
			}
			if (run !== 'follow') {
				throw new ExpectedError(t('The connection to the API server was lost: {0}', messageOf(error)));
			}
		}
	}

	async #readRefusal(response: IncomingMessage): Promise<ExpectedError> {
		let text = '';
		await readLines(response, line => (text = `${text} ${line}`.slice(0, maxLineLength)));
		const error = errorOf({ status: response.statusCode ?? 0, text });
		return isUserDenied(error)
			? new PermissionError({ verbs: ['get'], group: '', resource: 'pods/log', namespace: this.#name.namespace })
			: error;
	}

	/** `sinceTime` is precise to the second, so a response starts with known lines. Several lines can have the same time. */
	#skipKnown(handler: LogHandler): (line: string) => void {
		const known = { ...this.#last };
		let place = known.time === '' ? 'after' : 'start';
		return line => {
			const [, time, seconds, fraction = '', zone, text = ''] = stamped.exec(line) ?? [];
			if (time === undefined) {
				if (line !== this.#lastMessage) {
					handler.onLine(line, '');
				}
				this.#lastMessage = line;
				return;
			}
			const order = String(Date.parse(`${seconds}${zone}`)).padStart(16, '0') + fraction.padEnd(9, '0');
			if (place !== 'after' && (order < known.order || (order === known.order && known.count-- > 0))) {
				place = 'known';
				return;
			}
			if (place === 'start') {
				handler.onGap?.();
			}
			place = 'after';
			if (order >= this.#last.order) {
				this.#last = { time, order, count: order === this.#last.order ? this.#last.count + 1 : 1 };
			}
			handler.onLine(text, time);
		};
	}
}

async function readLines(response: IncomingMessage, onLine: (line: string) => void): Promise<void> {
	const quiet = setTimeout(() => response.destroy(), quietMs);
	let open = '';
	const append = (text: string): void => {
		open += text.slice(0, maxLineLength - open.length);
	};
	const end = (): void => {
		// The word at the cut can be the beginning of a secret, which only its end would show.
		const cut = Math.max(open.lastIndexOf(' '), open.lastIndexOf(','), 0);
		onLine(open.length < maxLineLength ? open : `${open.slice(0, cut)} […]`);
		open = '';
	};
	try {
		for await (const chunk of response.setEncoding('utf8') as AsyncIterable<string>) {
			quiet.refresh();
			chunk.split('\n').forEach((part, index) => {
				if (index > 0) {
					end();
				}
				append(part);
			});
			await yieldToEventLoop();
		}
		if (open !== '') {
			end();
		}
	} finally {
		clearTimeout(quiet);
	}
}
