import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { Finding, Subject } from '../../model/finding.ts';
import type { SessionRun, Source } from '../session.ts';
import { isBackupKey } from '../backups/backups.ts';
import type { Operation } from './cluster-operations.ts';
import { causeOfFinding } from '../../engine/cause-of-finding.ts';
import type { ExplainedCause } from '../../engine/explain.ts';
import { repairs as storedRepairs } from '../../model/action.ts';
import { findRepair } from '../../model/changes/find-fix.ts';
import type { CardAction } from '../../report/page/advice-part.ts';

/** `raise-quota` follows from the flags of a step. It is not stored, because earlier releases could not read it. */
const allRepairs = [...storedRepairs, 'raise-quota'] as const;
type Repair = (typeof allRepairs)[number];

export interface OfferedRepair {
	readonly repair: Repair;
	/** Of the command that opens the plan: the cluster, the plan or its check, a member, and a quota in bytes. */
	readonly args: readonly [string, string, string | undefined, number?];
	readonly does: CardAction['does'];
}

/** Plans by the ID of the check or cause that they fix. */
const repairs: Readonly<Record<string, Repair>> = {
	'etcd/alarm-corrupt': 'replace',
	'etcd/alarm-left': 'disarm',
	'etcd/alarm-nospace': 'free-space',
	'etcd/certificate-expires': 'renew',
	'etcd/data-differs': 'replace',
	'etcd/database-fragmented': 'defragment',
	'etcd/learner-not-promoted': 'promote',
	'etcd/no-compaction': 'compact',
	'etcd/no-recent-snapshot': 'save-snapshot',
	'etcd/quota-near-limit': 'free-space',
	'etcd/space-used-up': 'free-space',
};

/** The checks whose remedy is only to run their plan. Other remedies also say what to do before it, or instead. */
const doneByPlan = new Set([
	'etcd/alarm-nospace',
	'etcd/database-fragmented',
	'etcd/learner-not-promoted',
	'etcd/no-recent-snapshot',
]);

/** The plan for a check, or the one with this name; undefined if there is none, or if the report is not of a live cluster. */
export function repairOf(
	id: string,
	{ kind, key }: Pick<Source, 'kind' | 'key'>,
	memberId: string | undefined,
): Repair | undefined {
	const isLive = kind === 'connection' || (kind === 'kubernetes' && !isBackupKey(key));
	const repair = isLive ? allRepairs.find(each => each === (repairs[id] ?? id)) : undefined;
	const needsMember = repair === 'promote' || repair === 'renew' || repair === 'replace';
	return needsMember && !memberId ? undefined : repair;
}

/** The plan in the action of a cause, with the arguments of the command that opens it. None if other steps must come first. */
export function repairOfCause(source: Source, { steps }: Pick<ExplainedCause, 'steps'>): OfferedRepair | undefined {
	const named = findRepair(steps);
	const repair = named && repairOf(named.repair, source, named.memberId);
	if (!repair) {
		return undefined;
	}
	const { step, memberId, quotaBytes } = named;
	const args = [source.key, repair, memberId] as const;
	return { repair, args: quotaBytes === undefined ? args : [...args, quotaBytes], does: [step] };
}

/** If a cause explains the finding, its action decides: the plan of the check alone can do harm. */
export function repairOfFinding(
	{ source, report }: Pick<SessionRun, 'source' | 'report'>,
	finding: Finding,
): OfferedRepair | undefined {
	const cause = causeOfFinding(report, finding);
	if (cause) {
		return repairOfCause(source, cause);
	}
	const memberId = memberIdOf(finding.subject);
	const repair = repairOf(finding.check, source, memberId);
	const does = doneByPlan.has(finding.check) ? 'remedy' : undefined;
	return repair && { repair, args: [source.key, finding.check, memberId], does };
}

export function repairLabel(repair: Repair, quotaBytes = 0): string {
	return {
		compact: t('Compact…'),
		renew: t('Renew Certificates…'),
		defragment: t('Defragment…'),
		disarm: t('Disarm Alarm…'),
		'free-space': t('Free Space…'),
		promote: t('Promote to Voter…'),
		'raise-quota': t('Restart Members with {0}…', formatBytes(quotaBytes)),
		replace: t('Replace Member…'),
		'save-snapshot': t('Save Snapshot…'),
	}[repair];
}

function memberIdOf(subject: Subject | undefined): string | undefined {
	return subject?.kind === 'member' ? subject.id : undefined;
}

/** Creates the plan for a repair. `memberId` is the member of the finding. */
export function repairOperation(
	repair: Exclude<Repair, 'renew'>,
	memberId: string | undefined,
	quotaBytes?: number,
): Operation {
	return {
		label: repairLabel(repair, quotaBytes).replace('…', ''),
		savesSnapshot: repair === 'free-space' || repair === 'save-snapshot',
		plan: async (state, findFiles) => {
			const cluster = await import('./cluster-operations.ts');
			const member = memberId === undefined ? undefined : await import('./member-operations.ts');
			switch (repair) {
				case 'compact':
					return cluster.planCompaction(state);
				case 'defragment':
					return cluster.defragment(state, memberId === undefined ? [] : [memberId]);
				case 'disarm':
					return cluster.disarm(state);
				case 'free-space':
					return cluster.resolveNospace(state, findFiles);
				case 'promote':
					return member?.promote(state, memberId ?? '');
				case 'raise-quota': {
					const { raiseQuotaPlan } = await import('../../operations/maintenance/raise-quota.ts');
					const { quotaPlaces } = await import('../../operations/run/maintenance.ts');
					return raiseQuotaPlan(state, quotaBytes ?? 0, quotaPlaces(await findFiles()));
				}
				case 'replace':
					return member?.replace(state, memberId ?? '');
				case 'save-snapshot':
					return cluster.planSnapshot(state);
			}
		},
	};
}
