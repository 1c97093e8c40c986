import type { Collected } from '../engine/collect.ts';
import type { CheckVerdict, Report } from '../engine/report.ts';
import { routeFor, unreachableIn } from '../kubernetes/analysis/etcd/etcd-route-facts.ts';
import type { FactName } from '../model/facts.ts';
import { kubernetesFacts } from '../model/kubernetes.ts';

/** Marks the checks that lack only facts of a route to etcd that was not chosen, or that this cluster does not have. */
export function withAccessLimits(report: Report, { facts, gaps }: Collected): Report {
	if (!facts.etcdAccess) {
		return report;
	}
	const { steps, distribution, evidence } = facts.etcdAccess;
	const isClosed = unreachableIn(distribution, evidence) !== undefined;
	const isBeyond = (name: FactName): boolean => {
		const step = steps.find(({ route }) => route === routeFor(name));
		if (facts[name] !== undefined || kubernetesFacts.some(each => each === name)) {
			return false;
		}
		// If the user chose the route and it found no pods, the gap has the reason of its step.
		return (
			isClosed || step?.outcome === 'notTried' || (step?.outcome === 'notApplicable' && gaps[name] !== step.reason)
		);
	};
	const marked = ({ check, verdict }: CheckVerdict): CheckVerdict =>
		verdict.kind === 'unknown' && verdict.missing.length > 0 && verdict.missing.every(isBeyond)
			? { check, verdict: { ...verdict, isBeyondAccess: true } }
			: { check, verdict };
	return { ...report, verdicts: report.verdicts.map(marked) };
}
