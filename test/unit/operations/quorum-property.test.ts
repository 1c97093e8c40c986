import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { mock } from 'node:test';
import timers from 'node:timers/promises';
import * as fc from 'fast-check';
import { ExpectedError } from '../../../src/base/errors.ts';
import { liveVoters, type ClusterState } from '../../../src/operations/cluster-state.ts';
import type { Executors } from '../../../src/operations/executor.ts';
import { disarmPlan, nospacePlan } from '../../../src/operations/maintenance/alarms.ts';
import { compactPlan } from '../../../src/operations/maintenance/compact.ts';
import { defragmentPlan } from '../../../src/operations/maintenance/defragment.ts';
import { cancelDowngradePlan, validateDowngradePlan } from '../../../src/operations/maintenance/downgrade.ts';
import { deletePlan, putPlan } from '../../../src/operations/maintenance/edit-keys.ts';
import * as members from '../../../src/operations/maintenance/members.ts';
import { moveLeaderPlan } from '../../../src/operations/maintenance/move-leader.ts';
import { raiseQuotaPlan } from '../../../src/operations/maintenance/raise-quota.ts';
import { renewCertificatesPlan } from '../../../src/operations/maintenance/renew-certificates.ts';
import { snapshotPlan } from '../../../src/operations/maintenance/snapshot.ts';
import { changesCluster, type Plan, type Step } from '../../../src/operations/plan.ts';
import type { Assessment } from '../../../src/operations/recovery/assessment.ts';
import { decide, isRecovery } from '../../../src/operations/recovery/decide.ts';
import { seeCluster } from '../../../src/operations/run/etcd/cluster-state.ts';
import { seenOf } from '../../../src/operations/run/etcd/conditions.ts';
import { stateOf } from '../../support/cluster-state.ts';
import { databaseOf, diskOf, logOf } from '../../support/disks.ts';
import { fuzzRuns } from '../../support/fuzz-runs.ts';
import { runWithKills } from '../../support/killed-plans.ts';
import { faults, SimulatedCluster, type Health, type Layout } from '../../support/simulated-cluster.ts';

const stored = { count: 1, revision: 1, unless: [] };
const space = { snapshotPath: 'a.db', placeOf: () => undefined };

/** By the name of the function, and a variant after a space. */
const plans: Record<string, (state: ClusterState, member: string) => Plan> = {
	addMemberPlan: state => members.addMemberPlan(state, 'new', 'http://new:2380'),
	promotePlan: state => members.promotePlan(state, state.members.at(-1)?.name ?? ''),
	updateMemberPlan: (state, member) => members.updateMemberPlan(state, member, ['http://new:2380']),
	removeMemberPlan: members.removeMemberPlan,
	replaceMemberPlan: (state, member) => members.replaceMemberPlan(state, { member, snapshotPath: 'a.db' }),
	defragmentPlan: state => defragmentPlan(state),
	'defragmentPlan of one member': (state, member) => defragmentPlan(state, [member]),
	moveLeaderPlan: state => moveLeaderPlan(state),
	'moveLeaderPlan to a member': moveLeaderPlan,
	nospacePlan: state => nospacePlan(state, space),
	'nospacePlan with a quota': state => nospacePlan(state, { ...space, quotaBytes: 1024 ** 3 }),
	raiseQuotaPlan: state => raiseQuotaPlan(state, 1024 ** 3, space.placeOf),
	disarmPlan: state => disarmPlan(state, 'NOSPACE'),
	compactPlan: state => compactPlan(state),
	snapshotPlan: state => snapshotPlan(state, { path: 'a.db' }),
	putPlan: state => putPlan(state, 'a', 'b', stored),
	deletePlan: state => deletePlan(state, 'a', false, stored),
	validateDowngradePlan: state => validateDowngradePlan(state, '3.5'),
	cancelDowngradePlan,
	renewCertificatesPlan,
};

const fault = fc.constantFrom<Health>(...faults);
const health = (weight: number) =>
	fc.oneof({ arbitrary: fc.constant<Health>('healthy'), weight }, { arbitrary: fault, weight: 1 });
const layouts: fc.Arbitrary<Layout> = fc.record({
	voters: fc.array(health(3), { minLength: 1, maxLength: 5 }),
	learners: fc.array(health(1), { maxLength: 2 }),
	isElecting: fc.nat(9).map(number => number === 5),
	areLearnersHidden: fc.boolean(),
});
/** A member that fails or heals after the plan was created, while the plan runs or is killed. */
const failures = fc.option(
	fc.record({
		beforeStep: fc.nat(6),
		member: fc.nat(6),
		fault: fc.constantFrom<Health>(...faults, 'healthy'),
		isKilled: fc.boolean(),
	}),
	{ freq: 2 },
);

/** Undefined if the product refuses. */
async function unlessRefused<T>(work: () => T | Promise<T>): Promise<T | undefined> {
	try {
		return await work();
	} catch (error) {
		if (error instanceof ExpectedError) return undefined;
		throw error;
	}
}

