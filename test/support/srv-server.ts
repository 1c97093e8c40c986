import { createSocket } from 'node:dgram';

/**
 * A name server on 127.0.0.1:53, for a network namespace. Its argument is JSON: the port of each SRV name. All targets are
 * `localhost`.
 */
const ports = JSON.parse(process.argv[2] ?? '{}') as Record<string, number>;
const server = createSocket('udp4');

server.on('message', (query, { port, address }) => {
	const labels: string[] = [];
	let end = 12;
	for (let length = query.readUInt8(end); length > 0; length = query.readUInt8(end)) {
		labels.push(query.toString('latin1', end + 1, end + 1 + length));
		end += length + 1;
	}
	const found = ports[labels.join('.').toLowerCase()];
	const header = Buffer.alloc(12);
	query.copy(header, 0, 0, 2);
	// A response with recursion: no error, or NXDOMAIN.
	header.writeUInt16BE(found ? 0x8180 : 0x8183, 2);
	header.writeUInt16BE(1, 4);
	header.writeUInt16BE(found ? 1 : 0, 6);
	// Pointer to the name, SRV, IN, 60 s, 17 bytes: priority, weight, port and target.
	const record = Buffer.from('c00c002100010000003c0011000000000000', 'hex');
	record.writeUInt16BE(found ?? 0, 16);
	const answer = found ? [record, Buffer.from('\u0009localhost\u0000')] : [];
	server.send(Buffer.concat([header, query.subarray(12, end + 5), ...answer]), port, address);
});
server.bind(53, '127.0.0.1', () => process.stdout.write('ready\n'));
