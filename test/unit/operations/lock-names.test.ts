import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { renewalPlan } from '../../../src/operations/certificates/renewal-plan.ts';
import type { SurveyedNode } from '../../../src/operations/certificates/survey.ts';
import { compactPlan } from '../../../src/operations/maintenance/compact.ts';
import type { Plan } from '../../../src/operations/plan.ts';
import type { Assessed } from '../../../src/operations/recovery/assessment.ts';
import { decide } from '../../../src/operations/recovery/decide.ts';
import { executePlan, resumePlan } from '../../../src/operations/run/execute-plan.ts';
import { ClusterBusy } from '../../../src/operations/run/plan-lock.ts';
import { planOf as planRecovery } from '../../../src/operations/run/recover/recover.ts';
import { stateOf } from '../../support/cluster-state.ts';
import { databaseOf, diskOf, membersOf } from '../../support/disks.ts';
import { planOf, stepOf, unlocked, yesHost } from '../../support/plans.ts';
import { surveyedNode } from '../../support/surveyed-node.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const [ours, theirs] = ['192.0.2', '198.51.100'];
const createdAt = '2026-01-01T00:00:00Z';

const urlsIn = (network: string, index: number) => ({
	peerUrls: [`https://${network}.${index + 1}:2380`],
	clientUrls: [`https://${network}.${index + 1}:2379`],
});

/** From the first of three hosts; the others are lost. */
function recovery(network: string): Promise<Plan> {
	const members = membersOf().map((member, index) => ({ ...member, ...urlsIn(network, index) }));
	const flags = {
		name: 'm0',
		'data-dir': '/var/lib/etcd',
		'initial-advertise-peer-urls': `https://${network}.1:2380`,
		'advertise-client-urls': `https://${network}.1:2379`,
	};
	const unit = { supervisor: 'systemd', execStart: '/usr/bin/etcd', dataDir: '/var/lib/etcd' } as const;
	const host: Assessed = {
		host: { name: 'm0', ssh: { name: 'm0', destination: `${network}.1`, sudo: false } },
		look: { ...unit, hostname: 'm0', flags, tools: {}, hasApiServer: false },
		certificates: [],
		disk: diskOf(0, { clusterId: `id-${network}`, database: databaseOf({ members }) }),
	};
	const lost = ['m1', 'm2'].map(name => ({ host: { name, isLost: true as const }, unreachable: '' }));
	const assessments = [host, ...lost];
	const survey = { id: `recover-${network}`, takenAt: 0, assessments, snapshots: [], foreignSnapshots: [] };
	return planRecovery({ ...survey, decision: decide(assessments) }, {}, new AbortController().signal);
}

/** Of one node, which is named differently than in the recovery. */
function renewal(changes: Partial<SurveyedNode>, destination = 'cp2'): Plan {
	const node = surveyedNode('cp2', { ...changes, host: { name: 'cp2', destination, sudo: false } });
	const plan = renewalPlan([node], false, 0);
	assert.ok(plan);
	return plan;
}

function maintenance(network: string, more = {}): Plan {
	const members = stateOf().members.map((member, index) => ({ ...member, ...urlsIn(network, index) }));
	return compactPlan(stateOf({ id: `id-${network}`, members, ...more }));
}

const atApiServer = (more: Partial<Plan['cluster']>) =>
	planOf([], { cluster: { name: '', id: 'uid', isProduction: false, ...more } });

/** Whether `second` is refused while `first` is resumed from its journal and waits in a manual step. */
async function excludes(first: Plan, second: Plan): Promise<boolean> {
	const runner = { connection: unlocked, secrets: {}, folder: makeTempDir('locks'), executors: {} };
	const steps = [stepOf(1, { action: { kind: 'manual', instructions: [] } })];
	await executePlan({ ...first, id: 'first', steps }, runner, yesHost({ byHand: async () => false }));
	let end: unknown;
	const byHand = async () => {
		end = await executePlan({ ...second, id: 'second', steps }, runner, yesHost()).catch((error: unknown) => error);
		return true;
	};
	assert.deepEqual(await resumePlan('first', runner, yesHost({ byHand })), { outcome: 'completed' });
	assert.deepEqual(readdirSync(runner.folder), ['plans'], 'no lock is left');
	if (end instanceof ClusterBusy) {
		assert.match(end.message, /Plan first is already running/);
		return true;
	}
	assert.deepEqual(end, { outcome: 'completed' });
	return false;
}

/** Resuming it would ask etcd for its identity, so it is given hosts, which skips that. */
const offline = (plan: Plan): Plan => ({ hosts: [], ...plan });

async function assertExclusion(expected: boolean, a: Plan, b: Plan): Promise<void> {
	assert.deepEqual([await excludes(offline(a), b), await excludes(offline(b), a)], [expected, expected]);
}

describe('Plans of one cluster exclude each other', () => {
	const peer = { urls: [`https://${ours}.2:2380`] };

	it('a renewal and a recovery, by the address of a member or by a host', async () => {
		await assertExclusion(true, renewal(peer), await recovery(ours));
		await assertExclusion(true, renewal({}, `${ours}.1`), await recovery(ours));
	});

	it('a renewal and a maintenance plan, while the API server is down', () =>
		assertExclusion(true, renewal(peer), maintenance(ours)));

	it('a plan at the API server and the others', async () => {
		await assertExclusion(true, atApiServer({ createdAt }), maintenance(ours, { createdAt }));
		await assertExclusion(true, atApiServer({ createdAt }), renewal({ createdAt }));
		await assertExclusion(true, atApiServer({ urls: ['https://api:6443/'] }), renewal({ urls: ['https://api:6443'] }));
	});

	it('a restore and a plan for the cluster that it starts', () =>
		assertExclusion(true, planOf([], { restoredId: `id-${ours}` }), maintenance(ours)));

	it('a plan of an earlier version, which has only the ID', async () => {
		await assertExclusion(true, atApiServer({ id: `id-${ours}` }), await recovery(ours));
	});

	it('but not those of other clusters, even with the same loopback URL or proxy', async () => {
		await assertExclusion(false, renewal(peer), await recovery(theirs));
		await assertExclusion(false, maintenance(ours), await recovery(theirs));
		const local = 'https://127.0.0.1:2379';
		await assertExclusion(false, renewal({ urls: [local] }), atApiServer({ urls: [local] }));
		const proxied = (id: string) => atApiServer({ id, urls: [`https://proxy/k8s/clusters/${id.repeat(300)}`] });
		await assertExclusion(false, proxied('a'), proxied('b'));
	});
});