async function readState(cluster: SimulatedCluster): Promise<ClusterState> {
	const given = cluster.voters.flatMap(({ clientUrls }) => clientUrls.map(cluster.open));
	return stateOf(await seeCluster(given, cluster.open));
}

function planFor(cluster: SimulatedCluster, name: string, member: number): Promise<Plan | undefined> {
	return unlessRefused(async () => plans[name]?.(await readState(cluster), `m${member % cluster.nodes.length}`));
}

/** Runs the steps with the conditions of the product. `beforeStep` returns true to kill the plan, which is then resumed. */
async function run(
	cluster: SimulatedCluster,
	plan: Plan,
	beforeStep: (index: number) => boolean = () => false,
): Promise<boolean> {
	const { open } = cluster;
	const started = new Set<number>();
	let current: Step | undefined;
	const act = async () => void (current && cluster.perform(current));
	const executors: Executors = {
		etcd: { act, ask: ({ question, endpoints }) => seenOf(question, endpoints.map(open), { open }) },
		file: { act, ask: async ({ question }) => ({ holds: question === 'snapshot-verified', reported: '' }) },
	};
	const { outcome } = await runWithKills(plan, executors, {
		// A step that is only confirmed has no effect.
		byHand: async step => step.action === current?.action && act().then(() => true),
		atStep: (step, index) => {
			current = step;
			const isKilled = !started.has(index) && beforeStep(index);
			started.add(index);
			return isKilled;
		},
	});
	return outcome === 'completed';
}

/** What a plan must say, before the approval, for a step that interrupts the cluster. */
const warnings = [
	[/^defragment-/, /Reads and writes (are|can be) blocked/],
	[/^quota-/, /unavailable while a member restarts/],
	[/^member-update/, /reads and writes can fail/],
] as const;

function assertQuorumHeld({ outages }: SimulatedCluster, plan: Plan, { voters }: Layout): void {
	// With three voters, there is a way without an interruption.
	const mayInterrupt = voters.length < 3 && changesCluster(plan);
	const isAnnounced = (id: string) =>
		mayInterrupt && warnings.some(([step, words]) => step.test(id) && words.test(plan.notes.join(' ')));
	assert.deepEqual(
		outages.filter(id => !isAnnounced(id)),
		[],
	);
}

