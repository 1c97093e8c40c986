import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { cause } from '../../engine/cause.ts';
import { kubectl, manual, type Step } from '../../model/action.ts';
import type { Finding } from '../../model/finding.ts';
import { fieldOf, numberOf, type KubeObject } from '../../model/kubernetes.ts';
import { blockedSymptoms } from '../../model/symptom-checks.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import { labelsOf } from '../../kubernetes/analysis/nodes.ts';
import { containerStatusesOf } from '../../kubernetes/analysis/pods.ts';
import { fieldAnchor } from '../../kubernetes/analysis/problem.ts';
import { isPodReady } from '../../kubernetes/analysis/recovery.ts';
import { selects } from '../../kubernetes/analysis/selectors.ts';
import { inWords } from '../../kubernetes/cluster-api/blockers/blocker.ts';
import { onObject } from '../../kubernetes/cluster-api/blockers/steps.ts';
import { needsControllers, walkAll, type Walked } from '../../kubernetes/cluster-api/blockers/walk.ts';
import { fleetNeeds, fleetUses } from '../../kubernetes/cluster-api/fleet.ts';
import { controllersIn, isCoreController, isStopped, staleNote } from '../../kubernetes/cluster-api/providers.ts';
import { blockedCheck, findingsAbout, findReport } from './symptoms.ts';

/** A controller of Cluster API has no ready pod. Its webhooks stop too, and every status stays as it was. */
export default cause({
	id: 'cluster-api/controller-stopped',
	title: 'Cluster API controller has no ready pod',
	needs: [...fleetNeeds, 'deployments'],
	uses: [...fleetUses, ...dependencyFacts],
	explains: ['cluster-api/controllers-down', blockedCheck, ...blockedSymptoms, ...dependentChecks],
	*find(facts, findings) {
		for (const controller of controllersIn(facts.deployments).filter(isStopped)) {
			const pods = (facts.pods?.objects ?? []).filter(
				pod =>
					pod.metadata.namespace === controller.metadata.namespace &&
					selects(fieldOf(controller, 'spec', 'selector'), labelsOf(pod)),
			);
			// In a rollout, the old pod is gone before the user can read it.
			const failing = pods.find(pod => pod.metadata.deletionTimestamp === undefined && !isPodReady(pod));
			const status = failing && containerStatusesOf(failing).find(({ ready }) => !ready);
			const isOff = numberOf(controller, 'spec', 'replicas') === 0;
			const dependents = dependentsOf(facts, findings, [controller, ...pods]);
			const clusters = walkAll(facts).filter(({ stopped }) => stopped.includes(controller));
			const state = [status?.waiting?.reason, status?.waiting?.message].filter(Boolean).join(', ');
			// An image that cannot be pulled has its own cause.
			const isPull = /Image/.test(status?.waiting?.reason ?? '');
			const name = inWords(controller);
			yield {
				effect: isCoreController(controller)
					? t('Cluster API is not managing any Cluster')
					: t('A Cluster API provider is not working'),
				because: isOff
					? t('its controller, {0}, is scaled to 0 replicas', name)
					: t('its controller, {0}, has no ready pod{1}', name, state && ` (${wholeMessage(state)})`),
				evidence: [
					staleNote(controller),
					t(
						'{0} {0|Cluster needs|Clusters need} this controller. {0|Its|Their} running nodes do not.',
						clusters.length,
					),
					...dependents.links.slice(0, 1),
				],
				action: isOff ? [startStep(controller)] : repairSteps(controller, failing, status?.ended !== undefined),
				impact: 'workloads',
				layer: 'controllers',
				anchor: isOff ? fieldAnchor(controller, 'spec', 'replicas') : fieldAnchor(controller, 'metadata', 'name'),
				explains: [
					...new Set([
						...findingsAbout(findings, [controller]),
						...dependents.findings,
						...clusters.flatMap(each => waitingIn(each, findings)),
					]),
				].filter(({ check }) => !(isPull && check === 'kubernetes/container-waiting')),
			};
		}
	},
});

function waitingIn({ family, blockers }: Walked, findings: readonly Finding[]): Finding[] {
	return blockers
		.filter(needsControllers)
		.flatMap(blocker =>
			findingsAbout(findings, [family.cluster, blocker.object, ...blocker.covers]).filter(
				each => blockedSymptoms.includes(each.check) || each === findReport(blocker, findings),
			),
		);
}

function startStep(controller: KubeObject): Step {
	return manual(t('If no `clusterctl upgrade`, restore or other maintenance is under way, start it.'), {
		calls: [onObject('scale', controller, '--replicas=1')],
	});
}

function repairSteps(controller: KubeObject, pod: KubeObject | undefined, hasEnded: boolean): Step[] {
	const calls = [onObject('describe', pod ?? controller)];
	if (pod) {
		calls.push(onObject('logs', pod, '--all-containers', '--tail=50', ...(hasEnded ? ['--previous'] : [])));
	}
	const { name, namespace = '' } = controller.metadata;
	return [
		{ kind: 'run', text: t('Find out why its pod is not running.'), calls },
		manual(t('Fix that. If it began with a change of the Deployment, undo the change.'), {
			calls: [kubectl(`--namespace=${namespace}`, 'rollout', 'undo', `deployment/${name}`)],
			warning: t('Do not undo an upgrade of Cluster API in this way: its definitions are already newer.'),
		}),
	];
}
