import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { Candidate, Proposed } from '../../engine/candidate.ts';
import { manualCause } from '../../engine/cause.ts';
import { findingsFrom } from '../../engine/check.ts';
import { isOnlyClient } from '../../model/dependencies/programs.ts';
import { layerHeight } from '../../model/layer.ts';
import type { ManualStep } from '../../model/action.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Finding } from '../../model/finding.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { proposeReason } from '../../host/reasons/propose-reason.ts';
import failure from '../../logs/checks/failure.ts';
import { logChecks } from '../../logs/checks/index.ts';
import type { FoundReason } from '../../logs/find-reasons.ts';
import { nameOfLog } from '../../logs/log-name.ts';
import { groupsWith, reasonsOf } from '../../logs/log-reasons.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import { nameWriter } from '../../logs/peers/member-names.ts';
import { matchMessage, type LogReason } from '../../logs/reason.ts';
import { isRetried } from '../../logs/rules/rule.ts';
import { findingsAbout, findingsIn, isAboutPeers, joinLogs, lacksQuorum, symptoms } from '../../logs/log-findings.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import { relateRejection } from '../network/rejected-peers.ts';
import { missServer } from './missed-server.ts';
import { hasStopped, withEffectsOfExit } from './stopped-members.ts';

interface ReasonInLog extends FoundReason {
	readonly log: LogDigest;
}

/** What a program logs on its way out. */
const ofExit: readonly CheckId[] = ['log/start-refused', 'log/other-errors', 'log/retried-errors'];

/** Their last line only sums up the errors before it. */
const commands = ['kubeadm', 'kubectl', 'etcdctl', 'bootkube'];

/** An unknown program can write many records on one line. */
const maxForeignLength = 500;

/** A message in a log shows why its program stopped or keeps failing. */
export default manualCause({
	id: 'log/member-exits',
	title: 'Error in the log',
	needs: ['logs'],
	explains: [...logChecks.map(({ id }) => id), 'kubernetes/pod-not-healthy', 'etcd/member-unreachable'],
	uses: ['etcdAccess', 'hosts', 'disks', 'statuses', 'memberLists', 'nodes'],
	acceptsPartial: true,
	*find(facts, findings) {
		const { logs } = facts;
		const at = installationOf(facts);
		const all = logs
			.flatMap(log => reasonsOf(log).map(each => ({ ...each, log })))
			.filter(each => !isUnreachablePeer(each));
		const { vague = [], exact = [] } = Object.groupBy(all, ({ rule }) => (rule?.kind === 'vague' ? 'vague' : 'exact'));
		// Not by the candidate, which is another object once equal faults are joined.
		const reasons = new Map<Proposed['variant'], ReasonInLog>();
		// Of equal candidates, the engine keeps the first.
		for (const each of [...exact, ...vague]) {
			const { line, layer, isSymptom = false } = each.reason;
			const { name, steps } = proposeReason(each.reason, { installation: at, cure: advice => advice });
			const because = describeAs(nameWriter(each.log, facts), each);
			const source = logs.length > 1 ? `${nameOfLog(each.log.document)}: ` : '';
			const proposed: Proposed<ManualStep> = {
				variant: { ...name },
				// A command only reports what has failed elsewhere.
				about: [...commands, 'capi'].includes(each.log.program ?? '') ? undefined : each.log.program,
				because: each.isUncertain ? t('most likely, {0}', because) : because,
				evidence: [
					`${source}${quoteLine(line, each.log.program === undefined ? maxForeignLength : undefined)}`,
					...quoteEnd(each),
				],
				action: steps,
				impact: isOfStranger(each, all, logs) ? 'load' : 'redundancy',
				...(isOfStranger(each, all, logs) && { urgentIf: t('clients fail') }),
				// A client depends on every server.
				layer:
					(isOfClientSetup(each) && !all.every(isOfKubectl)) ||
					(each.log.program === 'etcdctl' && logs.some(hasStopped))
						? 'workloads'
						: layer,
				...missServer(each, facts),
				...relateRejection(each, all, facts),
				isSymptom,
				explains: [...findExplained(each, findings), ...findings.filter(finding => isRowOf(each.log, finding))],
				followsFrom: candidate => {
					const other = reasons.get(candidate.proposed.variant);
					return other ? isSame(each, other) || isEffect(each, other) : isEffectOfPeers(each, candidate);
				},
			};
			reasons.set(proposed.variant, each);
			yield joinMembers(
				(each.isFatal || layer === 'setup') && !isSymptom
					? withEffectsOfExit(proposed, each.log, facts, findings)
					: proposed,
				each,
			);
		}
	},
});

