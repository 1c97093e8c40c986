import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '../../test/support/etcd-cluster.ts';
import { quietSettings, startVsCodeServer } from '../../test/support/vscode-server.ts';
import { run, runVisibly } from '../setup/exec.mjs';
import { installVsix, packFolder } from '../vsix.ts';
import { demoConnection } from './workspace.ts';

export interface DemoWindow {
	/** Holds everything that the window stores. */
	readonly dir: string;
	readonly workspace: string;
	readonly env: Readonly<Record<string, string>>;
	/** The VSIX that opens the page. */
	readonly opener: string;
}

const settings = { 'quorum.metricsWindow': '2s' };

/** Plans only run on a connection of the user. The demo saves one in folders of its own, and hides the real kubeconfig. */
export async function prepareWindow(dir: string, workspace: string, cluster: Cluster): Promise<DemoWindow> {
	const [config, state, kubeconfig] = [join(dir, 'config'), join(dir, 'state'), join(dir, 'kubeconfig')];
	mkdirSync(join(config, 'quorum'), { recursive: true });
	const connection = { ...demoConnection(cluster), access: 'operations' };
	writeFileSync(join(config, 'quorum', 'connections.json'), JSON.stringify([connection], undefined, '\t'));
	writeFileSync(kubeconfig, 'apiVersion: v1\nkind: Config\nclusters: []\nusers: []\ncontexts: []\n');
	const folders =
		process.platform === 'win32'
			? { APPDATA: config, LOCALAPPDATA: state }
			: { XDG_CONFIG_HOME: config, XDG_STATE_HOME: state };
	const opener = join(dir, 'opener.vsix');
	await packFolder(join(import.meta.dirname, 'opener'), opener, 'local');
	return { dir, workspace, env: { ...folders, KUBECONFIG: kubeconfig }, opener };
}

/** A separate instance, so that it closes with the demo and other windows stay open. */
export async function openDesktop(code: string, { dir, workspace, env: own, opener }: DemoWindow): Promise<void> {
	const [user, extensions] = [join(dir, 'user'), join(dir, 'extensions')];
	mkdirSync(join(user, 'User'), { recursive: true });
	writeFileSync(join(user, 'User', 'settings.json'), JSON.stringify({ ...quietSettings, ...settings }));
	const env = { ...process.env, ...own };
	const folders = (extensionsDir: string): string[] => ['--user-data-dir', user, '--extensions-dir', extensionsDir];
	const install = (vsix: string, into: string): Promise<string> =>
		run(code, [...folders(into), '--install-extension', vsix], { env });
	await installVsix(extensions, install);
	await install(opener, extensions);
	console.log('VS Code opens; close its window or press Ctrl-C to end the demo.');
	// Without `--verbose`, the command does not wait for the window.
	const flags = ['--disable-workspace-trust', '--verbose', '--new-window'];
	await runVisibly(code, [...folders(extensions), ...flags, workspace], { env });
}

export async function openServer({ workspace, env, opener }: DemoWindow): Promise<void> {
	const server = await startVsCodeServer({ workspace, env, settings, vsix: 'build', otherVsix: opener });
	console.log(`Open in a browser:\n\n  ${server.url()}\n\nCtrl-C ends the demo.`);
	await server.ended;
	await server.close();
}
