import assert from 'node:assert/strict';
import { parse } from 'yaml';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { statusDocumentOf } from '../../../src/vscode/documents/status-document.ts';
import { each, endpoints, except, factsOf, ids, silent } from '../../support/facts.ts';
import { runOf } from './run-of.ts';

describe('The status document of a cluster', () => {
	const run = runOf({
		key: 'prod: "a"',
		facts: { alarms: each(() => [{ memberId: ids[1] ?? '', alarm: 'NOSPACE' as const }]) },
	});

	it('is valid YAML for any names, and contains every member with its alarms', () => {
		const { cluster, members } = parse(statusDocumentOf(run).text);
		assert.equal(cluster, 'prod: "a"');
		assert.deepEqual(
			members.map((member: { id: string; alarms?: string }) => [member.id, member.alarms ?? '']),
			ids.map((id, index) => [id, index === 1 ? 'NOSPACE' : '']),
		);
	});

	it('returns the line of a member by ID and endpoint, and else that of the cluster', () => {
		const { text, lineOf } = statusDocumentOf(run);
		const lines = text.split('\n');
		const endpoint = endpoints[2] ?? '';
		const byId = lineOf({ kind: 'member', id: ids[2] ?? '', endpoint: 'elsewhere' });
		assert.equal(byId, lineOf({ kind: 'member', endpoint }));
		assert.match(lines[byId] ?? '', /- name:/);
		assert.match(lines[byId + 2] ?? '', new RegExp(endpoint));
		assert.match(lines[lineOf({ kind: 'cluster' })] ?? '', /^cluster:/);
		assert.match(lines[lineOf({ kind: 'member', endpoint: 'http://unknown' })] ?? '', /^cluster:/);
	});

	it('has a line for each finding, below its member', () => {
		const stopped = runOf({ key: 'x', facts: { statuses: except(factsOf().statuses, 1, silent(1, 'tcp')) } });
		const { lines, lineOf, lineOfFinding } = statusDocumentOf(stopped);
		const findings = findingsOf(stopped.report);
		for (const finding of findings) {
			assert.deepEqual(parse(lines[lineOfFinding(finding)] ?? ''), [{ [finding.check]: finding.message }]);
		}
		const down = findings.find(({ check }) => check === 'etcd/member-unreachable') ?? assert.fail();
		assert.ok(lineOf(down.subject) < lineOfFinding(down));
		assert.ok(lineOfFinding(down) < lineOf({ kind: 'member', endpoint: endpoints[2] ?? '' }));
	});

	it('has no empty fields for a cluster without members', () => {
		const { text } = statusDocumentOf(runOf({ key: 'x', facts: { statuses: [], memberLists: [] } }));
		assert.doesNotMatch(text, /^(?:id|members):/m);
	});

	it('shows members that did not respond', () => {
		const facts = { statuses: [silent(0, 'deadline')], memberLists: [silent(0, 'deadline')] };
		assert.match(statusDocumentOf(runOf({ key: 'x', facts })).text, /state: "no/);
	});
});
