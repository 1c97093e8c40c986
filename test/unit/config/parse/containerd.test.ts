import assert from 'node:assert/strict';
import { isOfInterest } from '../../../../src/config/analysis/considered.ts';
import { isContainerd } from '../../../../src/config/analysis/relevance.ts';
import { completionsAt } from '../../../../src/config/editor/completion.ts';
import { lint } from '../../../../src/config/lint/lint.ts';
import { editsOf, parseFile } from '../../../../src/config/parse/index.ts';
import { parseToml } from '../../../../src/config/parse/toml.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import type { FixEdit } from '../../../../src/model/fix.ts';
import { findings, lintText, options } from '../lint-of.ts';

const cri = 'plugins."io.containerd.grpc.v1.cri"';

describe('the TOML of containerd', () => {
	it('gives the line of a syntax error, also at the end of the text', () => {
		const lineOf = (text: string) => text.slice(0, parseToml(text).error?.start ?? 0).split('\n').length;
		assert.equal(lineOf('version = 2\r\n[grpc]\r\n[grpc]\r\n'), 3);
		assert.equal(lineOf('version = 2\nimports = ["a",\n\n'), 2);
	});

	it('names the limit that a text exceeds', () => {
		for (const [text, message] of [
			['#'.repeat(300_000), /more than 262144 characters/],
			[`a${'.a'.repeat(200)} = 1`, /deeper than 100 levels/],
			[`a = ${'['.repeat(100_000)}${']'.repeat(100_000)}`, /nested/],
		] as const) {
			assert.throws(() => parseToml(text), message);
		}
	});

	it('is recognized by its content', () => {
		for (const text of [
			'# Stock file\n\ndisabled_plugins = ["cri"]',
			'\uFEFFversion = 2\nimports = [\n  "/etc/containerd/conf.d/*.toml",\n]',
			'root = "/data/containerd"',
			'server = "https://docker.io"\n[host."https://mirror.example.com"]',
			`  [${cri}.registry]`,
		]) {
			assert.ok(isContainerd(text), text);
		}
	});

	it('is not found in files of other programs', () => {
		for (const text of [
			'[package]\nname = "etcd-client"\nversion = "1.0.0"',
			'root = "/var/lib/buildkit"\n[worker.containerd]\naddress = "/run/containerd/containerd.sock"',
			'version = 2\ndisabled_plugins = ["script"]\n[plugins.critic]',
			'server = "https://shop.example.com"\n[host.alpha]\nport = 22',
			`kind: Cluster\ncontainerdConfigPatches:\n- |-\n  [${cri}.registry]`,
			`#!/bin/sh\nroot=/\ncat <<EOF\n[${cri}]\nEOF`,
		]) {
			assert.ok(!isContainerd(text), text);
			assert.ok(!isOfInterest('a/config.toml', text), text);
		}
	});

	it('skips templates', () => {
		for (const value of ['{{ .Image }}', '${IMAGE}']) {
			const { problems } = parseFile({ path: 'f', text: `version = 2\n[${cri}]\nsandbox_image = ${value}\n` });
			assert.deepEqual(problems, [{ path: 'f', kind: 'template' }]);
		}
	});

	it('lets a drop-in rely on the main file', () => {
		const text = `[${cri}.containerd]\ndefault_runtime_name = "crun"\n`;
		const countIn = (path: string) => findingsOf(lint([{ path, text }], options).report).length;
		assert.deepEqual([countIn('containerd/config.toml'), countIn('containerd/conf.d/crun.toml')], [2, 0]);
	});

	it('follows comments that suppress a finding', () => {
		const text = 'disabled_plugins = ["cri"]';
		assert.equal(findings(text).length, 1);
		assert.deepEqual(findings(`${text} # quorum-ignore: config/containerd-cri-disabled`), []);
	});

	it('gets no edit and no completion of YAML', () => {
		const source = { path: 'f', text: `version = 2\n[${cri}]\nkind: ` };
		assert.equal(completionsAt(source, source.text.length, {}), undefined);
		const file = parseFile({ path: 'f', text: `version = 2\n[${cri}]\n` });
		const edits: FixEdit[] = [
			{ document: 'f', kind: 'set', path: ['version'], value: 3 },
			{ document: 'f', kind: 'insert', path: [], key: 'root', value: '/a' },
			{ document: 'f', kind: 'deleteDocument' },
		];
		assert.equal(file.documents[0]?.id, 'f');
		for (const edit of edits) {
			assert.equal(editsOf({ title: '', edits: [edit] }, file), undefined);
		}
	});

	it('keeps passwords out of the report', () => {
		for (const password of ['"hunter2hunter2"', 'hunter2hunter2', '"hunter2hunter2']) {
			const text = `version = 2\n[plugins.cri.registry.configs."example.com".auth]\npassword = ${password}\n`;
			const { report } = lintText(text);
			assert.equal(findingsOf(report).length, 1);
			assert.doesNotMatch(JSON.stringify(report), /hunter2/);
		}
	});
});
