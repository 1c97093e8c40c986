/** The application of the etcd lab: it holds a lease, watches and writes until it is killed. The argument is JSON. */
import { setTimeout } from 'node:timers/promises';
import type { Etcd3 } from 'etcd3';
import { connect } from './connect.ts';

const { pauseMs, writers, ...access } = JSON.parse(process.argv[2]);

// Its requests are meant to fail during a fault.
const report = (error: Error) => console.error(error.message);
process.on('unhandledRejection', report);

async function write(client: Etcd3, writer: number): Promise<never> {
	for (let count = 0; ; count++) {
		await client.put(`/shop/carts/${writer}/${count % 5}`).value(`cart-${count}`);
		await setTimeout(pauseMs);
	}
}

// After an error it connects and signs in again, as an application that is restarted does.
for (; ; await setTimeout(500)) {
	const client = connect(access);
	client.watch().prefix('/shop/carts/').watcher().on('error', report);
	const lease = client.lease(10).on('lost', report);
	lease.put(`/shop/sessions/${process.pid}`).value('open').catch(report);
	await Promise.all(Array.from({ length: writers }, (_, writer) => write(client, writer))).catch(report);
	lease.release();
	client.close();
}
