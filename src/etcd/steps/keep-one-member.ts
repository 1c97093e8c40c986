import { t } from '../../base/localize.ts';
import { manual, type Step, type StepMember } from '../../model/action.ts';
import type { Member } from '../../model/facts.ts';
import { listedMember } from '../analysis/votes.ts';
import { identityOf, inspectData, joinByHand, joinFlags, moveDataAside, type MemberFacts } from './member-steps.ts';
import { disarmByHand, restart, start, stop } from './steps.ts';

/** Builds the cluster again from the only member that has the data. The others keep theirs on disk. */
export function keepOneMember(kept: Member, others: readonly Member[], facts: MemberFacts, hasAlarm: boolean): Step[] {
	const source = listedMember(kept);
	return [
		manual(
			t(
				'Compare the snapshots with `quorum inspect FILE`. Continue only if {0} has the data that you need; otherwise change nothing. Stop all clients, such as API servers, until the last step is done.',
				source.name,
			),
			{ isProof: true },
		),
		stop([...others.map(listedMember), source]),
		...others.map(member => moveDataAside(listedMember(member), facts)),
		...startAlone(source, facts),
		...(hasAlarm ? [disarmByHand([source])] : []),
		...others.flatMap((member, index) =>
			joinByHand(
				listedMember(member),
				identityOf(member),
				source,
				joinFlags(member, [kept, ...others.slice(0, index)]),
			),
		),
	];
}

/** Makes a stopped member the only one of its cluster. */
export function startAlone(source: StepMember, facts: MemberFacts): Step[] {
	const force = '--force-new-cluster';
	return [
		inspectData(
			source,
			facts,
			t(
				'Read the data of {0}. If entries after the commit index are reported, save their keys as described there: the next step discards them.',
				source.name,
			),
		),
		start([source], t('Start {0} alone, with its data.', source.name), {
			setFlags: [force],
			warning: t('Writes that only the other members have are no longer in the cluster.'),
		}),
		restart([source], {
			removeFlags: [force],
			warning: t(
				'Reads and writes fail during this step. With the flag, a later restart would remove all other members.',
			),
		}),
	];
}
