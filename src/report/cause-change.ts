import type { ExplainedCause } from '../engine/explain.ts';
import type { Finding } from '../model/finding.ts';

/** The finding whose change a cause offers: one that a step of the cause makes, if there is one. */
export function mainChangeOf({ findings, steps }: Pick<ExplainedCause, 'findings' | 'steps'>): Finding | undefined {
	const set = steps.flatMap(({ setFlags = [] }) => setFlags);
	const isStep = ({ proposal }: Finding): boolean =>
		Object.entries(proposal?.flags ?? {}).some(([flag, value]) => set.includes(`--${flag}=${value}`));
	const changing = findings.filter(({ change }) => change);
	return changing.find(isStep) ?? changing[0];
}
