import assert from 'node:assert/strict';
import { isYamlShaped } from '../../../src/config/analysis/yaml-shape.ts';
import { lint } from '../../../src/config/lint/lint.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { options } from './lint-of.ts';

const file = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nnetworking:\n  dnsDomain: a\n';
const indented = file.replace(/^/gm, '    ');

describe('A text in another language mode', () => {
	it('has a syntax error, even if that hides its kind', () => {
		for (const text of [file.replace(': ', ':\u00a0'), `ser\n${file}`]) {
			const { report } = lint([{ path: 'kubeadm.conf', text }], options);
			assert.deepEqual(
				findingsOf(report).map(({ check }) => check),
				['config/yaml-invalid'],
			);
		}
	});

	for (const [name, text] of Object.entries({
		plain: file,
		'below comments': `\n# Staging\n---\n${file}`,
		indented,
		JSON: '{\n"kind": "ClusterConfiguration"\n}',
		'with half-typed lines': `ser\n${file}a b\n`,
	})) {
		it(`is YAML: ${name}`, () => assert.equal(isYamlShaped(text.split('\n')), true));
	}

	for (const [name, text] of Object.entries({
		empty: '# kubeadm\n',
		mail: `Hi all,\n\n${file}`,
		Markdown: `# Setup\n\n\`\`\`yaml\n${file}\`\`\`\n`,
		'Markdown with front matter': `---\ntitle: Setup\n---\n~~~\n${file}~~~\n`,
		script: `#!/bin/sh\ncat <<EOF > kubeadm.yaml\n${file}EOF\n`,
		program: `config = """\n${file}"""\n`,
		note: `Subject: upgrade\nWe use this file.\n${file}It fails.\nAny idea?\n`,
	})) {
		it(`is not YAML: ${name}`, () => assert.equal(isYamlShaped(text.split('\n')), false));
	}
});
