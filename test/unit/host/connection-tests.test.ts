import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer as createHttp } from 'node:http';
import { createServer as createHttps } from 'node:https';
import { join } from 'node:path';
import { localShell } from '../../../src/host/node/shell.ts';
import { testConnections } from '../../../src/host/node/test-connections.ts';
import { connectScript } from '../../../src/host/connections/script.ts';
import { HostFacts } from '../../../src/host/host-facts.ts';
import { losesLargePackets, readAttempt } from '../../../src/host/connections/attempt.ts';
import { isLineOfProbe } from '../../../src/model/connections/probe-lines.ts';
import { makePki } from '../../support/pki.ts';
import { freePort } from '../../support/ports.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('The test of a connection, with real curl and doubles of the servers', function () {
	this.timeout(30_000);
	const { signal } = new AbortController();
	const shell = localShell('here', signal);
	const servers = [];
	const requests = [];
	let dir, pki;
	before(async () => {
		dir = makeTempDir('connections');
		pki = await makePki(join(dir, 'pki'));
	});
	after(() => {
		servers.forEach(server => server.close().closeAllConnections());
		removeTempDir(dir);
	});

	function likeEtcd(request, response) {
		requests.push(request);
		response.end('{"etcdserver":"3.6.0","gitVersion":"v1.36.0"}');
	}

	async function serve(handler, pair, ca = pki.ca) {
		const tls = pair && { cert: readFileSync(pair.cert), key: readFileSync(pair.key), ca: readFileSync(ca.cert) };
		const server = tls ? createHttps({ ...tls, requestCert: true }, handler) : createHttp(handler);
		servers.push(server);
		await once(server.listen(await freePort(), '127.0.0.1'), 'listening');
		return `${tls ? 'https' : 'http'}://127.0.0.1:${server.address().port}`;
	}

	async function test(...targets) {
		const credentials = { ca: pki.ca.cert, ...pki.client };
		const all = targets.map(each => ({ service: 'etcd-peer', isNeeded: true, credentials, ...each }));
		const machine = { name: 'here', state: { components: [] } };
		const [results] = await testConnections([{ machine, shell, targets: all }], 20_000, signal);
		return results.map(({ outcome }) => outcome);
	}

	it('sends only GET, small and large, from a port that marks its lines in a log', async () => {
		assert.deepEqual(await test({ url: await serve(likeEtcd, pki.server) }), ['works']);
		const sent = requests.splice(0);
		assert.deepEqual(
			sent.map(({ method, url }) => [method, url.replace(/0+$/, ''), url.length > 9000]),
			[
				['GET', '/version', false],
				['GET', '/./version?padding=', true],
			],
		);
	});

	it('uses the certificate and the key in a kubeconfig', async () => {
		const data = path => readFileSync(path).toString('base64');
		const kubeconfig = join(dir, 'kubelet.conf');
		writeFileSync(
			kubeconfig,
			`certificate-authority-data: ${data(pki.ca.cert)}\nclient-certificate: pki/client.crt\nclient-key-data: ${data(pki.client.key)}\n`,
		);
		const seen = [];
		const url = await serve((request, response) => {
			const { socket } = request;
			seen.push([
				socket.getPeerCertificate().subject.CN,
				isLineOfProbe(`TLS handshake error from [::1]:${socket.remotePort}: EOF`),
			]);
			likeEtcd(request, response);
		}, pki.server);
		assert.deepEqual(await test({ url, service: 'endpoint', credentials: { kubeconfig, cert: kubeconfig } }), [
			'works',
		]);
		assert.deepEqual(seen, [
			['client', true],
			['client', true],
		]);
	});

	it('tells the kinds of failure apart', async () => {
		const other = await makePki(join(dir, 'other'), { ca: { commonName: 'other' } });
		const urls = {
			refused: `http://127.0.0.1:${await freePort()}`,
			untrusted: await serve(likeEtcd, other.server),
			'wrong-name': await serve(likeEtcd, await pki.issue('elsewhere', { ipAddresses: ['192.0.2.1'] })),
			'certificate-refused': await serve(likeEtcd, pki.server, other.ca),
			'no-tls': (await serve(likeEtcd)).replace('http', 'https'),
			'other-program': await serve((_, response) => response.end('It works!')),
			'only-small': await serve((request, response) => request.url.length > 1500 || likeEtcd(request, response)),
			'no-response': await serve(() => undefined, pki.server),
		};
		assert.deepEqual(await test(...Object.values(urls).map(url => ({ url }))), Object.keys(urls));
	});

	it('blames the MTU only if curl has waited for its whole time', () => {
		const target = { service: 'etcd-peer', url: 'https://192.0.2.1:2380', credentials: {} };
		const read = text => readAttempt(`* Connected to 192.0.2.1\n${text}`, target, 1500);
		const plain = read('> GET\nresult=000 0.001 0.002\nexit=52');
		const judge = end => ({
			handshake: losesLargePackets(read(end), [plain, plain], true),
			plainRequest: losesLargePackets(read('exit=28'), [plain, read(`> GET\n${end}`)], false),
			secondRequest: read(`> GET\n"etcdserver"\nresult=200 0.001 0.02\n${end}`).outcome,
		});
		assert.deepEqual(judge('exit=28'), { handshake: true, plainRequest: true, secondRequest: 'only-small' });
		assert.deepEqual(judge('exit=124'), { handshake: false, plainRequest: false, secondRequest: 'unknown' });
	});

	it('tries a failure again', async () => {
		let count = 0;
		const url = await serve((request, response) => (count++ > 0 ? likeEtcd(request, response) : response.destroy()));
		assert.deepEqual(await test({ url }), ['works']);
	});

	it('does not run a path that could be read as something else', async () => {
		const url = await serve(likeEtcd, pki.server);
		assert.deepEqual(await test({ url, credentials: { ca: `${pki.ca.cert}|x` } }), ['unknown']);
	});

	it('is unknown on a host without curl', async () => {
		const bin = join(dir, 'bin');
		mkdirSync(bin);
		['base64', 'tr'].forEach(name => symlinkSync(`/usr/bin/${name}`, join(bin, name)));
		const { stdout } = await shell.run([
			'env',
			`PATH=${bin}`,
			'/bin/sh',
			'-c',
			connectScript,
			'sh',
			'1',
			'connect',
			'x',
		]);
		const { outcome, detail } = readAttempt(new HostFacts(stdout).get('connect'), { credentials: {} }, 1000);
		assert.deepEqual([outcome, detail], ['unknown', 'curl is missing or failed.']);
	});

	it('leaves the lines about other clients in a log', () => {
		const line = port =>
			`{"msg":"rejected connection on peer endpoint","remote-addr":"10.0.0.1:${port}","error":"EOF"}`;
		assert.deepEqual([60_744, 41_234].map(line).map(isLineOfProbe), [true, false]);
	});
});
