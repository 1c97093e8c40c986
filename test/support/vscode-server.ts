import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureCodeServer } from '../../scripts/setup/code-server.mjs';
import { endChild, run, start } from '../../scripts/setup/exec.mjs';
import { installVsix } from '../../scripts/vsix.ts';
import { freePort } from './ports.ts';
import { makeTempDir, removeTempDir } from './temp-dir.ts';

export interface VsCodeServerOptions {
	/** The default folder of new windows. */
	workspace: string;
	/**
	 * `build` installs the VSIX of the current build, and a path installs that file. Without it, windows load the extension
	 * from their payload. That needs the test driver of VS Code, which hides notifications.
	 */
	vsix?: string;
	/** Another extension to install. */
	otherVsix?: string;
	/** Folder of installed extensions; default: a new one. */
	extensionsDir?: string;
	/** Data folder of the server; default: a new one. */
	serverDataDir?: string;
	/** False opens windows in Restricted Mode. */
	isTrusted?: boolean;
	/** User settings of every window. */
	settings?: Readonly<Record<string, unknown>>;
	/** Environment variables of the extension host. */
	env?: Readonly<Record<string, string>>;
	/** A command that runs the server, such as that of a test host. */
	launcher?: readonly string[];
}

export interface WindowPayload {
	/** A folder with an extension's package.json, loaded from source. */
	extensionDevelopmentPath?: string;
	/** A module whose `run` is called in the extension host. */
	extensionTestsPath?: string;
}

export interface VsCodeServer {
	port: number;
	url(payload?: WindowPayload, workspace?: string): string;
	log(): string;
	ended: Promise<void>;
	close(): Promise<void>;
}

/** Disables welcome pages and prompts. */
export const quietSettings = {
	'workbench.startupEditor': 'none',
	'workbench.tips.enabled': false,
	'workbench.enableExperiments': false,
	'extensions.ignoreRecommendations': true,
	'telemetry.telemetryLevel': 'off',
	'update.mode': 'none',
	'remote.autoForwardPorts': false,
	// Without a GPU, this is faster, and the text of terminals is in the DOM.
	'terminal.integrated.gpuAcceleration': 'off',
	'chat.disableAIFeatures': true,
	'workbench.secondarySideBar.defaultVisibility': 'hidden',
};

/** Variables of a parent VS Code would change how another one starts. */
export const isOfVsCode = (name: string): boolean => /^(VSCODE|ELECTRON)_/.test(name);

/** Variables for an empty home, which hides the connections, history and kubeconfig of the real user. */
function makeHome(dir: string): NodeJS.ProcessEnv {
	const home = join(dir, 'home');
	mkdirSync(home);
	return {
		HOME: home,
		XDG_CONFIG_HOME: join(home, '.config'),
		XDG_STATE_HOME: join(dir, 'state'),
		KUBECONFIG: undefined,
	};
}

async function waitUntilServing(port: number, log: () => string, ended: () => boolean): Promise<void> {
	for (const deadline = Date.now() + 30_000; Date.now() < deadline; await new Promise(r => setTimeout(r, 100))) {
		if (ended()) break;
		const answer = await fetch(`http://127.0.0.1:${port}/version`).catch(() => undefined);
		if (answer?.ok) return;
	}
	throw new Error(`The VS Code server did not start:\n${log()}`);
}

/** Starts a real VS Code server on loopback, in whose extension host the extension runs. */
export async function startVsCodeServer(options: VsCodeServerOptions): Promise<VsCodeServer> {
	const { node, serverMain } = await ensureCodeServer();
	const dir = makeTempDir('vscode');
	const dataDir = options.serverDataDir ?? join(dir, 'data');
	const extensionsDir = options.extensionsDir ?? join(dir, 'extensions');
	const machine = join(dataDir, 'data', 'Machine');
	mkdirSync(machine, { recursive: true });
	mkdirSync(extensionsDir, { recursive: true });
	writeFileSync(join(machine, 'settings.json'), JSON.stringify({ ...quietSettings, ...options.settings }));
	const port = await freePort();
	const dirs = ['--server-data-dir', dataDir, '--extensions-dir', extensionsDir];
	const inherited = Object.entries(process.env).filter(([name]) => !isOfVsCode(name));
	// An empty gallery has no address to ask.
	const env = { ...Object.fromEntries(inherited), ...makeHome(dir), EXTENSIONS_GALLERY: '{}', ...options.env };
	const install = (vsix: string, folder: string): Promise<string> => {
		const own = ['--server-data-dir', dataDir, '--extensions-dir', folder];
		return run(node, [serverMain, '--install-extension', vsix, '--force', ...own], { env });
	};
	if (options.vsix === 'build') await installVsix(extensionsDir, install);
	else if (options.vsix !== undefined) await install(options.vsix, extensionsDir);
	if (options.otherVsix !== undefined) await install(options.otherVsix, extensionsDir);
	const flags = ['--host', '127.0.0.1', '--port', String(port), '--without-connection-token'];
	const trust = options.isTrusted === false ? [] : ['--disable-workspace-trust'];
	const quiet = ['--accept-server-license-terms', '--telemetry-level', 'off', '--disable-update-check', ...trust];
	// A release build only reads the payload in the URL with the smoke test driver.
	const driver = options.vsix === undefined ? ['--enable-smoke-test-driver'] : [];
	const [program = node, ...args] = [...(options.launcher ?? []), node];
	const child = start(program, [...args, serverMain, ...flags, ...quiet, ...dirs, ...driver], {
		stdio: ['ignore', 'pipe', 'pipe'],
		env,
	});
	let log = '';
	let ended = false;
	for (const stream of [child.stdout, child.stderr]) stream.on('data', data => (log += data));
	const end = new Promise<void>(resolve => {
		const gone = (): void => {
			ended = true;
			resolve();
		};
		child.once('close', gone);
		child.once('error', gone);
	});

	const server: VsCodeServer = {
		port,
		url(payload = {}, workspace = options.workspace) {
			const remote = ([key, path]: [string, string]): [string, string] => [
				key,
				`vscode-remote://127.0.0.1:${port}${path}`,
			];
			const url = new URL(`http://127.0.0.1:${port}/`);
			url.searchParams.set('folder', workspace);
			const entries = Object.entries(payload);
			if (entries.length > 0) url.searchParams.set('payload', JSON.stringify(entries.map(remote)));
			return url.href;
		},
		log: () => log,
		ended: end,
		async close() {
			endChild(child, 'SIGTERM');
			const killer = setTimeout(() => endChild(child, 'SIGKILL'), 3000);
			await end;
			clearTimeout(killer);
			// The extension host can outlive the server in its process group.
			endChild(child, 'SIGKILL');
			removeTempDir(dir);
		},
	};
	try {
		await waitUntilServing(
			port,
			() => log,
			() => ended,
		);
	} catch (error) {
		await server.close();
		throw error;
	}
	return server;
}
