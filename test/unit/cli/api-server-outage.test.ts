import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { writeKubeconfig } from '../../support/kubeconfig.ts';
import { makePki, type PemPair, type Pki } from '../../support/pki.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('quorum diagnose without a working API server', () => {
	const expired = { notAfter: new Date('2020-03-04T12:00:00Z') };
	const servers: Server[] = [];
	let dir: string;
	let pki: Pki;
	before(async () => {
		dir = makeTempDir('outage');
		pki = await makePki(dir);
	});
	after(() => {
		servers.forEach(server => server.close());
		removeTempDir(dir);
	});

	/** A double of an API server that knows no user. */
	async function serve({ cert, key }: PemPair): Promise<string> {
		const server = createServer({ cert: readFileSync(cert), key: readFileSync(key) }, (_, response) =>
			response.writeHead(401).end(),
		);
		servers.push(server);
		await once(server.listen(0, '127.0.0.1'), 'listening');
		return `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
	}
	const kubeconfig = (server: string, { cert, key }: PemPair) =>
		writeKubeconfig(dir, {
			server,
			caFile: pki.ca.cert,
			user: 'admin',
			userLines: [`client-certificate: ${cert}`, `client-key: ${key}`],
		});
	const diagnose = (server: string, client: PemPair) =>
		runInProcess(['diagnose', '--kubeconfig', kubeconfig(server, client)], dir);

	it('reports the stage that failed and the next command', async () => {
		const { code, stdout } = await diagnose('https://127.0.0.1:1', pki.client);
		assert.equal(code, 2);
		assert.match(stdout, /^The API server is not responding\.\n.*ECONNREFUSED.*quorum diagnose --ssh/s);
	});

	it('names an expired client certificate, whether or not the server responds', async () => {
		const client = await pki.issue('old-client', { ...expired, usages: ['clientAuth'] });
		for (const server of ['https://127.0.0.1:1', await serve(pki.server)]) {
			const { code, stdout } = await diagnose(server, client);
			assert.equal(code, 2);
			assert.match(stdout, /^.*its client certificate expired on 2020-03-04/);
		}
	});

	it('names an expired server certificate', async () => {
		const server = await pki.issue('old-server', { ...expired, ipAddresses: ['127.0.0.1'], usages: ['serverAuth'] });
		assert.match((await diagnose(await serve(server), pki.client)).stdout, /^.*certificate ".*" expired on 2020-03-04/);
	});

	it('has no cause for valid credentials that the server rejects', async () => {
		const { code, stdout, stderr } = await diagnose(await serve(pki.server), pki.client);
		assert.deepEqual([code, stdout], [2, '']);
		assert.match(stderr, /HTTP 401/);
	});

	it('takes the current context if no option names a source, and says so', async () => {
		const own = { ...process.env };
		delete process.env['ETCDCTL_ENDPOINTS'];
		process.env['KUBECONFIG'] = kubeconfig('https://127.0.0.1:1', pki.client);
		try {
			// With a route, this machine is not read even if it is a node.
			const { stdout, stderr } = await runInProcess(['diagnose', '--route', 'api'], dir);
			assert.match(stderr, /^Diagnosing kubectl's current context, admin\./);
			assert.match(stdout, /^The API server is not responding/);
		} finally {
			delete process.env['KUBECONFIG'];
			Object.assign(process.env, own);
		}
	});

	it('exits with 2 and the reason if no host can be read', async () => {
		const config = join(dir, 'ssh_config');
		writeFileSync(config, '');
		const { code, stderr } = await runInProcess(['diagnose', '--ssh', '127.0.0.1:1', '--ssh-config', config], dir);
		assert.equal(code, 2);
		assert.match(stderr, /^No host could be read\. .*(Connection refused|Install OpenSSH)/);
	});

	for (const [args, message] of [
		[['--ssh', 'cp1', '--local'], /Specify only one source/],
		[['--ssh', 'cp1', '--cacert', 'ca.crt'], /--cacert cannot be used here/],
		[['--endpoints', '127.0.0.1:1', '--ssh-config', 'config'], /--ssh-config requires --ssh or --hosts/],
		[['--ssh', 'cp1:ssh'], /"cp1:ssh" is not a valid host/],
	] as const) {
		it(`rejects ${args.join(' ')}`, async () => {
			const { code, stderr } = await runInProcess(['diagnose', ...args], dir);
			assert.equal(code, 2);
			assert.match(stderr, message);
		});
	}
});
