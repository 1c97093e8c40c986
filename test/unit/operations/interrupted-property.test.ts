import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { renewalPlan } from '../../../src/operations/certificates/renewal-plan.ts';
import type { Plan } from '../../../src/operations/plan.ts';
import { isAssessed } from '../../../src/operations/recovery/assessment.ts';
import { decide, isRecovery, restoreWay } from '../../../src/operations/recovery/decide.ts';
import { recoveryPlan } from '../../../src/operations/recovery/recovery-plan.ts';
import { savePresentSteps } from '../../../src/operations/recovery/save-present.ts';
import type { StepsEnd } from '../../../src/operations/run/execute-steps.ts';
import { clusterId } from '../../support/facts.ts';
import { fuzzRuns } from '../../support/fuzz-runs.ts';
import { runWithKills } from '../../support/killed-plans.ts';
import { keysOf, SimulatedHosts, type Host } from '../../support/simulated-hosts.ts';
import { now, surveyedNode } from '../../support/surveyed-node.ts';

/** What can happen to a cluster. `others` are the two hosts besides `host`. */
const happenings = {
	nothing: () => undefined,
	'elections fail': (_, host) => void (host.term += 3),
	'two members heal': (_, __, others) => others.forEach(heal),
	'all members heal': (_, host, others) => [host, ...others].forEach(heal),
	'clients write': cluster => cluster.write(),
	'two members heal, take a write and are cut off': (cluster, _, others) => {
		const before = others.map(({ isRunning }) => isRunning);
		others.forEach(heal);
		cluster.write();
		others.forEach((each, index) => Object.assign(each, { isCutOff: true, isRunning: before[index] }));
	},
	'a member is cut off': (_, host) => void (host.isCutOff = true),
	'a host fails': (_, host) => void (host.isOn = false),
	'a disk is lost': (_, host) => void Object.assign(host, { log: undefined, isRunning: false }),
	'a member of the new cluster starts empty': (_, host) => void (host.isNew && (host.log = [{ term: 1 }])),
	'certificates are replaced': (_, host) => void (host.certificates += Number(host.certificates >= 0)),
} satisfies Record<string, (cluster: SimulatedHosts, host: Host, others: readonly Host[]) => void>;
type Happening = keyof typeof happenings;

/** An administrator also starts a member that a plan has stopped. */
function heal(host: Host): void {
	Object.assign(host, { isCutOff: false, isRunning: host.isRunning || (host.log !== undefined && !host.isNew) });
}

function happen(cluster: SimulatedHosts, what: Happening, index: number): void {
	const [host] = cluster.hosts.slice(index);
	assert.ok(host);
	happenings[what](
		cluster,
		host,
		cluster.hosts.filter(each => each !== host),
	);
	cluster.settle();
}

interface Event {
	readonly step: number;
	/** `never`: the plan runs on. Otherwise it is killed before the step, or before or after its action. */
	readonly kill: 'never' | 'between' | 'before' | 'after';
	readonly what: Happening;
	readonly host: number;
}

function eventsOf(...whats: readonly Happening[]): fc.Arbitrary<Event[]> {
	const kill = fc.constantFrom<Event['kill']>('never', 'between', 'before', 'after');
	return fc.array(fc.record({ step: fc.nat(40), kill, what: fc.constantFrom(...whats), host: fc.nat(2) }), {
		maxLength: 4,
	});
}

/** A renewal that has begun cannot tell its own certificates from others. */
const anyEvents = eventsOf(...(Object.keys(happenings) as Happening[])).filter(events =>
	events.every(({ what, kill }) => what !== 'certificates are replaced' || kill !== 'before'),
);
const kinds = ['start', 'force-new-cluster', 'restore-snapshot', 'restore on purpose', 'renewal'] as const;
type Kind = (typeof kinds)[number];

/** One member lags behind. A recovery needs a cluster without quorum. */
function clusterFor(kind: Kind, lagging: number): SimulatedHosts {
	const cluster = new SimulatedHosts();
	happen(cluster, 'a member is cut off', lagging);
	cluster.write();
	if (kind !== 'restore on purpose' && kind !== 'renewal') {
		cluster.hosts.forEach(host => Object.assign(host, { isRunning: kind !== 'start', isCutOff: kind !== 'start' }));
	}
	cluster.settle();
	return cluster;
}

