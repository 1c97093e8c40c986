import assert from 'node:assert/strict';
import { applyEdits, editsOf } from '../../../../src/config/parse/fix/apply-fix.ts';
import { parseFile } from '../../../../src/config/parse/index.ts';
import { findings, lintText } from '../lint-of.ts';

/** Has one mistake, the misspelled flag. `more` is in `kubeadmConfigSpec`. */
const plane = (more: string) => `apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata:
  name: \${CLUSTER_NAME}-control-plane
spec:
  replicas: \${COUNT:=3}
  version: v1.34.3
  machineTemplate:
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: a}
  kubeadmConfigSpec:
${more}
    clusterConfiguration:
      apiServer:
        extraArgs:
          audit-log-maxgae: "7"
`;

function problems(text: string): string[] {
	return findings(text)
		.filter(({ severity }) => severity !== 'info')
		.map(({ check, location }) => `${check} ${text.split('\n')[(location?.line ?? 0) - 1]?.trim()}`);
}

const misspelled = ['config/flag-unknown audit-log-maxgae: "7"'];
const notes = (text: string) => lintText(text).report.notes.filter(note => note.startsWith('Skipped'));

describe('placeholders and templates', () => {
	for (const [name, more] of Object.entries({
		'a variable in brackets': '    users: [{name: ${USER}, sshAuthorizedKeys: [${KEYS:=""}, ${A}-b]}]',
		'a variable as a list': '    files: ${FILES:=[]}',
		'a default with a colon': '    ntp: ${NTP:={enabled: true}}',
		'a default over lines': '    ntp: ${NTP:-\n      enabled: true\n      }',
		'a variable at the margin': '    format: cloud-config\n${MORE}',
		'a variable as the content of a field': '    files:\n${FILES}',
		'a variable among items': '    preKubeadmCommands:\n    - a\n    ${COMMANDS} ${MORE} # note\n    - b',
		'a default that is valid YAML': '    ${MORE:-format: ignition}',
		'a variable as a key': '    ${FIELD}: a',
		'a variable for a required field': '    files:\n    - content: a\n      ${PATH_FIELD}',
		'Jinja without quotes': '    initConfiguration:\n      nodeRegistration:\n        name: {{ ds.a }}.{{ ds.b }}',
		'Jinja in quotes': `    preKubeadmCommands:\n    - "{% if a %}b{% endif %}"\n    - '{% if a %}b\n      {% endif %}'`,
		'Jinja in a command': '    preKubeadmCommands:\n    - echo {% if a %}{{ b }}{% endif %} >> /etc/hosts',
		'Jinja in a block':
			'    preKubeadmCommands:\n    - |\n      {% for a in b %}\n      {{ a | indent }}\n      {% endfor %}',
		'quotes in an expression': '    format: "{{ default "a" .b }}"',
		'a directive in a comment': '    # Use {{ if .a }} in patches.',
	})) {
		it(`checks the rest of a file with ${name}`, () => {
			assert.deepEqual(problems(plane(more)), misspelled);
			assert.deepEqual(problems(plane(more).replaceAll('\n', '\r\n')), misspelled);
			assert.deepEqual(notes(plane(more)), []);
		});

		it(`reports a syntax error in a file with ${name}`, () => {
			const broken = plane(more).replace('  version', '   version');
			assert.deepEqual(problems(broken), ['config/yaml-invalid version: v1.34.3']);
		});
	}

	for (const [name, more] of Object.entries({
		'a condition of Helm': '    {{- if .Values.a }}\n    format: a\n    {{- else }}\n    format: b\n    {{- end }}',
		'a condition that is valid YAML': '    preKubeadmCommands:\n    - a\n      {{- if .b }}\n    - b\n      {{- end }}',
		'a loop of Jinja': '    preKubeadmCommands:\n{% for a in b %}\n    - {{ a }}\n{% endfor %}',
		'a loop that starts after a key': '    preKubeadmCommands: {{ range .a }}\n    - {{ . }}{{ end }}',
		'a directive at the margin of a block':
			'    preKubeadmCommands:\n    - |\n      a\n{{ if .b }}\n      b\n{{ end }}',
	})) {
		it(`checks the literal part of a document with ${name}`, () => {
			assert.deepEqual(problems(plane(more)), misspelled);
			assert.deepEqual(notes(plane(more)), []);
		});
	}

	for (const [name, more] of Object.entries({
		'inserted lines': '    ntp: {{ toYaml .a | nindent 6 }}\n      enabled: true',
		'quotes of a shell': '    format: "$name"-config',
		'an inserted comma': '    preKubeadmCommands: ["a"{{ more }}]',
		'inserted indentation': '${INDENT}- a',
	})) {
		it(`skips a document with ${name}, and checks the others`, () => {
			assert.deepEqual(problems(plane(more)), []);
			assert.deepEqual(notes(plane(more)), ['Skipped templates: f.yaml.']);
			const mixed = `${plane('')}---\n${plane(more)}`;
			assert.deepEqual(problems(mixed), misspelled);
			assert.deepEqual(notes(mixed), ['Skipped templates: f.yaml:16.']);
		});
	}

	it('checks the documents inside a condition, and those after it', () => {
		const cluster = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterNam: a\n';
		const text = `{% if a %}\n---\n${cluster}---\n{% endif %}\n---\n${plane('')}`;
		assert.deepEqual(problems(text), [...misspelled, 'config/unknown-field clusterNam: a']);
	});

	it('does not miss an object that a skipped document can be', () => {
		const machine = (name: string) =>
			`---\napiVersion: infrastructure.cluster.x-k8s.io/v1beta1\nkind: DockerMachineTemplate\nmetadata:\n  name: ${name}\n`;
		const isMissing = (text: string) => problems(text).some(each => each.includes('reference-missing'));
		assert.equal(isMissing(plane('') + machine('b')), true);
		assert.equal(isMissing(`${plane('')}${machine('b')}${machine('a')}{{ include "spec" . }}\n`), false);
	});

	it('fixes a name and keeps the placeholders', () => {
		const text = plane('    users: [{name: ${USER}}]\n${MORE:-    a: b\n}');
		const fix = findings(text).find(({ check }) => check === 'config/flag-unknown')?.fix;
		const edits = fix && editsOf(fix, parseFile({ path: 'f.yaml', text }));
		assert.equal(applyEdits(text, edits ?? []), text.replace('maxgae', 'maxage'));
	});

	it('does not delete a placeholder with the field around it', () => {
		const text = plane('    ntp:\n      a: b\n${MORE}\n      c: d');
		const edit = { document: 'f.yaml', kind: 'delete', path: ['spec', 'kubeadmConfigSpec', 'ntp'] } as const;
		const edits = (each: string) => editsOf({ title: '', edits: [edit] }, parseFile({ path: 'f.yaml', text: each }));
		assert.notEqual(edits(text.replace('${MORE}\n', '')), undefined);
		assert.equal(edits(text), undefined);
	});
});
