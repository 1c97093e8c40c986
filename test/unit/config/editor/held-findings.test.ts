import assert from 'node:assert/strict';
import { holdNewComparisons } from '../../../../src/config/editor/held-findings.ts';
import { withoutCodeMarks } from '../../../../src/config/editor/marker-text.ts';
import { ShownFindings } from '../../../../src/config/editor/shown-findings.ts';
import { typingAfterEdits, typingAfterMove, type Typing } from '../../../../src/config/editor/typing.ts';
import type { Finding } from '../../../../src/model/finding.ts';
import { options } from '../lint-of.ts';
import { fileOf } from './file-of.ts';

/** An editor whose cursor is at the "|" of its first text. Each method returns the markers as "LINE CHECK". */
function open(start: string) {
	const shown = new ShownFindings();
	const [first = '', after = ''] = start.split('|');
	let before = first;
	const line = () => before.split('\n').length - 1;
	const look = (typing?: Typing) => {
		const file = fileOf(before + after);
		const findings = shown.next(file.source, file, { options, typing });
		return findings.map(({ check, location }) => `${location?.line} ${check.replace('config/', '')}`);
	};
	const edit = (text: string, removed = 0) => {
		const last = line();
		before = before.slice(0, before.length - removed);
		const typing = typingAfterEdits([{ first: line(), last, text }], last);
		before += text;
		return look(typing);
	};
	return {
		opened: look(),
		edit,
		/** All markers that were visible after any key. */
		type: (keys: string) => [...new Set([...keys].flatMap(key => edit(key)))],
		rest: () => look(),
	};
}

const head = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.36.2\n';
const quota = 'etcd:\n  local:\n    extraArgs:\n      - name: quota-backend-bytes\n        value: ';

describe('The markers while a line is typed', function () {
	this.timeout(60_000);

	for (const [name, text] of Object.entries({
		ClusterConfiguration: `${head}${quota}"4294967296"\nnetworking:\n  podSubnet: 10.244.0.0/16\n`,
		JoinConfiguration: `apiVersion: kubeadm.k8s.io/v1beta4\nkind: JoinConfiguration\ndiscovery:\n  bootstrapToken:\n    apiServerEndpoint: 10.0.0.1:6443\n    token: k3v9qa.7d1mzx40pl2w8hne\n    caCertHashes:\n      - sha256:${'0f'.repeat(32)}\n`,
	})) {
		it(`are none for a correct ${name}`, () => {
			const editor = open('|');
			assert.deepEqual(editor.type(text), []);
			assert.deepEqual(editor.rest(), []);
		});
	}

	it('show a mistake after Enter, or when the cursor rests', () => {
		for (const [keys, marker] of [
			['  podSubnt: 10.244.0.0/16', '5 unknown-field'],
			['  podSubnet: 10.244.0.0/61', '5 pod-subnet-invalid'],
		] as const) {
			const [entering, resting] = [open(`${head}networking:\n|`), open(`${head}networking:\n|`)];
			assert.deepEqual([...entering.type(keys), ...resting.type(keys)], []);
			assert.deepEqual(entering.edit('\n  '), [marker]);
			assert.deepEqual(entering.type('dnsDomain: a'), [marker]);
			assert.deepEqual(resting.rest(), [marker]);
		}
	});

	it('do not include what a half-typed version causes on other lines', () => {
		const start = `${head.replace('v1.36.2', 'v1.36.2|')}apiServer:\n  extraArgs:\n    - { name: emulated-version, value: "1.36" }\n`;
		const [typing, resting] = [open(start), open(start)];
		assert.deepEqual([typing.edit('0.2', 3), typing.edit('6.2', 3)], [[], []]);
		resting.edit('0.2', 3);
		assert.ok(resting.rest().includes('6 flag-unknown'));
	});

	it('lose a fixed one with the key that fixes it, and keep those of other lines', () => {
		const editor = open(`${head}networking:\n  podSubn|t: 10.244.0.0/16\n${quota}"8GB"\n`);
		assert.deepEqual(editor.opened.toSorted(), ['10 etcd-value-invalid', '5 unknown-field']);
		assert.deepEqual(editor.edit('e'), ['10 etcd-value-invalid']);
	});

	it('keep one on that line if the key does not concern it, and move with their lines', () => {
		const editor = open(`${head}networking:\n  podSubnt: 10.|\n${quota}"8GB"\n`);
		assert.deepEqual(editor.edit('2').toSorted(), ['10 etcd-value-invalid', '5 unknown-field']);
		assert.deepEqual(editor.edit('\n').toSorted(), ['11 etcd-value-invalid', '5 unknown-field']);
	});

	it('lose the one about half a word when the typing goes on after a rest', () => {
		const editor = open('apiVersion: kubeadm.k8s.io/v1beta4\n|');
		editor.type('kind: Cl');
		assert.deepEqual(editor.rest(), ['2 unknown-kind']);
		assert.deepEqual(editor.type('uster'), []);
	});

	it('do not include an accepted completion of several lines', () => {
		const editor = open(`${head}etcd:\n  local:\n    extraArgs:\n      - name: |`);
		editor.rest();
		editor.type('quo');
		assert.deepEqual(editor.edit('quota-backend-bytes\n        value: ""', 3), []);
		assert.deepEqual(editor.rest(), ['8 etcd-value-invalid']);
	});

	it('include no new result of a comparison, and lose those that are gone', () => {
		const finding = (check: string) => ({ check, severity: 'error', subject: { kind: 'cluster' } }) as Finding;
		const [old, fixed, added] = [finding('old'), finding('fixed'), finding('added')];
		const shown = holdNewComparisons(
			new Map([['a', [old, fixed]]]),
			new Map([
				['a', [old, added]],
				['b', [added]],
			]),
		);
		assert.deepEqual(
			[...shown],
			[
				['a', [old]],
				['b', []],
			],
		);
	});
});

describe('Typing', () => {
	const key = { first: 3, last: 3, text: 'a' };

	it('is an edit at the cursor that does not rewrite several lines', () => {
		assert.deepEqual(typingAfterEdits([key], 3), { first: 3, last: 3, isNewLine: false });
		assert.deepEqual(typingAfterEdits([{ ...key, text: '\r\n  ' }], 3), { first: 4, last: 4, isNewLine: true });
		assert.deepEqual(typingAfterEdits([{ first: 2, last: 3, text: '' }], 3), { first: 2, last: 2, isNewLine: false });
		assert.equal(typingAfterEdits([key], 7), undefined);
		assert.equal(typingAfterEdits([{ first: 0, last: 9, text: 'a: 1\r\nb: 2\r\n' }], 3), undefined);
	});

	it('ends when the cursor leaves its lines', () => {
		const typing = { first: 3, last: 4, isNewLine: false };
		assert.deepEqual(
			[2, 3, 4, 5].map(line => typingAfterMove(typing, line)),
			[undefined, typing, typing, undefined],
		);
	});
});

describe('The text of a marker', () => {
	it('has no backticks around commands, and keeps those of quoted text', () => {
		assert.equal(withoutCodeMarks('Run `etcdctl defrag`, then `a "$B"`.'), 'Run "etcdctl defrag", then a "$B".');
		assert.equal(withoutCodeMarks('"`hostname`" is not an address.'), '"`hostname`" is not an address.');
	});
});
