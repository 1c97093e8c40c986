import { t } from '../base/localize.ts';
import { html, prose, type Html } from '../report/page/html.ts';
import { diffLines } from './changes/diff-lines.ts';
import type { StepOutcome } from './journal.ts';
import { outcomeInWords } from './outcome-in-words.ts';
import type { FileDiff, Plan, Step } from './plan.ts';

/** A plan on the cluster page, from its preparation to its result. */
export interface PlanView {
	/** `review`: the plan waits for an answer, and has not started. */
	readonly stage: 'preparing' | 'review' | 'running' | 'completed' | 'stopped';
	readonly title: string;
	readonly plan?: Plan | undefined;
	/** By step ID; missing for a step that has not started. */
	readonly steps: ReadonlyMap<string, StepView>;
	/** The question, status or result. The first sentence is emphasized. */
	readonly sentences: readonly string[];
	/** What the user must run for a manual step. */
	readonly command?: string | undefined;
	readonly buttons: readonly PlanButton[];
	/** The page scrolls to the section when this changes. */
	readonly revealId: string;
	/** The focus moves when this changes: to the default button, or else to the question. */
	readonly focusId?: string | undefined;
}

export interface StepView {
	readonly state: StepOutcome | 'running';
	readonly detail?: string | undefined;
}

export interface PlanButton {
	readonly label: string;
	/** Undefined while the button is disabled. */
	readonly href?: string | undefined;
	readonly isMain?: boolean | undefined;
	readonly isDefault?: boolean | undefined;
}

/** Longer commands are scripts for hosts, which would hide the other steps. */
const maxLines = 6;

const style = `
.plan { margin-bottom: 20px; scroll-margin-top: 12px; } .plan h2 { font-size: 1.15em; padding: 2px 0; } .plan h3 { display: block; font-size: .95em; margin-top: 10px; }
.card.plan.review, .card.plan.running { border-inline-start-color: var(--info); } .card.plan.completed { border-inline-start-color: var(--good); } .card.plan.stopped { border-inline-start-color: var(--error); }
.plan ol { margin: 4px 0; padding-inline-start: 2em; } .plan li { overflow-wrap: anywhere; } .plan pre { margin: 2px 0 6px; } .plan progress { display: block; width: 100%; height: 6px; margin: 6px 0; accent-color: var(--info); }
.plan .outcome { margin-inline-start: 6px; color: var(--dim); } .plan .done > .outcome, .plan .was-done > .outcome { color: var(--fg); } .plan .done > .outcome::before, .plan .was-done > .outcome::before { content: '✓ '; color: var(--good); }
.plan .failed > .outcome::before { content: '✕ '; color: var(--error); } .plan li.running > span, .plan li.failed > span, .plan li.cancelled > span { color: var(--fg); font-weight: 600; }
.plan .diff span { display: block; min-height: 1lh; white-space: pre-wrap; padding-inline-start: 2ch; color: var(--dim); }
.plan .warnings { border-inline-start: 3px solid var(--warning); padding-inline-start: 24px; }
.plan .losses { border-inline-start: 3px solid var(--error); padding-inline-start: 24px; } .plan .prompt { outline: none; margin: 4px 0 6px; } .plan.review .prompt { border-top: 1px solid var(--line); margin-top: 10px; padding-top: 6px; } .plan a:not([href]) { opacity: .5; }
`;

/** Before the start, the question is last, directly below the possible losses. Afterward, status and buttons are first. */
export function planSection(view: PlanView): Html {
	const { stage, title, plan, revealId } = view;
	const content =
		stage === 'review' && plan
			? html`${review(plan, view)}${prompt(view)}`
			: html`${progress(view)}${prompt(view)}${plan && stepList(plan, view)}`;
	return html`<section class="card plan ${stage}" aria-label="${title}" data-reveal="${revealId}">
		<h2>${title}</h2>
		${content} ${{ html: `<style>${style}</style>` }}
	</section>`;
}

