import type { IncomingMessage } from 'node:http';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { sliceMs, yieldToEventLoop } from '../../base/node/yielding.ts';
import { isObject } from '../../base/shapes.ts';
import { jsonIn } from '../../base/stored-format.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import { errorOf, type ApiError } from './api-client.ts';
import { readListedObject } from './read-object.ts';

/** One line of the response to a watch. */
export interface WatchEvent {
	/** Undefined for a bookmark. */
	readonly object: KubeObject | undefined;
	readonly isDeleted: boolean;
	readonly resourceVersion: string | undefined;
}

/** etcd stores 1.5 MiB for a key by default, and JSON is longer. */
const maxLineLength = 32 * 1024 * 1024;
/** Several watches can be busy in one turn of the event loop. */
const maxBusyMs = sliceMs / 2;

/** Reads events until the server ends the watch. Throws `ApiError` if it sends an error, and `ExpectedError` if the connection breaks. */
export async function readWatchEvents(response: IncomingMessage, take: (event: WatchEvent) => void): Promise<void> {
	let rest = '';
	let busyMs = 0;
	try {
		for await (const chunk of response.setEncoding('utf8') as AsyncIterable<string>) {
			const started = performance.now();
			const lines = chunk.split('\n');
			lines[0] = rest + lines[0];
			rest = lines.pop() ?? '';
			if (rest.length > maxLineLength) {
				throw new ExpectedError(t('The response is larger than {0} MiB.', maxLineLength / 1024 / 1024));
			}
			lines.filter(line => line.trim() !== '').forEach(line => take(parseEvent(line)));
			busyMs += performance.now() - started;
			if (busyMs > maxBusyMs) {
				busyMs = 0;
				await yieldToEventLoop();
			}
		}
	} catch (error) {
		throw error instanceof ExpectedError
			? error
			: new ExpectedError(t('The connection to the API server was lost: {0}', messageOf(error)));
	}
}

function parseEvent(line: string): WatchEvent {
	const event = jsonIn(line);
	if (!isObject(event)) {
		throw new ExpectedError(t('The API server did not return JSON.'));
	}
	const raw = isObject(event['object']) ? event['object'] : {};
	if (event['type'] === 'ERROR') {
		throw errorOf({ status: Number(raw['code'] ?? 0), text: JSON.stringify(raw) });
	}
	const version = isObject(raw['metadata']) ? raw['metadata']['resourceVersion'] : undefined;
	return {
		object: event['type'] === 'BOOKMARK' ? undefined : readListedObject(raw),
		isDeleted: event['type'] === 'DELETED',
		resourceVersion: typeof version === 'string' ? version : undefined,
	};
}

export async function readRefusal(response: IncomingMessage): Promise<ApiError> {
	let text = '';
	for await (const chunk of response as AsyncIterable<Buffer>) {
		text = (text + chunk.toString('utf8')).slice(0, 100_000);
	}
	return errorOf({ status: response.statusCode ?? 0, text });
}
