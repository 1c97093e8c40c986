import assert from 'node:assert/strict';
import { keptRunOf } from '../../../src/report/kept-run.ts';
import { html } from '../../../src/report/page/html.ts';
import { findUpdate } from '../../../src/report/page/page-update.ts';
import { toHtml } from '../../../src/report/page/page.ts';
import { each, secureFactsOf } from '../../support/facts.ts';
import { renderLive, replayRun } from '../../support/live-page.ts';
import { makeTrends } from '../../support/trends.ts';
import { runOf } from './sample-run.ts';

const words = page => page.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');
const healthy = () => replayRun('test/recordings/healthy-3.6.json');

describe('The live page', () => {
	it('has five charts, and their values, gaps and leaders as text', () => {
		const page = renderLive(healthy(), { trends: makeTrends(60) });
		assert.equal(page.match(/data-figure/g).length, 5);
		const text = words(page);
		assert.match(text, /m0 34\.8 MiB 20 MiB 34\.8 MiB \(12:09:50\) 12:03:20 to 12:04:20, 12:06:30 to 12:08:20 m1/);
		assert.match(text, /WAL fsync \(p99\) Member .* m2 120 ms 2 ms 120 ms/);
		assert.match(text, /m0 12:00:00 to 12:03:20 .* m1 12:03:20 to 12:06:30, since 12:08:20 /);
	});

	it('says what a latency needs, instead of an empty chart', () => {
		const page = renderLive(healthy(), { trends: makeTrends(3, false) });
		assert.match(words(page), /Latency charts need access to the etcd \/metrics endpoint/);
		assert.doesNotMatch(page, /data-figure="(fsyncP99|peerRoundTrip)"/);
		assert.doesNotMatch(renderLive(healthy(), { trends: makeTrends(9) }), /Latency charts need|measured (yet|every)/);
	});

	it('leaves the figures of earlier diagnoses to pages without charts, and keeps their results', () => {
		const run = healthy();
		const earlier = [keptRunOf({ ...run.report, takenAt: run.report.takenAt - 60_000 }, run.facts)];
		const live = renderLive({ ...run, earlier }, { trends: makeTrends(3) });
		assert.deepEqual([/class="trend"/.test(live), /class="runs"/.test(live)], [false, true]);
		assert.match(renderLive({ ...run, earlier }), /class="trend"/);
		assert.match(toHtml({ ...run, earlier }, '1'), /class="trend"/);
	});

	it('has the members of a context first, then a grid of its nodes, and the note on access last', () => {
		const run = replayRun('test/recordings/lab/quota-used-up.json.gz');
		const page = renderLive(run, { access: html`<p>How</p>` });
		assert.match(page, /<h1>.*class="diagram".*Reclaimable.*class="plane".*<p>How<\/p>/s);
		assert.equal(page.match(/<td class="\w+" data-component/g).length, 3 * 5);
	});

	it('has a red icon for a cause that says "act now", although the cluster works', () => {
		const page = renderLive(replayRun('test/recordings/one-member-down-3.6.json'));
		assert.match(page, /<header class="top error">.*The cluster is up.*act now/s);
		assert.match(
			renderLive(runOf(secureFactsOf({ anonymousReads: each(() => ({ accepted: true })) }))),
			/<header class="top warning">/,
		);
	});

	it('shows a problem of the leader instead of its star', () => {
		assert.match(
			words(renderLive(replayRun('test/recordings/nospace-3.6.json'))),
			/etcd members [^★]*! member-1 leader/,
		);
		assert.match(words(renderLive(healthy())), /★ m\d leader/);
	});

	it('does not doubt a member of which only the health page is read', () => {
		const members = [{ id: '', name: 'm0', endpoint: '', role: 'unknown', reachable: true, asked: true }];
		assert.match(words(renderLive(healthy(), { members })), /✓ m0 responds/);
	});

	it('shows for how long a member has not answered, and its last values', () => {
		const run = healthy();
		const [leader] = run.report.members.filter(({ role }) => role === 'leader');
		const { id, name, endpoint } = run.report.members.find(each => each !== leader);
		const members = [
			{ ...leader, lapse: { silence: 'no response for 2 sec' } },
			{
				id,
				name,
				endpoint,
				role: 'unknown',
				lapse: { silence: 'no response for 9 sec', last: '10 sec ago: follower' },
			},
		];
		const text = words(renderLive(run, { members }));
		assert.match(text, new RegExp(`! ${leader.name} no response for 2 sec ✕ ${name} no response for 9 sec`));
		assert.match(text, new RegExp(`${name} 10 sec ago: follower`));
	});

	it('is sent only what has changed', () => {
		const sent = { body: 'a', trends: makeTrends(2) };
		assert.deepEqual(Object.keys(findUpdate(undefined, sent)), ['body', 'charts']);
		assert.equal(findUpdate(sent, { ...sent }), undefined);
		assert.deepEqual(findUpdate(sent, { ...sent, body: 'b' }), { body: 'b' });
		assert.deepEqual(Object.keys(findUpdate(sent, { ...sent, trends: makeTrends(3) })), ['charts']);
	});
});
