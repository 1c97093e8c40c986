import assert from 'node:assert/strict';
import { parseAllDocuments } from 'yaml';
import type { Report } from '../../../src/engine/diagnose.ts';
import { formats } from '../../../src/report/index.ts';

const report: Report = {
	takenAt: 0,
	cluster: { id: '', name: 'prod' },
	members: [],
	verdicts: [
		{ check: 'kubernetes/node-not-ready', verdict: { kind: 'unknown', missing: ['nodes'], reason: 'denied' } },
	],
	notes: [],
	refused: { user: 'jane', permissions: { nodes: { verbs: ['list'], group: '', resource: 'nodes' } } },
};
const print = (format: 'text' | 'json' | 'markdown') =>
	formats[format]({ report, facts: {}, checks: [], details: true }, '1');

function kindsIn(role: string): unknown[] {
	return parseAllDocuments(role).map(document => document.toJS().kind);
}

describe('A report of a run without sufficient permissions', () => {
	const both = ['ClusterRole', 'ClusterRoleBinding'];

	it('contains the role before the members in text, and omits unknown members', () => {
		const [, role = '', rest] = /with this manifest:\n\n([^]*?)\n\n[^]*\n(.*)\n$/.exec(print('text')) ?? [];
		assert.deepEqual(kindsIn(role), both);
		assert.match(rest ?? '', /^1 check: /);
	});

	it('contains it in Markdown as a code block and in JSON as a field', () => {
		assert.deepEqual(kindsIn(/```yaml\n([^]*?)```/.exec(print('markdown'))?.[1] ?? ''), both);
		assert.deepEqual(kindsIn(JSON.parse(print('json')).missingRole), both);
	});
});
