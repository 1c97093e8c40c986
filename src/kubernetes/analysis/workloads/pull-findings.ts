import { findingsFrom } from '../../../engine/check.ts';
import type { Finding } from '../../../model/finding.ts';
import containerWaiting from '../../checks/workloads/container-waiting.ts';
import referenceMissing from '../../checks/workloads/reference-missing.ts';
import type { PullGroup } from '../../steps/image-pull-steps.ts';
import { keyOf, namedOf, topWorkload, type Lists } from '../lookup.ts';
import { failedPullOf } from './failed-pulls.ts';
import { workloadOf } from './workloads.ts';

function keyOfSubject({ subject }: Finding): string {
	return subject.kind === 'object' ? keyOf({ ...subject, kind: subject.kindName }) : '';
}

/** Another container of the same pod can crash, or have its image in another registry. */
export function withoutOtherContainers(findings: readonly Finding[], { pulls }: PullGroup): Finding[] {
	const byWorkload = Map.groupBy(pulls, ({ pod }) => keyOf(workloadOf(pod)));
	const ofPulls = new Set<Finding>(
		findingsFrom(containerWaiting, findings).filter(finding =>
			byWorkload.get(keyOfSubject(finding))?.some(({ pod, container }) => {
				// As the check sees it, which reads no events.
				const pull = container && failedPullOf(pod, container);
				const { data } = finding;
				return (
					data.container === container?.name && data.image === pull?.image && data.reason === pull?.reason?.rule.id
				);
			}),
		),
	);
	const isOfContainer = ({ check }: Finding): boolean =>
		check === 'kubernetes/container-waiting' || check === 'kubernetes/container-restarts-often';
	return findings.filter(each => ofPulls.has(each) || !isOfContainer(each) || !byWorkload.has(keyOfSubject(each)));
}

/** The findings that the workloads of these pulls refer to their missing pull secrets. */
export function findMissingSecrets(findings: readonly Finding[], group: PullGroup, lists: Lists): Finding[] {
	if (!group.lacksSecrets) {
		return [];
	}
	const workloads = new Set(group.pulls.map(({ pod }) => keyOf(topWorkload(lists, namedOf(pod)))));
	const secrets = new Set(group.secrets.map(keyOf));
	return findingsFrom(referenceMissing, findings).filter(finding => {
		const { subject, data } = finding;
		return (
			subject.kind === 'object' &&
			workloads.has(keyOfSubject(finding)) &&
			secrets.has(keyOf({ ...data, namespace: subject.namespace }))
		);
	});
}
