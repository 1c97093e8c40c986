import { t } from '../../base/localize.ts';
import { byHandTitle, stepText } from '../../engine/action-text.ts';
import type { ActionStep } from '../../model/action.ts';
import type { Finding } from '../../model/finding.ts';
import { html, prose, type Html } from './html.ts';
import type { PageAction, PageLinks } from './links.ts';

/** The steps of a cause. The commands of a plan are folded if a button starts it. */
export function stepList(steps: readonly ActionStep[], links: PageLinks, buttons: readonly PageAction[] = []): Html {
	const copy = copyButton(links);
	const planned = hasMain(buttons) ? steps.find(({ repair }) => repair !== undefined) : undefined;
	const items = steps.map(step => {
		const commands = (step.commands ?? []).map(
			command =>
				html`<div class="copyable">
					<pre class="command">${command}</pre>
					${copy}
				</div>`,
		);
		const hasButton = step === planned && commands.length > 0;
		const byHand = step.byHand && folded(byHandTitle(), stepList(step.byHand, links));
		const shown = hasButton ? folded(t('Command line'), html`${commands}${byHand}`) : html`${commands}${byHand}`;
		return html`${prose(stepText(step), copy)}${shown}`;
	});
	return items.length === 1
		? html`${items}`
		: html`<ol>
				${items.map(item => html`<li>${item}</li>`)}
			</ol>`;
}

/** The remedy of a finding. It is folded if it runs a plan that a button starts. */
export function remedyPart({ remedy }: Finding, links: PageLinks, buttons: readonly PageAction[] = []): Html {
	const text = prose(remedy, copyButton(links));
	return hasMain(buttons) && remedy.includes('`quorum ')
		? folded(t('Command line'), html`<p class="action">${text}</p>`)
		: html`<p class="action"><strong>${t('What to do:')}</strong> ${text}</p>`;
}

function hasMain(buttons: readonly PageAction[]): boolean {
	return buttons.some(({ isMain }) => isMain);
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
