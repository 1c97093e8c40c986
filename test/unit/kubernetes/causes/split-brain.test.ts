import assert from 'node:assert/strict';
import { replay } from '../../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import { headlineOf } from '../../../../src/report/headline.ts';
import { readArchive } from '../../../support/recordings.ts';

const judge = (recording: string) => replay(recording, { settings: defaultSettings, only: [] }).report;
const isSplit = (recording: string) =>
	findingsOf(judge(recording)).some(({ check }) => check === 'kubernetes/etcd-split');

describe('A restore on only one node', () => {
	let recordings: Record<string, string>;
	before(() => {
		recordings = readArchive('split-brain');
		// Only the log shows the other members if the run has not found their URLs.
		const { facts, ...rest } = JSON.parse(recordings['node']);
		const isOwn = reply => (reply.endpoint ?? reply.url ?? '.13:').includes('.13:');
		const own = Object.entries(facts).map(([name, value]) => [
			name,
			Array.isArray(value) ? value.filter(isOwn) : value,
		]);
		recordings['log'] = JSON.stringify({ ...rest, facts: Object.fromEntries(own) });
	});

	for (const place of ['node', 'ssh', 'log']) {
		it(`is a split brain, and its API server is stopped first (${place})`, () => {
			const report = judge(recordings[place]);
			const explained = explain(report);
			assert.match(headlineOf(explained) ?? '', /The API server on cp3 serves and accepts other data than cp1 and cp2/);
			assert.doesNotMatch(headlineOf(explained) ?? '', /cluster is up/);
			assert.deepEqual(
				explained.causes.map(({ cause }) => cause),
				['kubernetes/split-brain'],
			);
			assert.match(explained.causes[0]?.steps[0]?.text ?? '', /^Stop the API server on cp3 first/);
			assert.ok(report.causes?.every(({ cause }) => !/etcd-restored|not-a-member/.test(cause)));
		});
	}

	it('is none if the former peers have stopped calling', () => {
		assert.ok(isSplit(recordings['log']));
		assert.ok(!isSplit(recordings['log'].replaceAll(/(\\"ts\\":\\")\d{4}/g, '$12020')));
	});

	it('is none if only one former peer calls, which has no quorum', () => {
		assert.ok(!isSplit(recordings['log'].replaceAll(/(remote-peer-server-name\\":\\")\w+/g, '$1a')));
	});
});
