import { render } from '../../app/render.ts';
import { t } from '../../base/localize.ts';
import { isFailing } from '../../engine/first-line.ts';
import { decideVerdict } from '../../engine/verdict.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { describeTimers } from '../../host/checks/change-unconfirmed.ts';
import { describeOffer, listFixes, type OfferedFix } from '../../operations/changes/choose-fix.ts';
import { describeTrialStop, hasLeftChanges } from '../../operations/changes/trial-stop.ts';
import { isUndoable } from '../../operations/changes/undo-plan.ts';
import type { Plan } from '../../operations/plan.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { exitOfDiagnosis } from '../exit-code.ts';
import { notify, print, printLines } from '../print.ts';
import { version } from '../product.ts';
import type { SourceRun } from '../sources.ts';
import type { FixFlags } from './fix-source.ts';
import { undoCommand } from './operate.ts';

/** A fix that was considered: its plan has ended, or there is a reason why it did not run. */
export type Attempt = OfferedFix & {
	readonly plan?: Plan;
	readonly end?: PlanEnd;
	readonly reason?: string;
	/** In a dry run: `--yes` would approve it. */
	readonly isCovered?: boolean;
};

/** `confirmed` has a line for each interrupted plan that was ended. */
export async function printChanged(
	attempts: readonly Attempt[],
	confirmed: readonly string[],
	flags: FixFlags,
): Promise<void> {
	const ofAttempts = attempts.flatMap(attempt => {
		const { plan, end } = attempt;
		if (!plan || !end || !hasChanged(end)) {
			return [];
		}
		const title = end.outcome === 'completed' ? plan.title : t('{0}: stopped', plan.title);
		const undo = plan.steps.some(isUndoable) ? [`  ${t('To undo, run: {0}', undoCommand(plan.id, flags))}`] : [];
		return [`- ${title}`, `  ${describeOffer(attempt)}`, ...undo];
	});
	const lines = [...confirmed, ...ofAttempts];
	await printLines(lines.length === 0 ? ['', t('No changes were made.')] : ['', t('Changed:'), ...lines]);
}

function hasChanged(end: PlanEnd): boolean {
	return end.outcome === 'put-back' ? hasLeftChanges(end) : end.outcome !== 'refused';
}

/** Prints the last diagnosis unless all is well. Returns the exit code: 0 only if it has read every host, and found no cause and no timer. */
export async function printLeft(run: SourceRun, attempts: readonly Attempt[]): Promise<number> {
	const { explained, firstLine } = decideVerdict(run.report, { source: 'live' });
	const { causes, risks } = explained;
	const hasErrors = isFailing(firstLine.status) || risks.some(({ severity }) => severity === 'error');
	const { code, reason } = exitOfDiagnosis(run, true, 'error');
	const hosts = run.collected.facts.hosts ?? [];
	const unread = hosts.flatMap(host => ('failure' in host ? `- ${host.failure.message}` : []));
	const timers = machinesOf(hosts).flatMap(describeTimers);
	const isKnown = code !== 2 && reason === undefined && unread.length === 0;
	if (causes.length === 0 && !hasErrors && isKnown && timers.length === 0) {
		await printLines([t('No cause is left.')]);
		return 0;
	}
	const fixes = listFixes(causes);
	const lines = causes.flatMap(cause => {
		const keys = fixes.find(each => each.cause === cause)?.keys;
		const why = keys ? describeAttempt(attempts.find(each => each.keys.some(key => keys.includes(key)))) : undefined;
		return [`- ${cause.title}`, ...(why ?? t('Follow the steps of this cause.')).split('\n').map(line => `  ${line}`)];
	});
	const heading = causes.length > 0 ? t('Left:') : t('No cause was found, but the cluster is not known to be healthy.');
	const guesses = attempts
		.filter(({ guess, end }) => guess && end?.outcome !== 'completed')
		.flatMap(attempt => [
			`- ${describeOffer(attempt)}`,
			...describeAttempt(attempt)
				.split('\n')
				.map(line => `  ${line}`),
		]);
	await printLines(['', heading, ...lines, ...timers.map(line => `- ${line}`), ...unread, ...guesses, '']);
	await print(render(run, 'text', version));
	if (reason !== undefined) {
		notify(reason);
	}
	return causes.length + timers.length > 0 || hasErrors ? 1 : 2;
}

function describeAttempt({ end, reason }: Pick<Attempt, 'end' | 'reason'> = {}): string {
	if (!end) {
		return reason ?? t('Its fix was not tried. Run `quorum fix` again.');
	}
	switch (end.outcome) {
		case 'completed':
			return t('Its fix ran, but the cause is still there.');
		case 'refused':
			return t('You did not approve its fix.');
		case 'put-back':
			return [end.reported, ...describeTrialStop(end)].join('\n');
		default:
			return t('Stopped at step "{0}": {1}', end.stopped.title, end.reported);
	}
}
