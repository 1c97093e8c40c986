import assert from 'node:assert/strict';
import { tryAdvertisedUrls } from '../../../../src/etcd/client/advertised-urls.ts';
import { answering, each, ids, memberListOf, memberOf, statusOf } from '../../../support/facts.ts';
import { freePort } from '../../../support/ports.ts';

describe('tryAdvertisedUrls', () => {
	it('also tries the URLs of members that respond late, each once', async () => {
		const clientUrls = [`http://127.0.0.1:${await freePort()}`];
		const members = ids.map((_, index) => memberOf(index, { clientUrls }));
		const statuses = each(index => statusOf(index));
		const early = { statuses: statuses.slice(0, 1), memberLists: [answering(0, memberListOf({ members }))] };
		const budget = { timeoutMs: 10_000, signal: AbortSignal.timeout(10_000) };
		const tried = await tryAdvertisedUrls(early, Promise.resolve(statuses), {}, budget);
		assert.deepEqual(
			tried.map(({ memberId }) => memberId),
			ids,
		);
	});
});
