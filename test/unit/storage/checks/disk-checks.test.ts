import assert from 'node:assert/strict';
import { checkIds } from '../../../../scripts/check-files.ts';
import { diskChecks } from '../../../../src/storage/checks/index.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose, type Report } from '../../../../src/engine/diagnose.ts';
import type { MemberDisk } from '../../../../src/model/disk-facts.ts';
import type { Targets } from '../../../../src/model/facts.ts';
import type { Severity } from '../../../../src/model/finding.ts';
import { ids, now } from '../../../support/facts.ts';
import { databaseOf, diskOf, logOf, membersOf } from '../../../support/disks.ts';
import { describeRemedy } from '../../../../src/engine/remedy.ts';

function judge(disks: readonly MemberDisk[], targets: Targets = {}): Report {
	return diagnose(diskChecks, { facts: { now, disks, targets }, gaps: {} }, defaultSettings, {
		name: '',
		takenAt: now,
	});
}

function verdictOf(report: Report, id: string) {
	const found = report.verdicts.find(({ check }) => check === `disk/${id}`)?.verdict;
	assert.ok(found, id);
	return found;
}

const damage = {
	part: 'wal',
	file: '/disks/m0/member/wal/0.wal',
	offset: 77,
	message: 'The checksum is wrong.',
} as const;
const onPage = { ...damage, part: 'database', file: 'db', page: 3, message: 'Out of order.' } as const;
const damagesOf = (...kept: MemberDisk['damages']['kept']) => ({ damages: { count: kept.length, kept } });
const put = { index: 1001, term: 3, request: 'put', keys: ['/registry/pods/a'] };
const [own = '', second = '', third = ''] = ids;

interface Case {
	readonly check: string;
	readonly disks: readonly MemberDisk[];
	readonly severity: Severity;
	readonly message: RegExp;
	readonly targets?: Targets;
}

const database = (overrides: Parameters<typeof databaseOf>[0]) => diskOf(0, { database: databaseOf(overrides) });
const log = (overrides: Parameters<typeof logOf>[0]) => diskOf(0, { log: logOf(overrides) });
const hashOf = (hash: number, compactRevision = 700) => ({ hash, revision: 800, compactRevision });
const of35 = { clusterVersion: '3.5.0' };
const v2 = { members: ids.map(id => ({ id, isLearner: false })), removedMembers: [], keys: 0, examples: [] };

function sqlite(overrides: Partial<MemberDisk['sqlite']>, more: Partial<MemberDisk> = {}): MemberDisk[] {
	const healthy = { path: 'state.db', sizeBytes: 2 ** 24, freeBytes: 0, revision: 9000, compactRevision: 8000 };
	const rest = { lacksWal: false, isMixed: false, keySpace: databaseOf().keySpace };
	const files = { walFiles: 0, snapFiles: 0, leftovers: [], unread: [], isMixed: false, ...damagesOf() };
	return [{ document: 'state.db', ...files, sqlite: { ...healthy, ...rest, ...overrides }, ...more }];
}

