import { t } from '../../base/localize.ts';
import { manual, onHost, type Step, type StepMember } from '../../model/action.ts';
import type { From, Member, PeerConnection } from '../../model/facts.ts';
import { sameUrl } from '../../model/members.ts';
import type { Answered } from '../../model/reply.ts';
import { stepMember } from '../analysis/votes.ts';
import { moveDataAside, type MemberFacts } from './member-steps.ts';
import { hostOf, names, stampOf, start, stop } from './steps.ts';

/** The members keep their data, and are not waited for one by one: none can join before the others have started. */
export function correctPeerPorts(ports: readonly From[], text: string): Step[] {
	const members = ports.map(stepMember);
	const [first] = members;
	const calls = [onHost('ss', '--tcp', '--listening', '--numeric', '--processes')];
	return [
		manual(t('Check what is listening on the hosts of {0}.', names(members)), { host: first && hostOf(first), calls }),
		manual(`${text} ${t('Then restart etcd on {0}, with the existing data.', names(members))}`, {
			members,
			effect: 'restores',
		}),
	];
}

/** For members that have never formed a cluster. etcd reads `--initial-cluster` and its token only with an empty data directory. */
export function bootstrapAgain(
	ports: readonly Answered<PeerConnection>[],
	listed: readonly Member[],
	facts: MemberFacts,
): Step[] {
	const own = ports.flatMap(({ endpoint, answer: { members = [] } }) =>
		members.filter(({ peerUrls }) => peerUrls.some(url => sameUrl(url, endpoint))),
	);
	// A member knows its own name and URL best.
	const all = [...own, ...listed].filter(
		(member, index, each) =>
			each.findIndex(other => other.name === member.name || other.peerUrls.join() === member.peerUrls.join()) === index,
	);
	const entries = all.flatMap(({ name, peerUrls }) => peerUrls.map(url => `${name}=${url}`)).sort();
	const members: StepMember[] = ports.map(stepMember).sort((a, b) => a.name.localeCompare(b.name, 'en'));
	const setFlags = [
		`--initial-cluster=${entries.join(',')}`,
		`--initial-cluster-token=cluster-${stampOf(facts.now)}`,
		'--initial-cluster-state=new',
	];
	return [
		manual(
			t(
				'Continue only if this is a new cluster: `quorum inspect DATA_DIR keys` must show no keys in the data directory of any member. If they have keys, stop here: they were restored with different values of --initial-cluster or its token, and that restore must be repeated with equal ones.',
			),
			{ isProof: true },
		),
		stop(members),
		...members.map(member => ({ ...moveDataAside(member, facts), keeps: [] })),
		start(members, t('Then start them all. A member that has not started yet needs the same flags.'), { setFlags }),
	];
}
