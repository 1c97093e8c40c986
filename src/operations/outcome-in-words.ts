import { formatBytes } from '../base/bytes.ts';
import { t } from '../base/localize.ts';
import type { StepOutcome } from './journal.ts';

export function outcomeInWords(outcome: StepOutcome): string {
	return {
		done: t('done'),
		'was-done': t('already done'),
		failed: t('failed'),
		cancelled: t('stopped'),
	}[outcome];
}

export function freedInWords(bytes: number): string {
	return t('Freed {0}.', formatBytes(bytes));
}

export function wayBackHeading(): string {
	return t('No data was replaced. To go back instead, start what the plan has stopped:');
}
