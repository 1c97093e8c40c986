import { exceptOthersDown, findingsAbout, nameOf } from '../analysis/names.ts';
import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { outageSymptoms } from '../analysis/symptoms.ts';
import { whoIs } from '../analysis/alarms.ts';
import { cause } from '../../engine/cause.ts';
import { t } from '../../base/localize.ts';
import type { Step, StepMember } from '../../model/action.ts';
import { currentMembers } from '../analysis/cluster.ts';
import { stepMember } from '../analysis/votes.ts';
import { keepOneMember } from './keep-one-member.ts';
import {
	compareAllHosts,
	compareData,
	contentsInWords,
	hasMoreData,
	othersThan,
	replaceByHand,
	replacePlan,
	type MemberFacts,
} from './member-steps.ts';
import { disarmByHand, respondingVoters, saveSnapshot, stop } from './steps.ts';

const sources = ['etcd/data-differs', 'etcd/alarm-corrupt', 'etcd/revision-diverges'];

/** A member with different data returns different results. When etcd detects it, it rejects all requests. */
export default cause({
	id: 'etcd/data-corrupt',
	title: 'Data of a member differs from the others',
	needs: ['now'],
	uses: ['statuses', 'memberLists', 'metrics', 'manifests'],
	explains: [...sources, ...outageSymptoms, 'etcd/database-sizes-differ'],
	*find(known, findings) {
		const facts = { statuses: [], memberLists: [], ...known };
		const seen = findings.filter(({ check }) => sources.includes(check));
		const ids = new Set(seen.flatMap(({ subject }) => (subject.kind === 'member' && subject.id ? [subject.id] : [])));
		const isRefused = seen.some(({ check }) => check === 'etcd/alarm-corrupt');
		for (const id of [...ids].filter(each => each !== '0')) {
			const who = whoIs(id, facts);
			const name = nameOf(who) || id;
			yield {
				because: hasMoreData(stepMember(who), facts)
					? t('{0} has more data than the majority, which may have lost it', name)
					: t('{0} has other data than the majority', name),
				evidence: [
					...seen.filter(({ subject }) => subject.kind === 'member' && subject.id === id).map(({ message }) => message),
					contentsInWords(respondingVoters(facts), facts).join(' '),
				].filter(sentence => sentence !== ''),
				action: actionOf(stepMember(who), isRefused, facts),
				// Until then, clients of this member read and write other data.
				impact: isRefused ? 'outage' : 'writes',
				anchor: etcdFlagAnchor(['data-dir'], who),
				explains: isRefused ? exceptOthersDown(findings, [who]) : findingsAbout(findings, [who]),
			};
		}
	},
});

/** The majority is not always right: members that lost their data agree with each other. */
function actionOf(member: StepMember, isRefused: boolean, facts: MemberFacts): Step[] {
	const members = currentMembers(facts);
	const listed = members.find(({ id }) => id === member.id);
	const others = othersThan(member, facts);
	const asked = others.at(-1);
	if (!listed || !asked) {
		return [compareAllHosts()];
	}
	const saved = [member, asked].map(each => saveSnapshot(each, facts.now));
	if (hasMoreData(member, facts, 2)) {
		const rest = members.filter(each => each !== listed);
		return [...saved, ...keepOneMember(listed, rest, facts, isRefused)];
	}
	// A member that missed deletions also has more keys.
	if (hasMoreData(member, facts)) {
		return [...saved, compareAllHosts()];
	}
	const compare = compareData(member, asked, facts);
	const byHand = replaceByHand(listed, facts, asked);
	// The alarm makes all members unhealthy, so the plan refuses to run and a new member cannot start.
	return isRefused
		? [compare, stop([member]), ...byHand.toSpliced(1, 0, disarmByHand(others))]
		: [compare, replacePlan(member, others, [stop([member]), ...byHand])];
}
