/**
 * `npm start`: opens VS Code with a demo cluster that has problems. `npm start -- --headless` prints the report of the
 * command line instead.
 */
import { join } from 'node:path';
import { desktopCode } from './setup/desktop.mjs';
import { defaultEtcdVersion } from './setup/etcd.mjs';
import { step } from './setup/exec.mjs';
import { setUp } from './setup/index.mjs';
import { runNode } from './setup/node-modules.mjs';
import { root } from './setup/paths.mjs';

const headless = process.argv.includes('--headless');
await setUp({ etcd: [defaultEtcdVersion], vscode: !headless && desktopCode() === undefined });
await step('build', async () => {
	if ((await runNode(['--run', 'build'])) !== 0) throw new Error('The build failed.');
});
process.exitCode = await runNode([join(root, 'scripts', 'demo.ts'), ...process.argv.slice(2)]);
