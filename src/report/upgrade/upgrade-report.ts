import { t } from '../../base/localize.ts';
import type { Finding } from '../../model/finding.ts';

/** In the order in which to work through them. */
export const upgradeStages = [
	'health',
	'versions',
	'undone',
	'pending',
	'removed',
	'etcd',
	'defaults',
	'backup',
] as const;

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
	const blockers = t('{0} {0|blocker|blockers}', count('error'));
	const warnings = t('{0} {0|warning|warnings}', count('warning'));
	const hasWarnings = count('warning') > 0;
	const review = hasWarnings ? ` ${t('Review {0}.', warnings)}` : '';
	switch (answer) {
		case 'no':
			return hasWarnings
				? t('Do not upgrade to {0} yet: {1}, {2}.', to, blockers, warnings)
				: t('Do not upgrade to {0} yet: {1}.', to, blockers);
		case 'yes':
			return hasWarnings
				? t('Review {0} before you upgrade to {1}. Quorum found no blocker.', warnings, to)
				: t('You can upgrade to {0}, as far as Quorum can see.', to);
		case 'files-only':
			return hasWarnings
				? t(
						'Review {0} before you upgrade to {1}. These files have no blocker, and no cluster was checked.',
						warnings,
						to,
					)
				: t('Nothing in these files blocks an upgrade to {0}. No cluster was checked.', to);
		case 'unknown':
			return t('Quorum could not see enough to say whether you can upgrade to {0}.', to) + review;
	}
}

export function describeStage(stage: UpgradeStage): string {
	return {
		health: t('State of the cluster'),
		versions: t('Versions and nodes'),
		undone: t('What the upgrade undoes'),
		pending: t('What the upgrade turns on'),
		removed: t('What the new release does not accept'),
		etcd: 'etcd',
		defaults: t('Defaults that change'),
		backup: t('Before you start'),
	}[stage];
}
