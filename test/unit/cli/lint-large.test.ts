import assert from 'node:assert/strict';
import { readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { stringify } from 'yaml';
import { lint } from '../../../src/config/lint/lint.ts';
import { piecesOf } from '../../../src/config/parse/pieces.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const mebibyte = 1024 * 1024;
const good = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';
const pod = (flag: string) => ({
	apiVersion: 'v1',
	kind: 'Pod',
	metadata: { name: 'etcd', namespace: 'kube-system' },
	spec: {
		hostNetwork: true,
		containers: [{ name: 'etcd', image: 'registry.k8s.io/etcd:3.6.5-0', command: ['etcd', flag] }],
	},
});
const faultyPod = pod('--quota-backend-bytes=8GB');
const configMaps = (length: number, bytes: number) =>
	Array.from({ length }, (_, index) => ({
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: { name: `c${index}` },
		data: { a: 'a'.repeat(bytes) },
	}));
const listOf = (items: object[]) => ({ apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } });
const forms = {
	documents: (objects: object[]) => objects.map(each => stringify(each)).join('---\n'),
	'documents with end markers': (objects: object[]) =>
		objects.map(each => `%YAML 1.1\n---\n${stringify(each)}...\n`).join(''),
	'a List': (objects: object[]) => stringify(listOf(objects), { indentSeq: false }),
	'an indented List with CRLF': (objects: object[]) => stringify(listOf(objects)).replaceAll('\n', '\r\n'),
	'a List in JSON': (objects: object[]) => JSON.stringify(listOf(objects), undefined, 4),
};

