import { currentMembers } from '../../etcd/analysis/cluster.ts';
import { etcdPodsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import type { Facts, From } from '../../model/facts.ts';
import { isSameMember } from '../../model/health-pages.ts';
import { conditionOf, type KubeObject } from '../../model/kubernetes.ts';
import { isAnswered } from '../../model/reply.ts';
import {
	describeMembership,
	readApiState,
	readPageStates,
	readPodStates,
	readStatusStates,
	type MemberState,
} from './situation.ts';

/** What has happened to a cluster between two polls. A new leader alone is no change: nothing that is kept depends on it. */
export interface Changes {
	/** The members that respond in another way, or have other settings, alarms, or no leader. */
	readonly turned: readonly From[];
	/** Those of them that did not run before. */
	readonly returned: readonly From[];
	/** The members whose process has ended or is a new one. */
	readonly ended: readonly From[];
	readonly removed: readonly From[];
	/** The members no longer work together as they did. */
	readonly isEtcdChanged: boolean;
	/** The new state of the API server, if it has one. */
	readonly apiState: string | undefined;
	/** The pods of the control plane that have failed, restarted, recovered, come or gone. */
	readonly pods: readonly KubeObject[];
	/** A node has become ready or not ready. */
	readonly areNodesChanged: boolean;
}

/** Compares only what both have. Undefined if nothing has happened. */
export function findChanges(before: Partial<Facts>, now: Partial<Facts>): Changes | undefined {
	const pairs = pairMembers(before, now);
	const differs = ({ was, is }: MemberPair, field: keyof MemberState) =>
		was[field] !== undefined && is[field] !== undefined && was[field] !== is[field];
	const other = pairs.filter(pair => comparedFields.some(field => differs(pair, field)));
	// That a page fails which has never worked says nothing about a member that gave its status.
	const turned = other.filter(({ was }) => was.process !== 'unknown');
	const { pods, restarted } = comparePods(before, now);
	const ended = [
		...turned.filter(pair => pair.is.hasEnded || differs(pair, 'settings')).map(({ was }) => was.member),
		...etcdPodsIn(restarted).map(({ clientUrl, memberName }) => ({ endpoint: clientUrl, memberName })),
	];
	const [wasApi, isApi] = [readApiState(before), readApiState(now)];
	const changes = {
		turned: turned.map(({ was }) => was.member),
		returned: turned.flatMap(({ was }) => (was.process === 'runs' ? [] : was.member)),
		ended,
		removed: findRemoved(before, now),
		isEtcdChanged: other.length + ended.length > 0 || hasOtherMembersOrReads(before, now),
		apiState: wasApi !== undefined && wasApi !== isApi ? isApi : undefined,
		pods,
		areNodesChanged: hasOtherReadyNodes(before, now),
	};
	return changes.isEtcdChanged || changes.apiState || pods.length > 0 || changes.areNodesChanged ? changes : undefined;
}

export function isAmong(members: readonly From[], member: From): boolean {
	return members.some(other => isSameMember(other, member));
}

const comparedFields: readonly (keyof MemberState)[] = ['process', 'hasEnded', 'isLeaderless', 'alarms', 'settings'];

interface MemberPair {
	readonly was: MemberState;
	readonly is: MemberState;
}

/** A page is compared with a page if there is one: it has its own port, and can work while the client port does not. */
function pairMembers(before: Partial<Facts>, now: Partial<Facts>): MemberPair[] {
	const [statuses, pages] = [readStatusStates(before), readPageStates(before)];
	const earlier = now.statuses ? [...statuses, ...pages] : [...pages, ...statuses];
	return (now.statuses ? readStatusStates(now) : readPageStates(now)).flatMap(is => {
		const own = earlier.filter(({ member }) => isSameMember(member, is.member));
		// A member can respond at one of its URLs only.
		const was = own.find(({ member }) => member.endpoint === is.member.endpoint) ?? own[0];
		return was ? [{ was, is }] : [];
	});
}

function comparePods(before: Partial<Facts>, now: Partial<Facts>): Record<'pods' | 'restarted', KubeObject[]> {
	if (!before.pods || !now.pods || before.pods === now.pods) {
		return { pods: [], restarted: [] };
	}
	const states = [...readPodStates(before), ...readPodStates(now)];
	const pairs = [...Map.groupBy(states, ({ pod }) => pod.metadata.name).values()];
	return {
		pods: pairs.flatMap(([was, is]) => (was && (was.isReady !== is?.isReady || was.start !== is.start) ? was.pod : [])),
		restarted: pairs.flatMap(([was, is]) => (is && was?.start !== is.start ? is.pod : [])),
	};
}

function findRemoved(before: Partial<Facts>, now: Partial<Facts>): From[] {
	const listed = currentMembers({ statuses: [], memberLists: [], ...now });
	return currentMembers({ statuses: [], memberLists: [], ...before })
		.filter(({ id }) => listed.length > 0 && listed.every(other => other.id !== id))
		.map(({ id, clientUrls }) => ({ memberId: id, endpoint: clientUrls[0] ?? '' }));
}

function hasOtherMembersOrReads(before: Partial<Facts>, now: Partial<Facts>): boolean {
	const memberships = [before, now].map(describeMembership).filter(each => each !== '');
	const reads = [before, now].flatMap(({ linearizableReads }) => linearizableReads?.some(isAnswered) ?? []);
	return new Set(memberships).size > 1 || new Set(reads).size > 1;
}

function hasOtherReadyNodes({ nodes: before }: Partial<Facts>, { nodes }: Partial<Facts>): boolean {
	const listUnready = (objects: readonly KubeObject[]) =>
		objects.flatMap(node => (conditionOf(node, 'Ready')?.status === 'True' ? [] : node.metadata.name)).sort();
	return (
		!!before && !!nodes && before !== nodes && `${listUnready(before.objects)}` !== `${listUnready(nodes.objects)}`
	);
}
