import assert from 'node:assert/strict';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hideSecrets, restoreSecrets } from '../../../src/host/mask/placeholders.ts';
import { DraftStore } from '../../../src/vscode/nodes/edit/draft-store.ts';
import {
	followLine,
	losesLineEnds,
	stateOf,
	toDraftText,
	withReading,
} from '../../../src/vscode/nodes/edit/draft-text.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const file = { host: 'cp-1', path: '/etc/default/etcd' };
const real = 'ETCD_NAME=cp-1\nETCD_INITIAL_CLUSTER_TOKEN=zq9\nETCD_QUOTA=123456\n';
const hidden = hideSecrets(file, real);
const opened = {
	...file,
	id: '0123abcd',
	cluster: 'a',
	versions: {},
	text: hidden,
	base: hidden,
	onNode: hidden,
	modifiedAt: 1,
	readAt: 1,
};
const edited = { ...opened, text: hidden.replace('123456', '7') };

describe('The draft of a file of a node', () => {
	it('is current only while the node has its text', () => {
		assert.equal(stateOf(opened, false), 'current');
		assert.equal(stateOf(opened, true), 'unsaved');
		assert.equal(stateOf(edited, false), 'unsaved');
		const written = withReading(edited, real.replace('123456', '7'), 2);
		assert.equal(stateOf(written, false), 'current');
		const undone = withReading(written, real, 3);
		assert.deepEqual([stateOf(undone, false), undone.text], ['outdated', edited.text]);
	});

	it('keeps its text and its base if the node has another change', () => {
		const read = withReading(edited, `${real}A=1\n`, 2);
		assert.deepEqual([stateOf(read, false), read.text, read.base], ['unsaved', edited.text, hidden]);
		assert.notEqual(read.onNode, read.base);
	});

	it('takes its own text with a typed secret for no other change', () => {
		const read = withReading({ ...opened, text: `${hidden}A_TOKEN=new\n` }, `${real}A_TOKEN=new\n`, 2);
		assert.equal(read.base, read.onNode);
	});

	it('takes over a changed text without the secrets of the file', () => {
		assert.equal(toDraftText(file, `${real}A_TOKEN=new\n`, real), `${hidden}A_TOKEN=new\n`);
	});

	it('has a diagnosed line where it has moved, and not once it has changed', () => {
		const diagnosed = 'ETCD_NAME=cp-1\nETCD_INITIAL_CLUSTER_TOKEN=__removed__\nETCD_QUOTA=__removed__\n';
		assert.equal(followLine(3, diagnosed, hidden, hidden), 3);
		assert.equal(followLine(3, diagnosed, `A=1\n${hidden}`, `B=1\r\nA=1\r\n${hidden}`), 5);
		assert.equal(followLine(3, diagnosed, hidden, edited.text), undefined);
		const renamed = hidden.replace('cp-1', 'cp-12');
		assert.equal(followLine(1, diagnosed, renamed, renamed), undefined);
	});

	it('knows the line endings that an editor cannot keep', () => {
		assert.deepEqual(['a', 'a\nb', 'a\r\nb\r\n', 'a\r\nb\n', 'a\rb\r'].filter(losesLineEnds), ['a\r\nb\n', 'a\rb\r']);
	});

	describe('on the disk', () => {
		let dir;
		beforeEach(() => (dir = makeTempDir('drafts')));
		afterEach(() => removeTempDir(dir));
		const pathOf = id => join(dir, 'node-files', `${id}.json`);

		it('is private, and is read again as it was', async () => {
			await new DraftStore(dir).write(edited);
			assert.equal(statSync(pathOf(edited.id)).mode & 0o777, 0o600);
			assert.deepEqual(await new DraftStore(dir).readAll(assert.fail), [edited]);
		});

		it('lacks a secret that the user has typed, and then cannot be written to the node', async () => {
			await new DraftStore(dir).write({ ...edited, text: `${edited.text}A_TOKEN=typed-zq9\n` });
			assert.doesNotMatch(readFileSync(pathOf(edited.id), 'utf8'), /zq9/);
			const [{ text }] = await new DraftStore(dir).readAll(assert.fail);
			assert.ok(text.startsWith(`${edited.text}A_TOKEN=`));
			assert.throws(() => restoreSecrets(file, text, real), /Line 4 had a secret that you typed/);
		});

		it('is read beside a damaged one', async () => {
			await new DraftStore(dir).write(edited);
			writeFileSync(pathOf('ffffffff'), '{');
			const problems = [];
			assert.deepEqual(await new DraftStore(dir).readAll(message => problems.push(message)), [edited]);
			assert.match(problems.join(), /ffffffff\.json cannot be read/);
		});
	});
});
