import { createInterface } from 'node:readline/promises';
import type { Approval, ApprovalRequest, PlanHost } from '../../operations/run/plan-host.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { outcomeInWords } from '../../operations/outcome-in-words.ts';
import { planSummary } from '../../operations/plan-summary.ts';
import { saveRunbook } from '../../operations/run/journals.ts';
import { clusterLabel, isCluster, type Plan, type Step } from '../../operations/plan.ts';
import type { OperationFlags } from './flags.ts';
import { notify, print, showStatus } from '../print.ts';
import { escapeLine } from '../../base/escape.ts';

export interface TerminalPlanHost extends PlanHost {
	/** Whether the user was asked to do this manual step, or said that it is done. */
	hasAskedFor(step: Step): boolean;
	done(): void;
}

/** Runs a plan in a terminal. The first Ctrl-C stops after the current step, the second one immediately. */
export function terminalPlanHost(flags: Pick<OperationFlags, 'yes' | 'cluster' | 'byHandDone'>): TerminalPlanHost {
	const abort = new AbortController();
	let isDoneByHand = flags.byHandDone ?? false;
	let asked: string | undefined;
	const stop = () => {
		notify(t('Stopping after this step. Press Ctrl-C again to stop immediately.'));
		abort.abort();
	};
	process.once('SIGINT', stop);
	return {
		signal: abort.signal,
		show: async (text, plan) => {
			await print(`${planSummary(plan, await saveRunbook(plan.id, text))}\n`);
		},
		approve: request => approve(request, flags, abort.signal),
		progress: progressLines(),
		ended: (number, all, step, outcome, reported) => {
			// The option is for one step, also if the plan saw by itself that this one is done.
			isDoneByHand &&= step.action.kind !== 'manual';
			notify(
				`${number}/${all} ${step.title}: ${outcomeInWords(outcome)}${reported === undefined ? '' : `. ${reported}`}`,
			);
		},
		askToKeep: async reason => (flags.yes || !process.stdin.isTTY ? undefined : askToKeep(reason, abort.signal)),
		byHand: async (step, instructions) => {
			asked = step.id;
			return isDoneByHand || byHand(step, instructions, abort.signal);
		},
		hasAskedFor: ({ id }) => id === asked,
		done: () => process.removeListener('SIGINT', stop),
	};
}

const logEveryMs = 10_000;

/** On a terminal, one line that is updated; otherwise one line for the start of each step, and its status every 10 s. */
function progressLines(): PlanHost['progress'] {
	let loggedAt = 0;
	return (number, all, { title }, message) => {
		const line = `${number}/${all} ${title}${message === undefined ? '' : `: ${message}`}`;
		if (process.stderr.isTTY) {
			showStatus(line);
		} else if (message === undefined || performance.now() - loggedAt >= logEveryMs) {
			loggedAt = performance.now();
			notify(line);
		}
	};
}

/** A wrong cluster name ends the command before any change, even if no question would be asked. */
async function approve(
	{ plan, question, wanted }: ApprovalRequest,
	{ yes, cluster }: Pick<OperationFlags, 'yes' | 'cluster'>,
	signal: AbortSignal,
): Promise<Approval> {
	demandCluster(plan, cluster);
	if (yes) {
		if (cluster === undefined) {
			throw new ExpectedError(t('--yes requires --cluster {0} to confirm the cluster.', clusterLabel(plan.cluster)));
		}
		return { approved: true, ...(wanted !== undefined && { typed: wanted }) };
	}
	const answer = await ask(wanted === undefined ? `${question} [y/N] ` : `${question} `, signal);
	return wanted === undefined ? { approved: /^(y|yes|是)$/i.test(answer) } : { approved: answer !== '', typed: answer };
}

export function demandCluster({ cluster }: Pick<Plan, 'cluster'>, named: string | undefined): void {
	if (named !== undefined && !isCluster(cluster, named)) {
		throw new ExpectedError(
			t('This is cluster {0}, not {1}. No changes were made.', clusterLabel(cluster), named === '' ? '""' : named),
		);
	}
}

/** Neither answer is safer than the other, so there is no default. */
async function askToKeep(reason: string, signal: AbortSignal): Promise<boolean> {
	notify(reason, t('Check the cluster yourself. The timer on the host is still running.'));
	for (;;) {
		const answer = await ask(`${t('Keep the change? Answer n to put it back.')} [y/n] `, signal);
		if (/^(y|yes|是|n|no|否)$/i.test(answer)) {
			return /^(y|yes|是)$/i.test(answer);
		}
	}
}

async function byHand(
	{ title, command }: Step,
	instructions: readonly string[],
	signal: AbortSignal,
): Promise<boolean> {
	notify(title);
	[...instructions, ...(command === '' ? [] : command.split('\n'))].forEach(line => notify(`  ${line}`));
	if (!process.stdin.isTTY) {
		notify(t('This is a manual step. After you complete it, continue with --by-hand-done.'));
		return false;
	}
	return /^(y|yes|是)$/i.test(await ask(`${t('Done?')} [y/N] `, signal));
}

async function ask(question: string, signal: AbortSignal): Promise<string> {
	if (!process.stdin.isTTY) {
		throw new ExpectedError(t('Cannot ask for confirmation without a terminal. Use --yes and --cluster NAME.'));
	}
	const terminal = createInterface({ input: process.stdin, output: process.stderr });
	try {
		return (await terminal.question(escapeLine(question), { signal })).trim();
	} finally {
		terminal.close();
	}
}
