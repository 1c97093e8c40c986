import assert from 'node:assert/strict';
import { listLeftOut, mergeSettings } from '../../../../src/operations/rollout/merge-settings.ts';
import { readSettings } from '../../../../src/operations/rollout/settings.ts';
import { writeSettings } from '../../../../src/operations/rollout/write-settings.ts';

const head = 'apiVersion: v1\nkind: Pod\nspec:\n  containers:\n';
const container = (...words: string[]) =>
	`  - name: etcd\n    command:\n${['etcd', ...words].map(word => `    - ${word}\n`).join('')}`;
const pod = (...words: string[]) => head + container(...words);
const read = (text: string) => readSettings(text, 'etcd');

function merge(real: string, old: string, wanted: string) {
	const rendered = { old: read(old), wanted: read(wanted), plain: read(pod('--a=default')) };
	const changes = mergeSettings(read(real), rendered);
	const text = writeSettings({ name: 'cp-1:etcd.yaml', component: 'etcd', text: real }, changes, rendered.wanted);
	return { text, reasons: changes.map(({ reason }) => reason) };
}

describe('The settings of a node after a rollout', () => {
	for (const [title, real, old, wanted, result, reasons] of [
		['get a changed value', '1', '1', '2', '2', ['changed']],
		['keep their own value if the file leaves the setting', 'own', '1', '1', 'own', []],
		['lose their own value if the file changes the setting', 'own', '1', '2', '2', ['replaced']],
		['keep their own value if the file drops the setting', 'own', '1', 'default', 'own', []],
		['get a value that they have missed', 'default', '1', '1', '1', ['missed']],
		['need nothing after an interrupted rollout', '2', '1', '2', '2', []],
	]) {
		it(title, () => {
			const [a, b, c, text] = [real, old, wanted, result].map(value => pod(`--a=${value}`));
			assert.deepEqual(merge(a, b, c), { text, reasons });
		});
	}

	for (const [title, flag, real, old, wanted, result, reasons] of [
		['keep their own gate beside a new one', 'feature-gates', 'A=true', '', 'B=true', 'B=true,A=true', ['changed']],
		[
			'keep their own gate if the file drops another',
			'feature-gates',
			'A=true,B=true',
			'B=true',
			'',
			'A=true',
			['changed'],
		],
		['get a gate as the file sets it', 'feature-gates', 'A=true,B=false', '', 'B=true', 'B=true,A=true', ['replaced']],
		['need nothing if they have all gates', 'feature-gates', 'A=true,B=true', '', 'B=true', 'A=true,B=true', []],
		['keep a controller that is turned off', 'controllers', 'job,-ttl', 'job', '-job', '-job,-ttl', ['changed']],
		[
			'keep no cipher suite that the file leaves out',
			'tls-cipher-suites',
			'WEAK',
			'',
			'STRONG',
			'STRONG',
			['replaced'],
		],
	]) {
		it(title, () => {
			const [a, b, c, text] = [real, old, wanted, result].map(value =>
				pod('--a=default', ...(value ? [`--${flag}=${value}`] : [])),
			);
			assert.deepEqual(merge(a, b, c), { text, reasons });
		});
	}

	it('are named if they go because the file leaves them out', () => {
		const old = read(pod('--a=1', '--b=1', '--c=1'));
		const rendered = { old, wanted: read(pod('--a=default', '--c=2')), plain: read(pod('--a=default')) };
		assert.deepEqual(listLeftOut(mergeSettings(old, rendered), rendered, 'etcd'), ['--a', '--b']);
	});

	it('have a flag once, however it is spelled', () => {
		assert.equal(merge(pod('--log_path=/a'), pod('--log-path=/a'), pod('--log-path=/b')).text, pod('--log-path=/b'));
	});

	it('have a repeated flag as often as the file says, in place of one that is written as two words', () => {
		const { text } = merge(pod('--a', 'one', '--z=1'), pod('--a=one'), pod('--a=one', '--a=two'));
		assert.equal(text, pod('--a=one', '--a=two', '--z=1'));
	});

	it('go to the right container if a patch has put another one first', () => {
		const sidecar = '  - name: backup\n    command: [backup, --a=1]\n';
		const variable = '    env:\n    - name: GOGC\n      value: "50"\n';
		const { text } = merge(head + sidecar + container('--a=1'), pod('--a=1'), pod('--a=2', '--b=3') + variable);
		assert.equal(text, head + sidecar + container('--a=2', '--b=3') + variable);
	});

	it('keep the line ends and the flow style of their file', () => {
		const real = words => `${head}  - name: etcd\n    command: [etcd, ${words}] # mine\n`.replaceAll('\n', '\r\n');
		assert.equal(merge(real('--a=1'), pod('--a=1'), pod('--a=1', '--b=2')).text, real('--a=1, --b=2'));
	});

	it('are refused if the edit would also change another setting', () => {
		const real = `${head}  - name: etcd\n    command:\n    - etcd\n    - &shared --a=1\n    workingDir: *shared\n`;
		assert.throws(() => merge(real, pod('--a=1'), pod('--a=2')), /cannot change --a in cp-1:etcd\.yaml/);
	});
});
