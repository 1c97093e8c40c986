import type { Run } from '../../app/diagnosis.ts';
import type { Waiting } from '../../app/live/last-seen.ts';
import { t } from '../../base/localize.ts';
import { soleClusterIdOf } from '../../model/agreement.ts';
import type { SessionRun } from '../session.ts';
import type { ClusterState } from './cluster.ts';
import type { KnownMembers, RunKind } from './cluster-store.ts';
import type { Poll } from './take-poll.ts';

/** All that is known of a cluster. */
export interface Knowledge extends Pick<
	ClusterState,
	'diagnosis' | 'isDiagnosing' | 'isConnected' | 'isConnecting' | 'problem' | 'course' | 'trends' | 'lastNodes'
> {
	readonly poll: Poll | undefined;
	/** The proved part of a diagnosis in progress. */
	readonly early?: SessionRun | undefined;
	/** The members that keep the poll in progress waiting. */
	readonly waiting?: Waiting | undefined;
	readonly known: KnownMembers | undefined;
	readonly isLive: boolean;
}

export const nothingKnown: Knowledge = {
	diagnosis: undefined,
	poll: undefined,
	known: undefined,
	course: undefined,
	trends: undefined,
	lastNodes: undefined,
	isLive: false,
	isDiagnosing: false,
	isConnected: false,
	isConnecting: false,
	problem: undefined,
};

/** The state of a cluster that has neither a diagnosis nor a poll. */
export function unseenState({ known, isDiagnosing, isConnected, isConnecting, problem }: Knowledge): ClusterState {
	const short = problem === undefined ? '' : t('cannot connect');
	const sentence = problem ?? t('The state of the cluster is not known.');
	return {
		health: {
			level: 'unknown',
			alertLevel: 'unknown',
			short,
			sentence,
			steadySentence: sentence,
			at: undefined,
			isLive: false,
		},
		id: known?.clusterId ?? '',
		formerId: known?.formerId,
		members: [],
		facts: {},
		diagnosis: undefined,
		run: undefined,
		shown: undefined,
		isDiagnosing,
		isConnected,
		isConnecting,
		problem,
	};
}

/** Changes only if the members that responded agree on their cluster. A URL that was not asked may not work from here. */
export function knownAfter(
	{ report, collected }: Run,
	kind: RunKind,
	before: KnownMembers | undefined,
): KnownMembers | undefined {
	const clusterId = soleClusterIdOf(collected.facts.statuses ?? []);
	const members = report.members
		.filter(({ id, endpoint, asked }) => id && endpoint && asked)
		.map(({ id, name, endpoint }) => ({ id, name, endpoint }));
	// The URLs that work on a node may not work from here, and the user can have named the nodes of another cluster.
	if (clusterId === undefined || collected.facts.hosts) {
		return before;
	}
	const formerId = before?.formerId ?? before?.clusterId;
	return { clusterId, members, formerId: kind === 'poll' && formerId !== clusterId ? formerId : undefined };
}