describe('In simulated clusters of one to five voters with faults', () => {
	// A simulated learner does not catch up by waiting.
	before(() => {
		mock.method(timers, 'setTimeout', async () => undefined);
		syncBuiltinESMExports();
	});
	after(() => {
		mock.restoreAll();
		syncBuiltinESMExports();
	});

	it('every maintenance plan is tried', async () => {
		const folder = new URL('../../../src/operations/maintenance/', import.meta.url);
		const modules = await Promise.all(readdirSync(folder).map(file => import(new URL(file, folder).href)));
		const untried = modules.flatMap(Object.keys).filter(name => name.endsWith('Plan') && !(name in plans));
		assert.deepEqual(untried, ['grantPlan'], 'which only an API server runs');
	});

	it('plans count exactly the voters that can vote', () =>
		fc.assert(
			fc.property(layouts, async layout => {
				const cluster = new SimulatedCluster(layout);
				const counted = (await unlessRefused(async () => liveVoters(await readState(cluster)))) ?? [];
				assert.deepEqual(
					counted.map(({ id }) => id),
					cluster.leader ? cluster.healthyVoters.map(({ id }) => id) : [],
				);
			}),
			fuzzRuns(3000),
		));

	for (const name of Object.keys(plans)) {
		it(`${name} refuses, keeps the quorum or announces the interruption`, async () => {
			let completed = 0;
			await fc.assert(
				fc.property(layouts, fc.nat(6), failures, async (layout, member, failure) => {
					const cluster = new SimulatedCluster(layout);
					const plan = await planFor(cluster, name, member);
					if (!plan) return;
					const isCompleted = await run(cluster, plan, index => {
						const node = failure && cluster.nodes[failure.member % cluster.nodes.length];
						if (!node || index !== failure.beforeStep % plan.steps.length) return false;
						node.health = failure.fault;
						return failure.isKilled;
					});
					completed += Number(isCompleted);
					assertQuorumHeld(cluster, plan, layout);
				}),
				fuzzRuns(2000),
			);
			assert.ok(completed > 0, 'Refusing everything is not safe either.');
		});
	}

	it('the printed commands keep the quorum, too', () => {
		// Only the condition of its step shows whether a learner receives entries.
		const names = fc.constantFrom(...Object.keys(plans).filter(name => name !== 'promotePlan'));
		return fc.assert(
			fc.property(layouts, names, fc.nat(6), async (layout, name, member) => {
				const cluster = new SimulatedCluster(layout);
				const plan = await planFor(cluster, name, member);
				if (!plan) return;
				await unlessRefused(() => plan.steps.forEach(step => cluster.perform(step)));
				assertQuorumHeld(cluster, plan, layout);
			}),
			fuzzRuns(10_000),
		);
	});

	it('a faulty voter can be replaced while the others have quorum', () =>
		fc.assert(
			fc.property(layouts, async layout => {
				const cluster = new SimulatedCluster({ ...layout, learners: [] });
				const faulty = layout.voters.findIndex(each => each !== 'healthy');
				fc.pre(faulty >= 0 && cluster.leader !== undefined);
				const plan = await planFor(cluster, 'replaceMemberPlan', faulty);
				assert.ok(plan && (await run(cluster, plan)));
			}),
			fuzzRuns(500),
		));

	it('no member is removed after it has healed, or after the members have changed', async () => {
		const names = fc.constantFrom('removeMemberPlan', 'replaceMemberPlan');
		const changes = fc.constantFrom('heal', 'remove', 'move');
		await fc.assert(
			fc.property(fault, names, changes, fc.nat(2), fc.boolean(), async (down, name, change, at, isKilled) => {
				const voters: Health[] = ['healthy', 'healthy', 'healthy', 'healthy', down];
				const cluster = new SimulatedCluster({ voters, learners: [], isElecting: false, areLearnersHidden: false });
				const plan = await planFor(cluster, name, 4);
				const [, , , other, leaving] = cluster.nodes;
				assert.ok(plan && other && leaving);
				const removal = plan.steps.findIndex(({ id }) => id === 'member-remove');
				await run(cluster, plan, index => {
					if (index !== Math.min(at, removal)) return false;
					if (change === 'heal') leaving.health = 'healthy';
					if (change === 'remove') cluster.nodes = cluster.nodes.filter(node => node !== other);
					if (change === 'move') leaving.peerUrls = ['http://moved:2380'];
					return isKilled;
				});
				assert.ok(cluster.nodes.includes(leaving));
			}),
			fuzzRuns(200),
		);
	});

	it('a new member that is listed but does not respond yet is waited for', async () => {
		const { open } = new SimulatedCluster({
			voters: ['healthy'],
			learners: ['hanging'],
			isElecting: false,
			areLearnersHidden: false,
		});
		const seen = await seenOf({ name: 'caught-up', member: { id: 'a1' }, ratio: 0 }, [open('http://m0:2379')], {
			open,
		});
		assert.deepEqual(seen, { holds: false, reported: 'Could not check the progress of member a1: No response.' });
	});

	it('a recovery is offered only without a leader', async () => {
		let offered = 0;
		await fc.assert(
			fc.property(layouts, fc.array(fc.nat(6), { maxLength: 4 }), (layout, withoutSsh) => {
				const cluster = new SimulatedCluster(layout);
				const recoveries = decide(assess(cluster, withoutSsh)).ways.filter(isRecovery);
				offered += recoveries.length;
				assert.deepEqual(cluster.leader ? recoveries : [], []);
			}),
			fuzzRuns(3000),
		);
		assert.ok(offered > 0);
	});
});

/** What a recovery reads on the hosts. Members on hosts without SSH are asked at their client URLs. */
function assess(cluster: SimulatedCluster, withoutSsh: readonly number[]): Assessment[] {
	const { nodes } = cluster;
	const responding = nodes.filter(({ health }) => health !== 'dead' && health !== 'hanging');
	const confState = {
		voters: cluster.voters.map(({ id }) => id),
		learners: nodes.filter(({ isLearner }) => isLearner).map(({ id }) => id),
	};
	const answers = responding
		.filter(node => !node.isLearner && withoutSsh.includes(nodes.indexOf(node)))
		.map(node => ({
			name: node.name,
			url: node.clientUrls[0] ?? '',
			from: '',
			hasLeader: cluster.namedLeader(node) !== '0',
		}));
	return nodes.map((node, index) => {
		const { id, name } = node;
		const host = { name, memberName: name, ssh: { name, destination: name, sudo: false } };
		// With no host at all, a recovery knows no member that it could ask.
		if (withoutSsh.includes(index) && index > 0) return { host, unreachable: 'No route to host' };
		const look = { hostname: name, supervisor: 'systemd', flags: {}, tools: {}, hasApiServer: false } as const;
		const files = { database: databaseOf({ members: nodes, confState }), log: logOf({ confState }) };
		const learnerAnswer = node.health === 'healthy' ? 'learner' : undefined;
		const hasLeader = node.isLearner ? learnerAnswer : cluster.namedLeader(node) !== '0';
		return {
			host,
			look: node.health === 'dead' ? look : { ...look, process: { pid: 1, argv: ['etcd'] } },
			certificates: [],
			disk: diskOf(index, { memberId: id, memberName: name, ...files }),
			answers,
			...(responding.includes(node) && { hasLeader }),
		};
	});
}
