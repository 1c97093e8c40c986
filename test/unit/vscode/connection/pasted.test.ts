import assert from 'node:assert/strict';
import { draftFrom } from '../../../../src/vscode/connection/pasted.ts';

function read(text: string) {
	const draft = draftFrom(text);
	assert.ok(typeof draft !== 'string', String(draft));
	const { name: _name, discover: _discover, ...connection } = draft.connection;
	return { ...connection, ...draft.secrets };
}

describe('A pasted connection', () => {
	it('is one or more client URLs', () => {
		assert.deepEqual(read('https://10.0.0.1:2379, 10.0.0.2'), {
			endpoints: ['https://10.0.0.1:2379', 'https://10.0.0.2:2379'],
		});
	});

	it('is an etcdctl command with flags in both forms', () => {
		const command = `sudo etcdctl --endpoints=10.0.0.1:2379 --cacert /pki/ca.crt \\
			--cert='/pki/my client.crt' --key=/pki/client.key --user root:a:b endpoint status`;
		assert.deepEqual(read(command), {
			endpoints: ['https://10.0.0.1:2379'],
			caFile: '/pki/ca.crt',
			certFile: '/pki/my client.crt',
			keyFile: '/pki/client.key',
			user: 'root',
			password: 'a:b',
		});
	});

	it('is a list of variables', () => {
		const variables = 'export ETCDCTL_ENDPOINTS=https://a:2379,https://b:2379\nexport ETCDCTL_CACERT=/ca.crt';
		assert.deepEqual(read(variables), { endpoints: ['https://a:2379', 'https://b:2379'], caFile: '/ca.crt' });
	});

	it('uses the default endpoint of etcdctl', () => {
		assert.deepEqual(read('etcdctl member list').endpoints, ['https://127.0.0.1:2379']);
	});

	it('is refused without a valid endpoint', () => {
		assert.match(String(draftFrom('nonsense://')), /is not a valid endpoint/);
	});
});
