import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { decodeFile } from '../../../../src/base/file-text.ts';
import { fixFiles, offeredFix } from '../../../../src/config/lint/fix-files.ts';
import { lint } from '../../../../src/config/lint/lint.ts';
import { migrateFile, migrateFiles } from '../../../../src/config/lint/migrate.ts';
import { applyEdits, type SourceFile } from '../../../../src/config/parse/index.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import type { Targets } from '../../../../src/model/facts.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { makeTempDir } from '../../../support/temp-dir.ts';
import { findings, lintText, options } from '../lint-of.ts';

const tests = join(import.meta.dirname, '../../..');

/** The configuration files of all fixtures and cases, by folder. */
const fixtures = ['fixtures', 'cases']
	.flatMap(folder => readdirSync(join(tests, folder), { recursive: true, withFileTypes: true }))
	.filter(entry => entry.isFile() && /\.(?:ya?ml|conf|env|service|ini)$/.test(entry.name))
	.map(({ parentPath, name }) => join(parentPath, name))
	.sort()
	.map(path => ({ path, text: decodeFile(readFileSync(path)).text }));

let found: SourceFile[] | undefined;
/** Those that a fix or a migration can change. */
const changeable = () =>
	(found ??= fixtures.filter(
		({ text }) => /kubeadm\.k8s\.io\/v1beta[123]/.test(text) || findings(text).some(({ fix }) => fix),
	));

function errorsIn(files: readonly SourceFile[], targets: Targets): string[] {
	return findingsOf(lint(files, { ...options, targets }).report)
		.filter(({ severity }) => severity === 'error')
		.map(({ check }) => check);
}

function assertNoNewError(before: string[], after: string[], about: string): void {
	const left = Map.groupBy(before, check => check);
	assert.deepEqual(
		after.filter(check => left.get(check)?.pop() === undefined),
		[],
		about,
	);
}

const changed = (files: readonly SourceFile[], targets: Targets = {}): SourceFile[] => {
	const migrated = migrateFiles(files, { ...options, targets }).map(({ source, text }) => ({ ...source, text }));
	return fixFiles(migrated, { ...options, targets }).map(({ file }) => file.source);
};

const cluster = (api: string, version: string) =>
	`apiVersion: kubeadm.k8s.io/${api}\nkind: ClusterConfiguration\nkubernetesVersion: ${version}\n`;
const badSubnet = `${cluster('v1beta4', 'v1.36.1')}networking:\n  podSubnt: nonsense\n`;

async function run(files: Record<string, string | Uint8Array>, ...args: string[]) {
	const folder = makeTempDir('fix');
	Object.entries(files).forEach(([name, content]) => writeFileSync(join(folder, name), content));
	const { stdout, stderr } = await runInProcess(['lint', ...args, '.'], folder);
	return { output: stderr + stdout, read: (name: string) => readFileSync(join(folder, name)) };
}

