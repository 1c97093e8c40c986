import { isLoopback, isUnspecified } from '../../../base/hosts.ts';
import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { cause } from '../../../engine/cause.ts';
import { manual, type Step, type StepMember } from '../../../model/action.ts';
import { findSeparateClusters, haveOtherHashes, type LoneMember } from '../../../model/separate-clusters.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { isDown } from '../../../etcd/analysis/quorum.ts';
import { contentsInWords, joinFlags, moveDataAside, type MemberFacts } from '../../../etcd/steps/member-steps.ts';
import { etcdctl, names, saveSnapshot, start, stop } from '../../../etcd/steps/steps.ts';
import { contentsAt } from '../../../etcd/analysis/copies/contents.ts';

interface Seat extends StepMember {
	/** Its `--name` in the joined cluster. */
	readonly newName: string;
	readonly peerUrl: string;
	readonly lone: LoneMember;
}

/**
 * Each endpoint is the only member of its own cluster. etcd ignores `--initial-cluster` if its data directory exists, for
 * example because a package has started it with the defaults. Such clusters even have the same IDs.
 */
export default cause({
	id: 'etcd/separate-clusters',
	title: 'Endpoints are separate clusters',
	isProved: true,
	needs: ['statuses', 'memberLists', 'now'],
	uses: ['metrics', 'hashes', 'manifests'],
	explains: [
		'etcd/cluster-ids-differ',
		'etcd/endpoint-not-advertised',
		'etcd/advertised-url-unusable',
		'etcd/peer-url-unusable',
		'etcd/data-differs',
		'etcd/revision-diverges',
		'etcd/single-member',
	],
	*find(facts) {
		const all = findSeparateClusters(facts);
		const seats = all.map((lone, index) => findSeat(lone, index, all));
		const countKeys = ({ endpoint }: Seat) => contentsAt(endpoint, facts)?.keys ?? 0;
		const revisionOf = ({ lone }: Seat) => lone.status.answer.revision;
		const [kept, ...others] = seats.toSorted((a, b) => countKeys(b) - countKeys(a) || revisionOf(b) - revisionOf(a));
		// Members that were forced out of one cluster keep their own IDs, and one that is down can have the newest data.
		const isForced = others.every(
			({ id, lone }) => id !== kept?.id && lone.status.answer.clusterId === kept?.lone.status.answer.clusterId,
		);
		if (!kept || (isForced && facts.statuses.some(isDown))) {
			return;
		}
		const differs = others.some(
			other =>
				haveOtherHashes(kept.lone, other.lone, facts) ||
				countKeys(kept) !== countKeys(other) ||
				revisionOf(kept) !== revisionOf(other),
		);
		const listed = namesOf(seats.map(({ name }) => name));
		const isCloned = others.some(({ id }) => id === kept.id);
		yield {
			effect: t('Clients can get different answers'),
			because: differs
				? t('{0} are {1} separate clusters with different data', listed, seats.length)
				: t('{0} are {1} separate clusters', listed, seats.length),
			evidence: [
				t('Each one is its own leader and accepts writes, so a lock or a primary can have {0} owners.', seats.length),
				...(isCloned
					? [
							t(
								'They have the same IDs, because they first started with the peer URL {0}. etcd ignores --initial-cluster once it has a data directory.',
								kept.lone.member.peerUrls.join(','),
							),
						]
					: []),
				...contentsInWords(seats, facts),
			],
			action: joinClusters(kept, others, facts),
			impact: 'writes',
			anchor: etcdFlagAnchor(['initial-cluster', 'data-dir']),
		};
	},
});

