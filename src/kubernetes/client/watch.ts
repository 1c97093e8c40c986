import type { IncomingMessage } from 'node:http';
import { BackOff } from '../../base/back-off.ts';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { textOf, type KubeObject } from '../../model/kubernetes.ts';
import type { KubernetesResource } from '../../model/kubernetes-resources.ts';
import { jsonIn } from '../../base/stored-format.ts';
import { isObject } from '../../base/shapes.ts';
import { sleep } from '../../base/node/wait.ts';
import { ApiError, errorOf, type ApiClient } from './api-client.ts';
import { SignInError } from './kubeconfig/exec-plugin.ts';
import { apiCalls, type ListQuery } from './calls.ts';
import type { Discovery } from './discovery.ts';
import { denialOf, type Lists } from './lists.ts';
import { readObject } from './read-object.ts';

export interface WatchSettings {
	readonly client: ApiClient;
	readonly discovery: Discovery;
	readonly lists: Lists;
	readonly resource: KubernetesResource;
	readonly query?: ListQuery;
	readonly keep?: (object: KubeObject) => boolean;
	/** Maximum number of objects; keeps those with the newest `lastTimestamp`. */
	readonly most?: number;
	/** The user must sign in again. The watch stops. */
	onSignIn?(error: SignInError): void;
	/** Called after changes, a few times a second at most, and less often for large lists. */
	onChange(): void;
}

/** The current state of a watched list. */
export interface Watched {
	readonly objects: readonly KubeObject[];
	/** Whether objects were dropped because of the limit. */
	readonly isCut: boolean;
	/** Whether the whole list has been read. */
	readonly isComplete: boolean;
	readonly served: boolean;
	/** Why the objects are not being updated. */
	readonly problem?: string;
}

/** The server closes a watch after this time, and a new one is opened. */
const watchSeconds = 300;
/** Minimum time between calls of `onChange`, by number of objects. */
const quietMs = { few: 250, many: 2000 };
const many = 1000;

/**
 * Keeps one list up to date. Resumes after a broken connection; if the resource version has expired (410 Gone), lists again.
 * Failed attempts are repeated with increasing delays.
 */
export class Watch {
	readonly #settings: WatchSettings;
	readonly #stopped = new AbortController();
	readonly #objects = new Map<string, KubeObject>();
	#isComplete = false;
	#isCut = false;
	#isServed = true;
	#problem: string | undefined;
	#announcing: NodeJS.Timeout | undefined;

	constructor(settings: WatchSettings) {
		this.#settings = settings;
		void this.#run();
	}

