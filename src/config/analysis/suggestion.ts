import { t } from '../../base/localize.ts';
import type { Problem } from '../../model/finding.ts';

/** Asks "Did you mean", but only if the problem has the quick fix for it. */
export function withSuggestion(problem: Problem, meant: string | undefined): Problem {
	return meant !== undefined && problem.fix
		? { ...problem, message: `${problem.message} ${t('Did you mean "{0}"?', meant)}` }
		: problem;
}

/** Gives the value of a quick fix as the remedy, for readers without a lightbulb. Other fixes change the structure. */
export function withFixAsRemedy(problem: Problem): Problem {
	const { fix, remedy } = problem;
	const isValue = fix?.edits.every(({ kind }) => kind === 'set' || kind === 'rename');
	return fix && isValue && remedy === undefined ? { ...problem, remedy: t('{0}.', fix.title) } : problem;
}
