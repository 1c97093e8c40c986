import { atOnce } from '../base/at-once.ts';
import type { Collected } from '../engine/collect.ts';
import { chooseRules } from './checks-for.ts';
import type { Run } from './diagnosis.ts';
import { judging, type Judged, type Judging } from './judge.ts';
import { leadSources } from './leads/sources/index.ts';
import { parseFilesOfHosts } from './nodes/files-of-hosts.ts';

/** Judges facts that contain no secrets, such as those of a recording. Importing it loads all rules. */
export function judgeRun(collected: Collected, source: Judged, options: Judging, takenAt: number): Run {
	const { hosts } = collected.facts;
	return atOnce(
		judging(collected, source, options, takenAt, {
			chooseRules,
			hostFiles: hosts && parseFilesOfHosts(hosts),
			leadSources,
		}),
	);
}
