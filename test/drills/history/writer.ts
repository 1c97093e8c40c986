/** Writes new keys through each member until it is killed, and appends those that etcd has acknowledged to a file. The argument is JSON. */
import { appendFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { Etcd3 } from 'etcd3';
import { connect } from '../etcd/connect.ts';
import { keyOf, valueOf } from './keys.ts';

const { file, ...access } = JSON.parse(process.argv[2]);
const pauseMs = 50 * access.hosts.length;
let count = 0;

// Its requests are meant to fail during a fault.
const report = (error: Error) => console.error(error.message);
process.on('unhandledRejection', report);

async function write(client: Etcd3): Promise<never> {
	for (; ; await setTimeout(pauseMs)) {
		const key = keyOf(count++);
		await client.put(key).value(valueOf(key));
		appendFileSync(file, `${key}\n`);
	}
}

/** Each member has its own client, so that both sides of a split cluster get keys. */
async function writeThrough(endpoint: string): Promise<never> {
	for (; ; await setTimeout(500)) {
		const client = connect({ ...access, hosts: [endpoint] });
		await write(client).catch(report);
		client.close();
	}
}

await Promise.all(access.hosts.map(writeThrough));
