import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { findingsFrom } from '../../engine/check.ts';
import { findingsOf } from '../../engine/report.ts';
import disruptionBudgetBlocks from '../../kubernetes/checks/workloads/disruption-budget-blocks.ts';
import { findPlace } from '../../procedures/find-place.ts';
import { describeUnseen, toItem, type Upgrade, type UpgradeResult } from './upgrade.ts';

/** An upgrade restarts each member and drains each node, so these warnings would become outages or stop it. */
const blocking =
	/^etcd\/(?:quorum-at-risk|member-unreachable|member-not-started)$|^kubernetes\/(?:disruption-budget-blocks|disruption-budgets-overlap|control-plane-pod-not-ready)$/;

/** Faults of applications are no reason to wait. */
const ofControlPlane =
	/^(?:etcd|host|config)\/|^kubernetes\/(?:etcd-|api-server-|control-plane-|leader-|node-not-ready|node-lease|node-agent-down|storage-near|webhook-|cluster-dns|administrator)/;

const ofCertificates =
	/^(?:etcd|host)\/certificate-expire|^kubernetes\/(?:api-server|client|distribution)-certificates?-expire/;

/** Whether the cluster is fit for an upgrade now. */
export function* checkHealth(upgrade: Upgrade): Generator<UpgradeResult> {
	if (!upgrade.diagnosis) {
		yield t('The cluster: its state, the versions of its nodes, and the APIs that its clients call.');
		return;
	}
	// The remedy of a symptom can be wrong for its cause.
	const remedy = forFrontEnd({
		commandLine: t('Repair the cluster first. `quorum diagnose` names the cause and the steps.'),
		editor: t('Repair the cluster first. Its page names the cause and the steps.'),
	});
	const otherErrors: string[] = [];
	for (const finding of findingsOf(upgrade.diagnosis).filter(({ isHygiene }) => !isHygiene)) {
		const { check, severity } = finding;
		if (findingsFrom(disruptionBudgetBlocks, [finding]).some(({ data }) => data.isLeftToOperator)) {
			yield { ...toItem('health', finding), severity: 'warning' };
		} else if (blocking.test(check) || (severity === 'error' && ofControlPlane.test(check))) {
			yield { ...toItem('health', finding), severity: 'error', ...(!check.includes('budget') && { remedy }) };
		} else if (ofCertificates.test(check) || check === 'etcd/quota-near-limit') {
			yield toItem('health', finding);
		} else if (severity === 'error') {
			otherErrors.push(finding.message);
		}
	}
	const toReview = {
		stage: 'health',
		severity: 'warning',
		remedy: t('Read the diagnosis of the cluster before you decide.'),
	} as const;
	const [first] = otherErrors;
	if (first !== undefined) {
		yield { ...toReview, message: t('Further errors in the cluster: {0}. The first: {1}', otherErrors.length, first) };
	}
	const { items: [anomaly] = [], total = 0 } = upgrade.diagnosis.anomalies ?? {};
	if (anomaly) {
		// It can have ended by the next diagnosis.
		const message = t('Errors that Quorum cannot explain: {0}. The first: {1}', total, anomaly.text);
		const { source } = anomaly;
		yield { ...toReview, message, ...(source && { remedy: t('Read its log before you decide: `{0}`', source) }) };
	}
	const { etcdAccess, hosts } = upgrade.facts;
	const hasOnlyApi = etcdAccess?.used === 'api' && etcdAccess.distribution === 'kubeadm' && !hosts;
	for (const reason of describeUnseen(upgrade, 'etcd/quorum-at-risk', t('The quorum of etcd'))) {
		const hint = forFrontEnd({
			commandLine: findPlace(upgrade.facts)
				? t('The quorum of etcd. To check it, add `--route exec`.')
				: t('The quorum of etcd. To check it, add `--ssh` with the control plane nodes, or `--route exec`.'),
			editor: t('The quorum of etcd. To check it, select "Allow Access to etcd…" on the cluster page.'),
		});
		yield hasOnlyApi ? hint : reason;
	}
	yield* describeUnseen(upgrade, 'kubernetes/api-server-certificate-expires', t('Certificates'));
	yield* describeUnseen(upgrade, 'kubernetes/disruption-budget-blocks', 'PodDisruptionBudgets');
}
