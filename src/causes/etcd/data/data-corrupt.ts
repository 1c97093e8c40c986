import { exceptOthersDown, findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { haveCorruptAlarms } from '../../../etcd/analysis/plan-needs.ts';
import { votersOf } from '../../../etcd/analysis/quorum.ts';
import { namesOf } from '../../../base/name-list.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { whoIs } from '../../../etcd/analysis/alarms.ts';
import { cause } from '../../../engine/cause.ts';
import { t } from '../../../base/localize.ts';
import { manual, type Step, type StepMember } from '../../../model/action.ts';
import type { CheckId } from '../../../model/check-ids.ts';
import type { Member } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { currentMembers, ofCluster } from '../../../etcd/analysis/cluster.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { keepOneMember } from '../../../etcd/steps/keep-one-member.ts';
import {
	compareAllHosts,
	compareData,
	contentsInWords,
	hasMoreData,
	hasOnlyHigherRevision,
	othersThan,
	replaceByHand,
	replacePlan,
	unlessLearner,
	type MemberFacts,
} from '../../../etcd/steps/member-steps.ts';
import { replaceTogether } from '../../../etcd/steps/replace-together.ts';
import { disarmByHand, respondingVoters, saveSnapshot, stop } from '../../../etcd/steps/steps.ts';

const sources: readonly CheckId[] = ['etcd/data-differs', 'etcd/alarm-corrupt', 'etcd/revision-diverges'];

/**
 * Members have different data. When etcd detects this, it rejects all requests. Only the hashes of a majority show which
 * member is wrong: a corrupt leader raises the alarm for the intact members.
 */
export default cause({
	id: 'etcd/data-corrupt',
	title: 'Data differs from the other members',
	isProved: true,
	needs: ['now'],
	uses: ['statuses', 'memberLists', 'metrics', 'manifests'],
	explains: [...sources, ...outageSymptoms, 'etcd/database-sizes-differ'],
	*find(known, findings) {
		const facts = { statuses: [], memberLists: [], ...known };
		const seen = findings.filter(({ check }) => sources.includes(check));
		const outvoted = seen.filter(({ check, subject }) => check === 'etcd/data-differs' && subject.kind === 'member');
		const ids = outvoted.flatMap(({ subject }) => (subject.kind === 'member' && subject.id ? [subject.id] : []));
		const isRefused = seen.some(({ check }) => check === 'etcd/alarm-corrupt');
		const contents = contentsInWords(respondingVoters(facts), facts).join(' ');
		// etcd raises its alarm only within one cluster.
		const reliesOn = { oneCluster: isRefused ? [] : answersOf(ofCluster(facts.statuses, facts.statuses)) };
		if (ids.length === 0 && seen.length > 0) {
			yield {
				because: isRefused
					? t('etcd has detected that the data of its members differs')
					: t('the members have different data'),
				evidence: [...seen.map(({ message }) => message), contents].filter(sentence => sentence !== ''),
				action: findWrongMember(isRefused, facts),
				isProved: false,
				impact: isRefused ? 'outage' : 'writes',
				reliesOn,
				anchor: etcdFlagAnchor(['data-dir']),
				explains: isRefused ? exceptOthersDown(findings, []) : seen,
			};
		}
		const wrong = currentMembers(facts).filter(({ id }) => ids.includes(id));
		if (wrong.length > 1) {
			const members = wrong.map(({ id }) => whoIs(id, facts));
			yield {
				because: t('the data on {0} differs from the majority', namesOf(members.map(nameOf))),
				evidence: [...outvoted.map(({ message }) => message), contents],
				action: replaceTogether(wrong, facts, isRefused),
				impact: isRefused ? 'outage' : 'writes',
				reliesOn,
				anchor: etcdFlagAnchor(['data-dir']),
				explains: isRefused ? exceptOthersDown(findings, members) : findingsAbout(findings, members),
			};
			return;
		}
		for (const id of new Set(ids)) {
			const who = whoIs(id, facts);
			const name = nameOf(who) || id;
			yield {
				about: name,
				because:
					hasMoreData(stepMember(who), facts) && !hasOnlyHigherRevision(stepMember(who), facts)
						? t('{0} has more data than the majority, which may have lost it', name)
						: t('the data on {0} differs from the majority', name),
				evidence: [
					...seen.filter(({ subject }) => subject.kind === 'member' && subject.id === id).map(({ message }) => message),
					contents,
				].filter(sentence => sentence !== ''),
				action: actionOf(stepMember(who), isRefused, facts),
				// Until then, clients of this member read and write other data.
				impact: isRefused ? 'outage' : 'writes',
				reliesOn,
				anchor: etcdFlagAnchor(['data-dir'], who),
				explains: isRefused ? exceptOthersDown(findings, [who]) : findingsAbout(findings, [who]),
			};
		}
	},
});

function findWrongMember(isRefused: boolean, facts: MemberFacts): Step[] {
	const saved = respondingVoters(facts).map(member => saveSnapshot(member, facts.now));
	// No other member could give it new data.
	if (votersOf(facts).length === 1 || haveCorruptAlarms(respondingVoters(facts), facts)) {
		return [...saved, compareAllHosts()];
	}
	return [
		...saved,
		manual(
			t(
				'Remove no member yet: the wrong data can also be that of the leader. Diagnose again with `--deep` and all endpoints. If that names no member, compare snapshots of the members with `quorum inspect PATH diff OTHER`.',
			),
			{ isProof: true },
		),
		manual(t('When you know which member has the wrong data, run `quorum member replace NAME` for it.'), {
			intent: { to: 'offer-replacement', lead: t('When you know which member has the wrong data, replace it.') },
		}),
		...(isRefused ? [manual(t('When all hashes match, run `quorum alarm disarm --alarm CORRUPT`.'))] : []),
	];
}

/** The majority is not always right: members that lost their data agree with each other. */
function actionOf(member: StepMember, isRefused: boolean, facts: MemberFacts): Step[] {
	const members = currentMembers(facts);
	const listed = members.find(({ id }) => id === member.id);
	const asked = othersThan(member, facts).at(-1);
	if (!listed || !asked) {
		return [compareAllHosts()];
	}
	const saved = [member, asked].map(each => saveSnapshot(each, facts.now));
	const replacement = replacementOf(listed, member, isRefused, facts);
	if (hasOnlyHigherRevision(member, facts)) {
		const text = t(
			'A member that was restored alone from a snapshot applies old writes twice, which raises its revision. Continue only if {0} was restored and the others kept their data. Otherwise stop all clients, remove nothing, and compare the snapshots with `quorum inspect PATH diff OTHER`.',
			member.name,
		);
		return [...saved, manual(text), ...replacement];
	}
	if (hasMoreData(member, facts, 2)) {
		const rest = members.filter(each => each !== listed);
		return [...saved, ...keepOneMember(listed, rest, facts, isRefused)];
	}
	// A member that missed deletions also has more keys.
	if (hasMoreData(member, facts)) {
		return [...saved, compareAllHosts()];
	}
	return replacement;
}

function replacementOf(listed: Member, member: StepMember, isRefused: boolean, facts: MemberFacts): Step[] {
	const others = othersThan(member, facts);
	const asked = others.at(-1);
	const compare = compareData(member, asked, facts);
	const byHand = replaceByHand(listed, facts, asked);
	// All requests fail until the alarm is disarmed, which is safe as soon as the member is removed.
	return isRefused
		? [compare, stop([member]), ...byHand.toSpliced(1, 0, disarmByHand(others))]
		: [compare, ...unlessLearner(replacePlan(member, others, [stop([member]), ...byHand]), member, facts)];
}
