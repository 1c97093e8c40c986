import { t } from '../../base/localize.ts';
import { manualCause } from '../../engine/cause.ts';
import { manual } from '../../model/action.ts';
import { quorumOf } from '../../model/members.ts';
import { podFailureOf } from '../../kubernetes/analysis/backends.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import {
	etcdSetsIn,
	labelOfSet,
	optionsOfSet,
	replicasOf,
	selectedSetOf,
} from '../../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { isPodReady } from '../../kubernetes/analysis/recovery.ts';
import { eventsOf } from '../../kubernetes/events/events.ts';
import { onObject, shortName } from '../../kubernetes/steps/object-steps.ts';
import { coversInDetail } from '../../model/kubernetes.ts';

/**
 * Most pods of an etcd StatefulSet are not ready, or it was scaled below its quorum. A diagnosis of the cluster sees only
 * its pods, not its members.
 */
export default manualCause({
	id: 'kubernetes/application-etcd-down',
	title: 'Application etcd is not working',
	needs: ['statefulSets', 'pods'],
	uses: [...dependencyFacts, 'etcdAccess', 'podLogs'],
	acceptsPartial: true,
	explains: dependentChecks,
	isFallback: true,
	*find(facts, findings) {
		const sets = selectedSetOf(facts) ? [] : etcdSetsIn(facts.statefulSets.objects, facts.pods.objects);
		const deletions = Map.groupBy(
			eventsOf(facts.kubeEvents?.objects ?? []).filter(({ reason }) => reason === 'SuccessfulDelete'),
			({ object }) => object.uid,
		);
		for (const set of sets) {
			const replicas = replicasOf(set) ?? set.pods.length;
			const failing = set.pods.filter(pod => !isPodReady(pod));
			const [first] = failing;
			const ready = set.pods.length - failing.length;
			if (!first || !coversInDetail(facts.pods, set.namespace) || ready >= quorumOf(replicas)) {
				continue;
			}
			const ordinals = (deletions.get(set.uid) ?? []).map(({ message }) =>
				Number(/-(\d{1,2}) in /.exec(message)?.[1] ?? 0),
			);
			const before = Math.max(replicas, ...ordinals.map(ordinal => ordinal + 1));
			const { words, detail, log } = podFailureOf(facts, first);
			// Members that were removed first leave no trace here, so a pod that crashes has another reason.
			const isScaledDown = replicas < quorumOf(before) && log?.isPrevious === false;
			const inspect = manual(t('Diagnose this etcd: add `{0}` to `quorum diagnose`.', optionsOfSet(set)));
			const scale = manual(
				t(
					'If the others are still members and have their volumes, start them again. Also set the number in the chart or operator.',
				),
				{
					calls: [
						onObject(
							'scale',
							{ kind: 'StatefulSet', namespace: set.namespace, name: set.name },
							`--replicas=${before}`,
						),
					],
				},
			);
			const { findings: explains, links } = dependentsOf(facts, findings, failing);
			yield {
				effect: t('The etcd of {0} is not ready', labelOfSet(set)),
				because: isScaledDown
					? t('its StatefulSet was scaled from {0} to {1}, which is less than a quorum', before, replicas)
					: t('its pod {0} {1}', shortName(first), words),
				evidence: [
					t('{0} of {1} {1|pod|pods} {0|is|are} ready.', ready, replicas),
					...(detail ? [t('Pod {0}: {1}', shortName(first), detail)] : []),
					...links,
				],
				action: isScaledDown ? [inspect, scale] : [inspect],
				impact: 'workloads',
				// Before its clients.
				layer: 'controllers',
				explains,
			};
		}
	},
});
