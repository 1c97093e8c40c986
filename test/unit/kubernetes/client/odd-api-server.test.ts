import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import { mock } from 'node:test';
import type { TLSSocket } from 'node:tls';
import { gzipSync } from 'node:zlib';
import type { LiveCluster } from '../../../../src/app/browse/live-cluster.ts';
import { apiCalls } from '../../../../src/kubernetes/client/calls.ts';
import { kubeconfigPaths } from '../../../../src/kubernetes/client/kubeconfig/kubeconfig-files.ts';
import { kubernetesResources, watchedNames } from '../../../../src/model/kubernetes-resources.ts';
import { OddApiServer, pause, until, type Answer } from '../../../support/odd-api-server.ts';
import { makePki } from '../../../support/pki.ts';

const version = apiCalls.page('/version');
const inTime = () => AbortSignal.timeout(10_000);
const isWatch = (url: URL) => url.searchParams.has('watch');
const { signal: visible } = new AbortController();
const poll = (cluster: LiveCluster) => cluster.poll({ route: 'api' }, visible);
const isOfAllPods = (url: URL) => url.pathname === '/api/v1/pods';
/** The double serves the core group and Leases. */
const served = watchedNames.filter(name => name === 'leases' || kubernetesResources[name].group === '').length;
const pod = (name: string) => ({ metadata: { name, namespace: 'kube-system', uid: name, resourceVersion: '3' } });

function podList(names: readonly string[], metadata: object = { resourceVersion: '5' }): string {
	return JSON.stringify({ kind: 'PodList', apiVersion: 'v1', metadata, items: names.map(pod) });
}

function refuse(response: ServerResponse, code: number, metadata: object = {}): true {
	response.writeHead(code).end(JSON.stringify({ kind: 'Status', code, metadata }));
	return true;
}

/** Returns a function that advances `performance.now`. */
function mockClock(): (ms: number) => void {
	const now = performance.now.bind(performance);
	let skipped = 0;
	mock.method(performance, 'now', () => now() + skipped);
	return ms => void (skipped += ms);
}

/** A credential plugin that records each run and its cluster information. */
function pluginIn(dir: string) {
	const file = join(dir, 'plugin');
	const source = [
		'#!/bin/sh',
		`echo run >> ${file}.log`,
		`printf '%s' "$KUBERNETES_EXEC_INFO" > ${file}.info`,
		`[ -e ${file}.over ] && exit 1`,
		`echo '{"status":{"token":"x"}}'`,
	];
	writeFileSync(file, source.join('\n'), { mode: 0o755 });
	const runs = () => (existsSync(`${file}.log`) ? readFileSync(`${file}.log`, 'utf8').trim().split('\n').length : 0);
	const exec = { apiVersion: 'client.authentication.k8s.io/v1', command: file, provideClusterInfo: true };
	const info = () => JSON.parse(readFileSync(`${file}.info`, 'utf8')).spec.cluster;
	return { user: { exec }, runs, info, end: () => writeFileSync(`${file}.over`, '') };
}

