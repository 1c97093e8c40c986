import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { backendCommit, timeSpentOn, walFsync } from '../../../etcd/analysis/latency.ts';
import { findingsOfMember, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { pausesOf, type Paused } from '../../../etcd/analysis/pauses.ts';
import { delaySymptoms, followingFrom, outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import { cause } from '../../../engine/cause.ts';
import type { Impact } from '../../../model/cause.ts';
import type { Facts, From } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { slowDiskSymptoms } from '../../../model/symptom-checks.ts';
import { giveCpu, moveLeaderFrom } from '../../../etcd/steps/slowness-steps.ts';

const sign = 'etcd/process-pauses';
/** The default election timeout. */
const electionMs = 1000;

/**
 * The process of a member stops at times, because it is throttled, swapped out or on a paused virtual machine. This can
 * look like a slow disk or network.
 */
export default cause({
	id: 'etcd/member-pauses',
	title: 'etcd process keeps pausing',
	needs: ['pauses', 'statuses'],
	uses: ['metrics'],
	explains: [sign, ...slowDiskSymptoms, ...delaySymptoms, ...outageSymptoms],
	*find(facts, findings) {
		const signs = findings.filter(({ check }) => check === sign);
		const members = answersOf(facts.pauses)
			.filter(reply => findingsOfMember(signs, reply).length > 0)
			.map(reply => ({ ...reply, ...pausesOf(reply.answer) }));
		const [first] = members;
		if (!first) {
			return;
		}
		const withSlowDisk = members.filter(member => waitsLongerForDisk(member, facts.metrics ?? []));
		const ofDisks = withSlowDisk.flatMap(member => findingsOfMember(findings, member));
		const following = followingFrom(findings, members, facts).filter(
			finding => !slowDiskSymptoms.includes(finding.check) || !ofDisks.includes(finding),
		);
		const names = namesOf(members.map(nameOf));
		const longestMs = Math.max(...members.map(each => each.longestMs));
		const longest = formatDuration(longestMs);
		yield {
			about: names,
			because:
				members.length === 1
					? t('the etcd process on {0} is short of CPU or is paused, for up to {1} at a time', names, longest)
					: t('the etcd processes on {0} are short of CPU or are paused, for up to {1} at a time', names, longest),
			evidence: signs.map(({ message }) => message),
			// After longer pauses, the others elect a leader by themselves.
			action: [...(longestMs < electionMs ? moveLeaderFrom(members, facts) : []), ...giveCpu(members, facts)],
			impact: impactOf(
				members,
				following.map(({ check }) => check),
			),
			anchor: etcdFlagAnchor(['name'], first),
			explains: following,
		};
	},
});

/** A sync that a pause interrupts is measured as slow. */
function waitsLongerForDisk({ endpoint, totalMs }: From & Paused, metrics: Facts['metrics']): boolean {
	const own = answersOf(metrics).find(reply => reply.endpoint === endpoint);
	return own !== undefined && [walFsync, backendCommit].some(family => timeSpentOn(own, family).totalMs > 2 * totalMs);
}

function impactOf(members: readonly Paused[], checks: readonly string[]): Impact {
	if (checks.includes('etcd/quorum-lost')) {
		return 'outage';
	}
	const isLong = members.some(({ longestMs, totalMs }) => longestMs >= electionMs && totalMs >= 2 * electionMs);
	return isLong || checks.includes('etcd/read-fails') || checks.includes('etcd/member-unreachable')
		? 'workloads'
		: 'load';
}
