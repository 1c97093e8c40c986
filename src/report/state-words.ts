import { formatDuration } from '../base/duration.ts';
import { t } from '../base/localize.ts';
import { namesOf } from '../base/name-list.ts';
import type { ExplainedCause } from '../engine/explain.ts';
import type { ClusterStatus } from '../engine/first-line.ts';
import type { ClusterStates } from '../engine/urgency.ts';
import { quorumOf } from '../model/agreement.ts';
import type { ClusterState, KubernetesState } from '../model/cause.ts';
import type { Finding } from '../model/finding.ts';
import { capitalize, detail, fault, type Sentence } from './sentence.ts';
import { subjectName } from './subject.ts';

/** A cause as a sentence of its own. */
export function causeSentence({ effect, because, findings }: ExplainedCause): string {
	const names = findings.map(({ subject }) => subjectName(subject));
	return effect === undefined ? t('{0}.', capitalize(because, names)) : t('{0} because {1}.', effect, because);
}

/** Whether the cluster works, without numbers. Empty if that is not known. */
export function describeStatus(status: ClusterStatus, { state }: ClusterStates): Sentence[] {
	switch (status) {
		case 'reads-fail':
			return [fault(t('Reads and writes fail.'))];
		case 'writes-fail':
			return [
				fault(t('Writes fail.')),
				detail(state?.reads === 'work' ? t('Reads still work.') : t('It is not known whether reads work.')),
			];
		case 'api-server-silent':
			return [fault(t('The API server is not responding.'))];
		case 'api-server-not-ready':
			return [fault(t('The API server is not ready.')), ...(state?.reads === 'work' ? [detail(t('etcd is up.'))] : [])];
		case 'works':
			return [detail(t('etcd is up.'))];
		case 'api-server-works':
			return [detail(t('The API server is up.'))];
		case 'partly-read':
			return [
				detail(
					state?.reads === 'work'
						? t(
								'etcd is serving reads: {0} of {1} {1|member|members} {0|is|are} healthy.',
								state.healthy,
								state.members,
							)
						: t('The API server is responding.'),
				),
			];
		case 'unknown':
		case 'not-queried':
			return [];
	}
}

/** What a watched cluster showed before its API server lost etcd. */
export function describeAlreadyDown({ kubernetes }: ClusterStates): Sentence[] {
	const names = kubernetes?.alreadyDown ?? [];
	if (names.length === 0) {
		return [];
	}
	return [
		fault(
			names.length === 1
				? t('{0} was already down; quorum is probably lost.', namesOf(names))
				: t('{0} were already down; quorum is probably lost.', namesOf(names)),
		),
	];
}

/** The state with its numbers, for a report without a cause. */
export function describeState(status: ClusterStatus, cluster: ClusterStates): Sentence[] {
	const { state, kubernetes } = cluster;
	if (status === 'unknown') {
		return [fault(t('It is not known whether reads and writes work.'))];
	}
	if (status === 'reads-fail' && state) {
		const { healthy, members } = state;
		return [fault(t('Reads and writes fail: {0} of {1} {1|member|members} {0|is|are} healthy.', healthy, members))];
	}
	if (status === 'works' && state) {
		return [...describeMembers(state), ...describeWorkloads(kubernetes)];
	}
	return status === 'api-server-works' && kubernetes
		? [detail(describeApiServer(kubernetes)), ...describeWorkloads(kubernetes)]
		: describeStatus(status, cluster);
}

/** What `describeState` would warn about, for a first line that must not say that the cluster works. */
export function describeShortfalls(status: ClusterStatus, { state, kubernetes }: ClusterStates): Sentence[] {
	const responds = status === 'works' || status === 'api-server-works' || status === 'partly-read';
	const isAtLimit = responds && state?.reads === 'work' && hasLostSpareVotes(state);
	return [
		...(isAtLimit ? [fault(t('One more failure loses quorum.'))] : []),
		...(responds ? describeWorkloads(kubernetes) : []),
	];
}

function hasLostSpareVotes(state: ClusterState | undefined): boolean {
	return state?.tolerates === 0 && state.healthy < state.members;
}

function describeMembers(state: ClusterState): Sentence[] {
	return [detail(countHealthy(state)), ...describeTolerance(state), ...describeIdleness(state).map(detail)];
}

function countHealthy({ healthy, members, notQueried }: ClusterState): string {
	if (notQueried !== undefined) {
		return t(
			'The cluster is up: {0} of {1} members {0|is|are} healthy, {2} not queried.',
			healthy,
			members,
			notQueried,
		);
	}
	return healthy === 1 && members === 1
		? t('The cluster is up: its only etcd member is healthy.')
		: t('The cluster is up: {0} of {1} {1|member|members} {0|is|are} healthy.', healthy, members);
}

export function describeIdleness({ writes, windowMs }: ClusterState): string[] {
	return writes === 'none' ? [t('No writes in the last {0}.', formatDuration(windowMs))] : [];
}

function describeTolerance(state: ClusterState): Sentence[] {
	const { tolerates, members } = state;
	if (tolerates === undefined) {
		return [];
	}
	if (hasLostSpareVotes(state)) {
		return [fault(t('One more failure loses quorum.'))];
	}
	if (tolerates > 0) {
		return [detail(t('It tolerates {0} {0|failure|failures}.', tolerates))];
	}
	return [
		detail(members === 1 ? t('With one member, etcd has no redundancy.') : t('If one voter fails, etcd loses quorum.')),
	];
}

