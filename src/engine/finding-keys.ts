import type { Finding } from '../model/finding.ts';
import { subjectKey } from '../model/subject.ts';

/** Gives each finding of one check a key from its subject, data, peer and field. Findings that are alike in these are numbered. */
export function withKeys(findings: readonly Finding[]): Finding[] {
	const counts = new Map<string, number>();
	return findings.map(finding => {
		const { check, subject, data, peerId, anchor } = finding;
		const field = anchor?.kind === 'field' ? anchor.path.join('.') : undefined;
		const parts = [check, subjectKey(subject), data && JSON.stringify(data), peerId, field];
		const key = parts.filter(part => part !== undefined).join(' ');
		const count = (counts.get(key) ?? 0) + 1;
		counts.set(key, count);
		return { ...finding, key: count === 1 ? key : `${key} #${count}` };
	});
}
