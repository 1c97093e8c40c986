import assert from 'node:assert/strict';
import { followLogs } from '../../../../src/app/kubernetes/follow-logs.ts';
import { OddApiServer, until } from '../../../support/odd-api-server.ts';

const pods = ['etcd-a', 'etcd-b'].map(name => ({ metadata: { name, labels: { component: 'etcd' } } }));

describe('The logs of control plane pods', () => {
	it('are merged by time, and continue without repetition after a container has restarted', async function () {
		this.timeout(30_000);
		const server = await new OddApiServer().start();
		server.answer = (_request, response, url) => {
			if (url.pathname.endsWith('/pods')) {
				response.end(JSON.stringify({ kind: 'PodList', items: pods }));
				return true;
			}
			const isFirst = url.pathname.includes('etcd-a');
			const isAgain = url.searchParams.has('sinceTime');
			const lines = isFirst
				? [
						'2026-01-01T00:00:01.1Z one',
						'2026-01-01T00:00:03.1Z three',
						...(isAgain ? ['2026-01-01T00:00:04.1Z four'] : []),
					]
				: ['2026-01-01T00:00:02.1Z two'];
			response.write(`${lines.join('\n')}\n`);
			if (isFirst && !isAgain) {
				response.end();
			}
			return true;
		};
		const stop = new AbortController();
		const texts: string[] = [];
		const host = {
			env: process.env,
			signal: stop.signal,
			onMessage: () => undefined,
			progress: () => undefined,
			bug: assert.ifError,
			onLines: (lines: readonly { readonly text: string }[]) => void texts.push(...lines.map(({ text }) => text)),
			onProblem: assert.fail,
		};
		const file = server.kubeconfig({});
		const following = followLogs({ file }, { components: ['etcd'], tail: 5 }, 10_000, host);
		await until('the line after the restart', () => texts.length >= 4);
		stop.abort();
		await following;
		await server.close();
		assert.deepEqual(texts, ['one', 'two', 'three', 'four']);
	});
});
