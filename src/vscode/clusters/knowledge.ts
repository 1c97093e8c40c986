import type { Run } from '../../app/diagnose.ts';
import { t } from '../../base/localize.ts';
import { soleClusterIdOf } from '../../model/members.ts';
import type { SessionRun } from '../session.ts';
import type { ClusterState } from './cluster.ts';
import type { KnownMembers } from './cluster-store.ts';

/** All that is known of a cluster. */
export interface Knowledge extends Pick<
	ClusterState,
	'diagnosis' | 'isDiagnosing' | 'isConnected' | 'isConnecting' | 'problem' | 'formerId'
> {
	/** The latest poll; its time is that of the first poll with the same findings. */
	readonly poll: SessionRun | undefined;
	readonly polledAt: number;
	readonly known: KnownMembers | undefined;
	readonly isLive: boolean;
}

export const nothingKnown: Knowledge = {
	diagnosis: undefined,
	poll: undefined,
	polledAt: 0,
	known: undefined,
	isLive: false,
	isDiagnosing: false,
	isConnected: false,
	isConnecting: false,
	problem: undefined,
	formerId: undefined,
};

/** The state of a cluster that has neither a diagnosis nor a poll. */
export function unseenState({ known, isDiagnosing, isConnected, isConnecting, problem }: Knowledge): ClusterState {
	const short = problem === undefined ? '' : t('cannot connect');
	const sentence = problem ?? t('The state of the cluster is not known.');
	return {
		health: { level: 'unknown', short, sentence, at: undefined, isLive: false },
		id: known?.clusterId ?? '',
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

/** Undefined unless the members that responded agree on their cluster. */
export function knownMembersIn({ report, collected }: Run): KnownMembers | undefined {
	const clusterId = soleClusterIdOf(collected.facts.statuses ?? []);
	const members = report.members
		.filter(({ id, endpoint }) => id && endpoint)
		.map(({ id, name, endpoint }) => ({ id, name, endpoint }));
	return clusterId === undefined ? undefined : { clusterId, members };
}
