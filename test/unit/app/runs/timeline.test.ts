import assert from 'node:assert/strict';
import { timelineOf } from '../../../../src/app/runs/timeline.ts';
import { timelinePage } from '../../../../src/report/page/timeline-page.ts';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { factsOf, now } from '../../../support/facts.ts';
import { kubeEventOf, podOf } from '../../../support/kubernetes-objects.ts';

const line = (seconds: number, level: string, msg: string) =>
	JSON.stringify({ level, ts: new Date(now - 600_000 + seconds * 1000).toISOString(), msg });

describe('The timeline of a recording', () => {
	const logTails = [
		{
			document: 'cp-1.log',
			lines: [
				...[0, 10, 20].map(seconds => line(seconds, 'warn', 'slow fdatasync')),
				line(300, 'warn', 'slow fdatasync'),
				line(301, 'info', 'something usual'),
				line(302, 'error', '<script>alert(1)</script>'),
				'no log line',
			],
		},
	];
	const event = kubeEventOf('BackOff', podOf('web'), 'Back-off restarting failed container');
	const facts = factsOf({ logTails, kubeEvents: { served: true, objects: [event] } });
	const { report } = judgeRun({ facts, gaps: {} }, { name: 'prod' }, { settings: defaultSettings, only: [] }, now);
	const entries = timelineOf(facts, report);
	const of = (kind: string) => entries.filter(entry => entry.kind === kind);

	it('combines equal log lines, explains known ones, and omits normal ones', () => {
		assert.deepEqual(
			of('log').map(({ text, count, note, severity }) => [text, count, note, severity]),
			[
				['slow fdatasync', 3, 'Disk was too slow for etcd', 'warning'],
				['slow fdatasync', 1, 'Disk was too slow for etcd', 'warning'],
				['<script>alert(1)</script>', 1, undefined, 'error'],
			],
		);
	});

	it('has the findings, the restarts of members and the events', () => {
		assert.ok(of('finding').length > 0);
		assert.equal(of('restart').filter(({ text }) => text === 'etcd started').length, 3);
		assert.deepEqual(
			of('event').map(({ source, text }) => [source, text]),
			[['Pod/default/web', 'BackOff: Back-off restarting failed container']],
		);
	});

	it('is a page without scripts, in order of time', () => {
		const page = timelinePage(report, entries);
		assert.doesNotMatch(page, /<script/);
		const times = [...page.matchAll(/<time>([^<]*)</g)].map(([, time]) => time);
		assert.equal(times.length, entries.length);
		assert.deepEqual(times, times.toSorted().reverse());
	});
});