/** Undefined if the product offers no such plan. */
function planFor(cluster: SimulatedHosts, kind: Kind): Plan | undefined {
	if (kind === 'renewal')
		return renewalPlan(
			cluster.hosts.map(({ name }) => surveyedNode(name)),
			false,
			now,
		);
	const assessments = cluster.assess();
	const decision = decide(assessments);
	const isDeliberate = kind === 'restore on purpose';
	const way = isDeliberate
		? restoreWay(assessments, decision)
		: decision.ways.filter(isRecovery).find(each => each.kind === kind);
	const memberId = assessments.filter(isAssessed).find(({ hasLeader }) => hasLeader)?.disk?.memberId;
	const origin = { cluster: '', clusterId, member: '', etcdVersion: '', takenAt: 0, atLeastRevision: 0 };
	// The comparison with the snapshot reads real files.
	const best = cluster.hosts.find(({ name }) => name === decision.ranking[0]?.host);
	const compared = way?.kind === 'restore-snapshot' ? keysOf(best?.log).map(key => `Lost: ${key}`) : [];
	const plan =
		way &&
		recoveryPlan({ ...way, losses: [...way.losses, ...compared] }, decision, assessments, {
			...{ id: 'plan', createdAt: 0, cluster: { name: '', id: clusterId, isProduction: false }, restoredId: () => '' },
			file: { path: '/s.db', bytes: 1, sha256: 'ab', revision: 0, keys: 1, hasTrailer: true },
			...(isDeliberate && { deliberate: memberId ? savePresentSteps('', '/before.db', { ...origin, memberId }) : [] }),
		});
	return typeof plan === 'string' ? undefined : plan;
}

/** Also asserts that a resumed recovery stops no member of a cluster that has had a leader since the plan was created. */
async function run(cluster: SimulatedHosts, plan: Plan, events: readonly Event[]): Promise<StepsEnd> {
	const pending = new Set(events);
	const { elections } = cluster;
	let allowedStops = Infinity;
	const fire = (kills: readonly Event['kill'][]): boolean => {
		const index = plan.steps.findIndex(({ id }) => id === cluster.step?.id);
		const due = [...pending].filter(({ step, kill }) => step % plan.steps.length === index && kills.includes(kill));
		for (const event of due) {
			pending.delete(event);
			happen(cluster, event.what, event.host);
		}
		return due.some(({ kill }) => kill !== 'never');
	};
	const end = await runWithKills(plan, cluster.executors, {
		atStep: step => Boolean((cluster.step = step)) && fire(['never', 'between']),
		atLine: ({ kind }) => fire(kind === 'before' ? ['before'] : ['after']),
		onResume: () => {
			if (cluster.elections > elections && !plan.access?.allowsLeader)
				allowedStops = Math.min(allowedStops, cluster.stops);
		},
	});
	assert.ok(cluster.stops <= allowedStops, 'A healed cluster was stopped.');
	return end;
}

function assertNoSilentLoss({ givenUp, saved }: SimulatedHosts, { losses, steps }: Plan): void {
	const lost = [...givenUp];
	assert.deepEqual(
		lost.filter(key => !losses.includes(`Lost: ${key}`)),
		[],
		'These were lost, but not listed.',
	);
	if (steps.some(({ id }) => id === 'save-present')) {
		assert.deepEqual(
			lost.filter(key => !keysOf(saved).includes(key)),
			[],
			'The snapshot that undoes the restore lacks these.',
		);
	}
}

describe('A plan on simulated hosts that is killed between any two steps', () => {
	for (const kind of kinds) {
		const plans: Plan[] = [];
		const firstPlan = (lagging: number): Plan =>
			(plans[lagging] ??= planFor(clusterFor(kind, lagging), kind) ?? assert.fail('No plan'));

		it(`loses no acknowledged write that it did not list, whatever happens to the cluster: ${kind}`, async () => {
			let outdated = 0;
			await fc.assert(
				fc.property(fc.nat(2), anyEvents, async (lagging, events) => {
					const cluster = clusterFor(kind, lagging);
					const plan = firstPlan(lagging);
					const end = await run(cluster, plan, events);
					assertNoSilentLoss(cluster, plan);
					if (end.outcome === 'completed' || !end.isOutdated) return;
					outdated++;
					if (kind === 'renewal' || cluster.hosts.some(({ isNew, isCleared }) => isNew || isCleared)) return;
					// The way on is a new plan.
					cluster.saved = undefined;
					const next = planFor(cluster, kind);
					if (!next) return;
					const last = await run(cluster, next, []);
					assertNoSilentLoss(cluster, next);
					assert.ok(last.outcome === 'completed' || !last.isOutdated, 'The new plan is outdated, too.');
				}),
				fuzzRuns(1000),
			);
			assert.ok(outdated > 0);
		});

		it(`completes if only the terms rise: ${kind}`, () =>
			fc.assert(
				fc.property(fc.nat(2), eventsOf('nothing', 'elections fail'), async (lagging, events) => {
					const cluster = clusterFor(kind, lagging);
					const end = await run(cluster, firstPlan(lagging), events);
					assert.equal(end.outcome, 'completed', 'reported' in end ? `${end.stopped.id}: ${end.reported}` : '');
				}),
				fuzzRuns(100),
			));
	}
});
