import { t } from '../../base/localize.ts';
import type { Collected } from '../../engine/collect.ts';
import { controlPlanePods } from '../../kubernetes/analysis/pods.ts';
import type { FactName, Facts, Reply, Sample } from '../../model/facts.ts';
import { mayForceNewCluster } from '../../model/flags.ts';
import { findHealthReply } from '../../model/health-pages.ts';
import { kubernetesFacts } from '../../model/kubernetes.ts';
import { isAnswered, isOmitted } from '../../model/reply.ts';
import { isDiagnosisOld, readSeries } from '../../model/series.ts';
import { findControlPlaneChanges, type ControlPlaneChanges } from './control-plane-changes.ts';
import { findMemberChanges, isAmong, type MemberChanges } from './member-changes.ts';

/** They end with the process of a member. */
const ofProcess = ['metrics', 'hashes', 'pauses', 'versions', 'jsonGateways'] as const;
/** They outlast the restart of a member that worked. */
const ofSetup = ['certificates', 'authentication', 'anonymousReads', 'clocks'] as const;
/** They depend on all members. */
const ofCluster: readonly FactName[] = [
	...(['statusesLater', 'alarms', 'serializableReads', 'linearizableReads', 'health'] as const),
	...(['peerConnections', 'advertisedUrls', 'hosts'] as const),
];
/** So do the metrics about peers, the leader and requests. */
const metricsOfCluster =
	/^(?:etcd_network_|grpc_server_|etcd_server_(?:has_leader|is_leader|leader_|proposals_|.*read_indexes|health|heartbeat))/;
/** They end with the process of the API server, or with its connection to etcd. */
const ofApiServer: readonly FactName[] = [
	...(['apiServerMetrics', 'apiServerMetricsLater', 'cacheSample', 'storageReads', 'throttledRequests'] as const),
];
/** They show which components run. */
const ofComponents: readonly FactName[] = ['leases', 'endpointSlices', 'hosts'];
/** A control plane that fails leaves its marks on any object. */
const ofObjects = kubernetesFacts.filter(name => name !== 'etcdAccess' && name !== 'apiServerVersion');

export interface CurrentFacts extends Collected {
	/** Whether the cluster is no longer as the diagnosis saw it. */
	readonly hasChanged?: boolean;
	/** Something that failed works again or has new settings, so the user's files are probably not as they were read. */
	readonly isRepaired?: boolean;
}

/**
 * The facts that hold after a poll: the newest answer to each question, without those of the diagnosis that the polls since
 * have outdated. `now` stays the time of the diagnosis, because ages are computed for what it read.
 */
export function findCurrentFacts(diagnosed: Collected, polled: Collected): CurrentFacts {
	const { now = 0 } = diagnosed.facts;
	const samples = readSeries(polled.facts);
	const polls = samples.filter(({ at }) => at >= now).map(({ facts }) => facts);
	if (polls.length === 0) {
		return diagnosed;
	}
	const series = [...readSeries(diagnosed.facts), ...samples].toSorted((a, b) => a.at - b.at);
	const plane = findControlPlaneChanges(diagnosed.facts, polls, polled.facts);
	const members = findMemberChanges(diagnosed.facts, polls, plane.restartedMembers);
	const hasOtherPods = plane.pods.length > 0;
	const areStatusesOld =
		!polled.facts.statuses &&
		(members.hasOtherLeaderOrAlarm || plane.wasApiChanged || (hasOtherPods && !polled.facts.health));
	const changes = { plane, members, areStatusesOld, isClusterChanged: members.isClusterChanged || areStatusesOld };
	const outdated = new Set([
		...listOutdated(polled.facts, changes),
		...(isDiagnosisOld({ now, series }) ? listExpired(diagnosed.facts, polled.facts) : []),
	]);
	const entries = Object.entries(withoutOutdatedParts(diagnosed.facts, polled.facts, changes));
	// Safe because the names and values are those of facts.
	const lasting = Object.fromEntries(entries.filter(([name]) => !outdated.has(name as FactName))) as Partial<Facts>;
	const facts = { ...lasting, ...polled.facts, ...joinPods(lasting, polled.facts), now, series };
	const lost = [...outdated].filter(name => diagnosed.facts[name] && !facts[name]).map(name => [name, explainGap()]);
	const gaps = { ...diagnosed.gaps, ...polled.gaps, ...Object.fromEntries(lost) };
	return {
		facts,
		gaps,
		hasChanged: changes.isClusterChanged || plane.wasApiChanged || hasOtherPods,
		isRepaired: members.repaired.length > 0 || members.isReconfigured || plane.isRepaired,
	};
}

