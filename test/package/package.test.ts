import assert from 'node:assert/strict';
import { cpSync, globSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Metafile } from 'esbuild';
import { bundledPackages } from '../../scripts/notice.ts';
import { run } from '../../scripts/setup/exec.mjs';
import { root, toolsEnv } from '../../scripts/setup/paths.mjs';
import { openWindow, type BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { startVsCodeServer, type VsCodeServer } from '../support/vscode-server.ts';
import { openView, rowOf, webviewOf } from '../e2e/workbench.ts';

/** The entry point and all files that it imports statically, directly or indirectly. */
function startup(file: string, seen = new Set<string>()): Set<string> {
	if (!seen.has(file)) {
		seen.add(file);
		const statically = /\bimport\s*(?:[\w$*{][^;'"()]*?from\s*)?["'](\.[^"']+)["']/g;
		for (const [, path = ''] of readFileSync(file, 'utf8').matchAll(statically)) {
			startup(join(dirname(file), path), seen);
		}
	}
	return seen;
}

describe('The package', () => {
	let dir: string;
	let installed: string;
	let cluster: Cluster | undefined;
	let server: VsCodeServer | undefined;
	let window: BrowserWindow | undefined;

	before(async function () {
		// The production build and the scan for secrets take longer than all the rest.
		this.timeout(480_000);
		dir = makeTempDir('package');
		await run('npm', ['run', 'package', '--', 'vsix'], { cwd: root, env: toolsEnv() });
	});

	before(async function () {
		this.timeout(120_000);
		cluster = await startCluster();
		await cluster.member(1).kill();
		const settings = join(dir, 'workspace', '.vscode', 'settings.json');
		mkdirSync(dirname(settings), { recursive: true });
		writeFileSync(
			settings,
			JSON.stringify({ 'quorum.connections': [{ name: 'three', endpoints: cluster.endpoints }] }),
		);
		server = await startVsCodeServer({
			workspace: join(dir, 'workspace'),
			vsix: vsix(),
			extensionsDir: join(dir, 'extensions'),
			settings: { 'quorum.metricsWindow': '0', 'quorum.timeout': '2s', 'git.enabled': false },
			env: { XDG_CONFIG_HOME: join(dir, 'config') },
		});
		const [folder] = globSync('quorum-tools.quorum-*', { cwd: join(dir, 'extensions') });
		assert.ok(folder, 'the extension is not installed');
		installed = join(dir, 'extensions', folder);
	});

	after(async () => {
		await window?.close();
		await server?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const vsix = (): string => {
		const { name, version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Record<string, string>;
		return join(root, `${name}-${version}.vsix`);
	};

	it('is one file of at most 8 MB', () => {
		const { size } = statSync(vsix());
		assert.ok(size > 100_000 && size <= 8_000_000, `${size} bytes`);
	});

	it('contains all required files, and neither npm packages nor sources', () => {
		const files = globSync('**/*', { cwd: installed }).map(file => file.replaceAll('\\', '/'));
		const needed = [
			'package.json',
			'package.nls.json',
			'package.nls.zh-cn.json',
			'l10n/bundle.l10n.zh-cn.json',
			'docs/checks.md',
			'dist/extension.js',
			'dist/cli.js',
			'bin/quorum',
			'bin/quorum.cmd',
			'dist/THIRD_PARTY_NOTICES.txt',
			'media/sample/recording.json',
			'media/icon.png',
			'agent-plugin/skills/etcd-is-down/SKILL.md',
			'agent-plugin/skills/review-control-plane-files/SKILL.md',
		];
		assert.deepEqual(
			needed.filter(file => !files.includes(file)),
			[],
		);
		assert.ok(
			files.some(file => /^license(\.txt)?$/i.test(file)),
			'no license',
		);
		assert.deepEqual(
			files.filter(file => /node_modules|\.ts$|\.map$|^(src|test|scripts|out)\//.test(file)),
			[],
		);
	});

	it('has no link or picture in its README or changelog that the details page would remove', () => {
		for (const name of ['readme.md', 'changelog.md']) {
			assert.doesNotMatch(readFileSync(join(installed, name), 'utf8'), /\]\((?!https:)|<img/, name);
		}
	});

	it('lists all bundled packages in its third-party notices', () => {
		const notice = readFileSync(join(installed, 'dist', 'THIRD_PARTY_NOTICES.txt'), 'utf8');
		const metafiles = globSync('dist/meta/*.json', { cwd: root }).map(
			// The files contain the metafiles of esbuild.
			file => JSON.parse(readFileSync(join(root, file), 'utf8')) as Metafile,
		);
		const names = metafiles.flatMap(bundledPackages).map(path => path.replace(/^.*node_modules\//, ''));
		for (const name of new Set(['commander', 'yaml', 'lossless-json', 'jsonc-parser', ...names])) {
			assert.ok(notice.includes(`\n${name} `), `${name} is not listed`);
		}
	});

	it('loads at most 100 kB at startup, without gRPC', () => {
		const files = [...startup(join(installed, 'dist', 'extension.js'))];
		const bytes = files.reduce((sum, file) => sum + statSync(file).size, 0);
		assert.ok(bytes > 10_000 && bytes <= 100_000, `${bytes} bytes in ${files.length} files`);
		const texts = files.map(file => readFileSync(file, 'utf8')).join('');
		assert.ok(!/grpc-status|client-node/.test(texts));
		const all = globSync('dist/**/*.js', { cwd: installed }).map(file => readFileSync(join(installed, file), 'utf8'));
		assert.ok(
			all.some(text => text.includes('grpc-status')),
			'gRPC is not found in any file',
		);
	});

	it('contains a command line that diagnoses etcd without any large library', async () => {
		const folder = join(dir, 'without-libraries');
		for (const file of ['cli.js', ...globSync('cli-start*.cjs', { cwd: join(installed, 'dist') })]) {
			cpSync(join(installed, 'dist', file), join(folder, file));
		}
		const endpoints = cluster?.endpoints.join(',') ?? '';
		const only = ['--check', 'etcd/member-unreachable', '--fail-on', 'never'];
		const flags = ['--endpoints', endpoints, '--window', '0', '--timeout', '2s', ...only];
		const text = await run(process.execPath, [join(folder, 'cli.js'), 'diagnose', ...flags], { cwd: dir });
		assert.match(text, /etcd\/member-unreachable/);
	});

	it('reads keys with etcd3, which has no files of its own there', async () => {
		await cluster?.etcdctl(['put', '/a', 'the value']);
		const args = ['keys', 'get', '/a', '--endpoints', cluster?.member(0).clientUrl ?? ''];
		assert.match(await run(process.execPath, [join(installed, 'dist', 'cli.js'), ...args], { cwd: dir }), /the value/);
	});

	it('diagnoses a real cluster after installation', async () => {
		window = await openWindow(server?.url() ?? '', { width: 1280, height: 800 });
		await openView(window);
		await rowOf(window, 'three').waitFor();
		await window.runCommand('Quorum: Diagnose etcd');
		await webviewOf(window)
			.locator('header', { hasText: /\d+ checks passed/ })
			.waitFor();
		await rowOf(window, /^Member m1 is not running/).waitFor();
		assert.match(await rowOf(window, /^m0/).innerText(), /leader|follower/);
		await window.screenshot('installed');
	});
});
