import assert from 'node:assert/strict';
import { parseSetting } from '../../../../src/vscode/connection/parse-setting.ts';
import { secretName, userConnection, workspaceConnection } from '../../../../src/vscode/connection/saved-connection.ts';

const connection = { name: 'prod', endpoints: ['https://10.0.0.1:2379'], user: 'root' };

describe('The storage key of a password', () => {
	it('changes if a workspace changes the endpoints', () => {
		const name = (change: object) =>
			secretName(workspaceConnection({ ...connection, ...change }, 'file:///w'), 'password');
		const changes = [
			{ endpoints: ['https://evil.example:2379'] },
			{ discoverySrv: 'evil.example' },
			{ caFile: 'evil.crt' },
			{ serverName: 'evil.example' },
			{ skipVerify: true },
			{ user: 'other' },
		];
		assert.equal(new Set([{}, ...changes].map(name)).size, changes.length + 1);
		assert.equal(name({ paths: ['manifests'] }), name({}));
	});

	it('is different for a user connection and a workspace connection with the same name', () => {
		const places = [userConnection(connection), workspaceConnection(connection, 'file:///w')];
		assert.equal(new Set(places.map(saved => secretName(saved, 'password'))).size, 2);
	});

	it('stays the same if the user edits their own connection', () => {
		const edited = { ...connection, endpoints: ['https://10.0.0.2:2379'] };
		assert.equal(secretName(userConnection(edited), 'password'), secretName(userConnection(connection), 'password'));
	});
});

describe('An entry of the connections setting', () => {
	it('is a connection or an error message', () => {
		assert.deepEqual(parseSetting(connection, 0), [connection]);
		assert.match(String(parseSetting({ name: 'prod', endpoints: 'https://10.0.0.1' }, 0)), /list of endpoints/);
		assert.match(String(parseSetting({ ...connection, password: 'x' }, 0)), /password/);
		assert.equal(typeof parseSetting(undefined, 0), 'string');
	});
});
