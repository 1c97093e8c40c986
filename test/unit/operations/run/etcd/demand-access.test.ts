import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import type { Access } from '../../../../../src/net/access.ts';
import type { PlanAccess } from '../../../../../src/operations/plan.ts';
import { demandAccess } from '../../../../../src/operations/run/etcd/demand-access.ts';
import { planOf, stepOf } from '../../../../support/plans.ts';
import { freePort } from '../../../../support/ports.ts';

describe('Access to etcd, before a plan stops it', () => {
	let url: string;
	before(async () => (url = `http://127.0.0.1:${await freePort()}`));

	function demand(needs: Partial<PlanAccess>, access: Access = {}, endpoint = url): Promise<void> {
		const postcheck = { kind: 'etcd', endpoints: [endpoint], question: { name: 'healthy' } } as const;
		const plan = planOf([stepOf(1, { postcheck })], { access: { running: [], allowsLeader: false, ...needs } });
		return demandAccess(plan, access, new AbortController().signal, true);
	}

	it('is given if the host of a stopped member refuses the connection', () => assert.doesNotReject(demand({})));

	it('is missing if a member responds on its host, but not to this machine', () =>
		assert.rejects(demand({ running: [url] }), /This machine cannot reach http:.*No changes were made/));

	// A double: real etcd cannot be made to crash at the moment of a connection.
	for (const [scheme, connectionsPerRequest] of [
		['http', 2],
		['https', 1],
	] as const) {
		describe(`at a port that resets connections: ${scheme}`, () => {
			let server: Server;
			afterEach(() => void server.close());

			async function demandAt(resets: number, isRunning = false): Promise<void> {
				const port = await freePort();
				server = createServer(socket =>
					socket.once('data', () => {
						if (--resets === 0) server.close();
						socket.resetAndDestroy();
					}),
				);
				await once(server.listen(port, '127.0.0.1'), 'listening');
				const endpoint = `${scheme}://127.0.0.1:${port}`;
				return demand({ running: isRunning ? [endpoint] : [] }, { skipVerify: true }, endpoint);
			}

			it('is given if the member has just crashed', () => assert.doesNotReject(demandAt(connectionsPerRequest)));

			it('is missing if that goes on', () => assert.rejects(demandAt(Infinity), /No changes were made/));

			it('is missing if the member responded on its host', () =>
				assert.rejects(demandAt(connectionsPerRequest, true), /No changes were made/));
		});
	}

	it('is missing without the credentials that stopped members will require', async () => {
		await assert.rejects(demand({ requires: 'certificate' }), /requires a client certificate/);
		await assert.rejects(demand({ requires: 'identity' }), /Specify --user/);
	});

	it('is missing through an API server, which the plan stops', () =>
		assert.rejects(demand({}, { dial: () => assert.fail('not used') }), /Use a direct connection/));
});
