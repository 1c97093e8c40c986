import { findingKey, type Anchor, type Finding } from '../model/finding.ts';
import type { Candidate } from './candidate.ts';
import type { CheckVerdict } from './report.ts';

/** A check sees that an object fails, and its cause knows the field. A finding without an anchor, or without a flag, gets that one. */
export function withAnchorsOfCauses(
	verdicts: readonly CheckVerdict[],
	found: readonly Candidate[],
): readonly CheckVerdict[] {
	const known = new Map<string, Anchor>();
	for (const { proposed, findings } of found.toReversed()) {
		const { anchor: own } = proposed;
		if (own?.kind === 'flag' && own.running) {
			findings
				.filter(each => namesOnlyComponent(each, own.component))
				.forEach(each => known.set(findingKey(each), own));
		}
		const anchors = new Map(
			proposed.anchors?.flatMap(each => (each.kind === 'object-field' ? [[keyOf(each), each]] : [])),
		);
		for (const finding of anchors.size > 0 ? findings : []) {
			const anchor = finding.subject.kind === 'object' && anchors.get(keyOf(finding.subject));
			if (anchor && (!finding.anchor || anchor.replacement)) {
				known.set(findingKey(finding), anchor);
			}
		}
	}
	const place = (finding: Finding): Finding => {
		const anchor = known.get(findingKey(finding));
		return anchor ? { ...finding, anchor } : finding;
	};
	return known.size === 0
		? verdicts
		: verdicts.map(({ check, verdict }) => ({
				check,
				verdict: verdict.kind === 'failed' ? { ...verdict, findings: verdict.findings.map(place) } : verdict,
			}));
}

function namesOnlyComponent({ anchor }: Finding, component: string): boolean {
	return anchor?.kind === 'flag' && anchor.component === component && anchor.flags.length === 0;
}

function keyOf(object: { readonly kindName: string; readonly namespace?: string; readonly name: string }): string {
	return `${object.kindName}/${object.namespace}/${object.name}`;
}
