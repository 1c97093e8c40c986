import type { ExplainedCause, ProblemGroup } from '../../engine/explain.ts';
import { findingKey, type Finding } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';
import { mainChangeOf } from '../../report/cause-change.ts';
import { repairLabel, repairOfCause, repairOfFinding } from '../operations/finding-plans.ts';
import type { SessionRun } from '../session.ts';
import { needsNodes } from '../nodes/unresponsive.ts';
import { hostFilesOf } from '../nodes/host-files.ts';

export interface FindingAction {
	readonly title: string;
	readonly command: string;
	readonly args: readonly unknown[];
	/** Fixes the problem. */
	readonly isMain?: true;
}

/** Causes for which a recovery can help. It does not if members run, but are busy or cannot connect to each other. */
const recoverable = new Set(['etcd/member-down', 'etcd/member-never-started', 'etcd/own-cluster']);

/**
 * What a user can do about a finding or a cause, the recommended action first: the same on the page and in the editor. For a
 * group, only the actions for all its findings together.
 */
export function actionsOf(run: SessionRun, about: Finding | ExplainedCause | ProblemGroup): FindingAction[] {
	const { source } = run;
	const isCause = 'cause' in about;
	if (!isCause && 'findings' in about) {
		return textActions(source.key, about.findings);
	}
	const findings = isCause ? about.findings : [about];
	const [first] = findings;
	const { repair, args = [] } = (isCause ? repairOfCause(source, about) : repairOfFinding(run, about)) ?? {};
	const changed = isCause ? mainChangeOf(about) : about;
	const located = !isCause && about.location && !hostFilesOf(run.collected.facts).has(about.location.file);
	const isLost =
		isCause &&
		!about.isUnconfirmed &&
		recoverable.has(about.cause) &&
		(about.impact === 'outage' || findings.some(({ check }) => check === 'etcd/quorum-lost'));
	return [
		...(repair
			? [
					{
						title: repairLabel(repair),
						command: 'quorum.fixFinding',
						args,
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
		...(needsNodes(run, findings)
			? [{ title: t('Check the Nodes…'), command: 'quorum.checkNodes', args: [source.key] }]
			: []),
		...(source.kind === 'connection' && isLost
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
