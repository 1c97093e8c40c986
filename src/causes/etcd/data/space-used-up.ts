import type { Proposed } from '../../../engine/candidate.ts';
import { newestOf, sampleValue } from '../../../etcd/analysis/counters.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { objectsByResource } from '../../../etcd/analysis/load-by-resource.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { readRunningFlags } from '../../../etcd/analysis/process/running-flags.ts';
import { atLeastAdvised } from '../../../etcd/analysis/quota-proposal.ts';
import { namesOf } from '../../../base/name-list.ts';
import {
	findUnmeasured,
	fitsAfterDefragmentation,
	isOverQuota,
	sizesInMetrics,
	sizesOf,
	type Space,
} from '../../../etcd/analysis/space.ts';
import { formatBytes, GiB } from '../../../base/bytes.ts';
import { cause } from '../../../engine/cause.ts';
import type { Facts, From } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual, type Step, type StepMember } from '../../../model/action.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { diagnoseMembers } from '../../../etcd/steps/host-steps.ts';
import {
	allVoters,
	askForSpaceAccess,
	disarmPlan,
	freeSpaceSteps,
	learnersOf,
	resolveSteps,
} from '../../../etcd/steps/space-steps.ts';
import { awaitVoters, restart } from '../../../etcd/steps/steps.ts';
import { compactsAutomatically } from '../../../model/flags.ts';

/**
 * A database has reached its space quota, or soon will. The first step depends on what uses the space: a smaller quota,
 * free pages, old revisions or live data.
 */
export default cause({
	id: 'etcd/space-used-up',
	title: 'Database is filling its space quota',
	isProved: true,
	needs: ['metrics', 'now'],
	uses: ['statuses', 'apiServerMetrics', 'manifests', 'memberLists', 'hosts', 'peerConnections'],
	explains: [
		'etcd/alarm-nospace',
		'etcd/quota-near-limit',
		'etcd/quotas-differ',
		'etcd/database-fragmented',
		'etcd/database-growing',
		'etcd/no-compaction',
		'etcd/health-failing',
		'etcd/proposals-failing',
		'etcd/requests-failing',
	],
	*find(given, findings) {
		const facts = { statuses: [], ...given };
		const hasStatus = answersOf(facts.statuses).length > 0;
		const near = findings.filter(({ check }) => check === 'etcd/quota-near-limit');
		const isReached = findings.some(({ check }) => check === 'etcd/alarm-nospace');
		const sizes = hasStatus || !isReached ? sizesOf(facts) : sizesInMetrics(facts.metrics);
		const full = isReached
			? sizes.filter(({ isFull }) => isFull)
			: sizes.filter(({ from }) => findingsAbout(near, [from]).length > 0);
		const [first] = full;
		if (!first) {
			yield* explainUnmeasured(findUnmeasured(facts, findings));
			return;
		}
		const isAll = full.length === sizes.length && full.length > 1;
		const action = hasStatus
			? [...awaitVoters(facts), ...actionOf(full, sizes, isReached, facts)]
			: [askForSpaceAccess()];
		const shown = chooseShown(full, action, findings) ?? first;
		const quota = formatBytes(shown.quotaBytes);
		const over = !isReached && isOverQuota(shown) ? shown : undefined;
		yield {
			...(full.length < sizes.length && { about: namesOf(full.map(each => nameOf(each.from))) }),
			because: !isReached
				? describeBeforeAlarm(over, quota)
				: isAll
					? t('the database has reached its space quota of {0} (NOSPACE)', quota)
					: t(
							'the database of {0} has reached its space quota of {1} (NOSPACE)',
							namesOf(full.map(each => nameOf(each.from))),
							quota,
						),
			evidence: [
				evidenceOf(shown),
				...(over ? [t('The next write raises the NOSPACE alarm, so diagnose again after these steps.')] : []),
				...objectsByResource(facts.apiServerMetrics),
			],
			action,
			mayBeSetting: hasStatus
				? {
						members: full.map(({ from }) => from),
						errors: ['--quota-backend-bytes'],
						nextSteps: isReached ? [disarmPlan(facts)] : [],
					}
				: undefined,
			impact: isReached || near.some(({ severity }) => severity === 'error') ? 'writes' : 'load',
			anchor: etcdFlagAnchor(['quota-backend-bytes'], shown.from),
		};
	},
});

/** The member whose figures and line are shown: one that raised the alarm or exceeds its quota, and of those the first in the steps. */
function chooseShown(full: readonly Space[], steps: readonly Step[], findings: readonly Finding[]): Space | undefined {
	const alarms = findings.filter(({ check }) => check === 'etcd/alarm-nospace');
	const weigh = (each: Space) => Number(findingsAbout(alarms, [each.from]).length > 0) + Number(isOverQuota(each));
	const inOrder = steps
		.flatMap(({ members = [] }) => members)
		.flatMap(({ endpoint }) => full.filter(({ from }) => from.endpoint === endpoint));
	return [...inOrder, ...full].sort((a, b) => weigh(b) - weigh(a))[0];
}

