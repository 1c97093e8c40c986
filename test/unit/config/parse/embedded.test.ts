import assert from 'node:assert/strict';
import { holdsConfiguration } from '../../../../src/config/analysis/config-signs.ts';
import { hoverAt } from '../../../../src/config/editor/hover.ts';
import { fixFiles } from '../../../../src/config/lint/fix-files.ts';
import { lint } from '../../../../src/config/lint/lint.ts';
import { migrateFile } from '../../../../src/config/lint/migrate.ts';
import { applyEdits, editsOf, parseFile } from '../../../../src/config/parse/index.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import { cluster, file, init, kubelet } from '../kubeadm/files.ts';
import { fixturesOf, options } from '../lint-of.ts';

const indent = (text, margin) => text.replace(/^(?=.)/gm, margin);

const hosts = {
	'kubeadm.config': text => text,
	'init.sh': text => `#!/bin/sh\nKUBELET_EXTRA_ARGS=--v=2\ncat > k.yaml <<EOF\n${text}EOF\nkubeadm init\n`,
	'tabs.sh': text => `write() {\n\tcat <<-'END' | sudo tee k.yaml\n${indent(text, '\t\t')}\tEND\n}\n`,
	'echo.sh': text => `set -e\necho "${text}" > k.yaml\n`,
	'main.tf': text => `locals {\n  config = <<-EOT\n${indent(text, '    ')}  EOT\n}\n`,
	'tasks.yml': text => `- name: Write\n  copy:\n    content: |\n${indent(text, '      ')}    dest: /k.yaml\n`,
	'shell.yml': text => `- shell: |\n${indent(`cat > k.yaml <<EOF\n${text}EOF\n`, '    ')}`,
	'user-data.tftpl': text =>
		`#cloud-config\nwrite_files:\n%{ if first ~}\n- path: /k.yaml\n  content: |\n${indent(text, '    ')}%{ endif ~}\nruncmd: []\n`,
	'all.j2': text => `#jinja2: lstrip_blocks: True\n---\n{% set a = 1 %}\n{% if first %}\n${text}{% endif %}\n`,
	'README.md': text => `# Install\n\n1. Write:\n\n   \`\`\`yaml\n${indent(text, '   ')}   \`\`\`\n`,
};

function judge(path, text) {
	const { report, set } = lint([{ path, text }], options);
	const findings = findingsOf(report);
	const marked = ({ line, column, endColumn }) => text.split('\n')[line - 1].slice(column - 1, endColumn - 1);
	const edits = findings[0]?.fix && editsOf(findings[0].fix, set.files[0]);
	return {
		found: findings.map(({ severity, check, location }) => `${severity} ${check.slice(7)} ${marked(location)}`),
		fixed: edits && applyEdits(text, edits),
		unchecked: report.uncheckedFiles ?? [],
	};
}

describe('a configuration inside another file', () => {
	const misspelled = file(init(), cluster('controlPlaneEndPoint: ${ENDPOINT}:6443'));
	for (const [path, wrap] of Object.entries(hosts)) {
		it(`has its finding, fix and hover at their lines in ${path}`, () => {
			for (const text of [wrap(misspelled), wrap(misspelled).replaceAll('\n', '\r\n')]) {
				assert.deepEqual(judge(path, text), {
					found: [`${path.endsWith('.md') ? 'info' : 'error'} unknown-field controlPlaneEndPoint`],
					fixed: text.replace('EndPoint', 'Endpoint'),
					unchecked: [],
				});
				const start = text.indexOf('kubernetesVersion');
				assert.equal(hoverAt(parseFile({ path, text }), start + 2, {})?.range.start, start);
			}
		});

		it(`gets the fix of a plain file in ${path}, or none`, () => {
			const map = cluster('apiServer:', '  extraArgs:', '    v: $LEVEL', '    profiling: false');
			const { fixed } = judge(path, wrap(map));
			const isRefused = ['tabs.sh', 'echo.sh', 'all.j2', 'user-data.tftpl'].includes(path) && fixed === undefined;
			assert.equal(fixed, isRefused ? undefined : wrap(judge('k.yaml', map).fixed));
		});
	}

	it('takes what a shell replaces for unknown', () => {
		const text = init(
			'nodeRegistration:',
			'  name: `hostname`',
			'  $MORE',
			'$(if true; then\necho "a: b"\nfi)',
			'localAPIEndpoint:',
			'  advertiseAddress: $1',
		);
		assert.deepEqual(judge('a.sh', hosts['init.sh'](text)), {
			found: [],
			fixed: undefined,
			unchecked: ['a.sh:8 inserts text that was not checked. Check the file that results from it.'],
		});
	});

	it('misses nothing that a script appends, and does not migrate a half', () => {
		const join = 'apiVersion: kubeadm.k8s.io/v1beta3\nkind: JoinConfiguration\n';
		const text = `${hosts['init.sh'](join)}cat discovery >> k.yaml\n`;
		assert.match(judge('a.sh', hosts['init.sh'](join)).found.join(), /error discovery-invalid/);
		assert.deepEqual(judge('a.sh', text).found, ['info api-version-unsupported kubeadm.k8s.io/v1beta3']);
		assert.equal(migrateFile({ path: 'a.sh', text }, { ...options, targets: { kubernetes: '1.36' } }).text, text);
	});

	it('reads a variable of Ansible, and keeps two texts apart', () => {
		assert.deepEqual(judge('vars.yml', `config:\n${indent(cluster('clusterNam: a'), '  ')}other: 1\n`).found, [
			'error unknown-field clusterNam',
		]);
		assert.deepEqual(judge('a.sh', hosts['init.sh'](cluster()).repeat(2)).found, []);
	});

	it('puts no percent sign into the format of printf', () => {
		const { found, fixed } = judge(
			'a.sh',
			`printf '${kubelet('evictionHard:', '  memory.available: 1Gi')}' > k.yaml\n`,
		);
		assert.deepEqual([found, fixed], [['warning eviction-defaults-lost evictionHard'], undefined]);
	});

	it('never changes a manual by itself', () => {
		const text = hosts['README.md'](cluster('clusterName: 5'));
		assert.equal(
			fixFiles(
				[
					{ path: 'a.md', text },
					{ path: 'a.sh', text: hosts['init.sh'](cluster('clusterName: 5')) },
				],
				options,
			)
				.map(each => each.fixed)
				.join(),
			'0,1',
		);
	});

	it('lists what it cannot check, but no unrelated template', () => {
		assert.match(
			judge('a.py', `config = """\n${cluster()}"""\nwrite(config)\n`).unchecked.join(),
			/^a\.py:2 looks like/,
		);
		const chart =
			'{{- if .Values.a }}\napiVersion: apps/v1\nkind: Deployment\nspec: {{ toYaml .Values.extraArgs }}\n{{- end }}\n';
		assert.deepEqual(judge('web.yaml', chart).unchecked, []);
		assert.equal(holdsConfiguration('#!/bin/sh\nkubeadm init # see kubeadm.k8s.io/v1beta4\netcdctl version\n'), false);
	});
});

