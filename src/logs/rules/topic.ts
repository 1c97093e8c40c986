import type { CheckId } from '../../model/check-ids.ts';
import type { Severity } from '../../model/finding.ts';
import type { LogDigest, LogGroup } from '../../model/log-facts.ts';
import type { Installation } from '../../procedures/installation.ts';
import type { Remedy } from '../../procedures/remedy.ts';

/** A check that reports the lines of all rules with its `topic`. The comment above a row says why it matters. */
export interface Topic {
	readonly id: CheckId;
	readonly title: string;
	/** The cause, if no rule says more. `{0}` is the program. Missing if the lines never show a fault. */
	readonly because?: string;
	/** As a cause, it needs action now even if it is only a warning. */
	readonly isUrgent?: true;
	readonly remedy: Remedy;
	readonly severity: Severity;
	/** Replaces `remedy` if the log shows more. */
	readonly remedyFor?: (log: LogDigest, at: Installation) => string | undefined;
	/** The log shows that these lines do not matter here. */
	readonly isHarmless?: (log: LogDigest, group: LogGroup) => boolean;
	/** Otherwise, only a log of etcd can pass the check. */
	readonly isOfAnyProgram?: true;
	/** Its lines are normal during startup, until all members have started. */
	readonly isTransient?: true;
	/** Its lines also appear when another member is down, or cannot be reached. */
	readonly isSymptom?: true;
	/** Its lines are logged for as long as the fault lasts, so it has ended when they stop. */
	readonly isRepeated?: true;
	/** Names of the rules whose lines show that the fault is over. */
	readonly endedBy?: readonly string[];
}

export const leaderKnown = ['… elected leader … at term …', '… became leader at term …'];
