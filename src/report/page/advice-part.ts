import { t } from '../../base/localize.ts';
import { stepText } from '../../engine/action-text.ts';
import { shownCommands } from '../../engine/shown-commands.ts';
import type { ActionStep } from '../../model/action.ts';
import type { Finding } from '../../model/finding.ts';
import type { ShownStep } from './cards.ts';
import { formatClock } from './course-words.ts';
import { html, keepFlagsWhole, prose, type Html } from './html.ts';
import type { PageAction, PageLinks } from './links.ts';

export interface CardAction extends PageAction {
	/** The steps of a cause that it does, or all of the remedy of a finding. */
	readonly does?: readonly ActionStep[] | 'remedy' | undefined;
}

/** The steps of a cause. The commands of a step are folded if a button does it. */
export function stepList(steps: readonly ActionStep[], links: PageLinks, buttons: readonly CardAction[] = []): Html {
	return progressList(
		steps.map(step => ({ step })),
		links,
		buttons,
	);
}

/** The same with the steps that are done. `now` is the time of the last poll. */
export function progressList(
	steps: readonly ShownStep[],
	links: PageLinks,
	buttons: readonly CardAction[] = [],
	now = 0,
): Html {
	const items = steps.map(({ step, doneAt, note, isNext }) => {
		if (doneAt !== undefined) {
			const done = [t('Verified at {0}.', formatClock(doneAt, now)), note ?? ''].join(' ');
			return html`<li class="step-done">
				<span class="step">${prose(step.text)}</span> <span class="done-at">${done}</span>
			</li>`;
		}
		const content = openStep(step, links, buttons);
		return isNext
			? html`<li aria-current="step"><span class="next">${t('Next:')}</span> ${content}</li>`
			: html`<li>${content}</li>`;
	});
	const [only, ...others] = steps;
	return only && others.length === 0 && only.doneAt === undefined
		? openStep(only.step, links, buttons)
		: html`<ol>
				${items}
			</ol>`;
}

function openStep(step: ActionStep, links: PageLinks, buttons: readonly CardAction[]): Html {
	const copy = copyButton(links);
	const isByButton = buttons.some(({ does }) => does !== 'remedy' && does?.includes(step));
	const commands = shownCommands(step).map(
		(command, index) =>
			html`<div class="copyable">
				<pre class="command">${keepFlagsWhole(command)}</pre>
				${copy}${isByButton ? undefined : terminalLink(step, index, links)}
			</div>`,
	);
	const { terminalFor: _terminalFor, ...withoutTerminal } = links;
	const byHand = step.byHand && folded(t('Manual steps'), stepList(step.byHand, withoutTerminal));
	if (!isByButton || commands.length === 0) {
		return html`${prose(stepText(step), copy)}${commands}${byHand}`;
	}
	const title = step.host === undefined ? t('Command line') : t('Command line on {0}', step.host);
	return html`${prose(stepText({ ...step, host: undefined }), copy)}${folded(title, html`${commands}${byHand}`)}`;
}

/** The remedy of a finding. It is folded if a button does the same. */
export function remedyPart({ remedy }: Finding, links: PageLinks, buttons: readonly CardAction[] = []): Html {
	const text = prose(remedy, copyButton(links));
	return buttons.some(({ does }) => does === 'remedy')
		? folded(t('Command line'), html`<p class="action">${text}</p>`)
		: html`<p class="action"><strong>${t('What to do:')}</strong> ${text}</p>`;
}

function terminalLink(step: ActionStep, index: number, links: PageLinks): Html | undefined {
	const href = links.terminalFor?.(step, step.commands?.[index] ?? '');
	const hint = t('Types the command, and does not press Enter');
	return href === undefined
		? undefined
		: html`<a class="terminal" href="${href}" title="${hint}">${t('Run in Terminal')}</a>`;
}

function folded(title: string, content: Html): Html {
	return html`<details>
		<summary>${title}</summary>
		${content}
	</details>`;
}

/** Copies the element before it. Its label is drawn by the style, so that it is not part of a selected text. */
function copyButton({ canCopy }: PageLinks): Html | undefined {
	return canCopy ? html`<button type="button" class="copy" aria-label="${t('Copy')}"></button>` : undefined;
}
