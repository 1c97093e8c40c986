/** `relay.ts FOLDER ADDRESS…`: passes what arrives at the socket FOLDER/ADDRESS on to the API server at that address. */
import { connect, createServer } from 'node:net';
import { join } from 'node:path';

const [folder, ...addresses] = process.argv.slice(2);

for (const host of addresses) {
	createServer(client => {
		const server = connect({ host, port: 6443 });
		for (const [from, to] of [
			[client, server],
			[server, client],
		]) {
			from.on('error', () => to.destroy()).pipe(to);
		}
	}).listen(join(folder, host));
}
