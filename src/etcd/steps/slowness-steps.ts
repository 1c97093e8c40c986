import { hostOf as hostOfUrl, isHttp } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { manual, onHost, type ManualStep, type Step } from '../../model/action.ts';
import type { Facts, From } from '../../model/facts.ts';
import { currentMembers } from '../analysis/cluster.ts';
import { nameOf } from '../analysis/names.ts';
import { namesOf } from '../../base/name-list.ts';
import { isDown } from '../analysis/quorum.ts';
import { leads } from '../analysis/symptoms.ts';
import { stepMember } from '../analysis/votes.ts';
import { etcdctl, hostOf, quorum, respondingVoters } from './steps.ts';

type StatusFacts = Pick<Facts, 'statuses'>;

/** Nothing unless one of the slow members leads, and a voter that is not slow can take over. */
export function moveLeaderFrom(slow: readonly From[], facts: StatusFacts): Step[] {
	const voters = respondingVoters(facts);
	const sound = voters.filter(({ endpoint }) => slow.every(each => each.endpoint !== endpoint));
	const [target] = sound;
	if (!target || 2 * sound.length <= voters.length || !slow.some(member => leads(member, facts))) {
		return [];
	}
	const text = t('Make {0} the leader.', target.name);
	const results = [{ kind: 'leader', of: target.id }] as const;
	const byHand: Step = { kind: 'run', text, results, calls: [etcdctl(voters.at(-1), 'move-leader', target.id)] };
	return [
		{
			kind: 'plan',
			text,
			results,
			needsAllVoters: true,
			calls: [quorum(voters, 'move-leader', target.id)],
			byHand: [byHand],
		},
	];
}

/** A step for the host of the first member, with the commands that show the reason. */
export function onHostOf(members: readonly From[], text: string, ...commands: readonly string[][]): ManualStep {
	const [first] = members.map(stepMember);
	return manual(text, { host: first && hostOf(first), calls: commands.map(words => onHost(...words)) });
}

export function giveCpu(members: readonly From[], { statuses }: StatusFacts): ManualStep[] {
	const text = t(
		'Check the CPU limit of etcd on {0}, and its host for load (column r), swapping (si, so) and steal time (st).',
		namesOf(members.map(nameOf)),
	);
	const silent = members.filter(({ endpoint }) => statuses.some(each => each.endpoint === endpoint && isDown(each)));
	return [
		onHostOf(members, text, ['vmstat', '1', '3']),
		manual(
			t('Give etcd more CPU or memory, or stop what competes with it. A restart does not help.'),
			silent.length > 0 ? { members: silent.map(stepMember), effect: 'restores' } : {},
		),
	];
}

/** The step runs on the host of the first member, so the ping goes to the peer address of the second. */
export function checkNetwork(
	members: readonly From[],
	{ statuses, memberLists = [] }: StatusFacts & Partial<Facts>,
): ManualStep {
	const peer = currentMembers({ statuses, memberLists }).find(({ id }) => id === members[1]?.memberId);
	// A cluster can report any URL, and the size is that for IPv4.
	const host = peer?.peerUrls
		.filter(isHttp)
		.map(hostOfUrl)
		.find(name => /^\w[\w.-]*$/.test(name));
	const text = t(
		'Check latency (rtt), packet loss (retrans) and bandwidth between the hosts of {0}. If they look fine, test full-size packets (`ping -M do -s 1472 {1}`), look for a proxy that buffers the peer streams, and check their CPU usage. Do not restart members.',
		namesOf(members.map(nameOf)),
		host ?? 'HOST',
	);
	return onHostOf(members, text, ['ss', '--tcp', '--info', '--numeric']);
}