/** etcd rejects a client, but neither the API server nor another program that fails complains about etcd. */
function isOfStranger(each: ReasonInLog, all: readonly ReasonInLog[], logs: readonly LogDigest[]): boolean {
	const others = all.filter(({ log }) => log.program !== 'etcd');
	const hasWitness =
		others.length > 0 || logs.some(({ program, isRunning }) => program === 'kube-apiserver' && isRunning);
	return rejectsClient(each) && hasWitness && others.every(({ reason }) => reason.target !== 'etcd');
}

/** A probe of the port causes the same line. */
function rejectsClient({ reason, log }: ReasonInLog): boolean {
	return log.program === 'etcd' && reason.isOfClient === true && reason.isSymptom === true;
}

/** All clients of a server see these faults of its certificate. */
const ofServerCertificate = /^(?:api-server|etcd)\/(?:unknown-authority|expired|not-yet-valid|wrong-name)$/;

/** One cause for all programs with this reason, unless each needs a replacement of its own. */
function joinMembers(proposed: Proposed<ManualStep>, { log, reason, isUncertain }: ReasonInLog): Proposed<ManualStep> {
	if (reason.address !== undefined && ofServerCertificate.test(reason.id)) {
		return { ...proposed, sameFault: joinLogs([reason.id, reason.address], log, proposed) };
	}
	// A command has the files and credentials of its user.
	const isService = log.program !== undefined && !['etcd', ...commands].includes(log.program);
	if (isService && !reason.isSymptom && !isUncertain) {
		const subject = findSharedSubject(reason);
		const key = [reason.id, subject, proposed.action];
		return subject === undefined ? proposed : { ...proposed, sameFault: joinLogs(key, log, proposed) };
	}
	if (log.program !== 'etcd' || reason.needsReplacement) {
		return proposed;
	}
	const because = isUncertain ? proposed.because : describeAs('etcd', { log, reason });
	return { ...proposed, sameFault: joinLogs(reason.key, log, { ...proposed, because }) };
}

/** The sentence of a reason, with another name for a member of etcd. */
function describeAs(name: string, { log, reason }: Pick<ReasonInLog, 'log' | 'reason'>): string {
	const { program, tail } = log;
	const named =
		program === 'etcd'
			? matchMessage(
					reason.line,
					{ program, name },
					tail?.map(({ text }) => text),
				)?.reason
			: undefined;
	return named?.id === reason.id ? named.because : reason.because;
}

/** The server or file that several programs can fail on. Each has its own permissions. */
function findSharedSubject({ id, target, address, path, line }: LogReason): string | undefined {
	if (id === 'api-server/unauthorized') {
		return address ?? target;
	}
	return target === 'file' ? (path ?? /\/etc\/[\w./-]{1,200}/.exec(line)?.[0]) : undefined;
}

/** The error that ended a command, unless it is the line of a reason. */
function quoteEnd({ log, reason }: ReasonInLog): string[] {
	const reasons = reasonsOf(log).map(each => each.reason);
	const end = log.lastErrors?.findLast(({ level }) => level === 'fatal')?.text;
	const isHidden =
		end !== undefined && commands.includes(log.program ?? '') && reasons.every(({ line }) => line !== end);
	return isHidden && reason === reasons[0] ? [t('The command ended with: {0}', wholeMessage(end))] : [];
}

