import { causeOfFinding } from '../../engine/cause-of-finding.ts';
import type { ExplainedCause, ProblemGroup } from '../../engine/explain.ts';
import { findingKey, type Finding } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';
import { mainChangeOf } from '../../report/cause-change.ts';
import type { FindingAction } from './finding-action.ts';
import { causeKey } from './finding-place.ts';
import { findFixAction } from './fix-action.ts';
import { restoreActions } from './restore-actions.ts';
import type { SessionRun } from '../session.ts';
import { logActions } from '../objects/log-actions.ts';
import { listEditActions } from '../nodes/edit/editable-files.ts';
import { needsNodes } from '../nodes/unresponsive.ts';
import { hostFilesOf } from '../../host/host-files.ts';

/** Causes for which a recovery can help. It does not if members run, but are busy or cannot connect to each other. */
const recoverable = new Set(['etcd/member-down', 'etcd/member-never-started', 'etcd/own-cluster']);

/**
 * What a user can do about a finding or a cause, the recommended action first: the same on the page and in the editor. For a
 * group, only the actions for all its findings together.
 */
export function actionsOf(run: SessionRun, about: Finding | ExplainedCause | ProblemGroup): FindingAction[] {
	const { key } = run.source;
	const isCause = 'cause' in about;
	if (!isCause && 'findings' in about) {
		return textActions(key, about.findings);
	}
	const findings = isCause ? about.findings : [about];
	const [first] = findings;
	return [
		...fixActions(run, about),
		...listEditActions(run, about.location),
		...logActions(run, findings),
		...(needsNodes(run, findings) ? [{ title: t('Check the Nodes…'), command: 'quorum.checkNodes', args: [key] }] : []),
		...(isCause ? recoverActions(run, about) : ignoreActions(run, about)),
		...investigateActions(run, about),
		...(first ? textActions(key, [first]) : []),
	];
}

function investigateActions({ report, source }: SessionRun, about: Finding | ExplainedCause): FindingAction[] {
	const cause = 'cause' in about ? about : causeOfFinding(report, about);
	return cause?.certainty === 'likely' || cause?.certainty === 'open'
		? [{ title: t('Investigate in Chat'), command: 'quorum.investigate', args: [source.key, causeKey(cause)] }]
		: [];
}

/** A plan for the cluster comes before a change of files. */
function fixActions(run: SessionRun, about: Finding | ExplainedCause): FindingAction[] {
	const isCause = 'cause' in about;
	const plan = findFixAction(run, about);
	const changed = isCause ? mainChangeOf(about) : about;
	const actions: FindingAction[] = plan ? [plan] : [];
	if (changed?.change) {
		const count = changed.change.files.length;
		const title = count === 1 ? t('Change File') : t('Change {0} Files', count);
		actions.push({ title, command: 'quorum.changeFiles', args: [run.source.key, findingKey(changed)] });
	}
	actions.push(...(isCause ? restoreActions(run, about) : []));
	return actions.map((action, index) => (index === 0 ? { ...action, isMain: true } : action));
}

function recoverActions({ source }: SessionRun, cause: ExplainedCause): FindingAction[] {
	const isLost = cause.impact === 'outage' || cause.findings.some(({ check }) => check === 'etcd/quorum-lost');
	return source.kind === 'connection' && isLost && recoverable.has(cause.cause) && !cause.isUnconfirmed
		? [{ title: t('Recover from Quorum Loss…'), command: 'quorum.recoverCluster', args: [source.key] }]
		: [];
}

/** The file of a host or a bundle cannot be edited. */
function ignoreActions({ source, collected, files }: SessionRun, finding: Finding): FindingAction[] {
	const { file } = finding.location ?? {};
	return file !== undefined && (source.kind === 'bundle' ? files.has(file) : !hostFilesOf(collected.facts).has(file))
		? [{ title: t('Ignore Here'), command: 'quorum.ignoreFinding', args: [source.key, findingKey(finding)] }]
		: [];
}

function textActions(key: string, findings: readonly [Finding, ...Finding[]]): FindingAction[] {
	return [
		{ title: t('Explain'), command: 'quorum.showCheck', args: [findings[0].check] },
		{ title: t('Copy as Text'), command: 'quorum.copyFinding', args: [key, ...findings.map(findingKey)] },
	];
}
