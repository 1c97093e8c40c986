import assert from 'node:assert/strict';
import { chmodSync, cpSync, existsSync, mkdtempSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { zstdCompressSync } from 'node:zlib';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { run } from '../../scripts/setup/exec.mjs';
import { ensureNode, oldestEditorNode } from '../../scripts/setup/node-versions.mjs';
import { root } from '../../scripts/setup/paths.mjs';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { removeTempDir } from '../support/temp-dir.ts';

const current = process.versions.node;
/** The extension has the same build of the command line, and runs it on the Node.js of the editor. */
const versions = [oldestEditorNode, current];
const isRoot = process.getuid?.() === 0;
/** Has no account, like the users of many containers. */
const userId = 1_000_650_000;
const asUser = isRoot ? ['setpriv', `--reuid=${userId}`, `--regid=${userId}`, '--clear-groups'] : [];
const lintError = /^bad\.yaml:4:21: error: /m;

describe('Installed with npm, without root', function () {
	this.timeout(600_000);
	let home: string;
	let registry: string;
	let server: KubeApiServer | undefined;
	let endpoints: string[];
	const at = (...names: string[]): string => join(home, ...names);

	interface Options {
		readonly cwd?: string;
		readonly env?: NodeJS.ProcessEnv;
	}

	/** Runs a command with that Node.js, and without what the npm of this test run has added to the environment. */
	function runOn(version: string, command: readonly string[], options: Options = {}): Promise<string> {
		const inherited = Object.entries(process.env).filter(([name]) => !/^(npm_|XDG_|ETCDCTL_|KUBE)/.test(name));
		const path = (process.env['PATH'] ?? '').split(delimiter).filter(folder => !folder.includes('node_modules'));
		const env = {
			...Object.fromEntries(inherited),
			PATH: [at('node', version), ...path].join(delimiter),
			HOME: home,
			LC_ALL: 'C',
			npm_config_registry: registry,
			npm_config_audit: 'false',
			npm_config_prefer_offline: 'true',
			...options.env,
		};
		const [program = '', ...args] = [...asUser, ...command];
		return run(program, args, { cwd: home, ...options, env });
	}

	before(async () => {
		// The folder of `makeTempDir` can be in memory, and can forbid running programs.
		home = mkdtempSync(join(tmpdir(), 'quorum-install-'));
		registry = (await run('npm', ['config', 'get', 'registry'])).trim();
		for (const version of versions) {
			cpSync(version === current ? process.execPath : await ensureNode(version), at('node', version, 'node'));
		}
		// The working tree, so that changes are tested before they are committed.
		const files = await run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root });
		for (const file of files.split('\0').filter(each => each !== '' && existsSync(join(root, each)))) {
			cpSync(join(root, file), at('checkout', file));
		}
		server = await startKubeApiServer();
		endpoints = ['--endpoints', server.etcd.member(0).clientUrl];
		await server.etcd.etcdctl(['put', '/a', 'the value']);
		writeInputs(server);
		if (isRoot) {
			await run('chown', ['-R', `${userId}:${userId}`, home]);
		}
		const commit = 'git init -q && git add -Af && git -c user.name=test -c user.email=test@example.com commit -qm test';
		await runOn(current, ['sh', '-c', commit], { cwd: at('checkout') });
	});

	function writeInputs({ url, pki }: KubeApiServer): void {
		cpSync(join(root, 'test', 'fixtures', 'config', 'advertise-address-invalid.yaml'), at('bad.yaml'));
		cpSync(pki.ca.cert, at('ca.crt'));
		const kubeconfig = [
			'current-context: admin',
			'contexts:\n- name: admin\n  context:\n    cluster: test\n    user: admin',
			`clusters:\n- name: test\n  cluster:\n    server: ${url}\n    certificate-authority: ca.crt`,
			'users:\n- name: admin\n  user:\n    token: admin-token',
		];
		writeFileSync(at('kubeconfig'), `apiVersion: v1\nkind: Config\n${kubeconfig.join('\n')}\n`);
		const line = {
			level: 'fatal',
			ts: '2026-01-01T00:00:00.000Z',
			caller: 'etcdmain/etcd.go:204',
			msg: 'discovery failed',
			error: 'listen tcp 127.0.0.1:2380: bind: address already in use',
		};
		writeFileSync(at('etcd.log.zst'), zstdCompressSync(`${JSON.stringify(line)}\n`));
	}

	after(async () => {
		await server?.close();
		removeTempDir(home);
	});

	async function assertWorks(quorum: string): Promise<void> {
		for (const version of versions) {
			const diagnose = ['diagnose', ...endpoints, '--window', '0', '--format', 'json', '--fail-on', 'never'];
			const { members } = JSON.parse(await runOn(version, [quorum, ...diagnose]));
			assert.deepEqual([members[0].name, members[0].role], ['m0', 'leader'], version);
			await assert.rejects(runOn(version, [quorum, 'lint', 'bad.yaml']), lintError);
		}
	}

	async function install(what: string, prefix: string, flags: readonly string[] = []): Promise<string> {
		await runOn(current, ['npm', 'install', ...flags, '--prefix', at(prefix), what]);
		return flags.includes('--global') ? at(prefix, 'bin', 'quorum') : at(prefix, 'node_modules', '.bin', 'quorum');
	}

	describe('the file of `npm pack` in a fresh clone', () => {
		let file: string;
		let quorum: string;

		before(async () => {
			const name = await runOn(current, ['npm', 'pack', '--silent'], { cwd: at('checkout') });
			file = at('checkout', name.trim());
			quorum = await install(file, 'file-global', ['--global']);
		});

		it('has at most 8 MB', () => assert.ok(statSync(file).size <= 8_000_000));

		it('diagnoses and lints as a global package', () => assertWorks(quorum));

		it('diagnoses and lints as a local package', async () => assertWorks(await install(file, 'file-local')));

		for (const version of versions) {
			it(`uses its libraries, workers and texts on Node.js ${version}`, async () => {
				const output = (args: readonly string[], options?: Options) => runOn(version, [quorum, ...args], options);
				assert.match(await output(['keys', 'get', '/a', ...endpoints]), /the value/);
				const diagnose = ['diagnose', ...endpoints, '--window', '0', '--format', 'json', '--fail-on', 'never'];
				const { cluster } = JSON.parse(await output(diagnose));
				await output(['snapshot', 'save', `${version}.db`, ...endpoints, '--yes', '--cluster', cluster.id]);
				assert.match(await output(['inspect', `${version}.db`, 'keys', '--prefix', '/a']), /\/a/);
				assert.match(await output(['--help'], { env: { LC_ALL: 'zh_CN.UTF-8' } }), /诊断/);

				const role = {
					apiVersion: 'rbac.authorization.k8s.io/v1',
					kind: 'ClusterRole',
					metadata: { name: `on-${version}` },
				};
				writeFileSync(at('role.json'), JSON.stringify(role));
				chmodSync(at('role.json'), 0o644);
				await output(['grant', 'role.json', '--kubeconfig', 'kubeconfig', '--unlock', '--yes', '--cluster', 'admin']);
				const granted = await server?.request('GET', `/apis/${role.apiVersion}/clusterroles/on-${version}`);
				assert.equal(granted?.status, 200);

				const client = new Client({ name: 'test', version: '1' });
				const [command = '', ...args] = [...asUser, at('node', version, 'node'), quorum, 'mcp'];
				await client.connect(new StdioClientTransport({ command, args, cwd: home, env: { HOME: home } }));
				const call = { name: 'explain_check', arguments: { check: 'etcd/alarm-nospace' } };
				assert.match(JSON.stringify(await client.callTool(call).finally(() => client.close())), /rejects writes/);
			});
		}

		it('reads zstd', async () => {
			const command = [quorum, 'inspect', 'etcd.log.zst', '--fail-on', 'never'];
			for (const version of versions) {
				assert.match(await runOn(version, command), /already in use/);
			}
		});

		it('prints no file if the debug variables of yaml are set', async () => {
			const env = { LOG_TOKENS: '1', LOG_STREAM: '1' };
			const lint = [quorum, 'lint', 'bad.yaml', '--fail-on', 'never'];
			assert.equal(await runOn(current, lint, { env }), await runOn(current, lint));
			assert.doesNotMatch(
				await runOn(current, [quorum, 'events', '--kubeconfig', 'kubeconfig'], { env }),
				/admin-token/,
			);
		});

		it('diagnoses without a home directory', async () => {
			// Without HOME, a user with an account still has a home.
			const env = { HOME: isRoot ? undefined : '' };
			const command = [quorum, 'diagnose', ...endpoints, '--window', '0', '--fail-on', 'never'];
			assert.match(await runOn(current, command, { env }), /m0/);
		});
	});

	describe('a Git URL', () => {
		const url = (): string => `git+${pathToFileURL(at('checkout')).href}`;

		it('diagnoses and lints as a local package', async () => assertWorks(await install(url(), 'git-local')));

		it('diagnoses and lints as a global package', async () =>
			assertWorks(await install(url(), 'git-global', ['--global'])));

		it('runs the script of the hook and the Action in a fresh clone', async () => {
			await runOn(current, ['git', 'clone', '-q', 'checkout', 'hook']);
			await assert.rejects(runOn(current, [at('hook', 'scripts', 'quorum.sh'), 'lint', 'bad.yaml']), lintError);
		});
	});
});