	now(): Watched {
		return {
			objects: [...this.#objects.values()],
			isCut: this.#isCut,
			isComplete: this.#isComplete,
			served: this.#isServed,
			...(this.#problem !== undefined && { problem: this.#problem }),
		};
	}

	stop(): void {
		this.#stopped.abort();
		clearTimeout(this.#announcing);
	}

	async #run(): Promise<void> {
		const { signal } = this.#stopped;
		const backOff = new BackOff();
		let from: string | undefined;
		while (!signal.aborted) {
			let followedSince = Infinity;
			try {
				if (from === undefined) {
					from = await this.#list();
					this.#problem = undefined;
				}
				if (!this.#isServed) {
					return;
				}
				followedSince = performance.now();
				from = await this.#follow(from);
			} catch (error) {
				if (signal.aborted) {
					return;
				}
				if (error instanceof SignInError && this.#settings.onSignIn) {
					this.#settings.onSignIn(error);
					return;
				}
				from = isGone(error) ? undefined : from;
				this.#problem = isGone(error) ? undefined : messageOf(error);
				this.#announce();
			}
			await sleep(backOff.pauseAfter(Math.max(0, performance.now() - followedSince)), signal);
		}
	}

	/** Reads the whole list and drops deleted objects. */
	async #list(): Promise<string> {
		const { lists, discovery, resource, query = {} } = this.#settings;
		const { signal } = this.#stopped;
		const version = await discovery.versionOf(resource, signal);
		if (version === undefined) {
			return this.#absent();
		}
		const seen = new Set<string>();
		let from = '';
		try {
			for await (const page of lists.pages(resource, version, query, signal)) {
				page.objects.forEach(object => this.#hold(object, seen));
				this.#cut();
				// Version of the first page: after an expired continue token, later pages are newer, and changes in between would be
				// lost.
				from ||= page.resourceVersion;
				this.#announce();
			}
		} catch (error) {
			if (error instanceof ApiError && error.status === 404) {
				return this.#absent();
			}
			throw denialOf(error, 'list', resource, query.namespace);
		}
		[...this.#objects.keys()].filter(uid => !seen.has(uid)).forEach(uid => this.#objects.delete(uid));
		this.#isComplete = true;
		this.#isServed = true;
		this.#announce();
		return from;
	}

	#absent(): string {
		this.#isServed = false;
		this.#isComplete = true;
		this.#announce();
		return '';
	}

	/** Applies changes until the server closes the watch; returns the resource version to resume from. */
	async #follow(from: string): Promise<string> {
		const { client, discovery, resource, query = {} } = this.#settings;
		const { signal } = this.#stopped;
		const version = (await discovery.versionOf(resource, signal)) ?? 'v1';
		const call = apiCalls.watch(resource, version, { ...query, resourceVersion: from }, watchSeconds);
		// Detects a connection that was lost without being closed.
		const inTime = AbortSignal.any([signal, AbortSignal.timeout((watchSeconds + 30) * 1000)]);
		const response = await client.stream(call, inTime);
		if (response.statusCode !== 200) {
			throw denialOf(await refusalOf(response), 'watch', resource, query.namespace);
		}
		if (this.#problem !== undefined) {
			this.#problem = undefined;
			this.#announce();
		}
		let newest = from;
		for await (const line of linesOf(response)) {
			newest = this.#take(line) ?? newest;
		}
		return newest;
	}

	/** Applies one change; returns its resource version. */
	#take(line: string): string | undefined {
		const event = jsonIn(line);
		if (event === undefined) {
			throw new ExpectedError(t('The API server did not return JSON.'));
		}
		const raw = isObject(event) && isObject(event['object']) ? event['object'] : {};
		const type = isObject(event) ? event['type'] : undefined;
		if (type === 'ERROR') {
			throw new ApiError(Number(raw['code'] ?? 0), String(raw['message'] ?? ''), raw);
		}
		const metadata = isObject(raw['metadata']) ? raw['metadata'] : {};
		const object = type === 'BOOKMARK' ? undefined : readObject(raw);
		if (object && type === 'DELETED') {
			this.#objects.delete(object.metadata.uid);
		} else if (object) {
			this.#hold(object);
		}
		if (object) {
			this.#cut();
			this.#announce();
		}
		return typeof metadata['resourceVersion'] === 'string' ? metadata['resourceVersion'] : undefined;
	}

	#hold(object: KubeObject, seen?: Set<string>): void {
		const { uid } = object.metadata;
		if (this.#settings.keep?.(object) ?? true) {
			seen?.add(uid);
			this.#objects.set(uid, object);
		} else {
			this.#objects.delete(uid);
		}
	}

	/** Drops the oldest objects in batches, because sorting after each change is slow. */
	#cut(): void {
		const { most = Infinity } = this.#settings;
		if (this.#objects.size <= most * 1.2) {
			return;
		}
		const newest = [...this.#objects.values()].sort((a, b) => (timeOf(a) < timeOf(b) ? 1 : -1));
		newest.slice(most).forEach(({ metadata }) => this.#objects.delete(metadata.uid));
		this.#isCut = true;
	}

	#announce(): void {
		this.#announcing ??= setTimeout(
			() => {
				this.#announcing = undefined;
				this.#settings.onChange();
			},
			this.#objects.size > many ? quietMs.many : quietMs.few,
		);
	}
}

/** RFC 3339 in UTC, which sorts as text. */
function timeOf(object: KubeObject): string {
	return (
		textOf(object, 'series', 'lastObservedTime') ??
		textOf(object, 'lastTimestamp') ??
		textOf(object, 'eventTime') ??
		object.metadata.creationTimestamp ??
		''
	);
}

/** Whether the resource version has expired and a new list is required. */
function isGone(error: unknown): boolean {
	return error instanceof ApiError && error.status === 410;
}

async function refusalOf(response: IncomingMessage): Promise<ApiError> {
	let text = '';
	for await (const chunk of response as AsyncIterable<Buffer>) {
		text = (text + chunk.toString('utf8')).slice(0, 100_000);
	}
	return errorOf({ status: response.statusCode ?? 0, text });
}

/** Lines of an endless response. A line can be as large as an object. */
async function* linesOf(response: IncomingMessage): AsyncGenerator<string> {
	const decoder = new TextDecoder();
	let rest = '';
	for await (const chunk of response as AsyncIterable<Buffer>) {
		const lines = (rest + decoder.decode(chunk, { stream: true })).split('\n');
		rest = lines.pop() ?? '';
		yield* lines.filter(line => line.trim() !== '');
	}
}
