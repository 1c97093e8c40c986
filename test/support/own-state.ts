import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folder = mkdtempSync(join(tmpdir(), 'quorum-state-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

// A diagnosis keeps states by default. Those of tests must not reach the folder of this machine's user.
process.env['XDG_STATE_HOME'] = folder;

let count = 0;

/** A folder for a command that must not find what an earlier one has kept. */
export function emptyState(): string {
	return join(folder, String(count++));
}