function describeApiServer({ nodes, readyNodes, etcdPods }: KubernetesState): string {
	if (etcdPods) {
		const { ready, all } = etcdPods;
		return t('The API server is up, but only {0} of {1} etcd {1|pod|pods} {0|is|are} ready.', ready, all);
	}
	if (nodes === 1 && readyNodes === 1) {
		return t('The API server is up, and its only node is ready.');
	}
	return nodes === undefined || readyNodes === undefined
		? t('The API server is up.')
		: t('The API server is up, and {0} of {1} {1|node|nodes} {0|is|are} ready.', readyNodes, nodes);
}

/** No check may know why, or they may be starting. The cluster must not sound healthy either way. */
function describeWorkloads(kubernetes: KubernetesState | undefined): Sentence[] {
	const count = kubernetes?.unreadyWorkloads;
	return count === undefined ? [] : [fault(t('{0} {0|workload has|workloads have} no ready pod.', count))];
}

/** The state and its reason, for a cause that does not say itself what fails. */
export function describeStateWithCause(
	cause: ExplainedCause,
	status: ClusterStatus,
	cluster: ClusterStates,
): Sentence[] {
	const { because, impact } = cause;
	const { state } = cluster;
	const alone = fault(causeSentence(cause));
	if (status === 'reads-fail') {
		return [fault(t('Reads and writes fail because {0}.', because))];
	}
	if (status === 'writes-fail') {
		return [fault(t('Writes fail because {0}.', because))];
	}
	if (status === 'api-server-silent') {
		return describeStatus(status, cluster);
	}
	if (state?.reads !== 'work') {
		if (status === 'api-server-works') {
			const { ready = 0, all = 0 } = cluster.kubernetes?.etcdPods ?? {};
			const isAtLimit =
				impact === 'redundancy' && (cause.layer ?? 'etcd') === 'etcd' && ready < all && ready === quorumOf(all);
			const risk = t('With {0} of {1} etcd pods ready, one more failure can lose quorum.', ready, all);
			return [alone, ...describeStatus(status, cluster), ...(isAtLimit ? [detail(risk)] : [])];
		}
		return impact === 'outage'
			? [fault(t('The API server is not ready because {0}.', because))]
			: [...describeStatus(status, cluster), fault(t('Also, {0}.', because))];
	}
	if (impact === 'api-server') {
		return [fault(t('The API server is not working because {0}.', because)), detail(t('etcd is up.'))];
	}
	const isAtLimit =
		impact === 'redundancy' && state.tolerates === 0 && (cause.findings.some(isAboutEtcd) || hasLostSpareVotes(state));
	if (status === 'works') {
		return [
			alone,
			detail(isAtLimit ? t('The cluster is up, but one more failure loses quorum.') : t('The cluster is up.')),
		];
	}
	return [
		...describeStatus(status, cluster),
		fault(t('Also, {0}.', because)),
		...(isAtLimit ? [detail(t('One more failure loses quorum.'))] : []),
	];
}

/** A worker, or a scheduler, also costs redundancy, but no vote. */
function isAboutEtcd({ check, subject }: Finding): boolean {
	return subject.kind === 'member' || check.startsWith('etcd/') || check.startsWith('kubernetes/etcd-');
}

/** With these causes, etcd serves reads, but not of the keys of the cluster. */
const withoutData = ['host/data-new', 'host/data-not-mounted'];

/** What still works, beside the sentence of a cause that says what fails: on a host, in a workload, or for some clients. */
export function describeStateBeside(cause: ExplainedCause, status: ClusterStatus, cluster: ClusterStates): Sentence[] {
	const { state, kubernetes } = cluster;
	const { impact, layer } = cause;
	const isAtLimit = hasLostSpareVotes(state);
	const ofEtcd = detail(isAtLimit ? t('etcd is up, but one more failure loses quorum.') : t('etcd is up.'));
	const stillServes = detail(t('The cluster is still serving requests.'));
	switch (status) {
		case 'works':
		case 'api-server-works':
			if (withoutData.includes(cause.cause) && !isAtLimit) {
				return [];
			}
			// The cause says what is wrong with writes.
			if (impact === 'writes' && layer === undefined && status === 'works') {
				return [detail(t('Reads still work.'))];
			}
			if (kubernetes === undefined) {
				return [ofEtcd];
			}
			if (
				status === 'works' &&
				impact !== 'workloads' &&
				impact !== 'writes' &&
				(isAtLimit || layer !== 'api-server')
			) {
				return [isAtLimit ? detail(t('The cluster is up, but one more failure loses quorum.')) : stillServes];
			}
			if (impact === 'writes' && layer === undefined && status === 'api-server-works') {
				return [];
			}
			return [impact === 'api-server' || layer === 'api-server' ? stillServes : detail(t('The API server is up.'))];
		case 'api-server-silent':
		case 'api-server-not-ready':
			if (impact !== 'outage' && impact !== 'api-server') {
				return describeStatus(status, cluster);
			}
			// The cause says what is wrong with the API server.
			return state?.reads === 'work' ? [ofEtcd] : [];
		case 'partly-read':
			if (state?.reads !== 'work' || withoutData.includes(cause.cause)) {
				return [];
			}
			return [
				detail(
					isAtLimit ? t('etcd is serving reads, but one more failure loses quorum.') : t('etcd is serving reads.'),
				),
			];
		case 'unknown':
			// A cause without a layer is about the connection to etcd, and says what could not be checked.
			return layer === undefined ? [] : [detail(t('Quorum cannot tell whether the cluster is up.'))];
		case 'reads-fail':
		case 'writes-fail':
		case 'not-queried':
			return describeStatus(status, cluster);
	}
}
