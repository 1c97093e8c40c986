import assert from 'node:assert/strict';
import { actHostOf } from '../../../src/operations/recovery/act-host.ts';
import type { Assessed } from '../../../src/operations/recovery/assessment.ts';
import { decide, type Way } from '../../../src/operations/recovery/decide.ts';
import type { HostLook } from '../../../src/operations/recovery/look.ts';
import { demandRecovery, planOf, type PlanChoice, type Survey } from '../../../src/operations/run/recover/recover.ts';
import { deliberateRestoreOf } from '../../../src/operations/run/recover/restore.ts';
import { diskOf } from '../../support/disks.ts';

const host: Assessed = {
	host: { name: 'a', ssh: { name: 'a', destination: 'a', sudo: false } },
	certificates: [],
	disk: diskOf(0),
};

/** One host of three has files. `first` comes before the options for that. */
function surveyOf(...first: readonly Way['kind'][]): Survey {
	const lost = diskOf(0).database?.members.slice(1) ?? [];
	const decision = decide([
		host,
		...lost.map(({ name }) => ({ host: { name, isLost: true as const }, unreachable: '' })),
	]);
	const ways = [...first.map(kind => ({ kind, reasons: [`Because of ${kind}.`], losses: [] })), ...decision.ways];
	return {
		id: 'a',
		takenAt: 0,
		assessments: [host],
		decision: { ...decision, ways },
		snapshots: [],
		foreignSnapshots: [],
	};
}

function assertRefused(survey: Survey, choice: PlanChoice, reason: RegExp): Promise<void> {
	return assert.rejects(planOf(survey, choice, new AbortController().signal), reason);
}

describe('A recovery is refused', () => {
	it('for a cluster with quorum, whatever method is chosen', async () => {
		for (const choice of [{}, { kind: 'force-new-cluster' }, { kind: 'restore-snapshot' }] as const) {
			await assertRefused(surveyOf('none-needed'), choice, /Because of none-needed/);
			await assertRefused(surveyOf('replace'), choice, /Because of replace/);
		}
	});

	it('with a pointer to the deliberate restore', () =>
		assertRefused(surveyOf('none-needed'), {}, /quorum snapshot restore FILE.*quorum undelete/));

	it('with the evidence that a member with a leader started empty', async () => {
		const reasonFor = (createdAt: string, revision: number) => {
			const disk = { ...diskOf(0), database: { ...diskOf(0).database, revision: 5, createdAt } };
			const certificates = [{ path: '/server.crt', certificate: { notBefore: '2026-01-01T00:00:00Z' } }];
			const led = { ...host, hasLeader: true, disk, certificates, look: { flags: { 'cert-file': '/server.crt' } } };
			const survey = {
				...surveyOf('none-needed'),
				assessments: [led],
				foreignSnapshots: [{ path: '/s.db', revision }],
			};
			return planOf(survey as never, {}, new AbortController().signal).then(() => '', String);
		};
		assert.match(await reasonFor('2026-03-01T00:00:00Z', 5), /begins at 2026-03-01.*from 2026-01-01.*started empty/);
		assert.match(await reasonFor('2026-01-01T00:06:00Z', 900), /revision 5.*\/s\.db.*900.*started empty/);
		assert.doesNotMatch(await reasonFor('2026-01-01T00:06:00Z', 5), /started empty/);
	});

	it('with a restore, also a deliberate one, until the hosts that were not read are declared lost', async () => {
		const survey = { ...surveyOf(), decision: decide([host]) };
		await assertRefused(survey, { kind: 'restore-snapshot', snapshot: '/s.db' }, /--lost/);
		await assert.rejects(deliberateRestoreOf(survey, { snapshot: '/s.db' }, new AbortController().signal), /--lost/);
	});

	it('with a deliberate restore, if a host is a working member of another cluster', async () => {
		const other = { ...host, hasLeader: true, disk: { ...diskOf(1), clusterId: 'other' } };
		const survey = { ...surveyOf(), assessments: [host, other] };
		await assert.rejects(
			deliberateRestoreOf(survey, { snapshot: '/s.db' }, new AbortController().signal),
			/working member of cluster other/,
		);
	});

	it('with the command that resumes a restore, if that has started the other cluster', async () => {
		const first = { ...host, hasLeader: true, disk: { ...diskOf(1), clusterId: 'new' } };
		const unfinished = { plan: { id: 'p', restoredId: 'new' }, next: { title: 'Add b' } } as never;
		const survey = { ...surveyOf('replace'), assessments: [host, first], unfinished };
		await assert.rejects(
			deliberateRestoreOf(survey, { snapshot: '/s.db' }, new AbortController().signal),
			/stopped at step "Add b".*quorum plan resume p$/,
		);
	});

	it('if only connections fail, unless a method is chosen', async () => {
		await assertRefused(surveyOf('connect'), {}, /Because of connect/);
		assert.doesNotThrow(() => demandRecovery(surveyOf('connect'), 'force-new-cluster'));
	});

	it('with a method that cannot work', async () => {
		await assertRefused(surveyOf(), { kind: 'start' }, /not available here/);
		await assertRefused(surveyOf(), { kind: 'restore-snapshot' }, /snapshot/);
		await assertRefused(surveyOf(), {}, /best files are on a.*could not determine how etcd is started/);
	});

	it('on a host whose etcd it cannot start', () => {
		const reasonFor = (supervisor: HostLook['supervisor']) =>
			String(
				actHostOf({ ...host, look: { hostname: 'a', supervisor, flags: {}, tools: {}, hasApiServer: false } }, 'a'),
			);
		assert.match(reasonFor('none'), /no manifest or service/);
		assert.match(reasonFor('k3s'), /manages etcd itself/);
		assert.match(reasonFor('static-pod'), /does not contain the name/);
	});
});
