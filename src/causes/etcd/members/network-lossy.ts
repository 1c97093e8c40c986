import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findingsOfMember, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { hasCleanPath, hasPaused } from '../../../etcd/analysis/pauses.ts';
import { delaySymptoms, followingFrom, outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { t } from '../../../base/localize.ts';
import { manualCause } from '../../../engine/cause.ts';
import { answersOf } from '../../../model/reply.ts';
import { impactOf } from '../performance/member-slow.ts';
import { checkNetwork } from '../../../etcd/steps/slowness-steps.ts';

/** One delay can be chance. A congested path lets few requests through, so two are enough for a member with findings. */
const fewestDelays = 2;

/** Packets to some members are lost, but not to all. So the fault is near their hosts, and also affects their peers. */
export default manualCause({
	id: 'etcd/network-lossy',
	title: 'Network is losing packets',
	needs: ['pauses', 'statuses', 'linearizableReads'],
	uses: ['memberLists'],
	explains: ['etcd/packets-lost', ...delaySymptoms, ...outageSymptoms],
	isFallback: true,
	*find(facts, findings) {
		const lossy = answersOf(facts.pauses).filter(
			reply =>
				reply.answer.networkDelays >= fewestDelays &&
				!hasPaused(reply, facts) &&
				findingsOfMember(findings, reply).length > 0,
		);
		const [first] = lossy;
		if (first && hasCleanPath(facts.pauses)) {
			const others = answersOf(facts.pauses).filter(reply => !lossy.includes(reply));
			const names = namesOf(lossy.map(nameOf));
			yield {
				about: names,
				because: t('the network of {0} is losing packets or is congested', names),
				evidence: [t('The network delayed requests from here to {0}, but not to all other members.', names)],
				action: [checkNetwork([...lossy, ...others], facts)],
				impact: impactOf(lossy, facts, findings),
				anchor: etcdFlagAnchor(['initial-advertise-peer-urls'], first),
				reliesOn: { enoughCpu: lossy },
				explains: followingFrom(findings, lossy, facts),
			};
		}
	},
});
