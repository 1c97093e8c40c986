import assert from 'node:assert/strict';
import type { ServerResponse } from 'node:http';
import type { LiveCluster } from '../../src/app/browse/live-cluster.ts';
import type { Polled } from '../../src/app/kubernetes/watched-facts.ts';
import { pause, type Answer } from './odd-api-server.ts';

export interface Sent {
	readonly kind: string;
	readonly metadata: { readonly name: string; readonly [field: string]: unknown };
	readonly [field: string]: unknown;
}

/** Lists and watches for `OddApiServer`, by the plural of a kind: a real API server takes seconds to start, and minutes to age. */
export class WatchedApi {
	readonly lists: Record<string, readonly Sent[]> = {};
	readonly watches = new Map<string, ServerResponse>();
	revision = 5;
	/** Handles a request first. */
	before: Answer = () => false;

	readonly answer: Answer = (request, response, url) => {
		const plural = /^\/apis?\/(?:[\w.]+\/)?v1\/(\w+)$/.exec(url.pathname)?.[1];
		if (this.before(request, response, url)) return true;
		if (plural === undefined || request.method !== 'GET') return false;
		if (url.searchParams.has('watch')) {
			this.watches.set(plural, response);
			response.on('close', () => this.watches.get(plural) === response && this.watches.delete(plural));
			response.flushHeaders();
		} else {
			const metadata = { resourceVersion: String(this.revision) };
			response.end(JSON.stringify({ apiVersion: 'v1', metadata, items: this.lists[plural] ?? [] }));
		}
		return true;
	};

	send(plural: string, type: 'ADDED' | 'MODIFIED' | 'DELETED', sent: Sent): void {
		const metadata = { ...sent.metadata, resourceVersion: String(++this.revision) };
		const watch = this.watches.get(plural);
		assert.ok(watch, `${plural} are not watched`);
		watch.write(`${JSON.stringify({ type, object: { apiVersion: 'v1', ...sent, metadata } })}\n`);
	}
}

/** Polls like a visible view, until `hide`. */
export class VisibleCluster {
	readonly cluster: LiveCluster;
	#visible = new AbortController();

	constructor(cluster: LiveCluster) {
		this.cluster = cluster;
	}

	poll(): Promise<Polled> {
		return this.cluster.poll({ route: 'api' }, this.#visible.signal);
	}

	async pollUntil(holds: (polled: Polled) => unknown, ms = 20_000): Promise<Polled> {
		for (const deadline = Date.now() + ms; ; await pause(50)) {
			const polled = await this.poll();
			if (holds(polled)) return polled;
			assert.ok(Date.now() < deadline, `No poll has ${String(holds)}. Gaps: ${JSON.stringify(polled.gaps)}`);
		}
	}

	hide(): void {
		this.#visible.abort();
		this.#visible = new AbortController();
	}
}
