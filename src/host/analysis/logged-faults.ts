import { t } from '../../base/localize.ts';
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
