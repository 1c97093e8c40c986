import { hostOf } from '../base/hosts.ts';
import type { ActionStep } from '../model/action.ts';
import type { Finding } from '../model/finding.ts';
import type { Candidate } from './candidate.ts';
import type { CheckVerdict } from './report.ts';

/** A candidate that puts hosts off limits replaces all others about them, and no step of the rest acts on them. */
export function withoutOffLimits(candidates: readonly Candidate[], findings: readonly Finding[]): Candidate[] {
	const guard = candidates.find(({ proposed }) => proposed.offLimits);
	if (!guard?.proposed.offLimits) {
		return [...candidates];
	}
	const { aliases, warning } = guard.proposed.offLimits;
	const own = new Set(guard.findings);
	const ofOthers = new Set(findings.filter(each => !own.has(each) && !isOfWholeCluster(each)));
	const isThere = (step: ActionStep) => targetsOf(step).some(target => target.some(name => aliases.has(name)));
	const isElsewhere = (step: ActionStep) => targetsOf(step).some(target => !target.some(name => aliases.has(name)));
	const isReplaced = ({ steps, findings: explained }: Candidate): boolean => {
		if (steps.some(step => step.kind === 'start' && isThere(step) && !isElsewhere(step))) {
			return true;
		}
		const isOnlyAboutThem = explained.some(each => own.has(each)) && !explained.some(each => ofOthers.has(each));
		return !steps.some(isElsewhere) && (steps.some(isThere) || isOnlyAboutThem);
	};
	const others = candidates.filter(each => each !== guard);
	const replaced = others.filter(isReplaced);
	const rest = others
		.filter(each => !replaced.includes(each))
		.map(each => ({
			...each,
			steps: each.steps
				.filter(step => !isThere(step) || isElsewhere(step))
				.map(step => (isThere(step) ? { ...step, text: `${warning} ${step.text}` } : step)),
		}));
	return [{ ...guard, findings: [...new Set([guard, ...replaced].flatMap(each => each.findings))] }, ...rest];
}

/** The remedy of a check could start a host that is off limits. */
export function withSafeRemedies(
	verdicts: readonly CheckVerdict[],
	candidates: readonly Candidate[],
): readonly CheckVerdict[] {
	const { offLimits, explains = [] } = candidates.find(({ proposed }) => proposed.offLimits)?.proposed ?? {};
	if (!offLimits) {
		return verdicts;
	}
	const safe = (finding: Finding): Finding =>
		explains.includes(finding) ? { ...finding, remedy: offLimits.remedy } : finding;
	return verdicts.map(({ check, verdict }) => ({
		check,
		verdict: verdict.kind === 'failed' ? { ...verdict, findings: verdict.findings.map(safe) } : verdict,
	}));
}

export function isOfWholeCluster({ subject }: Finding): boolean {
	return subject.kind === 'cluster' || (subject.kind === 'object' && subject.kindName === 'EndpointSlice');
}

/** The names of each member or host that a step acts on. A command for the cluster can run on any host. */
function targetsOf({ members = [], host }: ActionStep): (readonly string[])[] {
	if (members.length > 0) {
		return members.map(({ name, endpoint }) => [name, hostOf(endpoint)]);
	}
	return host === undefined ? [] : [[host]];
}