function describeBeforeAlarm(over: Space | undefined, quota: string): string {
	return over
		? t('the database of {0} is larger than its space quota of {1}', nameOf(over.from), formatBytes(over.quotaBytes))
		: t('writes will fail when the database reaches its space quota of {0}', quota);
}

function explainUnmeasured(members: readonly From[]): Proposed[] {
	const names = namesOf(members.map(nameOf));
	return members.slice(0, 1).map(first => ({
		because: t('{0} raised the NOSPACE alarm', names),
		evidence: [
			t(
				'The database size and the quota of {0} were not read. If they leave no space, a disarmed alarm returns.',
				names,
			),
		],
		action: [diagnoseMembers(t('Find out how much space is left on {0}.', names), members.map(stepMember))],
		isProved: false,
		impact: 'writes',
		anchor: etcdFlagAnchor(['quota-backend-bytes'], first),
	}));
}

function evidenceOf({ from, sizeBytes, inUseBytes }: Space): string {
	return t(
		'{0} uses {1}: {2} for data and its history, and {3} that a defragmentation would free.',
		nameOf(from),
		formatBytes(sizeBytes),
		formatBytes(inUseBytes),
		formatBytes(sizeBytes - inUseBytes),
	);
}

type QuotaFacts = Pick<Facts, 'statuses' | 'metrics' | 'now'> &
	Partial<Pick<Facts, 'apiServerMetrics' | 'manifests' | 'memberLists' | 'hosts'>>;

/** Source: etcd's documentation advises against a larger quota. */
const largestQuotaBytes = 8 * GiB;

function actionOf(full: readonly Space[], sizes: readonly Space[], isReached: boolean, facts: QuotaFacts): Step[] {
	const largest = Math.max(...sizes.map(({ quotaBytes }) => quotaBytes));
	const disarm = isReached ? [disarmPlan(facts)] : [];
	const raise = (members: readonly StepMember[], bytes: number): Step =>
		restart(members, { setFlags: [`--quota-backend-bytes=${atLeastAdvised(bytes, largest)}`] });
	if (full.every(({ quotaBytes }) => quotaBytes < largest)) {
		const smaller = sizes.filter(({ quotaBytes }) => quotaBytes < atLeastAdvised(largest, largest));
		return [
			raise(
				smaller.map(({ from }) => stepMember(from)),
				largest,
			),
			...disarm,
		];
	}
	const free = isReached ? resolveSteps : freeSpaceSteps;
	if (full.every(each => fitsAfterDefragmentation(each.inUseBytes, each.quotaBytes))) {
		return free(facts, false);
	}
	if (hasOldRevisions(facts)) {
		return [...free(facts, true), ...keepCompacting(facts)];
	}
	const advice = manual(
		t('Nearly all data is current, so a compaction frees little. Delete keys that are not needed.'),
	);
	return largest < largestQuotaBytes
		? [raise([...learnersOf(facts), ...allVoters(facts)], Math.min(2 * largest, largestQuotaBytes)), ...disarm, advice]
		: [advice, ...free(facts, true)];
}

/** Without regular compaction, the database fills again. A Kubernetes API server compacts by itself. */
function keepCompacting({ apiServerMetrics, manifests = [], ...facts }: QuotaFacts): Step[] {
	const compacts = manifests.some(
		({ component, flags }) => component === 'kube-apiserver' || compactsAutomatically(flags),
	);
	const isInEffect = answersOf(facts.statuses).some(each => compactsAutomatically(readRunningFlags(each, facts)));
	if (compacts || isInEffect || apiServerMetrics) {
		return [];
	}
	const step = restart(allVoters(facts), {
		setFlags: ['--auto-compaction-retention=1h'],
		warning: t('From then on, etcd keeps old versions for one hour.'),
	});
	return [
		{
			...step,
			text: `${t('Keep the database from filling up again, unless a client such as Kubernetes compacts it.')} ${step.text}`,
		},
	];
}

/** Whether there are clearly more revisions than keys. Also true if the metrics do not show it. */
function hasOldRevisions({ metrics }: Pick<Facts, 'metrics'>): boolean {
	const [reply] = answersOf(metrics);
	const [revision, compacted = 0, keys] = ['current_revision', 'compact_revision', 'keys_total'].map(
		name => reply && sampleValue(newestOf(reply), `etcd_debugging_mvcc_${name}`),
	);
	return revision === undefined || keys === undefined || revision - Math.max(0, compacted) > 1.2 * keys;
}
