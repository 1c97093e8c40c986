import { commands } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { stepsAfterPlan } from '../../operations/recovery/steps-after-plan.ts';
import { stepText } from '../../engine/action-text.ts';
import { shownCommands } from '../../engine/shown-commands.ts';
import { t } from '../../base/localize.ts';
import { isUnlocked } from '../../etcd/connection/connection.ts';
import { describeTrialStop, hasLeftChanges, type TrialStop } from '../../operations/changes/trial-stop.ts';
import { describeManualUndo, isUndoable } from '../../operations/changes/undo-plan.ts';
import { assertRunnable, CertificateRequired } from '../../operations/in-pods.ts';
import { standingOf } from '../../operations/journal.ts';
import { findKeyCall } from '../../operations/keys/undo-plan.ts';
import { freedInWords, wayBackHeading } from '../../operations/outcome-in-words.ts';
import { changesCluster, isPlanOfChanges, type Plan } from '../../operations/plan.ts';
import { executePlan, resumePlan, type PlanEnd, type PlanRunner } from '../../operations/run/execute-plan.ts';
import type { PlanStop } from '../../operations/run/execute-steps.ts';
import { journalOf } from '../../operations/run/plans.ts';
import type { App } from '../app.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { assertFresh } from './plan-age.ts';
import type { Button } from './plan-buttons.ts';
import { planHost, runbookButton } from './plan-host.ts';
import { PlanPart } from './plan-part.ts';
import { demandUnchanged, unlock, unlockOffer } from './unlock.ts';

type Diagnose = (key: string) => PromiseLike<unknown>;

/** A plan, and the way to its cluster. */
export interface Walk {
	readonly plan: Plan;
	readonly runner: PlanRunner;
	/** Undefined for a kubeconfig context, which is unlocked for one plan only. */
	readonly saved?: SavedConnection;
	readonly isResumed?: boolean;
	/** Diagnoses the cluster of the page, if the plan can fix its findings. */
	readonly diagnose?: Diagnose;
	/** Creates the plan again from the present state of the cluster. */
	readonly retry?: Button | undefined;
	/** Further buttons, while the plan waits for approval. */
	readonly offers?: readonly Button[];
}

/** Takes a plan from unlocking to its result in one section of the page. Undefined if it ends with an error. */
export async function walkPlan(app: App, part: PlanPart, given: Walk): Promise<PlanEnd | undefined> {
	// The page shows the members next to the plan, also of a cluster that was not connected.
	app.clusters.refresh(part.key);
	try {
		if (given.isResumed) {
			await showDoneSteps(part, given.plan);
		}
		assertSameCluster(app, part.key, given);
		assertRunnable(given.plan);
		const isLocked = changesCluster(given.plan) && !isUnlocked(given.runner.connection);
		const walk = isLocked ? await askToUnlock(app, part, given) : given;
		const end = walk ? await execute(app, part, walk, !isLocked) : ({ outcome: 'refused' } as const);
		showEnd(app, part, walk ?? given, end);
		return end;
	} catch (error) {
		part.fail(error, given.retry, error instanceof CertificateRequired ? [runbookButton(app, given.plan)] : []);
		return undefined;
	}
}

/** The user unlocked another cluster, as before a tunnel was moved. The runner itself checks the cluster of a resumed plan. */
function assertSameCluster(app: App, key: string, { plan, isResumed }: Walk): void {
	if (app.clusters.stateOf(key).formerId !== undefined && changesCluster(plan) && !isResumed) {
		throw new ExpectedError(
			t(
				'Another cluster now responds at this address. No changes were made. If it is the one that you mean, diagnose it first.',
			),
		);
	}
}

async function showDoneSteps(part: PlanPart, plan: Plan): Promise<void> {
	const journal = await journalOf(plan.id);
	for (const step of plan.steps) {
		const standing = standingOf(journal, step);
		if (standing !== 'open') {
			part.showStep(step.id, { state: standing === 'done' ? 'done' : 'cancelled' });
		}
	}
}