function review(plan: Plan, view: PlanView): Html {
	const { warnings = [], notes, losses } = plan;
	const items = (sentences: readonly string[]) => sentences.map(sentence => html`<li>${prose(sentence)}</li>`);
	return html`${
			warnings.length === 0
				? undefined
				: html`<h3>${t('Warnings')}</h3>
						<ul class="warnings">
							${items(warnings)}
						</ul>`
		}
		${
			notes.length === 0
				? undefined
				: html`<ul>
						${items(notes)}
					</ul>`
		}
		${plan.diffs?.map(diffPart)}
		<h3>${t('Steps')}</h3>
		${stepList(plan, view)}
		<h3>${t('Possible data loss')}</h3>
		${
			losses.length === 0
				? html`<p>${t('None.')}</p>`
				: html`<ul class="losses">
						${items(losses)}
					</ul>`
		}`;
}

function diffPart(diff: FileDiff): Html {
	const lines = diffLines(diff).map(({ mark, text }) => {
		if (mark === '-' || mark === '+') {
			return mark === '-' ? html`<del>${text}</del>` : html`<ins>${text}</ins>`;
		}
		return html`<span>${mark === '…' ? mark : text}</span>`;
	});
	return html`<h3>${diff.name}</h3>
		<pre class="diff">${lines}</pre>`;
}

function progress({ stage, plan, steps }: PlanView): Html | undefined {
	const done = [...steps.values()].filter(({ state }) => state === 'done' || state === 'was-done').length;
	return stage === 'running' && plan
		? html`<progress aria-label="${t('Steps')}" max="${plan.steps.length}" value="${done}"></progress>`
		: undefined;
}

function prompt({ sentences: [first, ...others], command, buttons, focusId }: PlanView): Html {
	const focus = focusId === undefined ? undefined : html` data-focus="${focusId}"`;
	const links = buttons.map(({ label, href, isMain, isDefault }) =>
		href === undefined
			? html`<a class="${isMain ? 'main' : ''}">${label}</a> `
			: html`<a class="${isMain ? 'main' : ''}" href="${href}" ${isDefault ? focus : undefined}>${label}</a> `,
	);
	return html`<div class="prompt" tabindex="-1" ${buttons.some(({ isDefault }) => isDefault) ? undefined : focus}>
		<div role="status">
			${first === undefined ? undefined : html`<p><strong>${prose(first)}</strong></p>`}
			${others.map(sentence => html`<p>${prose(sentence)}</p>`)}
		</div>
		${command ? html`<pre class="command">${command}</pre>` : undefined}
		<p class="actions">${links}</p>
	</div>`;
}

function stepList(plan: Plan, { stage, steps, command }: PlanView): Html {
	const items = plan.steps.map(step => {
		const { state, detail } = steps.get(step.id) ?? {};
		const isDone = state === 'done' || state === 'was-done';
		const outcome = state && (state === 'running' ? t('running') : outcomeInWords(state));
		return html`<li class="${state}">
			<span>${step.title}</span> ${outcome && html`<span class="outcome">${outcome}</span>`}
			${detail ? html`<p class="dim">${detail}</p>` : undefined}
			${stage === 'review' && !isDone ? instructionsOf(step) : undefined}
			${!isDone && (stage === 'review' || (state && !command)) ? commandOf(step) : undefined}
		</li>`;
	});
	// A recovery has dozens of steps; its parts are the overview.
	const starts = plan.steps.flatMap(({ part }, index) =>
		index === 0 || part !== plan.steps[index - 1]?.part ? index : [],
	);
	return html`${starts.map((start, index) => {
		const part = plan.steps[start]?.part;
		return html`${part && html`<p><strong>${part}</strong></p>`}
			<ol start="${start + 1}">
				${items.slice(start, starts[index + 1])}
			</ol>`;
	})}`;
}

function instructionsOf({ action }: Step): Html[] {
	return action.kind === 'manual'
		? action.instructions.map(sentence => html`<p class="dim">${prose(sentence)}</p>`)
		: [];
}

function commandOf({ command }: Step): Html | undefined {
	const lines = command.split('\n').length;
	const text = html`<pre class="command">${command}</pre>`;
	if (lines > maxLines) {
		return html`<details>
			<summary>${t('Script with {0} {0|line|lines}', lines)}</summary>
			${text}
		</details>`;
	}
	return command === '' ? undefined : text;
}
