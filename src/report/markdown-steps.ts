import { byHandTitle, stepText } from '../engine/action-text.ts';
import type { ActionStep } from '../model/action.ts';
import { code, literal } from './markdown-text.ts';

/** The steps of an action as a numbered list, with commands in code blocks. */
export function stepsInMarkdown(steps: readonly ActionStep[]): string[] {
	return steps.flatMap((step, index) => {
		const label = `${index + 1}. `;
		const inner = codeBlock(step.commands ?? []);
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

function codeBlock(commands: readonly string[]): string[] {
	const text = commands.join('\n');
	const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
	return commands.length === 0 ? [] : [`${fence}sh`, ...text.split(/\r\n?|\n/), fence];
}
