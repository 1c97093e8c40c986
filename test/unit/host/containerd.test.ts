import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { HostFacts } from '../../../src/host/host-facts.ts';
import { maskFile } from '../../../src/host/mask/mask-state.ts';
import { readContainerd } from '../../../src/host/state/containerd.ts';
import { NodeFiles } from '../../../src/host/state/node-files.ts';
import { stateAnswerScript } from '../../../src/host/state/scripts.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const cri = 'plugins."io.containerd.grpc.v1.cri"';
const image = (name: string) => `[${cri}]\nsandbox_image = "${name}"\n`;
const imports = (...paths: string[]) => `version = 2\nimports = ${JSON.stringify(paths)}\n`;

/** Reads real files with the real script. `DIR` in a text is their folder. */
function read(texts: Record<string, string>) {
	const dir = makeTempDir('containerd');
	try {
		for (const [name, text] of Object.entries(texts)) {
			mkdirSync(dirname(join(dir, name)), { recursive: true });
			writeFileSync(join(dir, name), text.replaceAll('DIR', dir));
		}
		for (let output = ''; ;) {
			const facts = new HostFacts(output);
			const files = new NodeFiles(facts);
			const settings = readContainerd(facts, files, join(dir, 'config.toml'));
			const open = [...facts.open].filter(question => /^(?:config|glob) /.test(question));
			if (open.length === 0) {
				return { ...settings, files: files.all, names: files.all.map(({ path }) => path.slice(dir.length + 1)) };
			}
			for (const question of open) {
				const args = ['-c', stateAnswerScript, 'sh', '5', ...question.split(/ (.*)/, 2)];
				output += `${execFileSync('sh', args, { encoding: 'utf8' })}asked ${question}\t\n`;
			}
		}
	} finally {
		removeTempDir(dir);
	}
}

describe('The settings of containerd on a host', () => {
	it('come from the last file, level by level, with patterns, relative paths and cycles', () => {
		const { sandboxImage, root, names } = read({
			'config.toml': `${imports('DIR/conf.d/*.toml', 'more/[^a]*/x.toml')}root = "/data"\n${image('main')}`,
			'conf.d/b.toml': image('b'),
			'conf.d/a a.toml': imports('../nested.toml', '../config.toml') + image('a'),
			'conf.d/.hidden.toml': 'root = ""\n',
			'conf.d/c.toml.bak': image('backup'),
			'more/a/x.toml': image('skipped'),
			'more/b/x.toml': image('x'),
			'nested.toml': image('nested'),
		});
		const order = ['conf.d/.hidden.toml', 'conf.d/a a.toml', 'conf.d/b.toml', 'more/b/x.toml', 'nested.toml'];
		assert.deepEqual([sandboxImage, root, names], ['nested', '/data', ['config.toml', ...order]]);
	});

	it('stay those of the main file if a pattern matches nothing', () => {
		assert.equal(read({ 'config.toml': imports('conf.d/*.toml') + image('main') }).sandboxImage, 'main');
	});

	it('are unknown if a file is missing or invalid', () => {
		const main = { 'config.toml': imports('a.toml') + image('main') };
		assert.deepEqual([read(main).sandboxImage, read({ ...main, 'a.toml': '[' }).sandboxImage], [undefined, undefined]);
	});

	it('are unknown if containerd 1 and 2 merge them differently', () => {
		const other = `[${cri}.cni]\nbin_dir = "/opt"\n[${cri}.registry.configs."a".auth]\npassword = "planted"\n`;
		const { sandboxImage, files } = read({ 'config.toml': imports('a.toml') + image('main'), 'a.toml': other });
		assert.equal(sandboxImage, undefined);
		assert.match(files.map(maskFile).join(''), /"a\.toml"[^]*bin_dir = "\/opt"[^]*password = "__removed__"/);
		const third = `version = 3\nimports = ["a.toml"]\n[plugins."io.containerd.cri.v1.images".pinned_images]\nsandbox = "main"\n`;
		assert.equal(read({ 'config.toml': third, 'a.toml': other }).sandboxImage, 'main');
		assert.equal(read({ 'config.toml': third, 'a.toml': `version = 2\n${image('older')}` }).sandboxImage, 'older');
	});
});
