import { t } from '../../base/localize.ts';
import type { Subject } from '../../model/finding.ts';
import type { Source } from '../session.ts';
import type { Operation } from './cluster-operations.ts';

export type Repair = 'defragment' | 'disarm' | 'free-space' | 'promote' | 'replace' | 'save-snapshot';

/** Plans by the ID of the check or cause that they fix. */
const repairs: Readonly<Record<string, Repair>> = {
	'etcd/alarm-corrupt': 'replace',
	'etcd/alarm-left': 'disarm',
	'etcd/alarm-nospace': 'free-space',
	'etcd/data-differs': 'replace',
	'etcd/database-fragmented': 'defragment',
	'etcd/learner-not-promoted': 'promote',
	'etcd/no-recent-snapshot': 'save-snapshot',
	'etcd/quota-near-limit': 'free-space',
	'etcd/space-used-up': 'free-space',
};

/** The plan for a finding or a cause; undefined if there is none, or if the report does not come from a connection. */
export function repairOf(id: string, { kind }: Pick<Source, 'kind'>): Repair | undefined {
	return kind === 'connection' ? repairs[id] : undefined;
}

export function repairLabel(repair: Repair): string {
	return {
		defragment: t('Defragment…'),
		disarm: t('Disarm Alarm…'),
		'free-space': t('Free Space…'),
		promote: t('Promote to Voter…'),
		replace: t('Replace Member…'),
		'save-snapshot': t('Save Snapshot…'),
	}[repair];
}

export function memberIdOf(subject: Subject | undefined): string | undefined {
	return subject?.kind === 'member' ? subject.id : undefined;
}

/** Creates the plan for a repair. `memberId` is the member of the finding. */
export function repairOperation(repair: Repair, memberId: string | undefined): Pick<Operation, 'plan'> {
	return {
		plan: async (state, saved) => {
			const cluster = await import('./cluster-operations.ts');
			const member = memberId === undefined ? undefined : await import('./member-operations.ts');
			switch (repair) {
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
