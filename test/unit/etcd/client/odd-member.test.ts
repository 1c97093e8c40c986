import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { accessOf, clientsOf } from '../../../../src/connect/connect.ts';
import { LiveKeys } from '../../../../src/keys/live-keys.ts';
import { calls } from '../../../../src/etcd/client/calls.ts';
import { discoverByMemberList } from '../../../../src/etcd/client/discover.ts';
import { MemberClient } from '../../../../src/etcd/client/member-client.ts';
import { startOddMember } from '../../../support/odd-member.ts';
import { makePki } from '../../../support/pki.ts';
import { protoBytes } from '../../../support/protobuf-bytes.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

const status = protoBytes(
	[
		1,
		[
			[1, 1],
			[2, 1],
		],
	],
	[2, '3.6.0'],
);
const budget = () => ({ timeoutMs: 30_000, signal: AbortSignal.timeout(30_000) });

describe('An etcd member that misbehaves', () => {
	it('is reconnected after it closes the connection (GOAWAY)', async () => {
		const member = await startOddMember(() => status, { isLeaving: true });
		const client = new MemberClient(member.url, {}, budget());
		try {
			for (let call = 0; call < 3; call++) {
				assert.equal((await client.call(calls.status)).version, '3.6.0');
				// The GOAWAY follows the response.
				await new Promise(resolve => setTimeout(resolve, 50));
			}
		} finally {
			client.close();
			member.close();
		}
	});

	it('can have thousands of leases', async () => {
		const leases = protoBytes(...Array.from({ length: 2100 }, (_, id) => [2, [[1, id + 1]]] as const));
		const lease = protoBytes([3, 5], [4, 10]);
		const member = await startOddMember(method => (method === 'LeaseLeases' ? leases : lease));
		const keys = await LiveKeys.open({ name: 'odd', endpoints: [member.url] }, {}, 30_000);
		try {
			assert.equal((await keys.leases()).count, 2100);
		} finally {
			keys.close();
			member.close();
		}
	});

	it('does not get the password over HTTP if another member advertises its URL', async () => {
		const dir = makeTempDir('discovered');
		const { ca, server } = await makePki(dir);
		const tls = { key: readFileSync(server.key), cert: readFileSync(server.cert) };
		const answer = (method: string) => (method === 'MemberList' ? list : method === 'Authenticate' ? token : status);
		const token = protoBytes([2, 'token']);
		const plain = await startOddMember(answer);
		const secure = await startOddMember(answer, { tls });
		const list = protoBytes(
			[
				2,
				[
					[1, 2],
					[2, 'a'],
					[4, secure.url],
				],
			],
			[
				2,
				[
					[1, 3],
					[2, 'b'],
					[4, plain.url],
				],
			],
		);
		const askPlain = async (entered: string) => {
			const connection = { name: 'odd', endpoints: [entered], caFile: ca.cert, user: 'root' };
			const access = await accessOf(connection, { password: 'secret' });
			const { clientOf, close } = clientsOf(access, budget());
			try {
				const endpoints = await discoverByMemberList([entered], clientOf, budget());
				assert.deepEqual(
					endpoints.map(({ url }) => url),
					[secure.url, plain.url],
				);
				return await clientOf(plain.url).call(calls.status);
			} finally {
				close();
			}
		};
		try {
			await assert.rejects(askPlain(secure.url), /The password is not sent to http:/);
			assert.deepEqual(plain.called, []);
			assert.equal((await askPlain(plain.url))?.version, '3.6.0', 'the user entered http:// himself');
		} finally {
			plain.close();
			secure.close();
			removeTempDir(dir);
		}
	});
});
