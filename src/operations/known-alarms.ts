import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import type { Alarm } from '../model/facts.ts';
import { silences, type ClusterState } from './cluster-state.ts';

/** Alarms are read from each member's status. Throws if there is none, because an empty list would deny them. */
export function knownAlarms(state: ClusterState): readonly Alarm[] {
	if (state.members.every(({ status }) => status === undefined)) {
		throw new ExpectedError(t('The alarms are unknown, because no member responds. {0}', silences(state).join(' ')));
	}
	return state.alarms;
}
