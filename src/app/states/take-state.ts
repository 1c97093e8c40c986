import { joinSigns, type Failure } from '../../engine/failures.ts';
import type { StateGroup } from '../../model/states/kept-state.ts';
import type { Run } from '../diagnosis.ts';
import type { LeadSource } from '../leads/lead-source.ts';
import { identifyCluster } from './identity.ts';
import type { TakenState } from './state-options.ts';
import type { ReadAt } from './state-source.ts';

/** The state that a run shows. By default, all its facts are from its start. */
export function* takingState(
	{ collected: { facts }, report }: Run,
	failures: readonly Failure[],
	sources: readonly LeadSource[],
	readAt: ReadAt = () => report.takenAt,
): Generator<void, TakenState> {
	const groups: StateGroup[] = [];
	for (const { states } of sources) {
		groups.push(...(yield* states.readGroups(facts, readAt)));
	}
	const summary = {
		takenAt: report.takenAt,
		identity: identifyCluster(facts),
		signs: joinSigns(failures),
		groups: groups.map(({ name, readAt }) => ({ name, readAt })),
	};
	return { summary, groups, sources };
}