const cases: readonly Case[] = [
	{ check: 'sqlite-large', disks: sqlite({ sizeBytes: 2 ** 31 }), severity: 'warning', message: /grown to 2 GiB/ },
	{ check: 'sqlite-wal-large', disks: sqlite({ walBytes: 2 ** 30 }), severity: 'warning', message: /grown to 1 GiB/ },
	{ check: 'sqlite-without-wal', disks: sqlite({ lacksWal: true }), severity: 'info', message: /without its WAL/ },
	{
		check: 'sqlite-open-journal',
		disks: sqlite({ hasOpenJournal: true }),
		severity: 'warning',
		message: /never committed/,
	},
	{ check: 'sqlite-damaged', disks: sqlite({}, damagesOf(onPage)), severity: 'error', message: /page 3.*Out of order/ },
	{
		check: 'sqlite-compaction-behind',
		disks: sqlite({ revision: 108_000 }),
		severity: 'warning',
		message: /100000 revisions behind/,
	},
	{
		check: 'database-damaged',
		disks: [diskOf(0, damagesOf(onPage))],
		severity: 'error',
		message: /db, page 3, offset 77: Out of order/,
	},
	{
		check: 'database-damaged',
		disks: [diskOf(0, { unread: [{ part: 'database', reason: 'No meta page is whole.' }] })],
		severity: 'error',
		message: /No meta page is whole/,
	},
	{
		check: 'wal-damaged',
		disks: [diskOf(0, damagesOf(damage))],
		severity: 'error',
		message: /0\.wal, offset 77: The checksum is wrong/,
	},
	{
		check: 'wal-damaged',
		disks: [diskOf(0, damagesOf({ ...damage, atEnd: true }))],
		severity: 'info',
		message: /offset 77/,
	},
	{ check: 'wal-gap', disks: [log({ gapAfter: 40 })], severity: 'error', message: /the entry.*40 is missing/ },
	{
		check: 'snap-damaged',
		disks: [diskOf(0, damagesOf({ ...damage, part: 'snap', file: 'a.snap' }))],
		severity: 'warning',
		message: /a\.snap/,
	},
	{
		check: 'snapshot-changed',
		disks: [database({ isAlone: true, trailer: 'wrong' })],
		severity: 'error',
		message: /changed after it was saved/,
	},
	{
		check: 'snapshot-without-hash',
		disks: [database({ isAlone: true })],
		severity: 'warning',
		message: /does not end with a SHA-256/,
	},
	{
		check: 'database-ahead-of-wal',
		disks: [log({ lastIndex: 950 })],
		severity: 'error',
		message: /up to.*1000.*the WAL ends at.*950/,
	},
	{
		check: 'database-behind-wal',
		disks: [log({ firstIndex: 1200, lastIndex: 1300 })],
		severity: 'error',
		message: /1200/,
	},
	{
		check: 'database-behind-wal',
		disks: [log({ snapshotIndex: 1100 })],
		severity: 'error',
		message: /a snapshot at.*1100/,
	},
	{
		check: 'member-removed',
		disks: [database({ removedMembers: [own] })],
		severity: 'error',
		message: /was removed from the cluster/,
	},
	{
		check: 'member-removed',
		disks: [database({ members: membersOf().slice(1) })],
		severity: 'error',
		message: /is not in the member list of/,
	},
	{
		check: 'membership-inconsistent',
		disks: [database({ confState: { voters: [own, 'abc'], learners: [] } })],
		severity: 'error',
		message: /raft counts abc, which is not/,
	},
	{
		check: 'membership-inconsistent',
		disks: [database({ members: membersOf(2) })],
		severity: 'error',
		message: new RegExp(`${third} is a learner, but raft counts its vote`),
	},
	{
		check: 'learner-left',
		disks: [database({ members: membersOf(2) })],
		severity: 'info',
		message: /m2 .* is a learner/,
	},
	{
		check: 'learner-left',
		disks: [database({ members: membersOf(0) })],
		severity: 'warning',
		message: /belongs to learner/,
	},
	{
		check: 'alarm-stored',
		disks: [database({ alarms: [{ memberId: second, alarm: 'NOSPACE' }] })],
		severity: 'warning',
		message: /NOSPACE/,
	},
	{
		check: 'alarm-stored',
		disks: [database({ alarms: [{ memberId: second, alarm: 'CORRUPT' }] })],
		severity: 'error',
		message: /CORRUPT/,
	},
	{
		check: 'uncommitted-entries',
		disks: [log({ lastIndex: 1002, uncommitted: { count: 2, kept: [put, { ...put, index: 1002, keys: ['b'] }] } })],
		severity: 'warning',
		message: /2 entries.*\/registry\/pods\/a, b/,
	},
	{
		check: 'uncommitted-entries',
		disks: [log({ lastIndex: 1001, uncommitted: { count: 1, kept: [{ ...put, request: 'empty', keys: [] }] } })],
		severity: 'info',
		message: /discards it\. No key is affected/,
	},
	{
		check: 'version-unfit',
		disks: [diskOf()],
		targets: { etcd: '3.5.20' },
		severity: 'error',
		message: /etcd 3\.6.*etcd 3\.5 does not/,
	},
	{
		check: 'version-unfit',
		disks: [diskOf()],
		targets: { etcd: '3.8' },
		severity: 'error',
		message: /etcd 3\.6.*etcd 3\.8 does not/,
	},
	{
		check: 'upgrade-not-ready',
		disks: [database({ storageVersion: '3.5.0' })],
		severity: 'warning',
		message: /cluster version is 3\.6.*the storage version.*3\.5/,
	},
	{
		check: 'member-stores-differ',
		disks: [
			diskOf(0, {
				database: databaseOf(of35),
				snap: { index: 900, term: 3, v2: { ...v2, members: v2.members.slice(1) } },
			}),
		],
		severity: 'error',
		message: new RegExp(`member ${own} is in the database but not in the v2 store`),
	},
	{
		check: 'member-stores-differ',
		disks: [database({ ...of35, members: membersOf(1) })],
		severity: 'error',
		message: new RegExp(`${second} is a voter in the v2 store but a learner in the database`),
	},
	{
		check: 'v2-leftovers',
		disks: [diskOf(0, { snap: { index: 9, term: 1, v2: { ...v2, keys: 7, examples: ['/1/a'] } } })],
		severity: 'warning',
		message: /7 etcd.*are left.*\/1\/a/,
	},
	{
		check: 'deleted-secrets-readable',
		disks: [database({ isAlone: true, freedSecrets: ['/registry/secrets/shop/db'] })],
		severity: 'info',
		message: /free pages contain deleted or replaced Secrets, such as \/registry\/secrets\/shop\/db \(in total: 1\)/,
	},
	{
		check: 'database-fragmented',
		disks: [database({ inUseBytes: 40_000_000 })],
		severity: 'info',
		message: /90 % of the database file is free/,
	},
	{
		check: 'quota-near-limit',
		disks: [database({ sizeBytes: 2_000_000_000 })],
		severity: 'warning',
		message: /1\.9 GiB.*assumed quota of 2 GiB/,
	},
	{
		check: 'hot-keys',
		disks: [
			database({
				keySpace: { ...databaseOf().keySpace, hottest: [{ key: 'hot', revisions: 2000, bytes: 1, liveBytes: 1 }] },
			}),
		],
		severity: 'info',
		message: /key hot has 2000 of the 150/,
	},
	{
		check: 'leftover-files',
		disks: [diskOf(0, { leftovers: ['/disks/m0/db.tmp.1'] })],
		severity: 'info',
		message: /db\.tmp\.1/,
	},
	{
		check: 'snapshot-in-data-directory',
		disks: [diskOf(0, { walFiles: 1, nodeSnapshots: [{ path: '/disks/m0/saved.db', sizeBytes: 2 ** 20 }] })],
		severity: 'warning',
		message: /m0.* has 1 MiB of snapshots.*saved\.db \(1 MiB\)/,
	},
	{
		check: 'clusters-differ',
		disks: [diskOf(0), diskOf(1), diskOf(2, { clusterId: 'ffff' })],
		severity: 'error',
		message: /m2.*cluster ffff/,
	},
	{
		check: 'data-differs',
		disks: [database({ hash: hashOf(1) }), diskOf(1, { database: databaseOf({ hash: hashOf(2) }) })],
		severity: 'error',
		message: /m0.*and m1.*at revision 800/,
	},
	{
		check: 'member-behind',
		disks: [
			diskOf(0),
			diskOf(1, { log: logOf({ commitIndex: 960, lastIndex: 970 }), database: databaseOf({ consistentIndex: 960 }) }),
		],
		severity: 'info',
		message: /m1.*40 entries\. m0.*most/,
	},
	{
		check: 'member-given-twice',
		disks: [diskOf(0), diskOf(0)],
		severity: 'warning',
		message: /belong to the same member/,
	},
	{
		check: 'majority-missing',
		disks: [diskOf(0), diskOf(0)],
		severity: 'warning',
		message: /No files were.*m1, m2/,
	},
];

