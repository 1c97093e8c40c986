import { t } from '../base/localize.ts';
import { namesOf } from '../base/name-list.ts';
import type { Proposed, SameFault } from '../engine/candidate.ts';
import type { Finding } from '../model/finding.ts';
import type { LogDigest, LogGroup } from '../model/log-facts.ts';
import { nameOfLog } from './log-name.ts';
import { currentGroups } from './log-reasons.ts';
import { ruleNamed } from './rules/lookup.ts';
import { topics } from './rules/topics.ts';

/** The checks that fail when members cannot reach each other, or one is down. */
export const symptoms = topics.filter(({ isSymptom }) => isSymptom).map(({ id }) => id);

export function findingsIn(log: LogDigest, findings: readonly Finding[]): Finding[] {
	return findings.filter(({ subject }) => subject.kind === 'file' && subject.document === log.document);
}

/** The findings that report these groups. */
export function findingsAbout(log: LogDigest, groups: readonly LogGroup[], findings: readonly Finding[]): Finding[] {
	return findingsIn(log, findings).filter(({ data }) => groups.some(({ line }) => line === data?.['line']));
}

/** At the end of the log, its own raft still elects in vain, or cannot make the first write of the member. */
export function lacksQuorum(log: LogDigest): boolean {
	return currentGroups(log).some(({ line, count }) => {
		const rule = ruleNamed(line);
		return rule?.topic === 'not-published' || (rule?.topic === 'no-leader' && !rule.inError && count > 1);
	});
}

export function isAboutPeers({ line }: LogGroup): boolean {
	return ['peer-lost', 'joining-failed'].includes(ruleNamed(line)?.topic ?? '');
}

/** Makes one cause of what several logs say. `first` describes it for the first of them. */
export function joinLogs(key: unknown, log: LogDigest, first: Pick<Proposed, 'because' | 'evidence'>): SameFault {
	return {
		key,
		place: nameOfLog(log.document),
		describe: ([, ...others]) => ({
			because: first.because,
			evidence: [...first.evidence, ...(others.length > 0 ? [t('The same error is in {0}.', namesOf(others))] : [])],
		}),
	};
}
