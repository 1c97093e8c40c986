/** The demo, which scripts/start.mjs prepares. */
import { join } from 'node:path';
import { makeTempDir } from '../test/support/temp-dir.ts';
import { demo, startDemoCluster } from './demo/cluster.ts';
import { openDesktop, openServer, prepareWindow } from './demo/window.ts';
import { writeDemoFiles } from './demo/workspace.ts';
import { desktopCode } from './setup/desktop.mjs';
import { runVisibly, step } from './setup/exec.mjs';
import { root } from './setup/paths.mjs';

let cluster: Awaited<ReturnType<typeof startDemoCluster>> | undefined;
await step(`Demo cluster of etcd ${demo.version}`, async () => {
	cluster = await startDemoCluster();
	return cluster.members.map(member => `${member.name} ${member.clientUrl}`).join(', ');
});
if (cluster === undefined) throw new Error('The demo cluster did not start.');
const dir = makeTempDir('demo');
const workspace = join(dir, 'demo-cluster');
writeDemoFiles(workspace, cluster);
console.log(`  Files that describe it: ${workspace}\n`);

async function diagnoseOnce(endpoints: readonly string[]): Promise<void> {
	const flags = ['--endpoints', endpoints.join(','), '--manifests', workspace, '--window', '2s'];
	const code = await runVisibly(process.execPath, [join(root, 'dist', 'cli.js'), 'diagnose', ...flags], {
		cwd: workspace,
	});
	// 1 means that the report has findings, which is expected here; other codes are errors.
	process.exitCode = code === 1 ? 0 : code;
}

if (process.argv.includes('--headless')) await diagnoseOnce(cluster.endpoints);
else {
	const code = desktopCode();
	const window = await prepareWindow(dir, workspace, cluster);
	await (code === undefined ? openServer(window) : openDesktop(code, window));
}
await cluster.close();
