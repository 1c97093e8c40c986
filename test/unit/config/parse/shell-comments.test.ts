import assert from 'node:assert/strict';
import { commandIn, splitWords } from '../../../../src/base/shell/shell-words.ts';
import { findings } from '../lint-of.ts';

const command = "exec etcd --name=a --electon-timeout=5000 --initial-cluster-token='t'";

describe('comments in a shell script', () => {
	for (const lines of [
		["# don't edit", command],
		['# wait for DNS, then etcd starts', command],
		[`${command} # was --enable-v3=true`],
	]) {
		it(`finds and marks only the real error in: ${lines.join(' / ')}`, () => {
			const text = `apiVersion: v1\nkind: Pod\nmetadata: {name: etcd}\nspec:\n  hostNetwork: true\n  containers:\n  - name: etcd\n    image: etcd:3.5.21-0\n    command:\n    - sh\n    - -c\n    - |\n${lines.map(line => `      ${line}\n`).join('')}`;
			const marked = findings(text)
				.filter(({ check }) => /flag|argument/.test(check))
				.map(
					({ location }) =>
						text
							.split('\n')
							[(location?.line ?? 0) - 1]?.slice((location?.column ?? 0) - 1)
							.split('=')[0],
				);
			assert.deepEqual(marked, ['--electon-timeout']);
		});
	}

	it('starts a comment only at the start of a word, and ends the command there', () => {
		const words = (script: string) => commandIn(script, 'etcd').map(({ text }) => text);
		assert.deepEqual(words(`etcd a#b '#c' "d #e" \\#f \${#g}`), ['etcd', 'a#b', '#c', 'd #e', '#f', '${#g}']);
		assert.deepEqual(words("sleep 1;# it's up\netcd 'a'"), ['etcd', 'a']);
		assert.deepEqual(words('etcd a \\\n  # b \\\n  c'), ['etcd', 'a']);
	});

	it('keeps # in a command that no shell reads', () => {
		assert.deepEqual(
			splitWords('etcd # a').map(({ text }) => text),
			['etcd', '#', 'a'],
		);
	});
});
