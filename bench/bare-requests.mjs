/**
 * The lower limit for a diagnosis with the HTTP modules of Node.js: sends the requests of a diagnosis to the client URLs in the
 * argument, all at once, and discards the responses. It sends nothing to peer URLs, and parses, judges and prints nothing.
 */
const { get } = process.getBuiltinModule('node:http');
const { connect } = process.getBuiltinModule('node:http2');

/** Methods with the bytes of their request. The two reads are for the key `a`: linearizable and serializable. */
const calls = [
	['Maintenance/Status'],
	['Cluster/MemberList'],
	['Maintenance/Alarm'],
	['KV/Range', 0x0a, 1, 0x61],
	['KV/Range', 0x0a, 1, 0x61, 0x38, 1],
	['Maintenance/HashKV'],
	['Auth/AuthStatus'],
];

function call(session, [method, ...bytes]) {
	const headers = { ':method': 'POST', ':path': `/etcdserverpb.${method}`, 'content-type': 'application/grpc' };
	const frame = Buffer.from([0, 0, 0, 0, bytes.length, ...bytes]);
	return new Promise(resolve => session.request(headers).on('close', resolve).resume().end(frame));
}

async function read(url, ...paths) {
	for (const path of paths) {
		await new Promise(resolve => get(url + path, response => response.on('end', resolve).resume()));
	}
}

await Promise.all(
	process.argv[2].split(',').flatMap(url => {
		const session = connect(url);
		const pages = [read(url, '/metrics'), read(url, '/version', '/livez', '/readyz?verbose', '/health')];
		return [...pages, ...calls.map(each => call(session, each))];
	}),
);
process.exit();
