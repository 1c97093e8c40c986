import assert from 'node:assert/strict';
import { apiCalls } from '../../../../src/kubernetes/client/calls.ts';
import { withRetryAfter } from '../../../../src/kubernetes/client/retry-after.ts';
import { OddApiServer } from '../../../support/odd-api-server.ts';
import { runInProcess } from '../../../support/run-in-process.ts';

describe('A response with Retry-After', () => {
	const attempts = async (head, withinMs = 5000, signal = new AbortController().signal) => {
		let count = 0;
		const send = async () => ({ ...head, attempt: ++count });
		return (await withRetryAfter(send, { withinMs, signal, headOf: each => each })).attempt;
	};

	it('is retried ten times if its status is 429 or 5xx', async () => {
		const counts = [429, 500, 503, 403, 200].map(status => attempts({ status, retryAfter: '0' }));
		assert.deepEqual(await Promise.all(counts), [11, 11, 11, 1, 1]);
	});

	it('is retried only within the time limit', async () => {
		const counts = [undefined, 'soon', '-1', '2', '1'].map(retryAfter => attempts({ status: 429, retryAfter }, 1500));
		assert.deepEqual(await Promise.all(counts), [1, 1, 1, 1, 2]);
	});

	it('is the result if the request ends during the pause', async () => {
		assert.equal(await attempts({ status: 429, retryAfter: '3600' }, Infinity, AbortSignal.timeout(10)), 1);
	});
});

describe('An API server that throttles', () => {
	let server: OddApiServer;
	beforeEach(async () => void (server = await new OddApiServer().start()));
	afterEach(() => server.close());

	/** Refuses the first requests for each matching URL. */
	function throttle(pattern, times, message = 'Too many requests, please try again later.') {
		const counts = new Map();
		server.answer = (request, response, { pathname }) => {
			counts.set(request.url, (counts.get(request.url) ?? 0) + 1);
			if (pattern.test(pathname) && counts.get(request.url) <= times) {
				return Boolean(response.writeHead(429, { 'retry-after': '0' }).end(message));
			}
			return false;
		};
	}
	const quorum = (...words) => runInProcess([...words, '--kubeconfig', server.kubeconfig({ token: 'a' })], server.dir);
	async function diagnose() {
		const { code, stdout } = await quorum('diagnose', '--format', 'json', '--window', '0');
		const { verdicts, summary } = JSON.parse(stdout);
		const failed = verdicts.flatMap(({ check, findings = [] }) =>
			findings.map(({ severity }) => `${severity} ${check}`),
		);
		return { code, summary, failed, unknown: verdicts.filter(({ verdict }) => verdict === 'unknown').length };
	}

	it('gets each request again, so that no check is lost, and is reported', async () => {
		const calm = await diagnose();
		throttle(/./, 1);
		const { failed, unknown } = await diagnose();
		assert.equal(unknown, calm.unknown);
		assert.deepEqual(
			failed.filter(each => !calm.failed.includes(each)),
			['warning kubernetes/requests-throttled'],
		);
	});

	it('makes the diagnosis fail if retries do not help, and is not called unhealthy', async () => {
		const calm = await diagnose();
		throttle(/\/(?:pods|livez)$/, Infinity);
		const { code, failed } = await diagnose();
		assert.equal(code, 1);
		assert.deepEqual(
			failed.filter(each => !calm.failed.includes(each)),
			['error kubernetes/requests-throttled'],
		);
	});

	it('is not reported for a watch cache that is being filled', async () => {
		const calm = await diagnose();
		throttle(/\/pods$/, 2, 'storage is (re)initializing');
		assert.deepEqual(await diagnose(), calm);
	});

	it('delays events, and is named once', async () => {
		throttle(/./, 2);
		const { code, stderr } = await quorum('events');
		assert.deepEqual([code, stderr.match(/throttles requests/g)?.length], [0, 1]);
	});

	it('gets streams and WebSocket requests again', async () => {
		const { client } = await server.open();
		const call = apiCalls.page('/version');
		throttle(/./, 2);
		assert.equal((await client.stream(call, AbortSignal.timeout(10_000))).resume().statusCode, 200);
		const heads = ['429 Too Many Requests\r\nRetry-After: 0', '404 Not Found'];
		server.onUpgrade(socket =>
			socket.end(`HTTP/1.1 ${heads.shift()}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n`),
		);
		await assert.rejects(client.upgrade({ ...call, upgrade: 'a' }, AbortSignal.timeout(10_000)), /HTTP 404/);
	});
});
