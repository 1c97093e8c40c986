import { t } from '../../base/localize.ts';
import type { Proposed } from '../../engine/candidate.ts';
import { manualCause } from '../../engine/cause.ts';
import { manual, type ManualStep } from '../../model/action.ts';
import { severities, type Finding } from '../../model/finding.ts';
import type { LogDigest, LogGroup } from '../../model/log-facts.ts';
import { currentGroups, reasonsOf } from '../../logs/log-reasons.ts';
import { isNoise } from '../../logs/noise.ts';
import { nameWriter } from '../../logs/peers/member-names.ts';
import { matchMessage, ownLayerOf } from '../../logs/reason.ts';
import { hasStopped } from '../../logs/recovery.ts';
import { ruleNamed } from '../../logs/rules/lookup.ts';
import type { Topic } from '../../logs/rules/topic.ts';
import { findTopic, topics } from '../../logs/rules/topics.ts';
import { persistentCount } from '../../logs/time/course.ts';
import { findingsAbout, findingsIn, lacksQuorum } from '../../logs/log-findings.ts';
import { stepsWithDoubt, type Remedy } from '../../procedures/remedy.ts';
import { discardsData } from '../../procedures/intent.ts';
import { installationOf } from '../../procedures/find-installation.ts';

interface KnownProblem {
	readonly topic: Topic;
	readonly because: string;
	readonly finding: Finding;
	readonly remedy: Remedy;
	/** A healthy program also logs it at times. */
	readonly isOccasional: boolean;
}

/** A log ends with messages that a check knows, with their remedy, and no message says more. */
export default manualCause({
	id: 'log/known-problem',
	title: 'Log shows a known problem',
	needs: ['logs'],
	explains: topics.map(({ id }) => id),
	isFallback: true,
	uses: ['etcdAccess', 'hosts', 'disks', 'statuses', 'memberLists'],
	*find(facts, findings) {
		const { logs } = facts;
		const reasons = logs.flatMap(reasonsOf);
		const proposedTopics = new Map<Proposed, Topic>();
		for (const log of logs.filter(each => reasonsOf(each).length === 0)) {
			// That a client gets no response is no reason why a member lacks quorum.
			const hasReason = reasons.some(
				({ reason }) => !(reason.isSymptom && reason.target === 'etcd' && lacksQuorum(log)),
			);
			const current = currentGroups(log);
			const ends = current.filter(({ isFatal }) => isFatal);
			const [worst] = (ends.length > 0 ? ends : current)
				.flatMap(group => findProblem(log, group, findings) ?? [])
				.filter(({ topic }) => !(topic.isSymptom && hasReason))
				.sort(byWeight);
			if (worst) {
				const { topic, finding } = worst;
				const steps = stepsWithDoubt(worst.remedy, installationOf(facts));
				const proposed: Proposed<ManualStep> = {
					variant: { id: 'log/known-problem', title: finding.title, fault: topic.id },
					because: t(worst.because, nameWriter(log, facts)),
					evidence: [finding.message],
					action: steps.some(discardsData) ? steps : [manual(finding.remedy)],
					impact: finding.severity === 'error' || topic.isUrgent ? 'redundancy' : 'load',
					layer: topic.isOfAnyProgram ? ownLayerOf(log.program) : 'etcd',
					explains: findingsIn(log, findings).filter(({ check }) => check === topic.id),
					breaks: lacksQuorum(log) ? [{ program: 'etcd' }] : [],
					followsFrom: other => proposedTopics.get(other.proposed) === topic,
				};
				proposedTopics.set(proposed, topic);
				yield proposed;
			}
		}
	},
});

function findProblem(log: LogDigest, group: LogGroup, findings: readonly Finding[]): KnownProblem | undefined {
	const rule = ruleNamed(group.line);
	const topic = findTopic(rule?.topic);
	const [finding] = findingsAbout(log, [group], findings);
	// A rule with a lower severity is for a harmless line of its topic.
	const isHarmless = rule?.severity !== undefined && rule.severity !== 'error' && rule.severity !== topic?.severity;
	if (topic?.because === undefined || !finding || isHarmless || !isOpen(log, group)) {
		return undefined;
	}
	// A program that works also logs some warnings.
	const persists = !topic.isSymptom && group.count >= persistentCount;
	return finding.severity === 'error' || !log.isRunning || persists
		? {
				topic,
				because: topic.because,
				finding,
				remedy: rule?.findingRemedy ?? topic.remedy,
				isOccasional: rule?.often !== undefined,
			}
		: undefined;
}

/** The lines are among the last ones, not those of a shutdown, and were not already judged as a reason. */
function isOpen(log: LogDigest, group: LogGroup): boolean {
	const { tail = [], program, ending } = log;
	const text = tail.findLast(message => message.group === group.line)?.text;
	if (text === undefined || ending === 'signal' || ending === 'success') {
		return false;
	}
	return !hasStopped(log, group) && !isNoise(text) && matchMessage(text, { program }) === undefined;
}

/** Errors first, a fault before a symptom, and then what a healthy program never logs. */
function byWeight(a: KnownProblem, b: KnownProblem): number {
	return (
		severities.indexOf(a.finding.severity) - severities.indexOf(b.finding.severity) ||
		Number(a.topic.isSymptom === true) - Number(b.topic.isSymptom === true) ||
		Number(a.isOccasional) - Number(b.isOccasional)
	);
}
