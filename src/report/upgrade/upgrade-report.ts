import { t } from '../../base/localize.ts';
import type { Finding } from '../../model/finding.ts';

/** In the order in which to work through them. */
export const upgradeStages = ['health', 'versions', 'undone', 'removed', 'etcd', 'defaults', 'backup'] as const;

export type UpgradeStage = (typeof upgradeStages)[number];

/** An error must be fixed before the upgrade, and a warning needs a decision. `check` is set if a check found it. */
export interface UpgradeItem
	extends
		Pick<Finding, 'severity' | 'message' | 'remedy' | 'location' | 'fix'>,
		Partial<Pick<Finding, 'check' | 'key'>> {
	readonly stage: UpgradeStage;
}

export interface UpgradeReport {
	/** Minor versions, such as `1.36`. */
	readonly from?: string;
	readonly to: string;
	/** `files-only`: nothing in the files is in the way, and no cluster was read. */
	readonly answer: 'yes' | 'no' | 'files-only' | 'unknown';
	readonly items: readonly UpgradeItem[];
	/** What was not checked, in sentences. */
	readonly unseen: readonly string[];
}

export function describeAnswer({ answer, to, items }: UpgradeReport): string {
	const count = (wanted: UpgradeItem['severity']): number => items.filter(({ severity }) => severity === wanted).length;
	const sentences = {
		no: t('Do not upgrade to {0} yet. To fix first: {1}.', to, count('error')),
		yes: t('You can upgrade to {0}, as far as Quorum can see.', to),
		'files-only': t('Nothing in these files blocks an upgrade to {0}. No cluster was checked.', to),
		unknown: t('Quorum could not see enough to say whether you can upgrade to {0}.', to),
	};
	return count('warning') > 0 ? `${sentences[answer]} ${t('To review: {0}.', count('warning'))}` : sentences[answer];
}

export function describeStage(stage: UpgradeStage): string {
	return {
		health: t('State of the cluster'),
		versions: t('Versions and nodes'),
		undone: t('What the upgrade undoes'),
		removed: t('What the new release does not accept'),
		etcd: 'etcd',
		defaults: t('Defaults that change'),
		backup: t('Before you start'),
	}[stage];
}
