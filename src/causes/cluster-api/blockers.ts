import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import type { Proposed } from '../../engine/candidate.ts';
import { cause, type Cause } from '../../engine/cause.ts';
import { manual } from '../../model/action.ts';
import type { Finding } from '../../model/finding.ts';
import { blockedSymptoms } from '../../model/symptom-checks.ts';
import { namedOf } from '../../kubernetes/analysis/lookup.ts';
import { kindAndName } from '../../kubernetes/analysis/managers/manager-words.ts';
import { ageOf, provenNow } from '../../kubernetes/analysis/time.ts';
import {
	canBeNormal,
	effectAt,
	type Blocker,
	type BlockerKind,
} from '../../kubernetes/cluster-api/blockers/blocker.ts';
import { needsControllers, walkAll, type Walked } from '../../kubernetes/cluster-api/blockers/walk.ts';
import { fleetNeeds, fleetUses } from '../../kubernetes/cluster-api/fleet.ts';
import { staleNote } from '../../kubernetes/cluster-api/providers.ts';
import { blockedCheck, findingsAbout, findReport } from './symptoms.ts';

/** Each blocker that the check has reported is a cause, and folds the findings about the objects that wait for it. */
function causeOf({
	kind,
	id,
	title,
}: {
	readonly kind: BlockerKind;
	readonly id: string;
	readonly title: string;
}): Cause {
	return cause({
		id,
		title,
		needs: fleetNeeds,
		uses: fleetUses,
		explains: [blockedCheck, ...blockedSymptoms],
		*find(facts, findings) {
			for (const walked of walkAll(facts)) {
				const { blockers, stopped } = walked;
				const reported = blockers.filter(
					each => each.kind === kind && !(stopped.length > 0 && needsControllers(each)) && findReport(each, findings),
				);
				reported.sort((a, b) => Number(b.isOutage) - Number(a.isOutage));
				for (const [first, ...others] of Map.groupBy(reported, each => each.shared ?? each).values()) {
					if (first) {
						yield explanationOf(first, others, walked, findings);
					}
				}
			}
		},
	});
}

function explanationOf(
	blocker: Blocker,
	others: readonly Blocker[],
	{ family, stopped }: Walked,
	findings: readonly Finding[],
): Proposed {
	const { kind, because, anchor } = blocker;
	const all = [blocker, ...others];
	const symptoms = findingsAbout(findings, [family.cluster, ...all.flatMap(({ covers }) => covers)]).filter(
		({ check }) => check !== blockedCheck && (check !== 'cluster-api/paused' || kind === 'pause'),
	);
	const evidence = [...blocker.evidence, ...others.map(each => t('{0}.', each.because)), ...stopped.map(staleNote)];
	if (blocker.isWait) {
		const age = formatRoughly(ageOf(provenNow(family.facts), blocker.since) ?? 0);
		evidence.unshift(t('There was no progress for {0}. No error is reported, so this step may only be slow.', age));
	}
	const explains = [...all.flatMap(each => findReport(each, findings) ?? []), ...symptoms];
	const impact = explains.some(({ severity }) => severity === 'error') ? 'workloads' : 'load';
	const severity = impact === 'load' ? findReport(blocker, findings)?.severity : 'error';
	const effect = effectAt(blocker, severity);
	const action = [...blocker.action];
	if (canBeNormal(blocker, severity)) {
		action.unshift(manual(t('Wait as long as this step usually takes with your provider. Continue only after that.')));
	}
	const about = kindAndName(namedOf(blocker.object));
	return { about, effect, because, evidence, action, impact, layer: 'workloads', explains, ...(anchor && { anchor }) };
}

export default [
	/** A Cluster refers to a template, ClusterClass, Secret, control plane or infrastructure that does not exist. */
	causeOf({ kind: 'missing', id: 'cluster-api/object-missing', title: 'Object that a Cluster needs is missing' }),
	/** An object is paused while a change waits for it. */
	causeOf({ kind: 'pause', id: 'cluster-api/pause-holds-back', title: 'Pause is blocking Cluster changes' }),
	/** Workers have a Kubernetes version that the control plane does not allow. */
	causeOf({
		kind: 'version',
		id: 'cluster-api/worker-version',
		title: 'Worker version is incompatible with the control plane',
	}),
	/** More Machines are unhealthy than their MachineHealthCheck allows, so it replaces none. */
	causeOf({ kind: 'unhealthy', id: 'cluster-api/too-many-unhealthy', title: 'Too many Machines are unhealthy' }),
	/** A MachineHealthCheck has replaced at least two new workers in a row. */
	causeOf({
		kind: 'replacement',
		id: 'cluster-api/machines-replaced',
		title: 'New Machines keep being replaced',
	}),
	/** A deletion waits for a drain, a hook or a finalizer. */
	causeOf({ kind: 'deletion', id: 'cluster-api/deletion-waits', title: 'Deletion is blocked' }),
	/** A condition or a repeated event reports an error, or an object makes no progress. */
	causeOf({ kind: 'not-ready', id: 'cluster-api/object-not-ready', title: 'Cluster API object is not ready' }),
];