function isOfKubectl({ log, messages }: ReasonInLog): boolean {
	return (messages[0]?.program ?? log.program) === 'kubectl';
}

/** It is about the files of kubectl itself, and so says nothing about a server. */
function isOfClientSetup({ reason: { layer, target = 'file' }, rule }: ReasonInLog): boolean {
	return rule?.components?.join() === 'kubectl' && layer === 'setup' && target === 'file';
}

/** `log/peers-unreachable` names these members. */
function isUnreachablePeer({ log, reason, rule, messages }: ReasonInLog): boolean {
	return (
		rule === undefined &&
		/\/(?:refused|timeout|no-route|closed)$/.test(reason.id) &&
		groupsWith(log, messages).some(isAboutPeers)
	);
}

/** Without quorum, neither etcd nor the API server in the same process responds. */
function isEffectOfPeers({ log, reason }: ReasonInLog, { id, findings }: Candidate): boolean {
	return (
		id === 'log/peers-unreachable' &&
		reason.isSymptom === true &&
		(reason.layer === 'etcd' || reason.layer === 'api-server') &&
		findingsIn(log, findings).length > 0 &&
		lacksQuorum(log)
	);
}

/** The findings of its own lines, and those that follow from it. */
function findExplained({ log, reason, rule, messages, isFatal }: ReasonInLog, findings: readonly Finding[]): Finding[] {
	const breaksMember =
		isFatal || reason.target === 'etcd-peer' || (rule?.components?.[0] === 'etcd' && !isRetried(rule));
	const following = [
		...(breaksMember ? symptoms : []),
		...(rule?.target === 'etcd' && reason.isSymptom ? ['log/etcd-unreachable'] : []),
		...(isFatal || commands.includes(log.program ?? '') ? ofExit : []),
	];
	const own = [
		...findingsAbout(log, groupsWith(log, messages), findings),
		...findingsFrom(failure, findings).filter(({ data }) => data.reason === reason.id),
	];
	// Two faults are two causes.
	const otherEnds = reasonsOf(log)
		.filter(other => other.reason !== reason && other.isFatal && other.rule && !other.reason.isSymptom)
		.flatMap(other => findingsAbout(log, groupsWith(log, other.messages), findings));
	const follows = (finding: Finding): boolean => following.includes(finding.check) && !otherEnds.includes(finding);
	return findingsIn(log, findings).filter(finding => own.includes(finding) || follows(finding));
}

/** A table of kubectl shows that the pod of this log fails. */
function isRowOf({ pod }: LogDigest, { subject, pods = [] }: Finding): boolean {
	const namespace = subject.kind === 'object' ? subject.namespace : undefined;
	return pods.some(name => pod === (namespace === undefined ? name : `${namespace}/${name}`));
}

function isSame(a: ReasonInLog, b: ReasonInLog): boolean {
	if (a.log.program === undefined && b.log.program === undefined && !a.rule && a.reason.address !== undefined) {
		// Many pods can have the same error with one server.
		return a.reason.id === b.reason.id && a.reason.address === b.reason.address;
	}
	// Each member calls itself "this member".
	return a.reason.key === b.reason.key && b.log.program !== 'etcd';
}

/** A symptom follows from a fault of the same or a lower layer, also in another log if its program needs that one. */
function isEffect(effect: ReasonInLog, cause: ReasonInLog): boolean {
	const { reason, log } = effect;
	if (reason.isSymptom !== true || (isOfClientSetup(cause) && !isOfKubectl(effect))) {
		return false;
	}
	if (rejectsClient(cause) && cause.log !== log && reason.target !== 'etcd') {
		return false;
	}
	if (cause.reason.isSymptom === true && cause.reason.target === reason.target) {
		return true;
	}
	const program = cause.log.program ?? '';
	const isAbove =
		program === 'kube-apiserver' && reason.layer !== 'api-server' && cause.reason.target !== reason.target;
	return (
		layerHeight(cause.reason.layer) <= layerHeight(reason.layer) &&
		(cause.log === log || !(isAbove || isOnlyClient(program)))
	);
}
