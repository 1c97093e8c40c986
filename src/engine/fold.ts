import type { Finding } from '../model/finding.ts';
import { layerHeight } from '../model/layer.ts';
import { nodeDownSymptoms, outageSymptoms } from '../model/symptom-checks.ts';
import { takeWorst, type Candidate } from './candidate.ts';
import type { Crashes } from './crashes.ts';
import { foldByComponents } from './fold-components.ts';
import { withoutOffLimits } from './off-limits.ts';
import { canLeadTo } from './premises.ts';

/** Removes the candidates that follow from others. The rest keep their order. */
export function foldCauses(
	candidates: readonly Candidate[],
	findings: readonly Finding[],
	crashes: Crashes,
): Candidate[] {
	const roots = foldByComponents(withoutEffects(withoutInferred(candidates), crashes));
	return linkEffects(withoutOffLimits(roots, findings));
}

/** What was seen on a host replaces what the cluster infers about it. */
function withoutInferred(candidates: readonly Candidate[]): readonly Candidate[] {
	const observed = candidates.filter(({ proposed }) => proposed.isObserved);
	if (observed.length === 0) {
		return candidates;
	}
	const seen = new Set(observed.flatMap(({ findings }) => findings));
	const proved = new Set(observed.flatMap(({ isFallback, findings }) => (isFallback ? [] : findings)));
	// A symptom of the whole cluster is no evidence for one cause rather than another.
	const symptoms = new Set([...outageSymptoms, ...nodeDownSymptoms]);
	const isReplaced = ({ proposed, findings }: Candidate): boolean => {
		const own = findings.filter(({ check, subject }) => subject.kind !== 'cluster' || !symptoms.has(check));
		const follows = findings.some(each => proved.has(each)) && own.every(each => proved.has(each));
		return follows || (proposed.isPointer === true && (own.length === 0 || own.some(each => seen.has(each))));
	};
	return candidates.filter(each => each.proposed.isObserved || each.proposed.offLimits || !isReplaced(each));
}

/** From the lowest layer upward, each effect gives its findings to the first remaining candidate that it follows from. */
function withoutEffects(candidates: readonly Candidate[], crashes: Crashes): Candidate[] {
	const remaining = new Map<Candidate, Finding[]>();
	const sorted = candidates.toSorted(
		(a, b) =>
			Number(a.isFallback) - Number(b.isFallback) ||
			layerHeight(a.proposed.layer) - layerHeight(b.proposed.layer) ||
			Number(a.proposed.isSymptom === true) - Number(b.proposed.isSymptom === true),
	);
	// Those that follow from nothing come first, so that an effect finds them in any layer.
	sorted.filter(({ proposed }) => !proposed.followsFrom).forEach(each => remaining.set(each, [...each.findings]));
	for (const each of sorted.filter(candidate => !remaining.has(candidate))) {
		const findRoot = () =>
			sorted.find(other => remaining.has(other) && each.proposed.followsFrom?.(other) && isInTime(other, each));
		const root = crashes.attempt(each.id, findRoot, undefined) ?? each;
		remaining.set(root, [...(remaining.get(root) ?? []), ...each.findings]);
	}
	return candidates.flatMap(each => {
		const findings = remaining.get(each);
		return findings ? [{ ...each, findings: [...new Set(findings)] }] : [];
	});
}

function isInTime(root: Candidate, effect: Candidate): boolean {
	return canLeadTo(root.proposed.span, effect.proposed.span);
}

function leadsTo(root: Candidate, effect: Candidate): boolean {
	return root.proposed.leadsTo?.includes(effect.id) === true && sharesSubject(root, effect) && isInTime(root, effect);
}

/** A cause with findings only about the whole cluster concerns every member. */
function sharesSubject(root: Candidate, effect: Candidate): boolean {
	const listSubjects = ({ findings }: Candidate): string[] =>
		findings.flatMap(({ subject }) =>
			subject.kind === 'cluster' ? [] : [subject.kind === 'member' ? subject.endpoint : JSON.stringify(subject)],
		);
	const [own, others] = [new Set(listSubjects(root)), listSubjects(effect)];
	return own.size === 0 || others.length === 0 || others.some(subject => own.has(subject));
}

/** An effect that stays names its causes, and these get its impact and urgency if those are worse. */
function linkEffects(candidates: readonly Candidate[]): Candidate[] {
	const links = candidates
		.filter(({ proposed }) => proposed.leadsTo)
		.flatMap(root => candidates.filter(effect => leadsTo(root, effect)).map(effect => ({ root, effect })));
	return candidates.map(each => {
		const after = [...new Set(links.filter(({ effect }) => effect === each).map(({ root }) => root.id))];
		const effects = links.filter(({ root }) => root === each).map(({ effect }) => effect);
		const worst = takeWorst([each, ...effects].map(({ proposed }) => proposed));
		const proposed = effects.length === 0 ? each.proposed : { ...each.proposed, ...worst };
		return { ...each, proposed, ...(after.length > 0 && { after }) };
	});
}
