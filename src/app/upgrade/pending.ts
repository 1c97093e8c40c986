import { t } from '../../base/localize.ts';
import { findingsOf } from '../../engine/report.ts';
import { toItem, type Upgrade, type UpgradeResult } from './upgrade.ts';

/** The settings in kubeadm's ConfigMaps that no process has tried yet. An upgrade renews a certificate with its old SANs. */
export function* checkPending({ diagnosis }: Upgrade): Generator<UpgradeResult> {
	for (const finding of diagnosis ? findingsOf(diagnosis) : []) {
		if (finding.check === 'kubernetes/kubeadm-setting-not-running' && finding.data?.['san'] === undefined) {
			yield { ...toItem('pending', finding), message: `${finding.message} ${t('The upgrade will turn it on.')}` };
		}
	}
}
