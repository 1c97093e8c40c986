import assert from 'node:assert/strict';
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { accessOfContext } from '../../../../src/kubernetes/client/kube-access.ts';
import { readKubeconfig, type Kubeconfig } from '../../../../src/kubernetes/client/kubeconfig/kubeconfig.ts';
import { KubeconfigFiles, kubeconfigPaths } from '../../../../src/kubernetes/client/kubeconfig/kubeconfig-files.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

describe('A kubeconfig', () => {
	let dir: string;
	before(() => (dir = makeTempDir('kubeconfig')));
	after(() => removeTempDir(dir));

	const write = (name: string, text: string | Buffer): string => {
		const file = join(dir, name);
		mkdirSync(join(file, '..'), { recursive: true });
		writeFileSync(file, text);
		return file;
	};
	const contextOf = (config: Kubeconfig, name: string) => {
		const context = config.contexts.find(each => each.name === name);
		assert.ok(context, `no context ${name}`);
		return context;
	};

	const asKubectl = [
		'apiVersion: v1',
		'clusters:',
		'- cluster:',
		`    certificate-authority-data: ${Buffer.from('authority').toString('base64')}`,
		'    server: https://10.0.0.1:6443',
		'    tls-server-name: api.example',
		'  name: one',
		'contexts:',
		'- context:',
		'    cluster: one',
		'    namespace: "team: a"',
		'    user: me',
		"  name: 'it''s #1'",
		'- context: {cluster: one, user: me}',
		'  name: flow',
		'current-context: flow',
		'kind: Config',
		'preferences: {}',
		'users:',
		'- name: me',
		'  user:',
		'    exec:',
		'      apiVersion: client.authentication.k8s.io/v1',
		'      args: [get-token, --cluster, one]',
		'      command: ./bin/plugin',
		'      env:',
		'      - name: REGION',
		'        value: here',
		'      installHint: Install it.',
		'- name: other',
		'  user: {token: abc}',
		'',
	].join('\n');

	it("is parsed in kubectl's format, with single items in flow style", async () => {
		const config = await readKubeconfig(write('plain', asKubectl));
		assert.equal(config.currentContext, 'flow');
		assert.deepEqual(config.contexts, [
			{ name: "it's #1", cluster: 'one', user: 'me', namespace: 'team: a' },
			{ name: 'flow', cluster: 'one', user: 'me' },
		]);
		assert.deepEqual([...config.servers], [['one', 'https://10.0.0.1:6443']]);
		assert.deepEqual([...config.users], ['me', 'other']);
	});

	for (const [form, text] of [
		[
			'JSON',
			JSON.stringify({
				clusters: [{ name: 'c', cluster: { server: 'https://h' } }],
				contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
				users: [{ name: 'u', user: {} }],
			}),
		],
		[
			'flow style',
			'{clusters: [{name: c, cluster: {server: "https://h"}}], contexts: [{name: x, context: {cluster: c, user: u}}], users: [{name: u}]}',
		],
		[
			'indented lists',
			'clusters:\r\n    - name: c\r\n      cluster:\r\n          server: https://h\r\ncontexts:\r\n    - name: x\r\n      context:\r\n          cluster: c\r\n          user: u\r\nusers:\r\n    - name: u\r\n      user: {}\r\n',
		],
		[
			'anchors',
			'clusters:\n- name: &n c\n  cluster: {server: https://h}\ncontexts:\n- name: x\n  context: &c\n    cluster: c\n    user: u\nusers:\n- name: u\n  user: {}\n',
		],
		[
			'block scalars',
			'clusters:\n- name: c\n  cluster:\n    server: >-\n      https://h\ncontexts:\n- name: |-\n    x\n  context:\n    cluster: c\n    user: u\nusers:\n- name: u\n',
		],
		[
			'aliases of other items',
			'clusters:\n- name: &c c\n  cluster: {server: https://h}\ncontexts:\n- name: x\n  context:\n    cluster: *c\n    user: u\nusers:\n- name: u\n',
		],
	] as const) {
		it(`is parsed in ${form}`, async () => {
			const config = await readKubeconfig(write(`form-${form}`, text));
			assert.deepEqual(config.contexts, [{ name: 'x', cluster: 'c', user: 'u' }]);
			assert.deepEqual([...config.servers], [['c', 'https://h']]);
			assert.deepEqual([...config.users], ['u']);
		});
	}

	for (const [form, content] of Object.entries({
		'a folded current context': asKubectl.replace('current-context: ', 'current-context: >-\n  '),
		'dashes on their own lines': asKubectl.replace(/^- /gm, '-\n  '),
		'comments between items': asKubectl.replace(/^(?=\S)/gm, '\n# comment\n'),
		'a merged item': asKubectl
			.replace('- context:\n', '- context: &first\n')
			.replace('{cluster: one, user: me}', '{<<: *first, namespace: null}'),
		'a byte order mark': `\ufeff${asKubectl}`,
		'UTF-16LE': Buffer.from(`\ufeff${asKubectl}`, 'utf16le'),
		'UTF-16BE': Buffer.from(`\ufeff${asKubectl}`, 'utf16le').swap16(),
	})) {
		it(`gives the same names and access with ${form}`, async () => {
			const read = async (text: string | Buffer) => {
				const config = await readKubeconfig(write('same', text));
				return [config, await accessOfContext(contextOf(config, 'flow'), [config])];
			};
			assert.deepEqual(await read(content), await read(asKubectl));
		});
	}

	it('keeps names that look like numbers, dates or booleans', async () => {
		for (const name of ['e2', '007', '1.30', '2026-01-01', 'no']) {
			const config = await readKubeconfig(write('names', asKubectl.replace(/\b(?:flow|one|me)\b/g, name)));
			assert.equal(config.currentContext, name);
			assert.equal((await accessOfContext(contextOf(config, name), [config])).user.kind, 'exec');
		}
	});

	it('is read with thousands of items in any style', async () => {
		const users = Array.from(
			{ length: 2000 },
			(_, index) => `- {name: u${index}, user: {token: ${'x'.repeat(1500)}}}\n`,
		);
		const config = await readKubeconfig(write('large', `${asKubectl.replace('users:', '"users":')}${users.join('')}`));
		assert.equal(config.users.size, 2002);
		assert.equal([...config.users].at(-1), 'u1999');
	});

	it('is never quoted in an error, which names the line', async () => {
		for (const token of [
			'|canary',
			'"\\Ucanary00"',
			'!canary!',
			'!a!canary b',
			'canary: b',
			'"a" canary',
			'"canary',
			'*canary',
		]) {
			const file = write('secret', `users:\n- name: a\n- name: b\n  user:\n    token: ${token}`);
			await assert.rejects(readKubeconfig(file), ({ message }: Error) => {
				assert.match(message, token.startsWith('*') ? /Unresolved alias/ : /Invalid YAML in line 5: /);
				return !message.includes('canary');
			});
		}
	});

	it('is rejected with a reason if it is invalid, within the time limit', async () => {
		const bomb = [
			'a: &a [x,x,x,x,x,x,x,x,x]',
			...'bcdefghi'
				.split('')
				.map((name, index) => `${name}: &${name} [${Array(9).fill(`*${'abcdefgh'[index]}`).join(',')}]`),
			'contexts: *i',
		].join('\n');
		for (const [name, text] of [
			['list', '- a\n- b\n'],
			['scalar', 'hello'],
			['broken', 'contexts:\n- name: [a\n  context: {cluster: c}\nusers:\n'],
			['bomb', bomb],
			['large flow', `{contexts: [], pad: "${'x'.repeat(3 * 1024 * 1024)}", broken: `],
		] as const) {
			const file = write(name, text);
			await assert.rejects(
				readKubeconfig(file),
				(error: Error) => error.name === 'ExpectedError' && error.message.includes(file),
				name,
			);
		}
		await assert.rejects(readKubeconfig(dir), /regular file/);
		const empty = await readKubeconfig(write('empty', ''));
		assert.deepEqual(empty.contexts, []);
	});

	it('resolves paths relative to its own file and finds names in the other files', async () => {
		write('a/ca.pem', 'authority of a');
		write('b/token', 'token of b\n');
		const a = await readKubeconfig(
			write(
				'a/config',
				'clusters:\n- name: c\n  cluster:\n    server: https://h:1\n    certificate-authority: ca.pem\n    proxy-url: socks5://p:1\ncontexts:\n- name: x\n  context: {cluster: c, user: u}\n',
			),
		);
		const b = await readKubeconfig(
			write(
				'b/config',
				'users:\n- name: u\n  user:\n    tokenFile: token\ncontexts:\n- name: x\n  context: {cluster: gone, user: u}\n',
			),
		);
		const access = await accessOfContext(contextOf(a, 'x'), [a, b]);
		assert.equal(access.tls.ca?.toString(), 'authority of a');
		assert.deepEqual(access.user, { kind: 'token-file', path: join(dir, 'b', 'token') });
		assert.equal(access.proxy, 'socks5://p:1');
		await assert.rejects(accessOfContext(contextOf(b, 'x'), [a, b]), /"gone", which/);
	});

	it('resolves the path of a credential plugin relative to its own file', async () => {
		const config = await readKubeconfig(write('exec/config', asKubectl));
		const access = await accessOfContext(contextOf(config, 'flow'), [config]);
		assert.equal(access.tls.serverName, 'api.example');
		assert.deepEqual(access.user, {
			kind: 'exec',
			plugin: {
				command: join(dir, 'exec', 'bin', 'plugin'),
				args: ['get-token', '--cluster', 'one'],
				env: { REGION: 'here' },
				apiVersion: 'client.authentication.k8s.io/v1',
				installHint: 'Install it.',
			},
		});
	});

	it('is reparsed only after a change, and no secrets are cached', async () => {
		const file = write('cached', asKubectl);
		const files = new KubeconfigFiles();
		const [first] = await files.read([file, join(dir, 'absent')]);
		const [second] = await files.read([file]);
		assert.equal(second, first);
		assert.doesNotMatch(JSON.stringify(first), /abc|YXV0aG9yaXR5/);
		write('cached', asKubectl.replace('current-context: flow', 'current-context: other'));
		utimesSync(file, 1, 1);
		const [third] = await files.read([file]);
		assert.equal(third && 'currentContext' in third && third.currentContext, 'other');
	});

	it('is found in the same places as by kubectl, without duplicates', () => {
		const listed = ['/a/one', '/a/two', '/a/one', ''].join(delimiter);
		assert.deepEqual(kubeconfigPaths({ KUBECONFIG: listed }, ['/a/two', '/b']), ['/a/one', '/a/two', '/b']);
		assert.match(kubeconfigPaths({})[0] ?? '', /\.kube[/\\]config$/);
	});
});
