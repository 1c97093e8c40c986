import assert from 'node:assert/strict';
import { mergeRelease, type Tables } from '../../../../scripts/kubefacts/merge.ts';
import { readRules, toCase } from '../../../../scripts/kubefacts/rules.ts';

const rules = readRules(
	[
		'# kind | component | …',
		'requires|kube-scheduler|a,b|--a=1|needs b|where',
		'required|kube-apiserver|etcd-servers|B -etcd-servers|specified|where',
	].join('\n'),
);

const flag = (Name: string, more: object = {}) => ({
	Name,
	Type: 'string',
	Default: '',
	Deprecated: '',
	Usage: '',
	Field: '',
	...more,
});

describe('merging a Kubernetes release into the tables', () => {
	it('ends removed entries, adds new ones, and keeps the others', () => {
		const tables: Tables = {
			flags: { 'kube-scheduler': { kept: { path: 'file' }, gone: {}, old: { last: 25 } } },
			gates: { Old: { stages: [[30, 'alpha', 0]] }, Grown: { stages: [[30, 'alpha', 0]] } },
			values: {
				'admission-plugins': { Kept: {} },
				'tls-cipher-suites': {},
				controllers: { kept: {}, alias: { aliasOf: 'kept' } },
			},
			'flag-rules': { 'kube-scheduler': [{ kind: 'requires', flags: ['a', 'b'] }] },
		};
		const notes = mergeRelease(tables, 38, {
			facts: {
				'kube-scheduler': [flag('kept', { Deprecated: 'use another' }), flag('new', { Type: 'bool', Default: 'true' })],
				'gates:kube-scheduler': [
					{ Name: 'Grown', Stages: [{ Version: '1.38', Stage: 'BETA', Default: true, Lock: false }] },
				],
				facts: { plugins: ['Kept', 'New'], tlsCiphers: [] },
			},
			answers: { [toCase(rules[0] ?? assert.fail())]: '' },
			rules,
			controllers: ['kept', 'new'],
		});
		assert.deepEqual(tables.flags['kube-scheduler'], {
			kept: { path: 'file', deprecated: 38 },
			gone: { last: 37 },
			old: { last: 25 },
			new: { first: 38, type: 'bool', default: 'true' },
		});
		assert.equal(tables.gates['Old']?.removed, 38);
		assert.deepEqual(tables.gates['Grown']?.stages?.at(-1), [38, 'beta', 1]);
		assert.deepEqual(tables.values['admission-plugins']?.['New'], { first: 38 });
		assert.equal(tables['flag-rules']['kube-scheduler']?.[0]?.last, 37);
		assert.deepEqual(tables.values['controllers'], { kept: {}, alias: { aliasOf: 'kept' }, new: { first: 38 } });
		assert.equal(notes.length, 8, notes.join('\n'));
	});

	it('keeps a rule if the component refuses its command line for another reason', () => {
		const rule = { kind: 'requires', flags: ['a', 'b'] };
		const tables: Tables = { flags: {}, gates: {}, values: {}, 'flag-rules': { 'kube-scheduler': [{ ...rule }] } };
		const answers = { [toCase(rules[0] ?? assert.fail())]: 'LoggingOptions is off' };
		const notes = mergeRelease(tables, 38, { facts: { facts: {} }, answers, rules, controllers: [] });
		assert.deepEqual([tables['flag-rules']['kube-scheduler'], notes.length], [[rule], 1]);
	});

	it('tests the rules with the required flags of an API server, except the one in question', () => {
		const words = toCase(rules[1] ?? assert.fail()).split(' ');
		assert.equal(words[0], 'kube-apiserver');
		assert.ok(words.some(word => word.startsWith('--service-account-issuer=')));
		assert.ok(!words.some(word => word.startsWith('--etcd-servers=')));
	});
});
