import { formatBytes } from '../../../base/bytes.ts';
import { t } from '../../../base/localize.ts';
import { manualCause } from '../../../engine/cause.ts';
import { findingsFrom } from '../../../engine/check.ts';
import { manual, type ManualStep } from '../../../model/action.ts';
import type { Explanation } from '../../../model/cause.ts';
import type { CheckId } from '../../../model/check-ids.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { delaySymptoms, loadSymptoms } from '../../../model/symptom-checks.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { loadMessage, loadsOf, type Load } from '../../../etcd/analysis/client-load.ts';
import { increaseOf, sampleValue } from '../../../etcd/analysis/counters.ts';
import { requestsByResource } from '../../../etcd/analysis/load-by-resource.ts';
import { findingsAbout, findingsOfMember, isAtEndpoint, nameOf } from '../../../etcd/analysis/names.ts';
import { followingFrom } from '../../../etcd/analysis/symptoms.ts';
import { namesOf } from '../../../base/name-list.ts';
import { findClient } from '../../../etcd/steps/client-steps.ts';
import clientLoad from '../../../etcd/checks/performance/client-load.ts';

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

/** All other clients wait behind a load of this kind that is a fault by itself. So do Quorum and the followers, as if packets were lost. */
const whileQueued: Readonly<Record<string, readonly CheckId[]>> = {
	signIns: [
		'etcd/read-fails',
		'etcd/health-failing',
		'etcd/packets-lost',
		'etcd/process-pauses',
		'etcd/read-indexes-failing',
	],
};

const needsNoMemory = ['watchRestarts', 'signIns', 'locks'];

export const loadEffects = [...new Set([...loadSymptoms, ...Object.values(consequences).flat()])];

/** A member suffers. Other consequences of a load only show its size. */
const harms: readonly CheckId[] = [
	...loadSymptoms,
	...delaySymptoms,
	'etcd/open-read-transactions',
	'etcd/process-pauses',
	'etcd/read-fails',
	'etcd/requests-refused-by-overload',
	'etcd/slow-watchers',
];

/** What else is found about a member whose CPU is used up. */
export const starvedCauses = [
	'etcd/member-pauses',
	'etcd/member-starved',
	'etcd/client-port-silent',
	'etcd/leader-unstable',
	'etcd/slow-network',
];

/** Half of the smallest usual CPU limit. A process that uses less is not held back by its own work. */
const busyCores = 0.05;

function findEffects({ kind, watch }: Load): string[] {
	const isBusy = increaseOf(watch, 'process_cpu_seconds_total') / watch.seconds >= busyCores;
	return [...(isBusy ? starvedCauses : []), ...(kind === 'writes' ? ['etcd/space-used-up'] : [])];
}

/** One explanation for the loads of one kind, the heaviest first. It folds `own` and what this kind of load can cause. */
export function explainLoad(
	[load, ...others]: readonly [Load, ...Load[]],
	own: readonly Finding[],
	findings: readonly Finding[],
	{ apiServerMetrics, statuses = [] }: Partial<Facts>,
): Explanation<ManualStep> & { readonly explains: readonly Finding[] } {
	const { reply, second } = load.watch;
	const replies = [load, ...others].map(({ watch }) => watch.reply);
	const queued = (own.length > 0 && whileQueued[load.kind]) || [];
	const caused = [...loadSymptoms, ...(consequences[load.kind] ?? []), ...queued];
	const affected =
		queued.length > 0 ? followingFrom(findings, replies, { statuses }) : findingsAbout(findings, replies);
	const following = affected.filter(({ check }) => caused.includes(check));
	const memory = needsNoMemory.includes(load.kind) ? undefined : sampleValue(second, 'process_resident_memory_bytes');
	const isFailing = following.some(
		({ check, severity }) => severity === 'error' && /requests-(failing|refused)|read-fails/.test(check),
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

/** A client leaks or repeats what it should not, or sends so much that a member suffers. */
export default manualCause({
	id: 'etcd/client-overload',
	title: 'Client is overloading etcd',
	needs: ['metrics'],
	uses: ['apiServerMetrics', 'statuses'],
	explains: [...new Set<CheckId>(['etcd/client-load', ...loadEffects, ...harms, ...Object.values(whileQueued).flat()])],
	*find(facts, findings) {
		const ofLoads = findingsFrom(clientLoad, findings);
		const findReport = ({ kind, isOfCluster, watch }: Load): Finding | undefined =>
			ofLoads.find(each => each.data.kind === kind && (isOfCluster || isAtEndpoint(each, watch.reply)));
		const suffering = findings.filter(({ check, severity }) => harms.includes(check) && severity !== 'info');
		const isFault = ({ isVolume, isOfCluster, watch }: Load): boolean =>
			!isVolume || (isOfCluster ? suffering : findingsOfMember(suffering, watch.reply)).length > 0;
		const reported = loadsOf(facts.metrics).filter(load => findReport(load) && isFault(load));
		for (const [first, ...others] of Map.groupBy(reported, ({ kind }) => kind).values()) {
			if (first) {
				const own = [first, ...others].flatMap(load => findReport(load) ?? []);
				yield { ...explainLoad([first, ...others], own, findings, facts), leadsTo: findEffects(first) };
			}
		}
	},
});
