import assert from 'node:assert/strict';
import { chownSync, mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { loadTeamConnections, userConnectionsFile } from '../../../../src/etcd/client/connections.ts';
import { stateFolder } from '../../../../src/base/node/state-folder.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

describe('Connections of the command line', () => {
	let dir: string;
	let file: string;

	beforeEach(() => {
		dir = makeTempDir('team');
		mkdirSync(join(dir, '.vscode'));
		mkdirSync(join(dir, 'work', 'deep'), { recursive: true });
		file = join(dir, '.vscode', 'settings.json');
		const connections = [{ name: 'prod', endpoints: ['https://10.0.0.1:2379'], access: 'operations' }];
		writeFileSync(file, JSON.stringify({ 'quorum.connections': connections }));
	});
	afterEach(() => removeTempDir(dir));

	it('are read from parent directories only within the repository', async () => {
		assert.equal(await loadTeamConnections(join(dir, 'work', 'deep')), undefined);
		mkdirSync(join(dir, '.git'));
		const found = await loadTeamConnections(join(dir, 'work', 'deep'));
		assert.deepEqual(found, { file, connections: [{ name: 'prod', endpoints: ['https://10.0.0.1:2379'] }] });
		writeFileSync(join(dir, 'work', '.git'), 'gitdir: elsewhere');
		assert.equal(await loadTeamConnections(join(dir, 'work', 'deep')), undefined);
	});

	it('are not read from files of another user', async () => {
		const { getuid } = process;
		// Files of root are trusted, and only root can change the owner.
		if (getuid?.() === 0) chownSync(file, 12_345, 12_345);
		process.getuid = () => 54_321;
		try {
			await assert.rejects(loadTeamConnections(dir), /belongs to another user/);
		} finally {
			Object.assign(process, { getuid });
		}
	});

	it('ignore an empty or relative directory in the environment', () => {
		for (const value of ['', '.', 'config']) {
			const env = { XDG_CONFIG_HOME: value, XDG_STATE_HOME: value, APPDATA: value, LOCALAPPDATA: value };
			assert.ok(userConnectionsFile(env).startsWith(homedir()), value);
			assert.ok(stateFolder(env).startsWith(homedir()), value);
		}
	});
});
