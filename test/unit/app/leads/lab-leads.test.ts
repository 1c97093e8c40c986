import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import * as v from 'valibot';
import { replay } from '../../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { reportShape } from '../../../../src/engine/report-shape.ts';
import { reportAnswer } from '../../../../src/mcp/report-answer.ts';
import { toJson } from '../../../../src/report/json.ts';
import { toMarkdown } from '../../../../src/report/markdown.ts';
import { toHtml } from '../../../../src/report/page/page.ts';
import { toText } from '../../../../src/report/text.ts';
import { assertLeads, readLeadRecordings, unknownFaults } from '../../../cluster/lead-faults.ts';
import { readNodeRecordings } from '../../../cluster/node-recordings.ts';

const judge = (recording = '') => replay(recording, { settings: defaultSettings, only: [] });

describe('A recording of a fault that no rule knows', () => {
	for (const fault of unknownFaults) {
		it(`has three leads for ${fault.title}`, () =>
			assertLeads(fault, judge(readLeadRecordings()[fault.name]).report.leads));
	}

	it('has its leads in each format, and in a stored run', () => {
		const { report, collected, checks } = judge(readLeadRecordings()['environment']);
		const run = { report, checks, facts: collected.facts };
		const all = [
			toText(report),
			toMarkdown(run, '1'),
			toHtml(run, '1'),
			toJson(report, '1'),
			JSON.stringify(reportAnswer(report, '1')),
		];
		for (const text of all) {
			assert.match(text.replace(/\s+/g, ' '), /env GOMEMLIMIT is set, but it is not set on cp1 and cp2/);
			assert.doesNotMatch(text, /value: 4Gi|is 4Gi/);
		}
		const validate = new Ajv().compile(JSON.parse(readFileSync('docs/report.schema.json', 'utf8')));
		assert.ok(validate(JSON.parse(toJson(report, '1'))), JSON.stringify(validate.errors));
		assert.deepEqual(v.parse(reportShape, JSON.parse(JSON.stringify(report))).leads, report.leads);
	});
});

describe('A recording of a node', () => {
	it('has no leads if it is healthy', () => {
		assert.equal(judge(readNodeRecordings()['healthy']).report.leads, undefined);
	});

	it('has only the file that changed as a lead if its cause is known', () => {
		const { report } = judge(readNodeRecordings()['unknown-flag']);
		assert.deepEqual(
			report.leads.map(({ kind }) => kind),
			['change'],
		);
		assert.match(
			report.leads[0].items[0].text,
			/^\/etc\/kubernetes\/manifests\/kube-apiserver.yaml on cp3 changed \d+ sec ago\.$/,
		);
	});
});