/** A name or a peer URL that several have, such as the default, is replaced by one from the endpoint. */
function findSeat(lone: LoneMember, index: number, all: readonly LoneMember[]): Seat {
	const { status, member } = lone;
	const others = all.filter(each => each !== lone).map(each => each.member);
	const hasOwnName = others.every(({ name }) => name !== member.name);
	const [listed = ''] = member.peerUrls;
	const isLocal = (isLoopback(listed) && !isLoopback(status.endpoint)) || isUnspecified(listed);
	const url = URL.parse(status.endpoint);
	const isUsable = !isLocal && others.every(({ peerUrls }) => !peerUrls.includes(listed));
	return {
		id: member.id,
		name: hasOwnName ? member.name : (url?.host ?? status.endpoint),
		endpoint: status.endpoint,
		newName: hasOwnName ? member.name : `${member.name}-${index + 1}`,
		peerUrl: isUsable || !url ? listed : `${url.protocol}//${url.hostname}:${Number(url.port || 2379) + 1}`,
		lone,
	};
}

/** Its ID can be that of another one, too. */
function toStepMember({ name, endpoint }: Seat): StepMember {
	return { id: endpoint, name, endpoint };
}

/** The plans of Quorum need one cluster. Members join as learners, so that a wrong peer URL does not cost the quorum. */
function joinClusters(kept: Seat, others: readonly Seat[], facts: MemberFacts): Step[] {
	const [source, losing] = [toStepMember(kept), others.map(toStepMember)];
	const saves = [source, ...losing].flatMap(member => saveSnapshot(member, facts.now).calls ?? []);
	const update: Step = {
		kind: 'run',
		text: t('Put the peer URL of {0} into its member list.', kept.name),
		calls: [etcdctl(source, 'member', 'update', kept.id, `--peer-urls=${kept.peerUrl}`)],
		intent: { to: 'follow-recipe' },
	};
	return [
		manual(
			t(
				'If these endpoints are not meant to be one cluster, remove the wrong ones from the clients, and stop here. Otherwise, stop all clients until the last step is done.',
			),
		),
		{ kind: 'run', text: t('Save a snapshot of each one.'), calls: saves },
		manual(
			t(
				'Compare the snapshots with `quorum inspect FILE diff OTHER`. The next steps keep only the data of {0}, which has the most: first copy the keys that you need from {1} to it. It must listen for peers at {2} (--listen-peer-urls).',
				kept.name,
				names(losing),
				kept.peerUrl,
			),
			{ isProof: true },
		),
		stop(losing),
		...losing.map(member => ({ ...moveDataAside(member, facts), keeps: [source] })),
		...(kept.lone.member.peerUrls.includes(kept.peerUrl) ? [] : [update]),
		...others.flatMap((seat, index) => addMember(seat, [kept, ...others.slice(0, index)])),
	];
}

function addMember(seat: Seat, joined: readonly [Seat, ...Seat[]]): Step[] {
	const [{ endpoint }] = joined;
	const toListed = ({ id, newName, peerUrl }: Seat) => ({
		id,
		name: newName,
		peerUrls: [peerUrl],
		clientUrls: [],
		isLearner: false,
	});
	const setFlags = [
		...(seat.newName === seat.lone.member.name ? [] : [`--name=${seat.newName}`]),
		`--initial-advertise-peer-urls=${seat.peerUrl}`,
		...joinFlags(toListed(seat), joined.map(toListed)),
	];
	return [
		{
			kind: 'run',
			text: t('Add {0} as a learner. If etcd reports an unhealthy cluster, try again after 5 s.', seat.name),
			calls: [etcdctl({ endpoint }, 'member', 'add', seat.newName, '--learner', `--peer-urls=${seat.peerUrl}`)],
			members: [toStepMember(seat)],
			intent: { to: 'join' },
		},
		start([toStepMember(seat)], t('Start {0}. It must listen for peers at that URL.', seat.name), { setFlags }),
		{
			kind: 'plan',
			text: t('Promote {0} to a voter.', seat.name),
			calls: [{ program: 'quorum', args: ['member', 'promote', seat.newName], endpoints: [endpoint] }],
			intent: { to: 'prepare' },
			byHand: [manual(t('Promote {0} with `etcdctl member promote ID`, when it has caught up.', seat.name))],
		},
	];
}
