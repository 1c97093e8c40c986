import { t } from '../../base/localize.ts';
import { manualCause } from '../../engine/cause.ts';
import { findingsAbout } from '../../etcd/analysis/names.ts';
import { namesOf } from '../../base/name-list.ts';
import { stateOf } from '../../etcd/analysis/state.ts';
import { outageSymptoms } from '../../etcd/analysis/symptoms.ts';
import { stepMember } from '../../etcd/analysis/votes.ts';
import type { Impact } from '../../model/cause.ts';
import type { From } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { quorumOf } from '../../model/members.ts';
import { downPodsOf, type DownPod } from '../../kubernetes/analysis/etcd/etcd-pod-states.ts';
import { labelOfSet } from '../../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { reasonOfPod } from './etcd-pod-reason.ts';

const podDown = 'kubernetes/etcd-pod-down';

/**
 * Pods of an etcd StatefulSet do not run. Pods that fail in the same way have one cause, which also explains the pods that
 * wait for them.
 */
export default manualCause({
	id: 'kubernetes/etcd-pod-fails',
	title: 'etcd pod of a StatefulSet is not running',
	needs: ['etcdAccess', 'pods'],
	uses: ['podLogs', 'kubeEvents', 'statuses', 'memberLists', 'linearizableReads'],
	explains: [podDown, ...outageSymptoms, 'etcd/member-not-started', 'etcd/even-member-count'],
	*find({ etcdAccess: { statefulSet: set }, ...facts }, findings) {
		if (!set) {
			return;
		}
		const down = downPodsOf(set, facts);
		const reasonOf = (pod: DownPod, name = pod.member.name) => reasonOfPod(pod, name, set, facts);
		const failing = down.filter(pod => !reasonOf(pod).isWaiting);
		const waiting = failing.length > 0 ? down.filter(pod => !failing.includes(pod)) : [];
		// A word that no translation changes stands for the name.
		const groups = Map.groupBy(failing.length > 0 ? failing : down, pod => reasonOf(pod, 'POD').because);
		const { reads = 'unknown' } = stateOf(facts) ?? {};
		const working = set.members.length - down.filter(({ state }) => state !== 'unserved').length;
		const isLost = reads === 'fail' || (reads === 'unknown' && working < quorumOf(set.members.length));
		const isUnserved = !isLost && down.length === set.members.length;
		const impact: Impact = isLost ? 'outage' : isUnserved ? 'workloads' : 'redundancy';
		const fromOf = ({ member }: DownPod): From =>
			facts.statuses?.find(({ endpoint }) => endpoint === member.clientUrl) ?? { endpoint: member.clientUrl };
		for (const pods of groups.values()) {
			const [first, ...others] = pods;
			if (!first) {
				continue;
			}
			const { because, evidence, action } = reasonOf(first);
			const own = [...pods, ...waiting];
			const members = own.filter(({ state }) => state !== 'unserved').map(fromOf);
			const steps = [...new Map(pods.flatMap(pod => reasonOf(pod).action).map(step => [step.text, step])).values()];
			const restores = { members: members.map(stepMember), effect: 'restores' } as const;
			const isOwn = ({ subject }: Finding): boolean =>
				subject.kind === 'object' && own.some(({ member }) => member.pod === subject.name);
			const ofEtcd = members.length === 0 ? [] : findings.filter(({ check }) => check !== podDown);
			const otherDown = ({ check }: Finding): boolean => check === 'etcd/member-unreachable';
			const about = findingsAbout(ofEtcd, members);
			const names = namesOf(others.map(({ member }) => member.name));
			const effect = isLost
				? t('The etcd of {0} is down', labelOfSet(set))
				: t(
						'{0} of {1} {1|pod|pods} of {2} {0|is|are} ready',
						set.members.length - down.length,
						set.members.length,
						labelOfSet(set),
					);
			yield {
				...((reads === 'unknown' || isUnserved) && { effect }),
				because: others.length === 0 ? because : t('{0} (also {1})', because, names),
				evidence: [...evidence, ...[...others, ...waiting].map(({ message }) => message)],
				action: (others.length === 0 ? action : steps).map((step, index) =>
					index === 0 ? { ...step, ...restores } : step,
				),
				impact,
				explains: [
					...findings.filter(isOwn),
					...ofEtcd.filter(finding => about.includes(finding) || (isLost && !otherDown(finding))),
				],
			};
		}
	},
});