describe('A fix or migration', function () {
	this.timeout(180_000);

	it('adds no error to any fixture, for a random Kubernetes version @ci', async () => {
		const minors = await fc.sample(fc.integer({ min: 22, max: 37 }), { seed: 20, numRuns: changeable().length });
		let offered = 0;
		for (const [index, fixture] of changeable().entries()) {
			const version = `1.${minors[index]}.1`;
			const targets = { kubernetes: version };
			const file = { ...fixture, text: fixture.text.replace(/(?<=kubernetesVersion: "?v?)1\.\d+\.\d+/g, version) };
			const before = errorsIn([file], targets);
			const assertHarmless = (text: string, what: string) => {
				if (text !== file.text) {
					assertNoNewError(before, errorsIn([{ ...file, text }], targets), `${what} in ${file.path} for ${version}`);
					offered++;
				}
			};
			const { report, set } = lint([file], { ...options, targets });
			for (const finding of findingsOf(report)) {
				const offer = set.files[0] && offeredFix(finding, set.files[0], { ...options, targets });
				assertHarmless(offer && 'edits' in offer ? applyEdits(file.text, offer.edits) : file.text, finding.check);
			}
			assertHarmless(fixFiles([file], { ...options, targets })[0]?.file.source.text ?? '', 'all fixes');
			assertHarmless(migrateFile(file, { ...options, targets }).text, 'migration');
		}
		assert.ok(offered > 200, `only ${offered} changes`);
	});

	it('adds no error to the files of any workspace or case together', () => {
		const together = fixtures.filter(({ path }) => /workspaces|cases/.test(path));
		const groups = Map.groupBy(
			together,
			({ path }) => /.*(?:workspaces[\w-]*|cases[/\\][^/\\]+)[/\\][^/\\]+/.exec(path)?.[0],
		);
		for (const [name, files] of groups) {
			if (files.length > 1) {
				assertNoNewError(errorsIn(files, {}), errorsIn(changed(files), {}), String(name));
			}
		}
	});

	it('is left out with the reason, and the others are applied', async () => {
		const { output, read } = await run({ 'a.yaml': `${badSubnet}clusterName: 1\n` }, '--fix');
		assert.equal(String(read('a.yaml')), `${badSubnet}clusterName: "1"\n`);
		assert.match(output, /podSubnt.*This change alone would add an error: "nonsense" is not/);
	});

	it('is left out if it adds an error to another file, but not if all files get it', () => {
		const unit = (name: string, flag: string, token: string) => ({
			path: `${name}.service`,
			text: `[Service]\nExecStart=/usr/bin/etcd --name=${name} --${flag}=${token} --initial-cluster=a=https://10.0.0.1:2380,b=https://10.0.0.2:2380\n`,
		});
		const typos = (...files: SourceFile[]) =>
			changed(files, { etcd: '3.6.5' }).filter(({ text }) => text.includes('tokn')).length;
		assert.equal(typos(unit('a', 'initial-cluster-tokn', 'x'), unit('b', 'initial-cluster-tokn', 'x')), 0);
		assert.equal(typos(unit('a', 'initial-cluster-tokn', 'x'), unit('b', 'snapshot-count', '10000')), 1);
	});

	it('stops at the API version that kubeadm reads, also in a file without a version, and says why', async () => {
		const joining = 'apiVersion: kubeadm.k8s.io/v1beta3\nkind: InitConfiguration\n';
		const { output, read } = await run(
			{ 'a.yaml': cluster('v1beta2', 'v1.29.1'), 'b.yaml': joining },
			'--migrate',
			'--fix',
		);
		assert.deepEqual([read('a.yaml'), read('b.yaml')].map(String), [cluster('v1beta3', 'v1.29.1'), joining]);
		assert.match(output, /a\.yaml: migrated to kubeadm\.k8s\.io\/v1beta3/);
		assert.match(output, /b\.yaml: not migrated: kubeadm 1\.29 cannot read .*v1beta4.* version to 1\.31 or later/);
	});

	it('needs a schema for the pair of API version and kind', () => {
		const titles = (api: string, kind: string) =>
			findingsOf(lintText(`apiVersion: ${api}\nkind: ${kind}\n# etcd\n`).report)
				.filter(({ check }) => /api-version-unsupported|unknown-kind/.test(check))
				.map(({ fix }) => fix?.title);
		for (const version of ['v1', 'v1beta1', 'v1alpha1']) {
			assert.deepEqual(titles(`kubelet.config.k8s.io/${version}`, 'CredentialProviderConfig'), []);
		}
		assert.deepEqual(titles('apiserver.config.k8s.io/v2', 'KindOfTomorrow'), []);
		assert.deepEqual(titles('kubelet.config.k8s.io/v1', 'KubeletConfiguration'), [
			'Use "kubelet.config.k8s.io/v1beta1"',
		]);
		assert.deepEqual(titles('apiserver.config.k8s.io/v1beta1', 'EncryptionConfiguration'), [
			'Use "apiserver.config.k8s.io/v1"',
		]);
	});
});

/** A comment in each encoding as Latin-1 text. The last byte in Shift-JIS is a backslash. */
const singleBytes = (comment: string) => (text: string) => Buffer.from(text.replaceAll('§', comment), 'latin1');
const encodings: Record<string, (text: string) => Buffer> = {
	'Latin-1': singleBytes('Gr\xf6\xdfe \x85'),
	GBK: singleBytes('\xc5\xe4\xd6\xc3'),
	'Shift-JIS': singleBytes('\x90\xdd\x92\xe8\x95\x5c.'),
	'UTF-8': text => Buffer.from(text.replaceAll('§', '配置 \uFFFD \uF7F6 😀')),
	'UTF-8 with a byte order mark': text => Buffer.from(`\uFEFF${text}`),
	'UTF-16LE': text => Buffer.from(`\uFEFF${text.replaceAll('§', '😀 \uD800')}`, 'utf16le'),
	'UTF-16BE': text => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
};

describe('The bytes outside of a fix or migration', function () {
	this.timeout(180_000);

	it('stay the same in each fixture, with a random encoding and random line ends @ci', async () => {
		const form = fc.record({
			encoding: fc.constantFrom(...Object.entries(encodings)),
			ends: fc.array(fc.constantFrom('\n', '\r\n'), { minLength: 1, maxLength: 5 }),
			last: fc.constantFrom('', '\n', '\r\n', '\n\n'),
		});
		const forms = await fc.sample(form, { seed: 20, numRuns: changeable().length });
		const linesOf = (text: string) => text.split(/(?<=\n)/);
		let compared = 0;
		for (const [index, { path, text: fixture }] of changeable().entries()) {
			const { encoding, ends, last } = forms[index] ?? assert.fail();
			const [name, encode] = encoding;
			const lines = `# §\n${fixture.trimEnd().replaceAll(/[^\0-\x7f]/g, '?')}`.split(/\r?\n/);
			const text = lines.map((line, at) => line + (at < lines.length - 1 ? ends[at % ends.length] : last)).join('');
			const file = decodeFile(encode(text));
			const after = changed([{ path, text: file.text }])[0]?.text ?? '';
			const plain = changed([{ path, text }])[0]?.text ?? '';
			const about = `${path} in ${name}: ${JSON.stringify({ text, plain })}`;
			assert.deepEqual(Buffer.from(file.encode(after)), encode(plain), about);
			// A line that is there once, before and after, has kept its end.
			const [old, now] = [text, plain].map(each => Map.groupBy(linesOf(each).slice(0, -1), line => line.trimEnd()));
			for (const [content, same] of old ?? []) {
				if (same.length === 1 && now?.get(content)?.length === 1) {
					assert.deepEqual(now.get(content), same, about);
				}
			}
			assert.equal(/\s*$/.exec(plain)?.[0].replaceAll('\r', ''), last.replace('\r', ''), about);
			compared += Number(plain !== text);
		}
		assert.ok(compared > 80, `only ${compared} changed files`);
	});

	for (const [name, encode] of Object.entries(encodings)) {
		it(`stay the same on the command line in ${name}`, async () => {
			const variables = (size: string) =>
				encode(`# §\r\nETCD_NAME=a\nETCD_DATA_DIR=/a\r\nETCD_QUOTA_BACKEND_BYTES=${size}`);
			const kubeadm = (api: string) => encode(`${cluster(api, 'v1.36.1')}clusterName: a # §\r\n`);
			const { read } = await run(
				{ 'etcd.conf': variables('2GiB'), 'a.yaml': kubeadm('v1beta3') },
				'--fix',
				'--migrate',
			);
			assert.deepEqual([read('etcd.conf'), read('a.yaml')], [variables('2147483648'), kubeadm('v1beta4')]);
		});
	}

	it('stay the same for any bytes', async () => {
		const marks = fc.constantFrom<number[]>([], [0xff, 0xfe], [0xfe, 0xff], [0xef, 0xbb, 0xbf]);
		await fc.assert(
			fc.property(marks, fc.uint8Array(), (mark, rest) => {
				const bytes = Uint8Array.from([...mark, ...rest]);
				const file = decodeFile(bytes);
				assert.deepEqual(file.encode(file.text), bytes);
			}),
			{ seed: 20, numRuns: 500 },
		);
	});
});
