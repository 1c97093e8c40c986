import { t } from '../../base/localize.ts';
import { dependentSymptoms } from '../../engine/dependent-checks.ts';
import type { Explained, ExplainedCause } from '../../engine/explain.ts';
import { decideFirstLine, isFailing } from '../../engine/first-line.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import type { Course, Moment, ResolvedTrouble, Trouble, TroubleCause } from '../../model/course.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { conditionOf } from '../../model/kubernetes.ts';
import { subjectKey } from '../../model/subject.ts';
import { delaySymptoms, nodeDownSymptoms, outageSymptoms, waitingSymptoms } from '../../model/symptom-checks.ts';
import { createCardId, listCards, readSource, signKey, type Card } from '../../report/page/cards.ts';
import { labelProblem } from '../../report/page/problem-label.ts';
import { followSteps, type Look } from './course-steps.ts';

/** A trouble whose checks cannot run for this long is forgotten, without a claim that it has ended. */
export const maxUnseenMs = 30 * 60_000;

const symptoms = new Set<string>(
	[outageSymptoms, waitingSymptoms, delaySymptoms, nodeDownSymptoms, dependentSymptoms].flat(),
);

export interface Judged extends Look {
	readonly report: Report;
	readonly explained: Explained;
	/** The checks that had all their data. One that is disabled, or whose findings are suppressed, is not among them. */
	readonly judged: ReadonlySet<string>;
	/** The moment of a change to something that was last seen otherwise at `seenAt`. */
	dateChange(seenAt: number | undefined): Moment;
}

export interface FollowedTroubles {
	readonly troubles: readonly Trouble[];
	readonly begun: readonly Trouble[];
	readonly resolved: readonly ResolvedTrouble[];
}

/** Finds the earlier trouble that each card continues, and decides what became of the others. */
export function followTroubles(earlier: Pick<Course, 'troubles' | 'memory'>, now: Judged): FollowedTroubles {
	const cards = listCards(now.explained).filter(({ grade }) => grade !== 'info');
	const continued = matchCards(cards, earlier.troubles, now.facts);
	const ids = new Set(earlier.troubles.map(({ id }) => id));
	const shown = cards.map(card => {
		const { about } = card;
		const before = continued.get(card);
		const defining = pickDefining(about.findings);
		const id = before?.id ?? createCardId(readSource(about), ids);
		ids.add(id);
		const cause = 'cause' in about ? about : undefined;
		const steps = followSteps(before?.steps ?? [], cause?.steps ?? [], now);
		const chosen = cause ? chooseCause(cause, before?.cause, steps, now) : before?.cause;
		return {
			id,
			source: readSource(about),
			title: before?.cause && chosen === before.cause ? before.title : labelProblem(about),
			cause: chosen,
			signs: new Map(defining.map(finding => [signKey(finding), finding.check])),
			objects: about.findings.flatMap(({ subject }) => (subject.kind === 'object' ? subjectKey(subject) : [])),
			nodes: listNodes(about, now.facts),
			hasOnlySymptoms: defining.every(({ check }) => symptoms.has(check)),
			start: before?.start ?? findStart(defining, earlier, now),
			seenAt: now.at,
			steps,
		};
	});
	const present = new Set(findingsOf(now.report).map(signKey));
	const kept = new Set(continued.values());
	// If a sign is still there, another card has taken it over.
	const missing = earlier.troubles
		.filter(trouble => !kept.has(trouble) && ![...trouble.signs.keys()].some(key => present.has(key)))
		.map(trouble => ({ ...trouble, steps: followSteps(trouble.steps, [], now) }));
	const unseen = missing.filter(trouble => !isOver(trouble, now) && now.at - trouble.seenAt < maxUnseenMs);
	return {
		troubles: [...shown, ...unseen],
		begun: shown.filter(({ id }) => earlier.troubles.every(other => other.id !== id)),
		resolved: missing.filter(each => isOver(each, now)).map(each => ({ ...each, end: now.dateChange(each.seenAt) })),
	};
}

/**
 * A later judgment knows more, so its cause replaces one that was not proved. What is left during a repair does not, such as an alarm
 * that is still active or a member that starts.
 */
function chooseCause(
	shown: ExplainedCause,
	before: Trouble['cause'],
	steps: Trouble['steps'],
	now: Judged,
): TroubleCause {
	const { cause, because, evidence, effect, impact, certainty = 'likely' } = shown;
	// A reason, such as a missing file or a full quota, does not name what fails.
	const text = effect === undefined ? because : t('{0} because {1}.', effect, because);
	const later = { cause, because, evidence, text, impact, certainty, entry: decideEntry(shown, now) };
	if (!before) {
		return later;
	}
	const isRepairing =
		steps.some(({ doneAt }) => doneAt !== undefined) || shown.steps.every(({ kind }) => kind === 'wait');
	const isSameEntry = before.entry === undefined || before.entry === later.entry;
	// A host shows more than any poll. Its reason ends with the first symptom, and the others can last some seconds longer.
	const stands = !cause.startsWith('host/') && (before.certainty === 'proved' || before.cause.startsWith('host/'));
	return !isRepairing && !stands && isSameEntry ? later : before;
}

