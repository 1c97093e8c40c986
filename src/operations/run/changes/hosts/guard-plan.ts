import { t } from '../../../../base/localize.ts';
import type { NodeWork } from '../../../changes/hosts/node-action.ts';
import { findWayBack, VotesMissing, type MemberStart, type Risk } from '../../../guard/member-start.ts';
import { changesDataDir, findFileObstacle } from '../../../guard/own-files.ts';
import { assessStarts } from '../../guard/assess-start.ts';
import { guardStart, hasEtcdToStart } from '../../guard/guard.ts';
import { findMemberHost, type SeenCluster } from '../../guard/read-cluster.ts';
import { readMemberFiles } from '../../guard/read-member.ts';
import type { HostPlanning, PlannedHost } from './plan-host-work.ts';

/**
 * Asks the guard about each start of these trials and about its way back, so that the plan shows what the user accepts. Throws
 * `StartRefused`.
 */
export async function guardTrials(
	groups: readonly (readonly PlannedHost[])[],
	{ seeMembers, signal }: HostPlanning,
): Promise<PlannedHost[][]> {
	// If the plan first repairs a member, only the count before each later step can tell.
	const repairsFirst = groups.flat().some(({ isDown, start }) => isDown && start);
	const guardGroup = async (group: readonly PlannedHost[]): Promise<PlannedHost[]> => {
		const starts = group.flatMap(({ start }) => start ?? []);
		if (starts.length === 0) {
			return [...group];
		}
		const seen = await seeMembers();
		const run = { signal, tell: () => undefined };
		let assessed: Promise<Risk[]> | undefined;
		const assess = (): Promise<Risk[]> => (assessed ??= assessStarts(starts, seen.cluster, run));
		const guardHost = async (planned: PlannedHost): Promise<PlannedHost> => {
			const { start } = planned;
			if (!start) {
				return planned;
			}
			const risks = await guardStart(start, { ...seen, ...run, assess }).catch((error: unknown) =>
				repairsFirst && error instanceof VotesMissing ? [] : Promise.reject(error),
			);
			return withRisks(planned, risks, await whyWithoutWayBack(start, planned.work, seen.cluster));
		};
		return Promise.all(group.map(guardHost));
	};
	return Promise.all(groups.map(guardGroup));
}

/** The present files are the ones that the way back would start the member with. */
async function whyWithoutWayBack(
	start: MemberStart,
	work: NodeWork,
	cluster: SeenCluster,
): Promise<string | undefined> {
	if (start.texts.size === 0) {
		return undefined;
	}
	const host = findMemberHost(cluster, start.host);
	const [old, edited] = await Promise.all([
		readMemberFiles(host, { name: start.name, texts: new Map() }),
		readMemberFiles(host, start),
	]);
	if (changesDataDir(edited)) {
		return t('The old files lead to another data directory, which lacks all later writes.');
	}
	return hasEtcdToStart(old, findWayBack(work)) ? findFileObstacle(old)?.fact : undefined;
}

function withRisks(planned: PlannedHost, risks: readonly Risk[], oneWay: string | undefined): PlannedHost {
	const { timerSeconds, ...work } = planned.work;
	const accepted = [...new Set(risks.map(({ id }) => id))];
	const guarded = { ...work, ...(work.votes && { votes: { ...work.votes, accepted } }) };
	if (oneWay === undefined) {
		return { ...planned, risks, work: { ...guarded, ...(timerSeconds !== undefined && { timerSeconds }) } };
	}
	const warning = t(
		'The change to {0} has no way back: it stays if it fails or is canceled, and it cannot be undone. {1}',
		work.name,
		oneWay,
	);
	return { ...planned, risks: [...risks, { id: 'one-way', warning }], work: { ...guarded, isOneWay: true } };
}