describe('With an API server that misbehaves', function () {
	this.timeout(60_000);
	let server: OddApiServer;

	beforeEach(async () => {
		server = await new OddApiServer().start();
	});
	afterEach(() => {
		mock.restoreAll();
		return server.close();
	});

	describe('a watch', () => {
		const oddities: Readonly<Record<string, Answer>> = {
			'watches end at once': (_request, response, url) => isWatch(url) && Boolean(response.end()),
			'versions are always gone': (_request, response, url) => isWatch(url) && refuse(response, 410),
			'pages are always expired': (_request, response, url) => {
				if (url.searchParams.has('continue')) return refuse(response, 410, { continue: 'again' });
				return isOfAllPods(url) && Boolean(response.end(podList(['a'], { continue: 'next' })));
			},
		};

		it('pauses between its requests', async () => {
			const watchOdd = async ([what, answer]: [string, Answer]) => {
				const odd = await new OddApiServer().start();
				odd.answer = answer;
				await poll(await odd.connect());
				await pause(2000);
				await odd.close();
				const { length } = odd.requests.filter(({ url }) => url?.startsWith('/api/v1/pods'));
				assert.ok(length > 1 && length < 16, `${what}: ${length} requests`);
			};
			await Promise.all(Object.entries(oddities).map(watchOdd));
		});

		it('starts at the resource version of the first page of its list', async () => {
			let from: string | null = '';
			server.answer = (_request, response, url) => {
				if (!isOfAllPods(url)) return false;
				const page = url.searchParams.get('continue');
				if (isWatch(url)) {
					from = url.searchParams.get('resourceVersion');
					response.flushHeaders();
				} else if (page === 'expired') {
					return refuse(response, 410, { continue: 'newer' });
				} else {
					const metadata = page ? { resourceVersion: '9' } : { resourceVersion: '5', continue: 'expired' };
					response.end(podList([page ? 'b' : 'deleted-at-7'], metadata));
				}
				return true;
			};
			await poll(await server.connect());
			await until('a watch', () => from !== '');
			assert.equal(from, '5');
		});

		it('leaves connections for other requests', async () => {
			server.answer = (_request, response, url) => {
				if (isWatch(url)) response.flushHeaders();
				return isWatch(url);
			};
			const cluster = await server.connect();
			await poll(cluster);
			await until('all watches', () => server.requests.filter(({ url }) => url?.includes('watch=')).length >= served);
			assert.match((await cluster.opened()?.client.text(version, inTime()))?.text ?? '', /v1\.34/);
		});
	});

	describe('a credential plugin', () => {
		it('runs once for all waiting requests and gets cluster information', async () => {
			const plugin = pluginIn(server.dir);
			const cluster = { extensions: [{ name: 'client.authentication.k8s.io/exec', extension: { audience: 'a' } }] };
			const { client } = await server.open(plugin.user, cluster);
			await Promise.all(Array.from({ length: 8 }, () => client.text(version, inTime())));
			assert.equal(plugin.runs(), 1);
			assert.deepEqual(plugin.info().config, { audience: 'a' });
			assert.match(Buffer.from(plugin.info()['certificate-authority-data'], 'base64').toString(), /BEGIN CERT/);
		});

		it('does not run for each request if every credential is rejected', async () => {
			const plugin = pluginIn(server.dir);
			server.answer = (_request, response) => refuse(response, 401);
			const { client } = await server.open(plugin.user);
			for (let request = 0; request < 4; request++) {
				await assert.rejects(client.text(version, inTime()), /HTTP 401/);
			}
			assert.equal(plugin.runs(), 2);
		});

		it('does not run for watches after the session has expired', async () => {
			const plugin = pluginIn(server.dir);
			const open = new Set<ServerResponse>();
			let isValid = true;
			server.answer = (_request, response, url) => {
				if (!isValid) return refuse(response, 401);
				if (isWatch(url)) response.flushHeaders();
				return isWatch(url) && Boolean(open.add(response));
			};
			const cluster = await server.connect(plugin.user);
			await poll(cluster);
			await until('all watches', () => open.size === served);
			const before = plugin.runs();
			isValid = false;
			plugin.end();
			open.forEach(response => response.end());
			await until('a state that says so', () => cluster.state.kind === 'needs-sign-in');
			await pause(1000);
			assert.ok(plugin.runs() - before <= 2, `${plugin.runs() - before} runs`);
		});

		it('is replaced by a new token in the kubeconfig', async () => {
			let token = 'first';
			const open = new Set<ServerResponse>();
			server.answer = (request, response, url) => {
				if (request.headers.authorization !== `Bearer ${token}`) return refuse(response, 401);
				if (isWatch(url)) response.flushHeaders();
				return isWatch(url) && Boolean(open.add(response));
			};
			const cluster = await server.connect({ token });
			await poll(cluster);
			await until('a watch', () => open.size > 0);
			token = 'second';
			server.kubeconfig({ token });
			open.forEach(response => response.end());
			await until('a new connection', () => server.requests.at(-1)?.headers.authorization === 'Bearer second');
		});
	});

	describe('a token', () => {
		const idToken = (secondsFromNow: number) => {
			const claims = { exp: Math.floor(Date.now() / 1000) + secondsFromNow };
			return `e30.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.c2ln`;
		};

		it('of an OpenID Connect provider is renewed once and saved like kubectl does', async () => {
			const fresh = idToken(3600);
			const forms: string[] = [];
			server.answer = (request, response, url) => {
				if (url.pathname === '/dex/.well-known/openid-configuration') {
					return Boolean(response.end(JSON.stringify({ token_endpoint: `https://${request.headers.host}/dex/token` })));
				}
				if (url.pathname !== '/dex/token') return false;
				assert.equal(request.headers.authorization, `Basic ${btoa('kubectl:s%20cret')}`);
				request.on('data', data => forms.push(String(data)));
				request.on('end', () => response.end(JSON.stringify({ id_token: fresh, refresh_token: 'second' })));
				return true;
			};
			const config = {
				'idp-issuer-url': `${server.url}/dex`,
				'idp-certificate-authority': 'ca.crt',
				'client-id': 'kubectl',
				'client-secret': 's cret',
				'id-token': idToken(-60),
				'refresh-token': 'first',
			};
			const { client } = await server.open({ 'auth-provider': { name: 'oidc', config } });
			await Promise.all([client.text(version, inTime()), client.text(version, inTime())]);
			assert.deepEqual(forms, ['grant_type=refresh_token&refresh_token=first']);
			assert.equal(server.requests.at(-1)?.headers.authorization, `Bearer ${fresh}`);
			const saved = JSON.parse(readFileSync(join(server.dir, 'kubeconfig'), 'utf8')).users[0].user['auth-provider'];
			assert.deepEqual(saved.config, { ...config, 'id-token': fresh, 'refresh-token': 'second' });
		});

		it('is not quoted from a response of the provider that is not JSON', async () => {
			server.answer = (_request, response, url) => url.pathname.startsWith('/dex') && Boolean(response.end('CANARY'));
			const config = {
				'idp-issuer-url': `${server.url}/dex`,
				'idp-certificate-authority': 'ca.crt',
				'id-token': idToken(-60),
				'refresh-token': 'first',
			};
			const { client } = await server.open({ 'auth-provider': { name: 'oidc', config } });
			await assert.rejects(client.text(version, inTime()), ({ message }: Error) => /returned HTTP 200/.test(message));
		});

		for (const [encoding, encode] of Object.entries({
			'UTF-8': (text: string) => Buffer.from(`\ufeff${text}`),
			'UTF-16LE': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
			'UTF-16BE': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
			'Latin-1': (text: string) => Buffer.from(text, 'latin1'),
		})) {
			it(`is saved without another change to a kubeconfig in ${encoding}`, async () => {
				const fresh = idToken(3600);
				const answer = { token_endpoint: `${server.url}/dex/token`, id_token: fresh, refresh_token: '*a: #b' };
				server.answer = (_request, response, url) =>
					url.pathname.startsWith('/dex') && Boolean(response.end(JSON.stringify(answer)));
				const content = (id: string, refresh: string) =>
					encode(
						[
							'current-context: first # café',
							`clusters: [{name: old, cluster: {server: "${server.url}", certificate-authority: ca.crt}}]`,
							'contexts: [{name: first, context: {cluster: old, user: me}}]',
							'users:',
							'- {name: other, user: {auth-provider: {config: {id-token: old, refresh-token: other}}}}',
							'- name: me',
							'  user:',
							'    auth-provider:',
							'      name: oidc',
							'      config:',
							`        refresh-token: ${refresh} # works once`,
							`        id-token: ${id}`,
							`        idp-issuer-url: ${server.url}/dex`,
							'        idp-certificate-authority: ca.crt',
						].join('\r\n'),
					);
				const file = join(server.dir, 'kubeconfig');
				writeFileSync(file, content('>-\r\n          old', 'first'));
				await (await server.openFile(file)).client.text(version, inTime());
				assert.deepEqual(readFileSync(file), content(`"${fresh}"`, '"*a: #b"'));
			});
		}

		it('is used from the kubeconfig if the token file is missing', async () => {
			const { client } = await server.open({ tokenFile: 'missing', token: 'beside' });
			await client.text(version, inTime());
			assert.equal(server.requests[0]?.headers.authorization, 'Bearer beside');
		});

		it('of a service account is used in a pod', async () => {
			const folder = join(server.dir, 'kubernetes.io', 'serviceaccount');
			mkdirSync(folder, { recursive: true });
			copyFileSync(join(server.dir, 'ca.crt'), join(folder, 'ca.crt'));
			writeFileSync(join(folder, 'token'), 'of-the-pod\n');
			const { hostname, port } = new URL(server.url);
			Object.assign(process.env, { KUBERNETES_SERVICE_HOST: hostname, KUBERNETES_SERVICE_PORT: port });
			try {
				assert.equal(
					kubeconfigPaths(process.env).some(path => path.endsWith('serviceaccount/token')),
					true,
				);
				const { client } = await server.openFile(join(folder, 'token'));
				await client.text(version, inTime());
				assert.equal(server.requests[0]?.headers.authorization, 'Bearer of-the-pod');
			} finally {
				delete process.env['KUBERNETES_SERVICE_HOST'];
				delete process.env['KUBERNETES_SERVICE_PORT'];
			}
		});
	});

	it('a WebSocket requires a valid handshake', async () => {
		server.onUpgrade(socket =>
			socket.end('HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n'),
		);
		const { client } = await server.open();
		const opening = client.upgrade(apiCalls.portForward('kube-system', 'etcd-a', 2379), inTime());
		await assert.rejects(opening, /A proxy answered the WebSocket request/);
	});

	it('a denied WebSocket is tried on another connection only if it was allowed before', async () => {
		const allows = [false, true, false, true];
		server.onUpgrade((socket, { headers }) => {
			const key = `${headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`;
			const accept = `Sec-WebSocket-Accept: ${createHash('sha1').update(key).digest('base64')}`;
			const head = allows.shift()
				? ['101 Switching Protocols', 'Upgrade: websocket', 'Connection: Upgrade', accept]
				: ['403 Forbidden', 'Content-Length: 0'];
			socket.on('error', () => socket.destroy()).on('end', () => socket.destroy());
			socket.resume().write(`HTTP/1.1 ${head.join('\r\n')}\r\n\r\n`);
		});
		const { client } = await server.open();
		const open = () => client.upgrade(apiCalls.portForward('kube-system', 'etcd-a', 2379), inTime());
		await assert.rejects(open(), /HTTP 403/);
		(await open()).socket.destroy();
		(await open()).socket.destroy();
		assert.deepEqual(allows, []);
	});

	it('requests contain the impersonation headers of the kubeconfig', async () => {
		const extra = { 'as-user-extra': { scopes: ['view', 'dev'] } };
		const { client } = await server.open({
			token: 't',
			as: 'viewer',
			'as-uid': '7',
			'as-groups': ['a', 'b'],
			...extra,
		});
		await client.text(version, inTime());
		const sent = server.requests[0]?.headersDistinct ?? {};
		assert.deepEqual(Object.fromEntries(Object.entries(sent).filter(([name]) => name.startsWith('impersonate'))), {
			'impersonate-user': ['viewer'],
			'impersonate-uid': ['7'],
			'impersonate-group': ['a', 'b'],
			'impersonate-extra-scopes': ['view', 'dev'],
		});
	});

	it('a renewed client certificate of a credential plugin is used at once', async () => {
		const pki = await makePki(join(server.dir, 'clients'));
		const file = join(server.dir, 'credential.json');
		const issue = async (commonName: string): Promise<void> => {
			const { cert, key } = await pki.issue(commonName, { commonName });
			const [clientCertificateData, clientKeyData] = [cert, key].map(path => readFileSync(path, 'utf8'));
			const status = { clientCertificateData, clientKeyData, expirationTimestamp: new Date().toISOString() };
			writeFileSync(file, JSON.stringify({ status }));
		};
		server.answer = ({ socket }, response) =>
			Boolean(response.end((socket as TLSSocket).getPeerCertificate().subject.CN));
		const skip = mockClock();
		await issue('first');
		const exec = { apiVersion: 'client.authentication.k8s.io/v1', command: 'cat', args: [file] };
		const { client } = await server.open({ exec });
		assert.equal((await client.text(version, inTime())).text, 'first');
		await issue('second');
		skip(11_000);
		assert.equal((await client.text(version, inTime())).text, 'second');
	});

	it('lists are compressed', async () => {
		server.answer = (request, response, url) => {
			if (!url.pathname.endsWith('/pods')) return false;
			assert.equal(request.headers['accept-encoding'], 'gzip');
			response.setHeader('content-encoding', 'gzip').end(gzipSync(podList(['a', 'b'])));
			return true;
		};
		const { lists } = await server.open();
		assert.equal((await lists.all(kubernetesResources.pods, inTime())).objects.length, 2);
	});

	it('an endless list is an error', async () => {
		let page = 0;
		server.answer = (_request, response, url) =>
			url.pathname.endsWith('/pods') && Boolean(response.end(podList(['a'], { continue: `page-${++page}` })));
		const { lists } = await server.open();
		await assert.rejects(lists.all(kubernetesResources.pods, inTime()), /list without an end/);
	});

	describe('a list in short pages', () => {
		/** Page N has the pod N, and every third one is empty. */
		async function listPages(tokenAfter: (page: number) => number | undefined): Promise<number> {
			server.answer = (_request, response, url) => {
				if (!url.pathname.endsWith('/pods')) return false;
				const page = Number(url.searchParams.get('continue') ?? 1);
				response.end(podList(page % 3 === 0 ? [] : [`pod-${page}`], { continue: tokenAfter(page)?.toString() }));
				return true;
			};
			const { lists } = await server.open();
			return (await lists.all(kubernetesResources.pods, inTime())).objects.length;
		}

		it('is read to its end', async () => {
			assert.equal(await listPages(page => (page < 60 ? page + 1 : undefined)), 40);
		});

		it('ends at a token that comes again', async () => {
			await assert.rejects(
				listPages(page => (page % 4) + 1),
				/list without an end/,
			);
			assert.equal(server.requests.filter(({ url }) => url?.includes('/pods')).length, 5);
		});

		it('ends at a deadline', async () => {
			const skip = mockClock();
			const tokenAfter = (page: number): number => {
				skip(60_000);
				return page + 1;
			};
			await assert.rejects(listPages(tokenAfter), /did not end within 5 minutes/);
		});
	});
});

describe('Over plain HTTP', () => {
	it('no credentials are sent to an API server', async () => {
		const server = await new OddApiServer().start({ tls: false });
		try {
			for (const user of [{ token: 'SECRET' }, { username: 'u', password: 'SECRET' }]) {
				await (await server.open(user)).client.text(version, inTime());
			}
			assert.deepEqual(
				server.requests.map(({ headers }) => headers.authorization),
				[undefined, undefined],
			);
		} finally {
			await server.close();
		}
	});
});