/** One of several API servers can fail without an outage. */
function decideEntry({ impact }: ExplainedCause, { explained }: Judged): TroubleCause['entry'] {
	if (impact === 'workloads' || impact === 'redundancy') {
		return 'fault';
	}
	if (impact === 'load') {
		return undefined;
	}
	return impact === 'outage' || isFailing(decideFirstLine(explained).status) ? 'outage' : 'fault';
}

/** A host can have another name than its Node. */
function listNodes(about: Card['about'], { hosts = [] }: Partial<Facts>): string[] {
	const names = about.findings.flatMap(({ subject }) =>
		subject.kind === 'object' && subject.kindName === 'Node' ? subject.name : [],
	);
	const nameNode = (name: string) => machinesOf(hosts).find(host => host.name === name)?.state.nodeName ?? name;
	return 'cause' in about ? [...new Set(names.map(nameNode))] : [];
}

/** The most severe of the findings that are not mere symptoms, if there are any. No poll can see that those on a host end. */
function pickDefining(all: readonly Finding[]): Finding[] {
	const polled = all.filter(({ check, severity }) => /^(?:etcd|kubernetes)\//.test(check) && severity !== 'info');
	const findings = polled.length > 0 && all.some(({ check }) => check.startsWith('host/')) ? polled : all;
	const own = findings.filter(
		({ check, severity, isHygiene }) => !symptoms.has(check) && severity !== 'info' && !isHygiene,
	);
	const candidates = own.length > 0 ? own : findings;
	return candidates.filter(({ severity }) => severity === candidates[0]?.severity);
}

/**
 * A shared finding that is no mere symptom counts most, then the same cause, then the number of shared findings. A shared node
 * counts least: its findings change as it goes from a late lease to NotReady, and when its host is read.
 */
function matchCards(cards: readonly Card[], troubles: readonly Trouble[], facts: Partial<Facts>): Map<Card, Trouble> {
	const pairs = cards.flatMap(card => {
		const keys = card.about.findings.map(signKey);
		const nodes = listNodes(card.about, facts);
		return troubles.flatMap(trouble => {
			const shared = keys.filter(key => trouble.signs.has(key)).length;
			const rank = 2 * Number(!trouble.hasOnlySymptoms) + Number(trouble.source === readSource(card.about));
			if (shared === 0) {
				return trouble.nodes.some(name => nodes.includes(name)) ? [{ card, trouble, rank: -1, shared }] : [];
			}
			return [{ card, trouble, rank, shared }];
		});
	});
	const matched = new Map<Card, Trouble>();
	const taken = new Set<Trouble>();
	for (const { card, trouble } of pairs.sort((a, b) => b.rank - a.rank || b.shared - a.shared)) {
		if (!matched.has(card) && !taken.has(trouble)) {
			matched.set(card, trouble);
			taken.add(trouble);
		}
	}
	return matched;
}

/** Some symptoms are measured only over a window, which a poll need not have. */
function isOver({ signs, hasOnlySymptoms }: Trouble, { judged }: Judged): boolean {
	const checks = [...signs.values()];
	return hasOnlySymptoms ? checks.some(check => judged.has(check)) : checks.every(check => judged.has(check));
}

function findStart(findings: readonly Finding[], earlier: Pick<Course, 'troubles' | 'memory'>, now: Judged): Moment {
	const inherited = earlier.troubles.find(({ signs }) => findings.some(finding => signs.has(signKey(finding))));
	if (inherited) {
		return inherited.start;
	}
	const unreadyAt = findUnreadyTime(findings, now.facts);
	if (unreadyAt <= now.at) {
		return { at: unreadyAt };
	}
	const absentAt = findings.reduce((last, { check }) => Math.max(last, earlier.memory.judgedAt.get(check) ?? 0), 0);
	// Stored runs know nothing of the polls between them.
	const storedAt = findings.reduce((first, { firstSeenAt = first }) => Math.min(first, firstSeenAt), now.at);
	return absentAt > 0 ? now.dateChange(absentAt) : { at: storedAt, after: 0 };
}

/** When the first of the nodes, or else of the pods, stopped being ready. Infinite if no condition says so. */
function findUnreadyTime(findings: readonly Finding[], facts: Partial<Facts>): number {
	const objects = findings.flatMap(({ subject, pods = [] }) => {
		if (subject.kind !== 'object') {
			return [];
		}
		const { kindName: kind, namespace, name } = subject;
		const named = [{ kind, namespace, name }, ...pods.map(pod => ({ kind: 'Pod', namespace, name: pod }))];
		return named.flatMap(each => lookUp(facts, each) ?? []);
	});
	const nodes = objects.filter(({ kind }) => kind === 'Node');
	const times = (nodes.length > 0 ? nodes : objects)
		.flatMap(object => conditionOf(object, 'Ready') ?? [])
		.filter(({ status }) => status !== 'True')
		.map(({ lastTransitionTime }) => Date.parse(lastTransitionTime));
	return times.reduce((first, time) => (time < first ? time : first), Infinity);
}
