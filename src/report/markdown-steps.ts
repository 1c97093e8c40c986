import { usesPowerShell } from '../base/shell/local-shell.ts';
import { byHandTitle, stepText } from '../engine/action-text.ts';
import { shownCommands } from '../engine/shown-commands.ts';
import type { ActionStep } from '../model/action.ts';
import { code, literal } from './markdown-text.ts';

/** The steps of an action as a numbered list, with commands in code blocks. */
export function stepsInMarkdown(steps: readonly ActionStep[]): string[] {
	return steps.flatMap((step, index) => {
		const label = `${index + 1}. `;
		const inner = codeBlock(shownCommands(step), step.host === undefined && usesPowerShell() ? 'powershell' : 'sh');
		if (step.byHand) {
			inner.push('', byHandTitle(), '', ...stepsInMarkdown(step.byHand));
		}
		return [label + prose(stepText(step)), ...inner.map(line => line && ' '.repeat(label.length) + line)];
	});
}

/** Names from a cluster stay text; what is in backticks stays code. */
function prose(text: string): string {
	return text
		.split(/`([^`]+)`/)
		.map((part, index) => (index % 2 === 0 ? literal(part) : code(part)))
		.join('');
}

function codeBlock(commands: readonly string[], language: string): string[] {
	const text = commands.join('\n');
	const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
	return commands.length === 0 ? [] : [fence + language, ...text.split(/\r\n?|\n/), fence];
}
