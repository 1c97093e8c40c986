import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import { namesOf } from '../base/name-list.ts';
import { isEnabled, paramsOf, type Check, type CheckSettings } from '../engine/check.ts';
import type { Collected } from '../engine/collect.ts';
import type { UnreadSource } from '../engine/report-shape.ts';
import type { Report } from '../engine/report.ts';
import { findHostState } from '../etcd/analysis/process/running-flags.ts';
import { isDown, votersOf } from '../etcd/analysis/quorum.ts';
import dataDiffers from '../etcd/checks/storage/data-differs.ts';
import type { Facts } from '../model/facts.ts';
import { conditionOf } from '../model/kubernetes.ts';
import { resourceNames } from '../model/kubernetes-resources.ts';
import { answersOf, failedReplies, isOmitted } from '../model/reply.ts';
import { isPolled } from '../model/series.ts';
import { isPending } from './live/pending-gaps.ts';

type States = { readonly [Part in 'state' | 'kubernetes']?: Report[Part] | undefined };

/** Which of Kubernetes, etcd and the hosts could not be read, although another part responded. */
export function listUnreadSources(collected: Collected, states: States): UnreadSource[] {
	const { facts } = collected;
	const hosts = listUnreadHosts(facts);
	const source = (names: string[], sentence: string | undefined): UnreadSource[] =>
		sentence && names.length > 0 ? [{ names, sentence }] : [];
	return [
		...source(['Kubernetes'], describeUnreadKubernetes(collected, states)),
		...source(['etcd'], describeUnreadEtcd(facts, states)),
		...source(hosts, t('Hosts that could not be read: {0}.', namesOf(hosts))),
	];
}

function describeUnreadKubernetes(collected: Collected, { state, kubernetes }: States): string | undefined {
	const { facts, gaps, refused } = collected;
	if (kubernetes === undefined) {
		const servers = ['kube-apiserver', 'k3s', 'rke2'];
		const hasServer = facts.hosts?.some(
			host => 'state' in host && host.state.components.some(({ component }) => servers.includes(component)),
		);
		const reason = hasServer && state?.reads === 'work' ? gaps.apiServerHealth : undefined;
		return reason && t('The API server could not be queried: {0}', reason);
	}
	// An API server that is not ready is the fault itself. Of the etcd of an application, only its own objects are read.
	const reason = kubernetes.isReady && !facts.etcdAccess?.statefulSet ? findReasonOfLists(collected) : undefined;
	if (reason === undefined) {
		return undefined;
	}
	const sentence = t('Kubernetes could not be read: {0}', reason);
	const hint = forFrontEnd({
		commandLine: t('If it is only slow, raise --timeout.'),
		editor: t('If it is only slow, raise the setting quorum.timeout.'),
	});
	return refused?.pods || facts.listAccess?.isDenied || isPolled(facts) ? sentence : `${sentence} ${hint}`;
}

/** Why most checks lack their objects. A role that leaves out only some lists is the choice of its user. */
function findReasonOfLists({ facts, gaps, refused = {} }: Collected): string | undefined {
	const lacking = resourceNames.filter(name => gaps[name] !== undefined && !isPending(gaps[name]));
	if (lacking.includes('pods') && lacking.includes('nodes')) {
		return gaps.pods;
	}
	// A watched cluster does not keep what was refused.
	const failed = isPolled(facts) ? [] : lacking.filter(name => !refused[name]);
	const [first] = failed.includes('pods') ? ['pods' as const] : 2 * failed.length > resourceNames.length ? failed : [];
	return first && gaps[first];
}

/** A route that was denied or not chosen is a limit of the access, which the report names elsewhere. */
function describeUnreadEtcd(facts: Partial<Facts>, { kubernetes }: States): string | undefined {
	const { statuses = [], health = [], metrics = [], etcdAccess } = facts;
	const replies = [...statuses, ...health, ...metrics];
	if (!kubernetes?.isReady || replies.some(reply => 'answer' in reply)) {
		return undefined;
	}
	const failure = failedReplies<unknown>(replies).find(reply => !isOmitted(reply));
	const reason = etcdAccess?.steps.find(({ outcome }) => outcome === 'failed')?.reason ?? failure?.silence.message;
	return reason && t('etcd could not be read: {0}', reason);
}

/** If the cluster misses as many machines besides those that were read, their silence is the fault that the report is about. */
function listUnreadHosts(facts: Partial<Facts>): string[] {
	const { hosts = [], statuses = [], nodes } = facts;
	const unread = hosts.filter(host => 'failure' in host).map(({ name }) => name);
	if (unread.length === 0 || unread.length === hosts.length) {
		return [];
	}
	const read = hosts.flatMap(host => ('state' in host ? [host.state.nodeName] : []));
	const missedMembers = statuses.filter(reply => isDown(reply) && !findHostState(reply, facts));
	const missedNodes = (nodes?.objects ?? []).filter(
		node => conditionOf(node, 'Ready')?.status === 'Unknown' && !read.includes(node.metadata.name),
	);
	return unread.length > Math.max(missedMembers.length, missedNodes.length) ? unread : [];
}

/** Whether the databases are too large to be hashed unasked, and no two hashes exist. A damaged member then looks healthy. */
export function isDataUncompared(facts: Partial<Facts>, checks: readonly Check[], settings: CheckSettings): boolean {
	const { statuses = [], memberLists = [], hashes = [] } = facts;
	const limit = paramsOf(dataDiffers, settings)['parallelBelowBytes'] ?? Infinity;
	return (
		checks.some(check => check.id === dataDiffers.id && isEnabled(check, settings)) &&
		votersOf({ statuses, memberLists }).length > 1 &&
		answersOf(statuses).some(({ answer }) => answer.dbSizeInUseBytes > limit) &&
		answersOf(hashes).length < 2
	);
}
