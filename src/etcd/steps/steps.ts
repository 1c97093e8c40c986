import { t } from '../../base/localize.ts';
import { manual, type Call, type ManualStep, type Step, type StepMember, type Word } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { answersOf } from '../../model/reply.ts';
import { journalOf } from '../../procedures/read-log.ts';
import { ofCluster } from '../analysis/cluster.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { votersOf } from '../analysis/quorum.ts';
import { listedMember, stepMember } from '../analysis/votes.ts';

/** etcdctl gives up after 5 s, which is too short for a large database. */
export const longTimeout = '--command-timeout=10m';

export function etcdctl(member: Pick<StepMember, 'endpoint'> | undefined, ...args: readonly Word[]): Call {
	return { program: 'etcdctl', args, endpoints: member ? [member.endpoint] : [] };
}

export function quorum(members: readonly StepMember[], ...args: readonly Word[]): Call {
	return { program: 'quorum', args, endpoints: members.map(({ endpoint }) => endpoint) };
}

/** The voters that responded, each once, the leader last. */
export function respondingVoters({ statuses }: Pick<Facts, 'statuses'>): StepMember[] {
	const voters = answersOf(ofCluster(statuses, statuses)).filter(({ answer }) => !answer.isLearner);
	const leads = ({ answer }: (typeof voters)[number]) => Number(answer.leaderId === answer.memberId);
	const members = voters.toSorted((a, b) => leads(a) - leads(b)).map(stepMember);
	return members.filter(({ id }, index) => members.findIndex(other => other.id === id) === index);
}

/** A forwarded port does not show the host of the member. */
export function hostOf({ name, endpoint }: StepMember): string {
	const host = URL.parse(endpoint)?.hostname ?? '';
	return /^(|localhost|127\..*|\[::1\])$/.test(host) ? t('the host of {0}', name) : host;
}

export function names(members: readonly StepMember[]): string {
	return allNamesOf(members.map(({ name }) => name));
}

type Change = Pick<Step, 'setFlags' | 'removeFlags' | 'version' | 'warning'>;

/** Goes before the start that applies the change. */
function changeText({ setFlags, removeFlags, version }: Change, where: string): string[] {
	const listed = (flags: readonly string[]) => flags.map(flag => `\`${flag}\``).join(', ');
	return [
		...(version === undefined ? [] : [t('On {0}, use etcd {1}.', where, version)]),
		...(setFlags ? [t('On {0}, set {1}.', where, listed(setFlags))] : []),
		...(removeFlags ? [t('On {0}, remove {1} from the configuration.', where, listed(removeFlags))] : []),
	];
}

export function start(members: readonly StepMember[], text: string, change: Change = {}): Step {
	const sentences = [...changeText(change, names(members)), text];
	return {
		...change,
		kind: 'start',
		text: sentences.join(' '),
		members,
		effect: 'restores',
		intent: { to: 'start', lead: text },
	};
}

export function stop(members: readonly StepMember[]): Step {
	return {
		kind: 'stop',
		text: t('Stop etcd on {0}. For a static pod, move its manifest out of the manifest folder.', names(members)),
		members,
		effect: 'stops',
		intent: { to: 'stop' },
	};
}

export function restart(members: readonly StepMember[], change: Change = {}): Step {
	return { ...change, kind: 'restart', text: restartText(members, change).join(' '), members, effect: 'interrupts' };
}

/** A static pod restarts when its manifest changes, so each member gets its change only when it is its turn. */
function restartText(members: readonly StepMember[], change: Change): string[] {
	if (members.length === 1) {
		return [...changeText(change, names(members)), t('Restart etcd on {0}.', names(members))];
	}
	const changes = changeText(change, t('that member'));
	if (changes.length === 0) {
		return [
			t(
				'Restart etcd on {0}, one at a time. If the cluster has quorum, wait until each one has joined again.',
				names(members),
			),
		];
	}
	return [
		t('Change one member at a time, in this order: {0}.', names(members)),
		...changes,
		t('Then restart its etcd. If the cluster has quorum, wait until it has joined again before you change the next.'),
	];
}

/** `text` says what to look for. */
export function readLog(member: StepMember, text: string): ManualStep {
	return manual(text, {
		members: [member],
		host: hostOf(member),
		calls: [journalOf('etcd')],
		intent: { to: 'read-log', lead: text },
	});
}

/** For the names of files and folders. */
export function stampOf(now: number): string {
	return new Date(now).toISOString().replace(/[-:]|\.\d+/g, '');
}

export function snapshotName({ name }: StepMember, now: number): string {
	return `snapshot-${name.replace(/[^\w.-]/g, '_')}-${stampOf(now)}.db`;
}

export function saveSnapshot(member: StepMember, now: number): Step {
	const output = snapshotName(member, now);
	return {
		kind: 'run',
		text: t('Save a snapshot of {0}.', member.name),
		calls: [{ ...etcdctl(member, longTimeout, 'snapshot', 'save'), output }],
	};
}

export function disarmByHand(voters: readonly StepMember[]): Step {
	return {
		kind: 'run',
		text: t('Disarm the alarm.'),
		results: [{ kind: 'disarmed' }],
		calls: [etcdctl(voters.at(-1), 'alarm', 'disarm')],
	};
}

/** Goes before steps that need all voters, other than the one that they replace. */
export function awaitVoters(facts: Pick<Facts, 'statuses'> & Partial<Facts>, replaced?: StepMember): Step[] {
	const members = votersOf({ memberLists: [], ...facts })
		.filter(({ member, state }) => member.id !== replaced?.id && (state === 'down' || state === 'leaderless'))
		.map(({ member }) => listedMember(member));
	const text = t(
		'First make sure that these voters run and have joined the cluster: {0}. The next steps need all voters.',
		names(members),
	);
	return members.length === 0 ? [] : [{ kind: 'wait', text, members }];
}
