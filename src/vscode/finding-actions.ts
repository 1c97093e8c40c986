import type { ExplainedCause, ProblemGroup } from '../engine/explain.ts';
import { findingKey, type Finding } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import { memberIdOf, repairLabel, repairOf } from './operations/finding-plans.ts';
import type { SessionRun } from './session.ts';

export interface FindingAction {
	readonly title: string;
	readonly command: string;
	readonly args: readonly unknown[];
	/** Fixes the problem. */
	readonly isMain?: true;
}

/**
 * What a user can do about a finding or a cause, the recommended action first: the same on the page and in the editor. For a
 * group, only the actions for all its findings together.
 */
export function actionsOf({ source }: SessionRun, about: Finding | ExplainedCause | ProblemGroup): FindingAction[] {
	const isCause = 'cause' in about;
	if (!isCause && 'findings' in about) {
		return textActions(source.key, about.findings);
	}
	const findings = isCause ? about.findings : [about];
	const [first] = findings;
	const ids = [...(isCause ? [about.cause] : []), ...findings.map(({ check }) => check)];
	const id = ids.find(each => repairOf(each, source));
	const repair = id === undefined ? undefined : repairOf(id, source);
	const subject = findings.find(({ check }) => check === id)?.subject ?? first?.subject;
	const changed = findings.find(({ change }) => change);
	const located = isCause ? undefined : about.location;
	// Without any response, the member list and therefore the loss of quorum are not known.
	const isLost =
		ids.includes('etcd/quorum-lost') || (isCause && about.cause === 'etcd/member-down' && about.impact === 'outage');
	return [
		...(repair
			? [
					{
						title: repairLabel(repair),
						command: 'quorum.fixFinding',
						args: [source.key, id, memberIdOf(subject)],
						isMain: true as const,
					},
				]
			: []),
		...(changed?.change
			? [
					{
						title:
							changed.change.files.length === 1 ? t('Change File') : t('Change {0} Files', changed.change.files.length),
						command: 'quorum.changeFiles',
						args: [source.key, findingKey(changed)],
						...(!repair && { isMain: true as const }),
					},
				]
			: []),
		...(isCause && source.kind === 'connection' && isLost
			? [{ title: t('Recover from Quorum Loss…'), command: 'quorum.recoverCluster', args: [source.key] }]
			: []),
		...(located && first
			? [{ title: t('Ignore Here'), command: 'quorum.ignoreFinding', args: [source.key, findingKey(first)] }]
			: []),
		...(first ? textActions(source.key, [first]) : []),
	];
}

function textActions(key: string, findings: readonly [Finding, ...Finding[]]): FindingAction[] {
	return [
		{ title: t('Explain'), command: 'quorum.showCheck', args: [findings[0].check] },
		{ title: t('Copy as Text'), command: 'quorum.copyFinding', args: [key, ...findings.map(findingKey)] },
	];
}
