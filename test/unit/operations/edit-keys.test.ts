import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { ExpectedError } from '../../../src/base/errors.ts';
import { deletePlan, putPlan } from '../../../src/operations/maintenance/edit-keys.ts';
import { runbook } from '../../../src/operations/runbook.ts';
import { decodeValue } from '../../../src/storage/format/decoded-value.ts';
import { stateOf } from '../../support/cluster-state.ts';

const stored = { count: 1, revision: 7, readAt: 9, value: Buffer.from('old') };

describe('A plan that changes keys', () => {
	it('contains the revision that it replaces and how to undo it', () => {
		const { id, steps, losses } = putPlan(stateOf(), '/app/config', 'new value', stored);
		const { value: _, count: __, ...expected } = stored;
		assert.deepEqual(steps[0]?.action, {
			kind: 'etcd',
			endpoint: steps[0]?.action.kind === 'etcd' ? steps[0].action.endpoint : '',
			call: {
				name: 'put',
				key: '/app/config',
				value: 'new value',
				unless: ['/masterleases/', '/app/masterleases/'],
				...expected,
			},
		});
		assert.match(steps[0]?.command ?? '', /put \/app\/config 'new value'$/);
		assert.ok(steps[0]?.undo?.startsWith(`quorum keys undo ${id} `));
		assert.deepEqual(losses, ['The current value of /app/config is replaced: old']);
	});

	it('keeps the lease in its command', () => {
		const { steps, notes } = putPlan(stateOf(), '/app/config', '-1', { ...stored, lease: '1a' });
		assert.match(steps[0]?.command ?? '', /put --ignore-lease -- \/app\/config -1$/);
		assert.match(notes.join(' '), /keeps its lease 1a/);
	});

	it('has no secret of either value in its runbook, and no placeholder in its command', () => {
		for (const text of [
			'{"host":"db1","password":"hunter2"}',
			'postgres://app:hunter2@db1/shop',
			'a: b\ntoken: hunter2\n',
		]) {
			const plan = putPlan(stateOf(), '/app/config', text, { ...stored, value: Buffer.from(text) });
			assert.doesNotMatch(runbook(plan), /hunter2/);
			assert.match(plan.steps[0]?.command ?? '', /put -- \/app\/config "\$\{VALUE:\?\}"$/);
		}
	});

	it('lists the keys that it deletes, and counts those that do not fit', () => {
		const { losses } = deletePlan(stateOf(), '/a/', true, { ...stored, count: 5, names: ['/a/1', '/a/2'] });
		assert.deepEqual(losses, ['The plan deletes 5 keys:', '/a/1', '/a/2', 'and 3 more']);
	});

	it('is refused for each value in which Quorum has hidden something', () => {
		for (const text of [
			'{"host":"db1","password":"hunter2"}',
			'{"url":"postgres://app:hunter2@db1/shop"}',
			'postgres://app:hunter2@db1/shop',
			'host: db1\npassword: hunter2\n',
			'https://db1/a?key=hunter2',
			'{"apiVersion":"v1","kind":"Secret","data":{"a":"hunter2"}}',
		]) {
			const shown = decodeValue(Buffer.from('/app/config'), Buffer.from(text)).text;
			assert.doesNotMatch(shown, /hunter2/);
			assert.throws(() => putPlan(stateOf(), '/app/config', shown, stored), /in place of a secret/, shown);
		}
	});

	it('is refused for the placeholder of each language, also escaped or folded', () => {
		const translated = readdirSync('l10n')
			.filter(name => name.endsWith('.json'))
			.map(name => JSON.parse(readFileSync(`l10n/${name}`, 'utf8'))['(hidden secret value)']);
		const escaped = translated.map(text =>
			text.replace(/[^ -~]/g, (character: string) => `\\u${character.charCodeAt(0).toString(16)}`),
		);
		assert.notEqual(translated.length, 0);
		for (const text of [
			...translated,
			...escaped,
			'(hidden secret\n  value)',
			'(hidden)',
			'(removed 2)',
			'__removed__',
		]) {
			assert.throws(() => putPlan(stateOf(), '/app/config', `a: ${text}`, stored), /in place of a secret/, text);
		}
		assert.equal(putPlan(stateOf(), '/app/config', 'hidden: removed (for now)', stored).steps.length, 1);
	});

	it('is never created for a secret value, or for a key that does not exist', () => {
		assert.throws(() => putPlan(stateOf(), '/app/password', 'x', stored), ExpectedError);
		assert.throws(() => deletePlan(stateOf(), '/app', true, { ...stored, count: 0 }), ExpectedError);
	});
});
