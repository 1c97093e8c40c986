import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lint } from '../../../src/config/lint/lint.ts';
import { parseFile } from '../../../src/config/parse/index.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/report.ts';
import { maskFile } from '../../../src/host/mask/mask-state.ts';
import { someSlips } from '../../support/yaml-slips.ts';

const uses = {
	'static-pod': 'manifest',
	'kubelet/KubeletConfiguration': 'kubelet-config',
	'component-environment': 'kubelet-flags',
	containerd: 'runtime-config',
	'etcd-config': 'etcd-config',
	'etcd-environment': 'etcd-config',
	'etcd-unit': 'unit',
	'component-unit': 'unit',
	k3s: 'distribution-config',
};

/** Undefined for a file that no host has. */
function useOf(path, text) {
	const kinds = new Set(parseFile({ path, text }).configs.map(({ kind }) => kind));
	return kinds.size === 1 ? uses[[...kinds].join()] : undefined;
}

const errorsIn = (path, text) =>
	findingsOf(lint([{ path, text }], { settings: defaultSettings, targets: {}, now: 0 }).report)
		.filter(({ severity }) => severity === 'error')
		.map(({ check, location, message }) => ({ at: `${check}:${location?.line}`, message }));

describe('Masked files of a host', function () {
	this.timeout(120_000);
	const fixtures = join(import.meta.dirname, '..', '..', 'fixtures');
	const filesIn = folder =>
		readdirSync(join(fixtures, folder), { withFileTypes: true })
			.filter(entry => entry.isFile())
			.map(({ name }) => ({ path: name, text: readFileSync(join(fixtures, folder, name), 'utf8') }))
			.map(file => ({ ...file, use: useOf(file.path, file.text) }))
			.filter(({ use }) => use !== undefined);

	it('keep their lines and their errors, and get no new error', () => {
		const files = [...filesIn('config'), ...filesIn('config-silent')];
		assert.ok(files.length > 40);
		for (const file of files) {
			const text = maskFile(file);
			assert.equal(text.split('\n').length, file.text.split('\n').length, file.path);
			assert.equal(maskFile({ ...file, text }), text, file.path);
			const [before, after] = [errorsIn(file.path, file.text).map(({ at }) => at), errorsIn(file.path, text)];
			const added = after.filter(({ at, message }) => !before.includes(at) || message.includes('__removed'));
			assert.deepEqual(added, [], file.path);
			assert.equal(after.length, before.length, file.path);
		}
	});

	it('keep a syntax error in its line', async () => {
		const files = new Map(filesIn('config-silent').map(file => [file.path, file]));
		const syntaxErrors = (path, text) => errorsIn(path, text).flatMap(({ at }) => (/l-invalid:/.test(at) ? at : []));
		const toml =
			'# a\nversion = 2\n[plugins."io.containerd.grpc.v1.cri"]\n  one = "a"\n  two = 1.5\n  three = 1048576\n';
		const broken = [
			...(await someSlips(250, ({ file }) => files.has(file))).map(({ file, text }) => ({ ...files.get(file), text })),
			...['x = "open', 'x = bare', 'x "y"', '[a.b', 'one = 1', 'x = "\\d"', 'x = [1 2]'].map(line => ({
				path: '/etc/containerd/config.toml',
				use: 'runtime-config',
				text: `${toml}${line}\nlast = true\n`,
			})),
		].filter(({ path, text }) => syntaxErrors(path, text).length > 0);
		assert.ok(broken.length > 60);
		for (const file of broken) {
			const text = maskFile(file);
			assert.deepEqual(syntaxErrors(file.path, text), syntaxErrors(file.path, file.text), text);
		}
	});
});
