import assert from 'node:assert/strict';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { appendPoll, maxSamples } from '../../../../src/app/live/append-poll.ts';
import { record } from '../../../../src/app/runs/record.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { answersOf } from '../../../../src/model/reply.ts';
import { readSeries } from '../../../../src/model/series.ts';
import { parseRecording } from '../../../../src/report/recording.ts';
import { each, except, factsOf, memberListOf, memberOf, now, silent } from '../../../support/facts.ts';
import { diagnosisOf, down, later, pollOf } from '../../../support/polled-facts.ts';
import { source, stateAfter, takePolls } from '../../../support/polls.ts';

const seriesOf = polls =>
	polls.reduce((earlier, facts) => appendPoll(earlier, { facts, gaps: {} }, 0), undefined).facts.series;
const recorded = (run, anonymize = false) => record(run, { quorum: '1', skipVerify: false, anonymize });

describe('A series of samples', () => {
	it('has one sample for a run, or two if the members were asked again', () => {
		const timesOf = facts => readSeries(facts).map(({ at }) => at - now);
		assert.deepEqual([timesOf(factsOf()), timesOf(factsOf({ statusesLater: factsOf().statuses }))], [[0], [0, 500]]);
	});

	it('keeps one sample in ten seconds, and each change', () => {
		const polls = Array.from({ length: 16 }, (_, index) => pollOf(index === 13 ? down(2) : {}, index * 2000));
		assert.deepEqual(
			seriesOf(polls).map(({ at }) => at / 1000),
			[0, 10, 20, 24, 26, 28, 30],
		);
	});

	it('stays bounded for hours, and does not forget an outage', () => {
		const [healthy, lost] = [pollOf(), pollOf(down(2))];
		const series = seriesOf(
			Array.from({ length: 1000 }, (_, index) => ({ ...(index === 5 ? lost : healthy), now: index * 20_000 })),
		);
		assert.equal(series.length, maxSamples);
		assert.deepEqual(
			series.slice(0, 4).map(({ at, facts }) => [at / 20_000, answersOf(facts.statuses).length]),
			[
				[0, 3],
				[4, 3],
				[5, 2],
				[6, 3],
			],
		);
	});

	it('stays bounded if each poll differs', () => {
		const both = [pollOf(), pollOf(down(2))];
		const series = seriesOf(Array.from({ length: 300 }, (_, index) => ({ ...both[index % 2], now: index })));
		assert.deepEqual([series.length, series.at(-1).at], [maxSamples, 299]);
	});

	it('is recorded, and its replay gives the same findings without steps', async () => {
		const { shown } = await stateAfter(diagnosisOf({}, []), pollOf({}, later - 2000), pollOf(down(2)));
		const { format, facts, gaps, takenAt } = parseRecording(recorded(shown));
		assert.deepEqual([format, facts.series], [1, shown.collected.facts.series]);
		const { report } = judgeRun({ facts, gaps }, source, { settings: defaultSettings, only: [] }, takenAt);
		assert.deepEqual([report.verdicts, report.causes], [shown.report.verdicts, shown.report.causes]);
		assert.deepEqual(
			report.causes.map(({ isUnconfirmed }) => isUnconfirmed),
			[true],
		);
	});

	it('still shows a restart when the next window opens the stored poll', async () => {
		const { polled, run } = await takePolls(undefined, [pollOf(down(2), later - 2000), pollOf()]);
		const { facts } = await stateAfter(diagnosisOf(), parseRecording(recorded({ ...run, collected: polled })).facts);
		assert.equal(answersOf(facts.metrics).length, 2);
	});

	it('has no secret in a recording, and no name in an anonymized one', async () => {
		const silence = { reason: 'https://api.corp.example does not respond.', etcdUrls: [] };
		const earlier = pollOf(
			{
				memberLists: each(() =>
					memberListOf({ members: [memberOf(0), memberOf(1), memberOf(2, { name: 'gone-host' })] }),
				),
				statuses: except(
					factsOf().statuses,
					1,
					silent(1, 'tcp', 'https://root:hunter2@db.corp.example failed for gone-host'),
				),
			},
			later - 2000,
		);
		const polls = [{ ...earlier, apiServerHealth: { ...factsOf().apiServerHealth, silence } }, pollOf()];
		const { shown } = await stateAfter(undefined, ...polls);
		assert.match(recorded(shown), /gone-host.*api\.corp/);
		assert.doesNotMatch(recorded(shown), /hunter2/);
		assert.doesNotMatch(recorded(shown, true), /gone-host|corp\.example/);
		assert.equal(parseRecording(recorded(shown, true)).facts.series.length, 2);
	});
});
