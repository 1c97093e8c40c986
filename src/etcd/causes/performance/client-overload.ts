import { formatBytes } from '../../../base/bytes.ts';
import { t } from '../../../base/localize.ts';
import { manualCause } from '../../../engine/cause.ts';
import { findingsFrom } from '../../../engine/check.ts';
import { manual, type ManualStep } from '../../../model/action.ts';
import type { Explanation } from '../../../model/cause.ts';
import type { CheckId } from '../../../model/check-ids.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { loadSymptoms } from '../../../model/symptom-checks.ts';
import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { loadMessage, loadsOf, type Load } from '../../analysis/client-load.ts';
import { sampleValue } from '../../analysis/counters.ts';
import { requestsByResource } from '../../analysis/load-by-resource.ts';
import { findingsAbout, isAtEndpoint, nameOf } from '../../analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { findClient } from '../../steps/client-steps.ts';
import clientLoad from '../../checks/performance/client-load.ts';

const consequences: Readonly<Record<string, readonly CheckId[]>> = {
	reads: ['etcd/open-read-transactions'],
	events: ['etcd/slow-watchers'],
	writes: [
		'etcd/revision-churn',
		'etcd/database-growing',
		'etcd/proposals-pending',
		'etcd/applied-behind-committed',
		'etcd/requests-refused-by-overload',
	],
	requests: [
		'etcd/revision-churn',
		'etcd/proposals-pending',
		'etcd/applied-behind-committed',
		'etcd/requests-refused-by-overload',
	],
	signIns: ['etcd/heartbeats-late'],
	streams: ['etcd/watchers-growing', 'etcd/slow-watchers'],
	connections: ['etcd/file-descriptors-low'],
	maintenance: ['etcd/open-read-transactions', 'etcd/defragmentation-running'],
};

const needsNoMemory = ['watchRestarts', 'signIns', 'locks'];

export const loadEffects = [...new Set([...loadSymptoms, ...Object.values(consequences).flat()])];

/** One explanation for the loads of one kind, the heaviest first. It folds `own` and what this kind of load can cause. */
export function explainLoad(
	[load, ...others]: readonly [Load, ...Load[]],
	own: readonly Finding[],
	findings: readonly Finding[],
	{ apiServerMetrics }: Partial<Facts>,
): Explanation<ManualStep> & { readonly explains: readonly Finding[] } {
	const { reply, second } = load.watch;
	const replies = [load, ...others].map(({ watch }) => watch.reply);
	const caused = [...loadSymptoms, ...(consequences[load.kind] ?? [])];
	const following = findingsAbout(findings, replies).filter(({ check }) => caused.includes(check));
	const memory = needsNoMemory.includes(load.kind) ? undefined : sampleValue(second, 'process_resident_memory_bytes');
	const isFailing = following.some(
		({ check, severity }) => severity === 'error' && /requests-(failing|refused)/.test(check),
	);
	const overloaded = load.isOfCluster ? t('etcd is under heavy load') : t('{0} is under heavy load', nameOf(reply));
	return {
		effect: isFailing ? t('Requests to {0} fail', namesOf(replies.map(nameOf))) : (load.effect ?? overloaded),
		because: load.because,
		evidence: [
			...others.map(loadMessage),
			...(memory === undefined ? [] : [t('{0} uses {1} of memory.', nameOf(reply), formatBytes(memory))]),
			...requestsByResource(apiServerMetrics),
		],
		action: [findClient(reply), manual(load.remedy)],
		impact: isFailing || load.effect !== undefined ? 'workloads' : 'load',
		anchor: etcdFlagAnchor(['listen-client-urls'], reply),
		explains: [...own, ...following],
	};
}

/** A client causes so much load that the load itself is the fault. */
export default manualCause({
	id: 'etcd/client-overload',
	title: 'A client overloads etcd',
	needs: ['metrics'],
	uses: ['apiServerMetrics'],
	explains: ['etcd/client-load', ...loadEffects],
	*find(facts, findings) {
		const ofLoads = findingsFrom(clientLoad, findings);
		const findReport = ({ kind, isOfCluster, watch }: Load): Finding | undefined =>
			ofLoads.find(each => each.data.kind === kind && (isOfCluster || isAtEndpoint(each, watch.reply)));
		const reported = loadsOf(facts.metrics).filter(findReport);
		for (const [first, ...others] of Map.groupBy(reported, ({ kind }) => kind).values()) {
			if (first) {
				const own = [first, ...others].flatMap(load => findReport(load) ?? []);
				yield explainLoad([first, ...others], own, findings, facts);
			}
		}
	},
});
