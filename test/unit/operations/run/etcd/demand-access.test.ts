import assert from 'node:assert/strict';
import type { Access } from '../../../../../src/net/access.ts';
import type { PlanAccess } from '../../../../../src/operations/plan.ts';
import { demandAccess } from '../../../../../src/operations/run/etcd/demand-access.ts';
import { planOf, stepOf } from '../../../../support/plans.ts';
import { freePort } from '../../../../support/ports.ts';

describe('Access to etcd, before a plan stops it', () => {
	let url: string;
	before(async () => (url = `http://127.0.0.1:${await freePort()}`));

	function demand(needs: Partial<PlanAccess>, access: Access = {}): Promise<void> {
		const postcheck = { kind: 'etcd', endpoints: [url], question: { name: 'healthy' } } as const;
		const plan = planOf([stepOf(1, { postcheck })], { access: { running: [], allowsLeader: false, ...needs } });
		return demandAccess(plan, access, new AbortController().signal, true);
	}

	it('is given if the host of a stopped member refuses the connection', () => assert.doesNotReject(demand({})));

	it('is missing if a member responds on its host, but not to this machine', () =>
		assert.rejects(demand({ running: [url] }), /This machine cannot reach http:.*No changes were made/));

	it('is missing without the credentials that stopped members will require', async () => {
		await assert.rejects(demand({ requires: 'certificate' }), /requires a client certificate/);
		await assert.rejects(demand({ requires: 'identity' }), /Specify --user/);
	});

	it('is missing through an API server, which the plan stops', () =>
		assert.rejects(demand({}, { dial: () => assert.fail('not used') }), /Use a direct connection/));
});
