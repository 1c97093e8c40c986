import type { Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import type { Pauses } from '../../model/facts.ts';
import { secureContextOf, type Access } from '../../net/access.ts';
import { PageReader, type Page } from '../../net/http.ts';
import { ProbeError } from '../../net/request-failure.ts';
import { dialDirectly } from '../../net/socket.ts';
import { sleep, waitAtMost } from '../../base/node/wait.ts';

const intervalMs = 50;
const tickMs = 10;

/** A response or a connection is late if it takes this much longer than a round trip. */
const lateMs = 100;

/** Each late response costs the server a connection, so the watch ends after this many. */
const maxConnections = 30;

interface Line {
	readonly reader: PageReader;
	readonly openedAt: number;
	/** Time until the first TCP connection was accepted. */
	connectMs?: number;
	bytesRead(): number;
}

/**
 * Repeats a request, and sends each late one again over a new connection. The kernel accepts that also for a process that
 * does not run, and then both wait. If packets are lost, the new connection is late too, or it overtakes the first.
 */
export class PauseWatch {
	readonly #url: URL;
	readonly #access: Access;
	readonly #context: SecureContext | undefined;
	readonly #signal: AbortSignal;
	readonly #lines: Line[] = [];
	readonly #silencesMs: number[] = [];
	#fastestMs = Infinity;
	#hasResponded = false;
	#networkDelays = 0;
	#isFirstSilent = false;
	#ranMs = 0;
	#lastTick = performance.now();

	constructor(url: URL, access: Access, signal: AbortSignal) {
		this.#url = url;
		this.#access = access;
		this.#context = url.protocol === 'https:' ? secureContextOf(access) : undefined;
		this.#signal = signal;
	}

	/** Runs until the signal is aborted or a request fails. Throws `ProbeError` if the server gave no sign of life. */
	async run(onProgress: (soFar: Pauses) => void): Promise<Pauses> {
		const timer = setInterval(() => this.#tick(), 2 * tickMs);
		const main = this.#open();
		try {
			// Ends with the error of a request, at the latest when the signal is aborted.
			while (this.#lines.length <= maxConnections) {
				const isLate = await this.#ask(main);
				onProgress(this.#result());
				// A process can run for only a moment between two pauses.
				await sleep(isLate ? 0 : intervalMs, this.#signal);
			}
		} catch (error) {
			// A server that refuses the handshake has also sent something.
			const isAlive = this.#hasResponded || (this.#signal.aborted && this.#fastestMs < Infinity);
			if (!(error instanceof ProbeError) || !isAlive) {
				throw error;
			}
		} finally {
			clearInterval(timer);
			this.#lines.forEach(({ reader }) => reader.close());
		}
		return this.#result();
	}

	#result(): Pauses {
		const watchedMs = Math.round(this.#now());
		// A server that starts also accepts connections before it responds.
		const isOnlyStart = this.#isFirstSilent && this.#silencesMs.length === 1;
		return {
			watchedMs,
			fastestMs: Math.ceil(this.#fastestMs),
			silencesMs: isOnlyStart ? [] : [...this.#silencesMs],
			networkDelays: this.#networkDelays,
		};
	}

	/** Returns whether the response was late. With a handshake, it can be late more than once. */
	async #ask(main: Line): Promise<boolean> {
		const response = this.#get(main);
		const settled = Promise.allSettled([response]);
		const before = this.#lines.length;
		while (this.#lines.length <= maxConnections) {
			const since = this.#now();
			const limitMs = lateMs + Math.min(main.connectMs ?? 0, this.#fastestMs);
			if (await this.#endsBy(settled, since + limitMs)) {
				break;
			}
			await this.#compare(main, settled, since, limitMs);
		}
		const { tookMs } = await response;
		this.#fastestMs = Math.min(tookMs, this.#fastestMs);
		this.#hasResponded = true;
		return this.#lines.length > before;
	}

	/** A plain timer would also expire while this process is paused, and further connections would slow it down more. */
	async #endsBy(settled: Promise<unknown>, end: number): Promise<boolean> {
		while (this.#now() < end) {
			if ((await waitAtMost(settled, end - this.#now(), this.#signal)) !== undefined || this.#signal.aborted) {
				return true;
			}
		}
		return false;
	}

	async #compare(main: Line, settled: Promise<unknown>, since: number, limitMs: number): Promise<void> {
		const [openedAt, before] = [this.#now(), main.bytesRead()];
		const second = this.#askAgain();
		let isSettled = false;
		void settled.then(() => (isSettled = true));
		const heard = (): boolean[] => [isSettled || main.bytesRead() > before, second.bytesRead() > 0];
		let askedAt = openedAt;
		while (!heard().includes(true) && !this.#signal.aborted) {
			// If every response is late, only a request that is sent near the end of a silence shows that the path is fast.
			const isDue = this.#now() - askedAt > Math.max(3 * lateMs, (askedAt - since) / 2);
			if (isDue && this.#fastestMs > 3 * lateMs && this.#lines.length <= maxConnections) {
				askedAt = this.#now();
				this.#askAgain();
			}
			await sleep(tickMs, this.#signal);
		}
		const endedAt = this.#now();
		const isConnectLate = (second.connectMs ?? endedAt - openedAt) > limitMs;
		while (!heard()[0] && this.#now() - endedAt < lateMs && !this.#signal.aborted) {
			await sleep(tickMs, this.#signal);
		}
		const isFirst = !this.#hasResponded;
		if (isConnectLate || (!heard()[0] && !this.#signal.aborted)) {
			// The first response also waits for the name lookup.
			this.#networkDelays += Number(!isFirst);
			return;
		}
		this.#silencesMs.push(Math.round(endedAt - since));
		this.#isFirstSilent ||= isFirst;
	}

	#askAgain(): Line {
		const line = this.#open();
		// Completed, because etcd logs a handshake that is broken off.
		void Promise.allSettled([this.#get(line)]).then(() => line.reader.close());
		return line;
	}

	/** The first byte of a handshake also shows how fast the server can respond. */
	#tick(): void {
		this.#now();
		for (const { openedAt } of this.#lines.filter(line => line.bytesRead() > 0)) {
			this.#fastestMs = Math.min(this.#fastestMs, performance.now() - openedAt);
		}
	}

	#get({ reader }: Line): Promise<Page> {
		return reader.get(this.#url.pathname, this.#signal);
	}

	#open(): Line {
		const since = this.#now();
		let [socket, earlierBytes]: [Socket | undefined, number] = [undefined, 0];
		const dial: typeof dialDirectly = async (...target) => {
			// Safe because `dialDirectly` opens a TCP socket.
			const opened = (await dialDirectly(...target)) as Socket;
			[socket, earlierBytes] = [opened, line.bytesRead()];
			line.connectMs ??= this.#now() - since;
			return opened;
		};
		const line: Line = {
			reader: new PageReader(this.#url, { ...this.#access, dial }, this.#context),
			openedAt: performance.now(),
			bytesRead: () => earlierBytes + (socket?.bytesRead ?? 0),
		};
		this.#lines.push(line);
		return line;
	}

	/** Counts only the time in which this process ran, so that a pause of this machine is not taken for one of the server. */
	#now(): number {
		const now = performance.now();
		this.#ranMs += Math.min(now - this.#lastTick, 5 * tickMs);
		this.#lastTick = now;
		return this.#ranMs;
	}
}