describe('checks of etcd files', () => {
	const names = diskChecks.map(({ id }) => id.replace('disk/', ''));

	it('are registered, and have a title and a remedy', () => {
		assert.deepEqual(diskChecks.map(({ id }) => id).sort(), checkIds('disk'));
		for (const { id, title, remedy, params } of diskChecks) {
			assert.match(title, /^\S.*[^.\s]$/, id);
			assert.match(describeRemedy({ remedy }), /^\S.*\.$/, id);
			assert.ok(
				Object.values(params).every(({ description, source }) => description.length > 10 && source.length > 3),
				id,
			);
		}
	});

	it('pass for healthy files, single and compared', () => {
		for (const disks of [
			[diskOf()],
			// A start with VACUUM leaves a WAL of the size of the database.
			sqlite({ sizeBytes: 2 ** 30, walBytes: 2 ** 30 }),
			[0, 1, 2].map(index => diskOf(index, { database: databaseOf({ hash: hashOf(5) }) })),
		]) {
			const { verdicts } = judge(disks, { etcd: '3.6.4' });
			assert.deepEqual(
				verdicts.filter(({ verdict }) => verdict.kind === 'failed' || verdict.kind === 'unknown'),
				[],
			);
		}
	});

	it('all have a failing case in this table', () => {
		assert.deepEqual([...new Set(cases.map(({ check }) => check))].sort(), names.toSorted());
	});

	for (const { check, disks, severity, message, targets } of cases) {
		it(`${check} reports ${severity}: ${String(message)}`, () => {
			const verdict = verdictOf(judge(disks, targets), check);
			assert.equal(verdict.kind, 'failed');
			const [finding] = verdict.kind === 'failed' ? verdict.findings : [];
			assert.equal(finding?.severity, severity);
			assert.match(finding?.message ?? '', message);
		});
	}

	it('do not pass without matching files', () => {
		const empty: MemberDisk = {
			...{ document: '/disks/m0', walFiles: 0, snapFiles: 0, leftovers: [], damages: { count: 0, kept: [] } },
			...{ unread: [], isMixed: false },
		};
		const { verdicts } = judge([empty]);
		const passed = verdicts.filter(({ verdict }) => verdict.kind === 'passed').map(({ check }) => check);
		assert.deepEqual(passed, ['disk/leftover-files']);
	});

	it('are unknown for a database that was unreadable or being written', () => {
		const { database: _, ...without } = diskOf();
		const unread = judge([{ ...without, unread: [{ part: 'database', reason: 'Permission denied.' }] }]);
		assert.equal(verdictOf(unread, 'alarm-stored').kind, 'unknown');
		assert.equal(verdictOf(unread, 'member-removed').kind, 'unknown');
		assert.equal(verdictOf(judge([database({ members: [] })]), 'member-removed').kind, 'unknown');
		const mixed = judge([diskOf(0, { isMixed: true })]);
		assert.equal(verdictOf(mixed, 'database-damaged').kind, 'unknown');
		assert.equal(verdictOf(mixed, 'membership-inconsistent').kind, 'unknown');
	});

	it('do not compare a database and a WAL from different points in time', () => {
		const verdict = (id: string, disk: MemberDisk) => verdictOf(judge([{ ...disk, isMixed: true }]), id).kind;
		assert.equal(verdict('database-behind-wal', log({ snapshotIndex: 1100 })), 'unknown');
		assert.equal(verdict('database-ahead-of-wal', log({ lastIndex: 950 })), 'unknown');
	});

	it('do not blame a snapshot for the voters that a restore left in it', () => {
		const { log: _, ...snapshot } = database({ confState: { voters: ['abc'], learners: [] } });
		assert.notEqual(verdictOf(judge([snapshot]), 'membership-inconsistent').kind, 'failed');
	});

	it('ignore the v2 store if the membership changed after it', () => {
		const changed = diskOf(0, { database: databaseOf(of35), log: logOf({ lastChangeIndex: 950 }) });
		assert.equal(verdictOf(judge([changed]), 'member-stores-differ').kind, 'unknown');
	});

	it('detect a prepared downgrade', () => {
		const prepared = databaseOf({ storageVersion: '3.5.0', downgradeTarget: '3.5.0' });
		const report = judge([diskOf(0, { database: prepared })], { etcd: '3.5.26' });
		assert.equal(verdictOf(report, 'version-unfit').kind, 'passed');
	});

	it('do not compare data with different compaction revisions', () => {
		const disks = [database({ hash: hashOf(1) }), diskOf(1, { database: databaseOf({ hash: hashOf(2, 750) }) })];
		assert.equal(verdictOf(judge(disks), 'data-differs').kind, 'unknown');
	});
});
