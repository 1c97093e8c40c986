import { t } from '../../base/localize.ts';
import type { Finding, Subject } from '../../model/finding.ts';
import type { Source } from '../session.ts';
import type { Operation } from './cluster-operations.ts';

export type Repair =
	'compact' | 'renew' | 'defragment' | 'disarm' | 'free-space' | 'promote' | 'replace' | 'save-snapshot';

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

/** The plan for a finding or a cause; undefined if there is none, or if the report does not come from a connection. */
export function repairOf(id: string, { kind }: Pick<Source, 'kind'>, memberId: string | undefined): Repair | undefined {
	const repair = kind === 'connection' ? repairs[id] : undefined;
	const needsMember = repair === 'promote' || repair === 'renew' || repair === 'replace';
	return needsMember && !memberId ? undefined : repair;
}

/** The first plan for a cause or its findings, with the arguments of the command that opens it. */
export function firstRepair(source: Source, findings: readonly Finding[], cause?: string) {
	const candidates = [...(cause === undefined ? [] : [{ check: cause, subject: findings[0]?.subject }]), ...findings];
	return candidates.flatMap(({ check, subject }) => {
		const repair = repairOf(check, source, memberIdOf(subject));
		return repair ? [{ repair, args: [source.key, check, memberIdOf(subject)] as const }] : [];
	})[0];
}

export function repairLabel(repair: Repair): string {
	return {
		compact: t('Compact…'),
		renew: t('Renew Certificates…'),
		defragment: t('Defragment…'),
		disarm: t('Disarm Alarm…'),
		'free-space': t('Free Space…'),
		promote: t('Promote to Voter…'),
		replace: t('Replace Member…'),
		'save-snapshot': t('Save Snapshot…'),
	}[repair];
}

function memberIdOf(subject: Subject | undefined): string | undefined {
	return subject?.kind === 'member' ? subject.id : undefined;
}

/** Creates the plan for a repair. `memberId` is the member of the finding. */
export function repairOperation(repair: Repair, memberId: string | undefined): Pick<Operation, 'plan'> {
	return {
		plan: async (state, saved) => {
			const cluster = await import('./cluster-operations.ts');
			const member = memberId === undefined ? undefined : await import('./member-operations.ts');
			switch (repair) {
				case 'compact':
					return cluster.planCompaction(state);
				case 'renew':
					return (await import('../../operations/maintenance/renew-certificates.ts')).renewCertificatesPlan(
						state,
						memberId ?? '',
					);
				case 'defragment':
					return cluster.defragment(state, memberId === undefined ? [] : [memberId]);
				case 'disarm':
					return cluster.disarm(state);
				case 'free-space':
					return cluster.resolveNospace(state, saved);
				case 'promote':
					return member?.promote(state, memberId ?? '');
				case 'replace':
					return member?.replace(state, memberId ?? '');
				case 'save-snapshot':
					return cluster.planSnapshot(state);
			}
		},
	};
}
