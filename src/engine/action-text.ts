import { t } from '../base/localize.ts';
import type { ActionStep } from '../model/action.ts';

/** The sentences of a step, which every view shows before its commands. */
export function stepText({ text, warning, host, commands = [] }: ActionStep): string {
	const parts = [text];
	if (warning !== undefined) {
		parts.push(t('Warning: {0}', warning));
	}
	if (host !== undefined && commands.length > 0) {
		parts.push(t('Run on {0}:', host));
	}
	return parts.join(' ');
}

export function byHandTitle(): string {
	return t('Without the plan:');
}

export interface ActionLine {
	readonly indent: string;
	/** The number of a step, if there are several. */
	readonly label: string;
	readonly text: string;
	readonly isCommand: boolean;
}

/** An action as lines of plain text. */
export function actionLines(
	steps: readonly ActionStep[],
	withByHand: boolean,
	commandsOf = (step: ActionStep): readonly string[] => step.commands ?? [],
	indent = '',
): ActionLine[] {
	return steps.flatMap((step, index) => {
		const label = steps.length > 1 ? `${index + 1}) ` : '';
		const inner = indent + ' '.repeat(label.length);
		const lines = [{ indent, label, text: stepText(step), isCommand: false }];
		for (const text of commandsOf(step)) {
			lines.push({ indent: `${inner}  `, label: '', text, isCommand: true });
		}
		if (withByHand && step.byHand) {
			lines.push({ indent: inner, label: '', text: byHandTitle(), isCommand: false });
			lines.push(...actionLines(step.byHand, false, commandsOf, `${inner}  `));
		}
		return lines;
	});
}

/** The whole action as one text, with commands in backticks. It is stored, so it is the same on every system. */
export function actionText(steps: readonly ActionStep[]): string {
	return actionLines(steps, true)
		.map(({ indent, label, text, isCommand }) => indent + label + (isCommand ? `\`${text}\`` : text))
		.join('\n');
}
