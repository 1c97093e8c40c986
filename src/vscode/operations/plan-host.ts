import { window } from 'vscode';
import type { Approval, ApprovalRequest, PlanHost } from '../../operations/run/plan-host.ts';
import { t } from '../../base/localize.ts';
import type { Plan } from '../../operations/plan.ts';
import { runbook } from '../../operations/runbook.ts';
import type { App } from '../app.ts';
import { showBehindPrompt } from '../documents/show.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { listTerminalButtons } from '../terminal/plan-terminal.ts';
import type { Button } from './plan-buttons.ts';
import type { PlanPart } from './plan-part.ts';

export interface Confirmation {
	/** Whether Enter may confirm a plan without warnings and losses. Not after another question: the key can still be down. */
	readonly isFirstQuestion: boolean;
	/** Called after the user has confirmed. Throws if the plan must not run any more. */
	demandCurrent(): Promise<void>;
}

/** The plan runner's interface in VS Code: plan, question, progress and manual steps are on the cluster's page. */
export function planHost(
	app: App,
	part: PlanPart,
	confirmation: Confirmation,
	offers: readonly Button[] = [],
): PlanHost {
	const abort = new AbortController();
	let status = '';
	let shown: string | undefined;
	let plan: Plan | undefined;
	let stopReason: string | undefined;
	const showStatus = (buttons?: readonly Button[]) => {
		const stopping = abort.signal.aborted ? [t('Stopping after this step.')] : [];
		const sentences = [...(stopReason === undefined ? [] : [stopReason]), status, ...stopping];
		part.show({ stage: 'running', sentences }, buttons);
	};
	const cancel = {
		label: t('Cancel'),
		press: () => {
			abort.abort();
			showStatus();
		},
	};
	return {
		signal: abort.signal,
		show: text => void (shown = text),
		approve: async request => {
			plan = request.plan;
			const others = [...offers, runbookButton(app, request.plan, shown)];
			const approval = await approve(part, request, confirmation, others);
			if (approval.approved) {
				status = t('Starting…');
				showStatus([cancel]);
				await confirmation.demandCurrent();
			}
			return approval;
		},
		progress: (number, all, step, detail) => {
			status = t('Step {0} of {1}: {2}', number, all, step.title);
			part.showStep(step.id, { state: 'running', detail });
			showStatus();
		},
		ended: (number, all, step, state, detail) => {
			app.log.info(`${number}/${all} ${step.title}: ${state}${detail === undefined ? '' : `. ${detail}`}`);
			// The reason for a stop is shown above the steps, also while the plan puts its change back.
			stopReason ??= state === 'failed' ? detail : undefined;
			part.showStep(step.id, state === 'failed' || state === 'cancelled' ? { state } : { state, detail });
		},
		askToKeep: async reason => {
			const sentences = [reason, t('Check the cluster yourself. The timer on the host is still running.')];
			const answer = part.ask({ stage: 'running', sentences }, [
				{ label: t('Keep'), value: true, isMain: true },
				{ label: t('Put Back'), value: false },
			]);
			void part.notifyIfHidden();
			const isKept = await answer;
			showStatus([cancel]);
			return isKept;
		},
		byHand: async (step, instructions) => {
			const terminal = await listTerminalButtons(app, part.key, plan, step);
			if (abort.signal.aborted) {
				return false;
			}
			const answer = part.ask(
				{ stage: 'running', sentences: [status, ...instructions], command: step.command },
				[
					{ label: t('Mark as Done'), value: true, isMain: true },
					{ label: t('Cancel'), value: false },
				],
				terminal,
			);
			void part.notifyIfHidden();
			const isDone = (await answer) ?? false;
			showStatus([cancel]);
			return isDone;
		},
	};
}

async function approve(
	part: PlanPart,
	{ plan, question, wanted }: ApprovalRequest,
	{ isFirstQuestion }: Confirmation,
	others: readonly Button[],
): Promise<Approval> {
	const isHarmless = plan.losses.length === 0 && !plan.warnings?.length;
	for (let isDefault = isFirstQuestion && isHarmless; ; isDefault = false) {
		const choices = [
			{ label: wanted === undefined ? t('Run Plan') : t('Run Plan…'), value: true, isMain: true, isDefault },
			{ label: t('Cancel'), value: false },
		];
		const shown = { stage: 'review', title: plan.title, plan, sentences: [question] } as const;
		const isChosen = await part.ask(shown, choices, others);
		if (!isChosen || wanted === undefined) {
			return { approved: isChosen === true && part.isOpen };
		}
		const typed = await window.showInputBox({
			title: plan.title,
			prompt: question,
			placeHolder: wanted,
			ignoreFocusOut: true,
			validateInput: text => (text === wanted ? undefined : t('Type {0} to confirm', wanted)),
		});
		if (typed !== undefined) {
			return { approved: part.isOpen, typed };
		}
	}
}

/** Runbooks of this window, so that they can be reopened. */
const runbooks = new Map<string, string>();

/** Opens the plan as a read-only document, with the conditions of each step and how to undo it. */
export function runbookButton(app: App, plan: Plan, text = runbook(plan)): Button {
	const open = () => {
		runbooks.set(plan.id, text);
		app.documents.register('plan', async id => runbooks.get(id));
		return showBehindPrompt(app, documentUri('plan', `${plan.title}.md`, plan.id));
	};
	const press = () => void open().catch((error: unknown) => app.log.bug(error));
	return { label: t('Open Runbook'), isRepeatable: true, press };
}
