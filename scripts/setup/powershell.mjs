import { join } from 'node:path';
import { run } from './exec.mjs';
import { cacheDir, isExecutable, which } from './paths.mjs';

/** PowerShell 7, which runs the commands that Quorum prints on Windows. Debian has no package of it. */
export async function ensurePowerShell() {
	const folder = join(cacheDir(), 'powershell');
	const program = which('pwsh') ?? join(folder, 'bin', 'pwsh');
	if (isExecutable(program)) return program;
	if (!which('micromamba')) throw new Error('The tests for Windows need PowerShell 7. Install pwsh, or micromamba.');
	await run('micromamba', ['create', '--yes', '--quiet', '--prefix', folder, '--channel', 'conda-forge', 'powershell']);
	return program;
}
