import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { aptInstall } from './debian.mjs';
import { run } from './exec.mjs';
import { ensureNode, node24Version } from './node-versions.mjs';
import { cacheDir, which } from './paths.mjs';
import { publish } from './publish.mjs';

/** This version contains the VS Code server of the same minor and patch version. */
const version = '4.139.1';

const serverMain = dir => join(dir, 'node_modules', 'code-server', 'lib', 'vscode', 'out', 'server-main.js');

/** A folder with the headers of this Node.js, which native modules are compiled against. */
function headersPrefix() {
	const prefixes = [process.env.npm_config_nodedir, dirname(dirname(process.execPath)), '/usr', '/usr/local'];
	return prefixes.find(prefix => prefix && existsSync(join(prefix, 'include', 'node', 'node_api.h')));
}

async function ensureBuildTools() {
	if (process.platform !== 'linux') return;
	const missing = [];
	for (const [command, name] of [
		['g++', 'g++'],
		['make', 'make'],
		['python3', 'python3'],
		['pkg-config', 'pkg-config'],
	]) {
		if (!which(command)) missing.push(name);
	}
	const kerberos = ['/usr/include/gssapi/gssapi.h', '/usr/include/gssapi.h'].some(existsSync);
	if (!kerberos) missing.push('libkrb5-dev');
	if (headersPrefix() === undefined) missing.push('libnode-dev');
	if (missing.length > 0) await aptInstall(missing, "The VS Code server's native modules are compiled here.");
}

/** Path of the VS Code server's server-main.js and of its Node.js, installed in the cache on first use. */
export async function ensureCodeServer() {
	const node = await ensureNode(node24Version);
	const own = process.env.QUORUM_CODE_SERVER;
	if (own) return { node, serverMain: serverMain(own), version: own, fresh: false };
	const dir = join(cacheDir(), 'code-server', version);
	const fresh = await publish(dir, async draft => {
		await ensureBuildTools();
		mkdirSync(draft, { recursive: true });
		const manifest = { private: true, dependencies: { 'code-server': version }, allowScripts: { 'code-server': true } };
		writeFileSync(join(draft, 'package.json'), JSON.stringify(manifest));
		const prefix = headersPrefix();
		const env = { ...process.env, PATH: `${dirname(node)}${delimiter}${process.env.PATH ?? ''}` };
		if (prefix !== undefined) env.npm_config_nodedir = prefix;
		// Otherwise the install script would use the Node.js version of the calling npm.
		delete env.npm_config_user_agent;
		await run('npm', ['install', '--no-audit', '--no-fund', '--no-package-lock'], { cwd: draft, env });
		if (!existsSync(serverMain(draft))) {
			throw new Error('code-server was installed without its VS Code: its install script did not run.');
		}
	});
	return { node, serverMain: serverMain(dir), version, fresh };
}
