import assert from 'node:assert/strict';
import { actHostOf } from '../../../src/operations/recovery/act-host.ts';
import type { Assessed } from '../../../src/operations/recovery/assessment.ts';
import { decide, type Way } from '../../../src/operations/recovery/decide.ts';
import type { HostLook } from '../../../src/operations/recovery/look.ts';
import { demandRecovery, planOf, type PlanChoice, type Survey } from '../../../src/operations/run/recover/recover.ts';
import { diskOf } from '../../support/disks.ts';

const host: Assessed = {
	host: { name: 'a', ssh: { name: 'a', destination: 'a', sudo: false } },
	certificates: [],
	disk: diskOf(0),
};

/** One host of three has files. `first` comes before the options for that. */
function surveyOf(...first: readonly Way['kind'][]): Survey {
	const decision = decide([host]);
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

	it('if only connections fail, unless a method is chosen', async () => {
		await assertRefused(surveyOf('connect'), {}, /Because of connect/);
		assert.doesNotThrow(() => demandRecovery(surveyOf('connect').decision, 'force-new-cluster'));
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
