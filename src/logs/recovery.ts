import type { LogDigest, LogGroup } from '../model/log-facts.ts';
import { ruleNamed } from './rules/lookup.ts';
import type { LogTopic } from './rules/topics.ts';

const leaderKnown = ['… elected leader … at term …', '… became leader at term …'];
const peerActive = ['peer became active', 'peer … became active (3.4)'];

/** The lines that show the end of a fault. */
const endings: Partial<Record<LogTopic, readonly string[]>> = {
	'no-leader': leaderKnown,
	'not-published': ['published local member to cluster through raft'],
	'health-failing': leaderKnown,
	'peer-lost': peerActive,
	'joining-failed': peerActive,
	'space-exhausted': ['alarm disarmed'],
};

/** When the log shows that the fault of these lines was over; undefined if it does not. */
export function recoveredAt({ groups }: LogDigest, group: LogGroup): number | undefined {
	const topic = ruleNamed(group.line)?.topic;
	const ids = (topic && endings[topic]) ?? [];
	const lastOf = (lines: readonly LogGroup[]): number => Math.max(...lines.map(({ last }) => last ?? Number.NaN));
	const end = lastOf(groups.filter(({ line }) => ids.includes(line)));
	const faults = groups.filter(({ line }) => ruleNamed(line)?.topic === topic && !ids.includes(line));
	return !group.isFatal && !ids.includes(group.line) && end > lastOf(faults) ? end : undefined;
}
