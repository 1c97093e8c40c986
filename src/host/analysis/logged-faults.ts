import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { conditionOf } from './condition.ts';
import type { Fault } from './fault.ts';
import type { Machine } from './machine.ts';
import { findOngoingErrors, type ErrorWeight } from './ongoing-errors.ts';

/** One finding for each component that passes its probe, and whose worst error has this weight. */
export function reportOngoingErrors({ name, state }: Machine, weight: ErrorWeight): Fault[] {
	return state.components.flatMap(component => {
		const [error] = conditionOf(component, state) === 'works' ? findOngoingErrors(component, state) : [];
		return error?.reason && error.weight === weight
			? [{ message: t('{0}: {1}.', name, error.reason.because), component }]
			: [];
	});
}

/** A finding can be the first line of a report. */
const maxQuoteLength = 400;

/** Quotes an error that goes on in a component which passes its probe, and has no error that weighs more. */
export function quoteLastingErrors({ name, state }: Machine): Fault[] {
	return state.components.flatMap(component => {
		const errors = conditionOf(component, state) === 'works' ? findOngoingErrors(component, state) : [];
		const error = errors.find(({ weight }) => weight !== 'other');
		if (error?.weight !== 'lasting') {
			return [];
		}
		const { count, first = state.now, line } = error;
		const message = t(
			'{0} on {1} has logged this error at least {2} {2|time|times} in {3}: {4}',
			component.component,
			name,
			count,
			formatRoughly(state.now - first),
			wholeMessage(line, maxQuoteLength),
		);
		return [{ message, component }];
	});
}
