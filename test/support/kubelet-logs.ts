import type { ServerResponse } from 'node:http';

interface Line {
	readonly time: string;
	readonly text: string;
}

interface Container {
	current: Line[];
	previous: Line[] | undefined;
	readonly followers: Map<ServerResponse, (line: Line) => string>;
}

const fixedTime = '2026-01-01T00:00:00.000000000Z';

/** The logs of the kubelet double. A container is named `POD/CONTAINER`. */
export class KubeletLogs {
	/** The kubelet's own log. Without it, the kubelet lists /var/log, as it does without `enableSystemLogQuery`. */
	journal: string[] | undefined;
	readonly requests: URL[] = [];
	readonly #containers = new Map<string, Container>();

	write(name: string, ...texts: readonly string[]): void {
		const { current, followers } = this.#container(name);
		const time = new Date().toISOString().replace('Z', '000000Z');
		for (const line of texts.map(text => ({ time, text }))) {
			current.push(line);
			followers.forEach((print, response) => response.write(print(line)));
		}
	}

	/** Ends the run of a container, which becomes the previous one. */
	exit(name: string): void {
		const container = this.#container(name);
		Object.assign(container, { previous: container.current, current: [] });
		container.followers.forEach((_, response) => response.end());
	}

	followers(name: string): number {
		return this.#containers.get(name)?.followers.size ?? 0;
	}

	/** `fixedLog` is the log of a pod to which nothing was written. */
	respond(url: URL, response: ServerResponse, fixedLog: (pod: string) => string | undefined): void {
		this.requests.push(url);
		const [, kind, , pod = '', name] = url.pathname.split('/');
		const query = url.searchParams;
		const tail = Number(query.get('tailLines') ?? Infinity);
		if (kind === 'logs') {
			const lines = this.journal?.slice(-tail) ?? ['<!doctype html>', '<pre>', '<a href="pods/">pods/</a>', '</pre>'];
			response.end(`${lines.join('\n')}\n`);
			return;
		}
		const container = this.#containers.get(`${pod}/${name}`);
		const fixed = fixedLog(pod)?.match(/.+/g) ?? (fixedLog(pod) === '' ? [] : undefined);
		const written = query.get('previous') === 'true' ? container?.previous : container?.current;
		const lines = container ? written : fixed?.map(text => ({ time: fixedTime, text }));
		if (kind !== 'containerLogs' || !lines) {
			response.writeHead(404).end('not found');
			return;
		}
		const print = ({ time, text }: Line) => `${query.get('timestamps') === 'true' ? `${time} ` : ''}${text}\n`;
		const since = Date.parse(query.get('sinceTime') ?? '1970-01-01T00:00:00Z');
		const wanted = lines.slice(-tail).filter(({ time }) => Date.parse(time) >= since);
		response.writeHead(200).flushHeaders();
		response.write(wanted.map(print).join(''));
		if (query.get('follow') === 'true') {
			container?.followers.set(response, print);
			response.on('close', () => container?.followers.delete(response));
		} else {
			response.end();
		}
	}

	#container(name: string): Container {
		const container = this.#containers.get(name) ?? { current: [], previous: undefined, followers: new Map() };
		this.#containers.set(name, container);
		return container;
	}
}
