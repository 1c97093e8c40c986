import { openClient, type ClientTls } from './load.ts';

/** Encodes a WatchRequest: field 1 is the create request, and its field 1 the key. */
function watchRequest(key: string): Buffer {
	const bytes = Buffer.from(key);
	return Buffer.concat([Buffer.from([0x0a, bytes.length + 2, 0x0a, bytes.length]), bytes]);
}

/** Opens an increasing number of watches on one member and never cancels them. Resolves when the first ones are sent. */
export async function openWatches(
	url: string,
	{ streams, watchesEach, perSecond }: { streams: number; watchesEach: number; perSecond: number },
	tls?: ClientTls,
): Promise<{ close(): void }> {
	const client = openClient(url, tls);
	const opened = Array.from({ length: streams }, () => {
		const stream = client.makeBidiStreamRequest('/etcdserverpb.Watch/Watch', watchRequest, answer => answer);
		stream.on('data', () => undefined);
		// The member may stop before the watches are closed.
		stream.on('error', () => undefined);
		return stream;
	});
	let sent = 0;
	const send = (count: number) => {
		for (let index = 0; index < count; index++) opened[sent++ % streams]?.write(`watched/${sent}`);
	};
	for (let round = 0; round < watchesEach; round += 100) {
		send(streams * 100);
		await new Promise(resolve => setTimeout(resolve, 50));
	}
	const timer = setInterval(() => send(perSecond / 2), 500);
	return {
		close: () => {
			clearInterval(timer);
			opened.forEach(stream => stream.cancel());
			client.close();
		},
	};
}