describe('a template of a configuration', () => {
	const languages = {
		Jinja: ['{% if a %}', '{% else %}', '{% endif %}'],
		Go: ['{{- if .A }}', '{{- else }}', '{{- end }}'],
		Terraform: ['%{ if a ~}', '%{ else ~}', '%{ endif ~}'],
		ERB: ['<% if @a -%>', '<% else -%>', '<% end -%>'],
	};
	for (const [name, [open, otherwise, close]] of Object.entries(languages)) {
		it(`finds a mistake in each branch of ${name}, and no conflict between them`, () => {
			const text = cluster(
				'etcd:',
				open,
				'  local: {dataDirr: /a}',
				otherwise,
				'  external: {caFil: /b}',
				close,
				'clusterNam: a',
			);
			assert.deepEqual(
				judge('k.tpl', text).found.sort(),
				['caFil', 'clusterNam', 'dataDirr'].map(each => `error unknown-field ${each}`),
			);
		});
	}

	it('knows a field that no API version has, whichever the template chooses', () => {
		for (const head of [
			'apiVersion: kubeadm.k8s.io/{{ v }}',
			'{% if a %}\napiVersion: kubeadm.k8s.io/v1beta3\n{% else %}\napiVersion: kubeadm.k8s.io/v1beta4\n{% endif %}',
		]) {
			const text = `${head}\nkind: ClusterConfiguration\napiServer: {timeoutForControlPlane: 4m, extraArgs: {v: "2"}}\nclusterNam: a\n`;
			assert.deepEqual(judge('k.j2', text).found, ['error unknown-field clusterNam']);
		}
	});

	it('checks the rest if a directive indents the lines of its loop', () => {
		const text = cluster(
			'clusterNam: a',
			'apiServer:',
			'  certSANs:',
			'    - @@NAME@@',
			'  {% for a in b %}',
			'  - {{ a }}',
			'  {% endfor %}',
		);
		assert.deepEqual(judge('k.j2', text).found, ['error unknown-field clusterNam']);
	});

	it('does not judge the lines of a filter or a macro where they stand', () => {
		const text = cluster(
			'{% macro a() %}',
			'b: c',
			'{% endmacro %}',
			'clusterNam: a',
			'networking:',
			'{% filter indent(2) %}',
			'dnsDomain: a',
			'{% endfilter %}',
		);
		assert.deepEqual(judge('k.j2', text).found, ['error unknown-field clusterNam']);
	});

	it('checks two documents that are alternatives', () => {
		const text = `{% if a %}\n${cluster('clusterNam: a')}{% else %}\n${cluster('networkin: {}')}{% endif %}\n`;
		assert.deepEqual(judge('k.j2', text).found, ['error unknown-field clusterNam', 'error unknown-field networkin']);
	});

	it('moves no field into a condition', () => {
		const text = cluster(
			'podSubnet: 10.244.0.0/16',
			'networking:',
			'  dnsDomain: a',
			'{% if a %}',
			'  serviceSubnet: 10.96.0.0/16',
			'{% endif %}',
		);
		assert.deepEqual(judge('k.j2', text), {
			found: ['error unknown-field podSubnet'],
			fixed: undefined,
			unchecked: [],
		});
	});

	it('has no finding if any one field or item of a valid file becomes conditional', function () {
		this.timeout(60_000);
		const valid = [...fixturesOf('config-silent')].filter(([name]) => /^kubeadm-(?!placeholders)/.test(name));
		const wrong = valid.flatMap(([name, text]) => {
			const lines = text.split('\n');
			const depth = line => line.search(/\S|$/) + (/^ *- /.test(line) ? 0.5 : 0);
			return lines.flatMap((line, start) => {
				const end = lines.findIndex((other, at) => at > start && depth(other) <= depth(line));
				const wrapped = lines.toSpliced(end, 0, '{% endif %}').toSpliced(start, 0, '{% if a %}').join('\n');
				return /^ *(?:\w|- )/.test(line)
					? judge(name, wrapped)
							.found.filter(each => !/^info|deprecated/.test(each))
							.map(each => `${name} ${line}: ${each}`)
					: [];
			});
		});
		assert.ok(valid.length > 3);
		assert.deepEqual(wrong, []);
	});
});