async function askToUnlock(app: App, part: PlanPart, walk: Walk): Promise<Walk | undefined> {
	const { plan, runner, saved } = walk;
	const { label, sentences } = saved
		? unlockOffer(saved)
		: {
				label: t('Unlock for This Plan'),
				sentences: [unlockQuestion(plan, runner.connection.name)],
			};
	const choices = [
		{ label, value: true, isMain: true },
		{ label: t('Cancel'), value: false },
	];
	const others = [...(walk.offers ?? []), runbookButton(app, plan)];
	if (!(await part.ask({ stage: 'review', title: plan.title, plan, sentences }, choices, others))) {
		return undefined;
	}
	if (!saved) {
		return { ...walk, runner: { ...runner, connection: { ...runner.connection, access: 'operations' } } };
	}
	const own = await unlock(app, saved);
	// A copy can have another name, by which an interrupted plan finds its connection.
	const cluster = { ...plan.cluster, name: own.connection.name };
	return withConnection(app, { ...walk, plan: { ...plan, cluster } }, own);
}

function unlockQuestion(plan: Plan, name: string): string {
	if (isPlanOfChanges(plan)) {
		return t('Quorum only reads from {0}. Allow this plan to change it?', name);
	}
	return plan.execContext === undefined
		? t('Quorum only reads from {0}. Allow this plan to change its etcd?', name)
		: t('Quorum only reads from {0}. Allow this plan to make changes with etcdctl in its etcd pods?', name);
}

async function withConnection(app: App, walk: Walk, saved: SavedConnection): Promise<Walk> {
	const secrets = await app.connections.secretsOf(saved);
	const connection = await app.clusters.connectionOf(saved);
	return { ...walk, saved, runner: { ...walk.runner, connection, secrets } };
}

async function execute(app: App, part: PlanPart, walk: Walk, isFirstQuestion: boolean): Promise<PlanEnd> {
	const { plan, runner, saved, isResumed } = walk;
	const demandCurrent = async () => {
		if (!isResumed) {
			assertFresh(plan, Date.now());
		}
		assertSameCluster(app, part.key, walk);
		if (saved) {
			await demandUnchanged(app, saved);
		}
	};
	const host = planHost(app, part, { isFirstQuestion, demandCurrent }, walk.offers);
	try {
		return await (isResumed ? resumePlan(plan.id, runner, host) : executePlan(plan, runner, host));
	} finally {
		// The plan may have saved or deleted snapshots.
		app.connections.refresh();
		app.clusters.refresh(part.key);
	}
}

function showEnd(app: App, part: PlanPart, walk: Walk, end: PlanEnd): void {
	const { plan, diagnose } = walk;
	if (end.outcome === 'refused') {
		part.close();
	} else if (end.outcome === 'completed') {
		const sentences = [
			...(end.freedBytes === undefined ? [] : [freedInWords(end.freedBytes)]),
			...stepsAfterPlan(plan).flatMap(step => [stepText(step), ...shownCommands(step).map(each => `\`${each}\``)]),
		];
		part.end({ stage: 'completed', title: t('{0}: completed', plan.title), sentences }, undoButtons(app, part, walk));
	} else if (end.outcome === 'put-back') {
		showPutBack(app, part, plan, end);
	} else if (isPlanOfChanges(plan)) {
		// An undo is not resumed. A new one skips what this one has done.
		// The page shows the diff already.
		const byHand = end.isOutdated ? describeManualUndo({ steps: plan.steps }, end.stopped) : [];
		const sentences = [t('Stopped at step "{0}": {1}', end.stopped.title, end.reported), ...byHand];
		const buttons = [...(walk.retry && !end.isOutdated ? [walk.retry] : []), runbookButton(app, plan)];
		part.end({ stage: 'stopped', title: t('{0}: stopped', plan.title), sentences }, buttons);
	} else {
		showStop(app, part, walk, end);
	}
	const isOutdated = isPlanOfChanges(plan)
		? end.outcome !== 'refused'
		: end.outcome === 'completed' && app.clusters.stateOf(part.key).diagnosis !== undefined;
	if (diagnose !== undefined && isOutdated) {
		void diagnoseAfter(app, part.key, diagnose);
	}
}

