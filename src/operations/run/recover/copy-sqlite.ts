import { join } from 'node:path';
import { ExpectedError } from '../../../base/errors.ts';
import { runScript } from '../../../host/node/ask-host.ts';
import { copyFile } from '../../../host/node/copy-member.ts';
import type { HostShell } from '../../../host/node/shell.ts';
import type { SqliteCopy } from '../../recovery/assessment.ts';

/** Copies the `state.db` at `path` on a host and its WAL into a local folder. */
export async function copySqlite(shell: HostShell, path: string, folder: string): Promise<SqliteCopy> {
	const copy = join(folder, 'state.db');
	try {
		await copyFile(shell, path, copy);
		if ((await runScript(shell, '[ ! -f "$1" ] || echo found', [`${path}-wal`])).trim() === 'found') {
			await copyFile(shell, `${path}-wal`, `${copy}-wal`);
		}
		return { path: copy };
	} catch (error) {
		if (error instanceof ExpectedError) {
			return { problem: error.message };
		}
		throw error;
	}
}
