import { t } from '../../base/localize.ts';
import { isLive, nameOrId, type ClusterState, type MemberState } from '../cluster-state.ts';
import { describeDifferences } from '../gate/gate-words.ts';
import { GateRefusal, onlyReports, passGate } from '../gate/gate.ts';
import { differencesIn, findListed, findOutvoted, isUndecided } from '../gate/source.ts';
import { StartRefused, type Risk } from './member-start.ts';
import { adviseAssessment, describeWayForward } from './next-commands.ts';

export const othersDifferId = 'others-differ';

/**
 * The gate, for a member in a cluster with quorum. Throws `StartRefused`. A member that does not respond may start beside others
 * that differ, because its data can decide between them.
 */
export function passGateFor(own: MemberState | undefined, state: ClusterState, kind: string): Risk[] {
	if (differencesIn(state).length === 0 || onlyReports(kind)) {
		return [];
	}
	if (own && !isLive(own)) {
		return [{ id: othersDifferId, warning: describeDifferences(state).join(' ') }];
	}
	try {
		passGate(state, kind);
		return [];
	} catch (error) {
		if (error instanceof GateRefusal) {
			throw new StartRefused([...describeDifferences(state), ...describeWayForward(error.way, state)]);
		}
		throw error;
	}
}

/** What differs, if a member that has just started serves other data than the rest. `wereEqual`: the others agreed before. */
export function findOwnDifference(own: MemberState, state: ClusterState, wereEqual: boolean): string[] {
	const side = state.comparison?.sides.find(each => each.some(reply => findListed(state, reply) === own));
	const isAlone = side?.every(reply => findListed(state, reply) === own) ?? false;
	const differs = findOutvoted(state).includes(own) || (wereEqual && isAlone && isUndecided(state));
	return differs ? describeDifferences(state) : [];
}

/** The member can also be the only one with the latest writes, if the others were set back. */
export function adviseReplacing(own: MemberState, state: ClusterState): string[] {
	const name = nameOrId(own);
	const way = {
		text: t('Only if the other members have the right data, replace {0}:', name),
		commands: [['member', 'replace', name]],
	};
	return [t('Keep {0} stopped.', name), adviseAssessment(), ...describeWayForward(way, state)];
}

/** For a member whose hash alone was seen to differ. */
export function describeOddMember(name: string): string[] {
	return [t('{0} has other data than the other members.', name), t('Keep {0} stopped.', name), adviseAssessment()];
}