describe('quorum lint on large and unreadable files', function () {
	this.timeout(60_000);
	let folder = '';
	beforeEach(() => (folder = makeTempDir('lint-large')));
	afterEach(() => removeTempDir(folder));
	const write = (name: string, text: string, size?: number) => {
		writeFileSync(join(folder, name), text);
		if (size !== undefined) {
			truncateSync(join(folder, name), size);
		}
	};
	const run = (...args: string[]) => runInProcess(['lint', ...args], folder);

	for (const [form, textOf] of Object.entries(forms)) {
		it(`finds the line of an error after 9 MB of ${form}`, async () => {
			const text = textOf([...configMaps(90, 100_000), faultyPod]);
			write('good.yaml', good);
			write('rendered.yaml', text);
			const { code, stdout } = await run('.');
			const line = text.split('\n').findIndex(each => each.includes('8GB')) + 1;
			assert.match(stdout, new RegExp(`^rendered.yaml:${line}:\\d+: error: "8GB" is not an integer`, 'm'));
			assert.doesNotMatch(stdout, /Could not check|Invalid YAML/);
			assert.equal(code, 1);
		});
	}

	it('fixes a large file, and changes nothing else in it', async () => {
		const textOf = (flag: string) => forms['a List']([...configMaps(12, 100_000), pod(flag)]);
		write('list.yaml', textOf('--snapshot-cuont=10000'));
		await run('--fix', 'list.yaml');
		assert.ok(readFileSync(join(folder, 'list.yaml'), 'utf8') === textOf('--snapshot-count=10000'));
	});

	it('parses a long List as a whole if its items share an anchor, or the lines around them are unknown', () => {
		const text = forms['a List'](configMaps(3, 100_000));
		assert.equal(piecesOf(text).length, 3);
		assert.equal(piecesOf(text.replace('data:', 'data: &shared')).length, 1);
		assert.equal(piecesOf(`${text}a: [\n`).length, 1);
		assert.equal(piecesOf(forms['a List in JSON'](configMaps(3, 100_000)).slice(0, -1)).length, 1);
	});

	it('gives the same findings without keeping syntax trees', () => {
		const fixtures = join(import.meta.dirname, '..', '..', 'fixtures', 'config');
		const options = { settings: defaultSettings, targets: {}, now: 0 };
		let count = 0;
		for (const path of readdirSync(fixtures).filter(name => name.endsWith('.yaml'))) {
			const text = readFileSync(join(fixtures, path), 'utf8');
			const findings = findingsOf(lint([{ path, text }], options).report);
			assert.deepEqual(findingsOf(lint([{ path, text, isLean: true }], options).report), findings, path);
			count += findings.length;
		}
		assert.ok(count > 100);
	});

	const unchecked: Record<string, [make: () => void, reason: RegExp]> = {
		'a file over the limit': [() => write('a.yaml', good, 65 * mebibyte), /a\.yaml: larger than 64 MiB/],
		'an environment file over the limit': [() => write('a.env', 'ETCD_NAME=a\n', 65 * mebibyte), /larger than 64 MiB/],
		'a document over the limit': [
			() => write('a.yaml', `${good}clusterName: ${'a'.repeat(8 * mebibyte)}\n`),
			/a\.yaml: One document is larger than 8 MiB/,
		],
		'YAML that is nested too deeply': [() => write('a.yaml', `${good}a: ${'['.repeat(600)}`), /deeper than 500/],
		'a compressed file that is cut off': [
			() => writeFileSync(join(folder, 'a.yaml'), gzipSync(good).subarray(0, 30)),
			/a\.yaml: the archive is incomplete/,
		],
		'a file in UTF-32': [
			() =>
				writeFileSync(
					join(folder, 'a.yaml'),
					Uint32Array.from(`\uFEFF${good}`, char => char.charCodeAt(0)),
				),
			/in UTF-32.*iconv/,
		],
	};
	for (const [name, [make, reason]] of Object.entries(unchecked)) {
		it(`gives no clean result with ${name}`, async () => {
			write('good.yaml', good);
			make();
			const { code, stdout } = await run('.');
			assert.match(stdout, reason);
			assert.match(stdout, /Could not check 1 file\.\n$/);
			assert.doesNotMatch(stdout, /No problems found/);
			assert.equal(code, 2);
			const json = await run('.', '--format', 'json', '--fail-on', 'never');
			assert.match(JSON.parse(json.stdout).uncheckedFiles.join(), reason);
			assert.equal(json.code, 0);
		});
	}

	it('counts a template as not checked, but does not fail for it', async () => {
		write('good.yaml', good);
		write('chart.yaml', `{{- if .Values.etcd }}\n${stringify(faultyPod)}{{- end }}\n`);
		const { code, stdout } = await run('.');
		assert.match(stdout, /chart\.yaml[^]*Could not check 1 file\.\n$/);
		assert.equal(code, 0);
	});

	it('reads a compressed file by its content, and one named like an archived copy if it is named', async () => {
		for (const name of ['a.yaml', 'b.yaml.gz']) {
			writeFileSync(join(folder, name), gzipSync(stringify(faultyPod)));
		}
		const { code, stdout } = await run('.', 'b.yaml.gz');
		assert.match(stdout, /^a\.yaml:\d+:\d+: error: "8GB"[^]*^b\.yaml\.gz:\d+:\d+: error: "8GB"/m);
		assert.equal(code, 1);
	});

	it('counts a file of Ansible Vault as not checked, but lets a hook pass', async () => {
		write('good.yaml', good);
		write('vault.yml', '$ANSIBLE_VAULT;1.1;AES256\n3132\n');
		for (const paths of [['.'], ['--allow-unrelated', 'vault.yml']]) {
			const { code, stdout } = await run(...paths);
			assert.match(stdout, /ansible-vault decrypt[^]*Could not check 1 file\.\n$/);
			assert.equal(code, 0);
		}
	});

	it('passes over large files that are plainly unrelated, also if a hook names them', async () => {
		const packages = { etcd3: { integrity: `sha512-eTcD${'a'.repeat(9 * mebibyte)}` } };
		write('package-lock.json', JSON.stringify({ packages }, undefined, 2));
		write('pnpm-lock.yaml', stringify({ packages }));
		write('data.json', '[{"name": "etcd"}, ', 65 * mebibyte);
		write('good.yaml', good);
		assert.deepEqual(await run('.'), { code: 0, stdout: 'No problems found.\n', stderr: '' });
		assert.equal((await run('--allow-unrelated', ...readdirSync(folder))).code, 0);
		assert.equal((await run('good.yaml', 'data.json')).code, 2);
	});
});
