import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { type Run } from '../../../../src/app/diagnosis.ts';
import { addToHistory, readRunHistory } from '../../../../src/app/runs/run-history.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import type { Facts, Status } from '../../../../src/model/facts.ts';
import { toText } from '../../../../src/report/text.ts';
import { clusterId, each, factsOf, now, silent, statusOf } from '../../../support/facts.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

const hourMs = 3_600_000;
const options = { settings: defaultSettings, only: [] };

function runAt(hour: number, facts: Partial<Facts> = {}): Run {
	const takenAt = now + hour * hourMs;
	return judgeRun({ facts: factsOf({ now: takenAt, ...facts }), gaps: {} }, { name: 'prod' }, options, takenAt);
}

/** 90 % of the quota is a warning, 98 % an error. */
const filled = (share: number, more: Partial<Status> = {}) => ({
	statuses: each(index => statusOf(index, { ...(index === 2 && { dbSizeBytes: share * 2 * 1024 ** 3 }), ...more })),
});

const nearLimit = ({ report }: Run) => findingsOf(report).find(({ check }) => check === 'etcd/quota-near-limit');

describe('Earlier runs of a cluster', () => {
	let folder = '';
	beforeEach(() => (folder = makeTempDir('runs')));
	afterEach(() => removeTempDir(folder));
	const keep = async (run: Run, keepRuns = 50) =>
		addToHistory(run, await readRunHistory(run.collected.facts, folder), { only: [], keepRuns });
	const files = () => readdirSync(join(folder, 'runs', clusterId)).map(name => join(folder, 'runs', clusterId, name));

	it('show what is new, since when, what is worse, and what is resolved', async () => {
		const first = await keep(runAt(0));
		assert.deepEqual([first.report.previous, first.earlier], [undefined, []]);
		const second = await keep(runAt(1, filled(0.9)));
		assert.equal(nearLimit(second)?.firstSeenAt, now + hourMs);
		assert.match(toText(second.report), /^1\. m\d: Database is filling its space quota \(.*, new\) – confirmed$/m);
		assert.match(toText(second.report), /^Since the run 60 min ago: 3 new\.$/m);
		assert.match(toText(first.report), /^error {2}/m);
		await keep(runAt(2, filled(0.9)));
		const worse = await keep(runAt(3, filled(0.99)));
		assert.deepEqual(
			[nearLimit(worse)?.firstSeenAt, nearLimit(worse)?.previousSeverity, nearLimit(worse)?.severity],
			[now + hourMs, 'warning', 'error'],
		);
		const resolved = await keep(runAt(4));
		assert.ok(resolved.report.previous?.resolved.some(({ check }) => check === 'etcd/quota-near-limit'));
		assert.deepEqual(
			resolved.earlier?.map(({ report }) => report.takenAt),
			[0, 1, 2, 3].map(hour => now + hour * hourMs),
		);
	});

	it('do not call a finding new or resolved that the run before could not check', async () => {
		const silence = {
			statuses: each(index => statusOf(index)).map((reply, index) => (index === 2 ? silent(2) : reply)),
		};
		await keep(runAt(0, silence));
		const found = await keep(runAt(1, filled(0.9)));
		assert.equal(nearLimit(found)?.firstSeenAt, undefined);
		const hidden = await keep(runAt(2, silence));
		assert.ok(!hidden.report.previous?.resolved.some(({ check }) => check === 'etcd/quota-near-limit'));
		assert.equal(nearLimit(await keep(runAt(3, filled(0.9))))?.firstSeenAt, now + hourMs);
	});

	it('show what is new if no member responds, by the endpoints', async () => {
		await keep(runAt(0));
		const { report } = await keep(
			runAt(1, { statuses: each(() => 0).map((_, index) => silent(index)), memberLists: [] }),
		);
		const unreachable = findingsOf(report).filter(({ check }) => check === 'etcd/member-unreachable');
		assert.deepEqual(new Set(unreachable.map(({ firstSeenAt }) => firstSeenAt)), new Set([now + hourMs]));
		assert.equal(files().length, 1);
	});

	it('are not mixed with those of a cluster that was rebuilt at the same address', async () => {
		await keep(runAt(0));
		const { earlier } = await keep(runAt(1, filled(0.01, { revision: 5 })));
		assert.deepEqual(earlier, []);
	});

	it('are read, but not stored, unless the user allows it', async () => {
		await keep(runAt(0), 0);
		assert.equal(existsSync(join(folder, 'runs')), false);
		await keep(runAt(1));
		assert.equal((await keep(runAt(2), 0)).earlier?.length, 1);
		assert.equal(files().length, 1);
	});

	it('are private, limited in number, and survive several processes and damaged files', async () => {
		await Promise.all(Array.from({ length: 12 }, (_, hour) => keep(runAt(hour), 10)));
		assert.equal(files().length, 10);
		assert.deepEqual(new Set(files().map(path => statSync(path).mode & 0o777)), new Set([0o600]));
		const [damaged = ''] = files();
		truncateSync(damaged, 100);
		const { report, earlier } = await keep(runAt(20), 10);
		assert.equal(earlier?.length, 9);
		assert.deepEqual(
			report.notes.map(note => note.includes(damaged)),
			[true],
		);
	});

	it('contain the sizes, latencies and positions of each member', async () => {
		await keep(runAt(0));
		const [path = ''] = files();
		const { measured, report } = JSON.parse(readFileSync(path, 'utf8'));
		assert.deepEqual(measured[0], { memberId: '8e9e05c52164694d', revision: 1000, raftLag: 0 });
		assert.equal(report.members[0].quotaBytes, 2 * 1024 ** 3);
	});
});
