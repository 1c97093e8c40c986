import type { Refutation } from '../../engine/candidate.ts';
import type { ActionStep } from '../../model/action.ts';
import type { Facts, From } from '../../model/facts.ts';
import { answersOf } from '../../model/reply.ts';
import { findSeparateClusters } from '../../model/separate-clusters.ts';
import { findHistory } from '../../etcd/analysis/history/member-history.ts';
import { findLinks, isBetween } from '../../etcd/analysis/links/find-links.ts';
import { findCpuShortage, isMeasuredUnderLoad } from '../../etcd/analysis/load/cpu.ts';
import { readRunningFlags } from '../../etcd/analysis/process/running-flags.ts';
import { isRunning } from '../../etcd/analysis/process/running-member.ts';

/** An endpoint that was queried can be silent although its member responds at another. */
function responds(member: From, facts: Partial<Facts>): boolean {
	const history = findHistory(member, facts);
	const isQueried = facts.statuses?.some(({ endpoint }) => endpoint === member.endpoint);
	return history?.now === 'working' && (!isQueried || history.member.endpoint === member.endpoint);
}

/** Earlier restarts do not count: the answers of this run are then from one life. */
function hasRestarted(member: From, facts: Partial<Facts>): boolean {
	return (findHistory(member, facts)?.endsSeen ?? 0) > 0;
}

/** Separate clusters can have the same ID. */
function areOneCluster(members: readonly From[], facts: Partial<Facts>): boolean {
	const isMeant = (reply: From) => members.some(({ endpoint }) => endpoint === reply.endpoint);
	const ids = answersOf(facts.statuses ?? []).flatMap(reply => (isMeant(reply) ? [reply.answer.clusterId] : []));
	return new Set(ids).size <= 1 && findSeparateClusters(facts).filter(({ status }) => isMeant(status)).length <= 1;
}

/** Whether the members of each pair hear each other. */
function areConnected(pairs: readonly (readonly [string, string])[], facts: Partial<Facts>): boolean {
	const { links } = findLinks({ statuses: [], memberLists: [], ...facts });
	return pairs.every(([a, b]) => links.filter(link => isBetween(link, a, b) && link.state === 'heard').length === 2);
}

const premiseIsFalse: Refutation = ({ proposed }, facts) => {
	const {
		silent = [],
		stopped = [],
		oneLife = [],
		oneCluster = [],
		cut = [],
		enoughCpu = [],
	} = proposed.reliesOn ?? {};
	return (
		silent.some(member => responds(member, facts)) ||
		stopped.some(member => isRunning(member, facts)) ||
		oneLife.some(member => hasRestarted(member, facts)) ||
		(oneCluster.length > 1 && !areOneCluster(oneCluster, facts)) ||
		(cut.length > 0 && areConnected(cut, facts)) ||
		enoughCpu.some(member => isMeasuredUnderLoad(facts) || findCpuShortage(member, facts) !== undefined)
	);
};

/** Whether a step restarts its members only to set flags to the values that they run with. */
function changesNothing({ kind, members = [], setFlags = [], ...step }: ActionStep, facts: Partial<Facts>): boolean {
	const isOnlyFlags = kind === 'restart' && setFlags.length > 0 && !step.removeFlags && !step.version;
	return (
		isOnlyFlags &&
		members.every(({ id, name, endpoint }) => {
			const running = Object.entries(readRunningFlags({ memberId: id, memberName: name, endpoint }, facts));
			return setFlags.every(flag => running.some(([key, value]) => flag === `--${key}=${value}`));
		})
	);
}

/** If the cure is in effect already, the fault has another reason. */
const cureIsInEffect: Refutation = ({ steps }, facts) => {
	const changing = steps.filter(({ kind, effect }) => effect !== undefined || !['manual', 'wait'].includes(kind));
	return changing.length > 0 && changing.every(step => changesNothing(step, facts));
};

/** Facts about members that contradict a cause, whichever it is. */
export const memberRefutations: readonly Refutation[] = [premiseIsFalse, cureIsInEffect];
