import assert from 'node:assert/strict';
import { KeptFindings } from '../../../../src/config/editor/kept-findings.ts';
import { fixFile } from '../../../../src/config/lint/fix-files.ts';
import { lintParsed } from '../../../../src/config/lint/lint.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import type { Finding } from '../../../../src/model/finding.ts';
import { options } from '../lint-of.ts';
import { cluster, fileOf } from './file-of.ts';

const kubeadm = cluster(
	'v1beta4',
	'kubernetesVersion: v1.36.2',
	'etcd:',
	'  local:',
	'    extraArgs:',
	'      - name: quota-backend-bytes',
	'        value: "8GB"',
	'networking:',
	'  podSubnt: 10.244.0.0/16',
	'  serviceSubnet: nonsense',
);

function lint(text: string) {
	const file = fileOf(text);
	return { text, file, findings: findingsOf(lintParsed([file], options).report) };
}

/** The findings that are shown after the last of these versions. */
function shown(...texts: readonly string[]): readonly Finding[] {
	const kept = new KeptFindings();
	return texts.map(text => kept.next(lint(text), lint)).at(-1) ?? [];
}

/** Each finding with the text that it marks. */
function marks(text: string, findings: readonly Finding[]): string[] {
	const lines = text.split('\n');
	return findings.map(
		({ check, location: at }) => `${check} ${at && lines[at.line - 1]?.slice(at.column - 1, at.endColumn - 1)}`,
	);
}

const inserted = (text: string, at: number, line: string) => text.split('\n').toSpliced(at, 0, line).join('\n');
const original = () => marks(kubeadm, lint(kubeadm).findings);

describe('The findings of a file with a half-typed line', function () {
	this.timeout(60_000);

	for (const steps of [
		['ser', 'ser:', 'ser: "a'],
		['-', '- name', '- name: ['],
		['a: {{', 'a: {{ if'],
		['a: |'],
		['--', '*a'],
	]) {
		it(`stay at their text while ${steps.at(-1)} is typed in any line`, () => {
			const expected = original();
			assert.equal(expected.length, 3);
			for (let at = 0; at < kubeadm.split('\n').length; at++) {
				for (const indent of ['', '  ', '\t', '        ']) {
					const kept = new KeptFindings();
					kept.next(lint(kubeadm), lint);
					for (const step of steps) {
						const text = inserted(kubeadm, at, indent + step);
						const now = marks(text, kept.next(lint(text), lint));
						// A line that continues a value changes what is marked in it.
						const lost = expected.filter(mark => !now.some(each => each.startsWith(mark)));
						assert.deepEqual(lost, [], text);
					}
				}
			}
		});
	}

	it('stay while an existing line is edited, and follow later edits', () => {
		const broken = kubeadm.replace('  local:', '  local');
		const text = `# a\n# b\n${broken}# c\n`;
		assert.deepEqual(marks(text, shown(kubeadm, broken, text)).slice(1), original());
	});

	it('are found if the file is opened with a stray word, but not if that may be a parent', () => {
		const text = inserted(kubeadm, 8, 'ser');
		assert.deepEqual(marks(text, shown(text)).slice(1), original());
		assert.deepEqual(
			shown(kubeadm.replace('  local:', '  local')).map(({ check }) => check),
			['config/yaml-invalid'],
		);
	});

	it('do not include those of a changed line', () => {
		const broken = inserted(kubeadm, 8, 'ser');
		const checks = shown(kubeadm, broken, broken.replace('podSubnt', 'podSubnet')).map(({ check }) => check);
		assert.ok(checks.includes('config/etcd-value-invalid') && !checks.includes('config/unknown-field'), checks.join());
	});

	it('end when another line resolves them, or when the user has moved on', () => {
		const ignored = inserted(kubeadm, 9, '  # quorum-ignore: config/unknown-field');
		assert.deepEqual(shown(kubeadm, ignored), lint(ignored).findings);
		const other = kubeadm.replace('etcd:', 'unrelated:');
		assert.deepEqual(shown(kubeadm, other, `${other}# done\n`), lint(`${other}# done\n`).findings);
	});

	it('have no fixes, also in the valid documents of the file', () => {
		assert.deepEqual(
			shown(kubeadm, inserted(kubeadm, 8, 'ser')).filter(({ fix }) => fix),
			[],
		);
		const init =
			'---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nnodeRegistration: {imagePullPolicy: never}\n';
		assert.equal(fixFile(fileOf(cluster('v1beta4') + init), options).fixed, 1);
		assert.equal(fixFile(fileOf(cluster('v1beta4', 'ser') + init), options).fixed, 0);
	});
});
