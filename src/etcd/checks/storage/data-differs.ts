import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { GiB } from '../../../base/bytes.ts';
import { check } from '../../../engine/check.ts';
import { currentMembers, ofCluster, unasked } from '../../analysis/cluster.ts';
import type { DataHash, Facts } from '../../../model/facts.ts';
import type { Outcome } from '../../../model/finding.ts';
import { answered, labelOf, failedReplies, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { composed } from '../../../procedures/remedy.ts';
import { replaceWrongSide } from '../../../procedures/member-remedies.ts';

type Hashed = Answered<DataHash>;

/**
 * All members must have the same data at the same revision. Otherwise, the result of a read depends on the member. Only
 * hashes of the same revision and the same compaction are compared.
 */
export default check({
	id: 'etcd/data-differs',
	title: 'Members have different data',
	remedy: composed('Stop writes if you can.', 'Do not disarm the alarm while the data differs.', replaceWrongSide),
	severity: 'error',
	guards: 'data',
	needs: ['hashes'],
	helps: ['statuses', 'memberLists'],
	params: {
		parallelBelowBytes: {
			default: GiB,
			unit: 'bytes',
			description: 'Maximum database size in use for which all members calculate HashKV in parallel',
			source: 'Quorum default: about one second of reading on a typical disk',
		},
	},
	*run(facts) {
		const voters = currentMembers(facts).filter(member => !member.isLearner);
		if (voters.length === 1) {
			yield { notApplicable: t('A cluster with a single member has no other data to compare.') };
			return;
		}
		const hashes = yield* hashed(facts);
		yield* unasked(facts, 'hashes', member => !member.isLearner);
		for (const comparable of groupsBy(hashes, ({ answer }) => `${answer.hashRevision} ${answer.compactRevision}`)) {
			yield* judge(comparable, hashes, Math.max(voters.length, hashes.length));
		}
	},
});

/** All members with too much data to hash are reported in one sentence. */
function* hashed({ hashes, statuses }: Pick<Facts, 'hashes' | 'statuses'>): Generator<Outcome, Hashed[]> {
	const replies = ofCluster(hashes, statuses);
	const tooLarge = failedReplies(replies).filter(({ silence }) => silence.cause === 'too-large');
	if (tooLarge[0]) {
		yield { unknown: tooLarge[0].silence.message, missing: ['hashes'] };
	}
	const endpoints = new Set(tooLarge.map(reply => reply.endpoint));
	const rest = replies.filter(reply => !endpoints.has(reply.endpoint));
	const answers = rest.length === 0 && endpoints.size > 0 ? [] : yield* answered(rest, 'hashes');
	// A member with two endpoints has one vote.
	return groupsBy(answers, ({ memberId, endpoint }) => memberId ?? endpoint).flatMap(same => same.slice(0, 1));
}

function* judge(comparable: readonly Hashed[], all: readonly Hashed[], voters: number): Iterable<Outcome> {
	const camps = groupsBy(comparable, ({ answer }) => String(answer.hash)).sort((a, b) => b.length - a.length);
	const [right, ...wrong] = camps;
	if (right && wrong.length === 0 && comparable.length === 1 && all.length > 1) {
		const atRevision = all.filter(({ answer }) => answer.hashRevision === right[0]?.answer.hashRevision);
		yield {
			unknown:
				atRevision.length > 1
					? t('{0} was compacted while the hashes were calculated, so its hash cannot be compared.', namesOf(right))
					: t(
							'{0} was hashed at another revision than the other members, so its hash cannot be compared.',
							namesOf(right),
						),
			missing: ['hashes'],
		};
	} else if (right && wrong.length > 0) {
		yield* right.length * 2 > voters ? wrong.flat().map(each => minorityProblem(each, right)) : [undecided(camps)];
	}
}

function minorityProblem(reply: Hashed, right: readonly Hashed[]): Outcome {
	return {
		message: t(
			'The data of {0} at revision {1} differs from the data of the majority: {2}.',
			labelOf(reply),
			reply.answer.hashRevision,
			namesOf(right),
		),
		subject: subjectOf(reply),
		anchor: etcdFlagAnchor(['data-dir'], reply),
	};
}

function undecided(camps: readonly (readonly Hashed[])[]): Outcome {
	const sides = camps.map(camp => t('{0} (hash {1})', namesOf(camp), camp[0]?.answer.hash ?? ''));
	return {
		message: t(
			'The data at revision {0} differs between {1}. Without a majority, the correct data cannot be determined.',
			camps[0]?.[0]?.answer.hashRevision ?? '',
			sides.join(t(' and ')),
		),
		subject: { kind: 'cluster' },
		anchor: etcdFlagAnchor(['data-dir']),
	};
}

function namesOf(replies: readonly Hashed[]): string {
	return replies.map(reply => reply.memberName ?? reply.endpoint).join(', ');
}

function groupsBy<T>(items: readonly T[], keyOf: (item: T) => string): T[][] {
	return [...Map.groupBy(items, keyOf).values()];
}