function showPutBack(app: App, part: PlanPart, plan: Plan, end: TrialStop): void {
	const isLeft = hasLeftChanges(end);
	const title = end.restored > 0 && !isLeft ? t('{0}: put back', plan.title) : t('{0}: stopped', plan.title);
	const [result = '', ...details] = describeTrialStop(end);
	const sentences = [result, t('Stopped at step "{0}": {1}', end.stopped.title, end.reported), ...details];
	const undo = isLeft && plan.steps.some(isUndoable) ? [undoButton(part, 'quorum.undoChanges', part.key, plan)] : [];
	part.end({ stage: 'stopped', title, sentences }, [...undo, runbookButton(app, plan)]);
}

function undoButtons(app: App, part: PlanPart, { plan, saved }: Walk): Button[] {
	if (isPlanOfChanges(plan) && plan.undoes === undefined) {
		const undo = plan.steps.some(isUndoable) ? [undoButton(part, 'quorum.undoChanges', part.key, plan)] : [];
		return [...undo, runbookButton(app, plan)];
	}
	return saved && findKeyCall(plan)
		? [undoButton(part, 'quorum.undoKeys', saved.key, plan), runbookButton(app, plan)]
		: [];
}

/** The button stays usable, because the user can cancel a question before the new plan takes the place of this one. */
function undoButton(part: PlanPart, command: string, key: string, { id }: Plan): Button {
	return part.button(t('Undo…'), () => commands.executeCommand(command, key, id), { isRepeatable: true });
}

/** A diagnosis that is still running has seen the cluster before the last step, and a new one would only join it. */
async function diagnoseAfter(app: App, key: string, diagnose: Diagnose): Promise<void> {
	if (app.session.isRunning(key)) {
		await Promise.allSettled([app.session.run(key, async () => undefined)]);
	}
	await diagnose(key);
}

/** The command that creates a recovery or a restore again. */
function startAgain(part: PlanPart, { id, steps }: Plan): Button | undefined {
	const command = steps.some(step => step.id.startsWith('bring-')) ? 'quorum.restoreSnapshot' : 'quorum.recoverCluster';
	return id.endsWith('-recover') ? part.button('', () => commands.executeCommand(command, part.key)) : undefined;
}

function showStop(app: App, part: PlanPart, walk: Walk, end: PlanStop): void {
	const { plan, diagnose, saved } = walk;
	const { outcome, stopped, reported, isOutdated, wayBack } = end;
	const number = plan.steps.findIndex(({ id }) => id === stopped.id) + 1;
	const sentences =
		outcome === 'failed'
			? [
					t('Step {0} of {1} failed: {2}', number, plan.steps.length, stopped.title),
					reported,
					isOutdated
						? t('To continue, create a new plan.')
						: t('Fix the cause, then resume the plan. Completed steps are not repeated.'),
				]
			: [
					t('Canceled at step {0} of {1}: {2}', number, plan.steps.length, stopped.title),
					reported,
					t('Completed steps are not undone. You can resume the plan.'),
				];
	sentences.push(...(wayBack ? [wayBackHeading(), ...wayBack] : []));
	const resume = async () => {
		// The user can have changed the connection to fix the cause.
		const now = saved && (await app.connections.find(saved.key));
		const current = now ? await withConnection(app, walk, now) : walk;
		await walkPlan(app, await PlanPart.open(app, part.key, plan.title), { ...current, isResumed: true });
	};
	const buttons = isOutdated ? [] : [part.button(t('Resume…'), resume, { isMain: true })];
	const retry = walk.retry ?? startAgain(part, plan);
	// The order of a defragmentation is for one leader, so it cannot be resumed under another.
	if (retry && (isOutdated || (outcome === 'failed' && plan.id.endsWith('defragment')))) {
		buttons.push({ ...retry, label: t('Create New Plan'), isMain: isOutdated === true });
	}
	if (diagnose !== undefined) {
		const again = () => diagnose(part.key);
		buttons.push(part.button(t('Find the Cause'), again, { isRepeatable: true }));
	}
	part.end({ stage: 'stopped', title: t('{0}: stopped', plan.title), sentences }, [
		...buttons,
		runbookButton(app, plan),
	]);
}
