import type { Finding } from '../../model/finding.ts';
import type { LogDigest, LogGroup } from '../../model/log-facts.ts';
import { ruleNamed } from '../rules/lookup.ts';
import { topics } from '../rules/topics.ts';

/** The checks that fail when members cannot reach each other, or one is down. */
export const symptoms = topics.filter(({ isSymptom }) => isSymptom).map(({ id }) => id);

export function findingsIn(log: LogDigest, findings: readonly Finding[]): Finding[] {
	return findings.filter(({ subject }) => subject.kind === 'file' && subject.document === log.document);
}

/** The findings that report these groups. */
export function findingsAbout(log: LogDigest, groups: readonly LogGroup[], findings: readonly Finding[]): Finding[] {
	return findingsIn(log, findings).filter(({ data }) => groups.some(({ line }) => line === data?.['line']));
}

export function isAboutPeers({ line }: LogGroup): boolean {
	return ['peer-lost', 'joining-failed'].includes(ruleNamed(line)?.topic ?? '');
}
