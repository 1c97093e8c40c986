import { readDisks } from '../../../storage/inspect/read-disks.ts';
import { isAssessed, type Assessment } from '../../recovery/assessment.ts';
import { decide, isRecovery, type Decision } from '../../recovery/decide.ts';
import { OptionsRequired, waysToDeclareLost } from '../../recovery/choices/options-required.ts';
import { isHostOf } from '../../recovery/stored-members.ts';
import { askMembers } from './ask-members.ts';
import { findOpenPeers } from './ask-peer-ports.ts';

interface Seen {
	readonly assessments: readonly Assessment[];
	readonly decision: Decision;
}

/**
 * If no host has a member list, decides again with that of the snapshot, whose other members may still run. Throws if the
 * restore is no longer offered. The list of a snapshot that names none of the hosts is that of another cluster.
 */
export async function withSnapshotMembers<T extends Seen>(seen: T, path: string, signal: AbortSignal): Promise<T> {
	if (seen.decision.comparison.members.length > 0) {
		return seen;
	}
	const [disk] = await readDisks([path], signal);
	const snapshotMembers = disk?.database?.members ?? [];
	if (!seen.assessments.some(each => snapshotMembers.some(member => isHostOf(each, member)))) {
		return seen;
	}
	const listed = seen.assessments.map(each => (isAssessed(each) ? { ...each, snapshotMembers } : each));
	const [asked, openPeers] = await Promise.all([
		askMembers(listed, new Map(), undefined, signal),
		findOpenPeers(listed, new Map(), undefined, signal),
	]);
	const assessments = asked.map(each => (isAssessed(each) ? { ...each, openPeers } : each));
	const decision = decide(assessments);
	const [first] = decision.ways;
	if (first && !isRecovery(first)) {
		throw new OptionsRequired(first.reasons.join(' '), waysToDeclareLost(decision));
	}
	return { ...seen, assessments, decision };
}