interface Changes {
	readonly plane: ControlPlaneChanges;
	readonly members: MemberChanges;
	/** The poll has no statuses, and none of the diagnosis can stand in for them. */
	readonly areStatusesOld: boolean;
	readonly isClusterChanged: boolean;
}

function listOutdated(polled: Partial<Facts>, { plane, isClusterChanged }: Changes): FactName[] {
	const rules: readonly (readonly [boolean, readonly FactName[]])[] = [
		[polled.statuses !== undefined, ['statusesLater']],
		[isClusterChanged, ofCluster],
		[isClusterChanged && !polled.health, ['statuses', 'memberLists']],
		[plane.wasApiChanged, ofApiServer],
		[plane.isApiChanged || plane.pods.length > 0, ofComponents],
		[plane.hasRecovered || (isClusterChanged && !polled.apiServerHealth), ofObjects],
	];
	return rules.flatMap(([applies, names]) => (applies ? names : []));
}

/** That something responds is not repeated for long if no poll asks it. */
function listExpired({ apiServerHealth }: Partial<Facts>, polled: Partial<Facts>): FactName[] {
	return [
		...(polled.statuses ? [] : ['health' as const]),
		...(apiServerHealth?.readyz.ok ? ['apiServerHealth' as const] : []),
	];
}

/** Of the facts about several members or pods, the parts about the others stay. */
function withoutOutdatedParts(diagnosed: Partial<Facts>, polled: Partial<Facts>, changes: Changes): Partial<Facts> {
	const { members, plane, isClusterChanged } = changes;
	const withoutAnswers = (
		names: readonly (typeof ofProcess | typeof ofSetup)[number][],
		whose: MemberChanges['changed'],
	) =>
		names.flatMap(name => {
			const replies: readonly Reply<unknown>[] | undefined = diagnosed[name];
			const left = replies?.filter(reply => !isAmong(members.removed, reply));
			return left ? [[name, left.map(reply => (isAmong(whose, reply) ? omit(reply) : reply))] as const] : [];
		});
	const answers = [...withoutAnswers(ofProcess, members.changed), ...withoutAnswers(ofSetup, members.repaired)];
	const facts: Partial<Facts> = { ...diagnosed, ...(isClusterChanged && Object.fromEntries(answers)) };
	const { statuses, metrics, podLogs, manifests } = facts;
	return {
		...facts,
		...(statuses && { statuses: statuses.map(reply => renewStatus(reply, polled, changes)) }),
		...(metrics && isClusterChanged && { metrics: metrics.map(withoutClusterMetrics) }),
		...(podLogs && { podLogs: podLogs.filter(({ pod }) => !plane.pods.includes(pod)) }),
		// The files were read before their change. One that forces a new cluster still makes each start dangerous.
		...(manifests &&
			members.isReconfigured && { manifests: manifests.filter(({ flags }) => mayForceNewCluster(flags)) }),
	};
}

/** Without a client certificate, the failed request for a health page is the newest that is known of a member. */
function renewStatus<T>(status: Reply<T>, polled: Partial<Facts>, { members, areStatusesOld }: Changes): Reply<T> {
	const isOld = areStatusesOld || isAmong([...members.changed, ...members.unseen], status);
	const page = isOld || isOmitted(status) ? findHealthReply(polled, status) : undefined;
	if (page && !isAnswered(page) && !isOmitted(page)) {
		return { ...omit(status), silence: page.silence };
	}
	return isOld ? omit(status) : status;
}

function omit({ endpoint, memberId, memberName }: Reply<unknown>): Reply<never> {
	return {
		endpoint,
		...(memberId !== undefined && { memberId }),
		...(memberName !== undefined && { memberName }),
		silence: { stage: 'etcd', message: explainGap(), cause: 'omitted' },
	};
}

function explainGap(): string {
	return t('The cluster has changed since the diagnosis.');
}

function withoutClusterMetrics(reply: Facts['metrics'][number]): Facts['metrics'][number] {
	if (!isAnswered(reply)) {
		return reply;
	}
	const keepOwn = (samples: readonly Sample[]) => samples.filter(({ name }) => !metricsOfCluster.test(name));
	const { first, second } = reply.answer;
	return { ...reply, answer: { ...reply.answer, first: keepOwn(first), ...(second && { second: keepOwn(second) }) } };
}

/** A poll reads only the pods of the control plane. */
function joinPods({ pods: before }: Partial<Facts>, { pods }: Partial<Facts>): Partial<Facts> {
	if (!before || !pods) {
		return {};
	}
	const replaced = new Set(controlPlanePods(before.objects));
	return { pods: { ...pods, objects: [...before.objects.filter(pod => !replaced.has(pod)), ...pods.objects] } };
}
