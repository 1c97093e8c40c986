import { ExpectedError } from '../../base/errors.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { hostOf, isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { actionLines } from '../../engine/action-text.ts';
import { shownCommands } from '../../engine/shown-commands.ts';
import { writeSteps } from '../../engine/commands.ts';
import { stampOf } from '../../etcd/steps/steps.ts';
import type { Step } from '../../model/action.ts';
import { nodeOfMember } from '../../model/members.ts';
import { inWords } from '../../procedures/in-words.ts';
import { unknownInstallation, type Installation } from '../../procedures/installation.ts';
import { joinCluster, leaveCluster } from '../../procedures/join-cluster.ts';
import { replaceMember } from '../../procedures/replace-member.ts';
import { saveSnapshot } from '../../procedures/restore.ts';
import type { Target } from '../../procedures/target.ts';
import { isManaged, productOf, type Managed } from '../../procedures/vendor.ts';
import {
	isLive,
	liveVoters,
	nameOrId,
	nameWithId,
	voters,
	type ClusterState,
	type MemberState,
} from '../cluster-state.ts';

export function installationIn({ installation }: ClusterState): Installation {
	return installation ?? unknownInstallation;
}

export function targetOf(state: ClusterState, member: MemberState): Target {
	const name = nameOrId(member);
	const node = installationIn(state).kind === 'rancher' ? nodeOfMember(name) : name;
	const [address] = member.peerUrls.filter(url => !isLoopback(url)).map(hostOf);
	return { component: 'etcd', name, node, host: node, address, id: member.id };
}

/** The steps of a procedure as the instructions of one manual step of a plan. */
export function instructionsOf(steps: readonly Step[]): string[] {
	return steps.map(step => inWords([step]));
}

/** Ends a plan before any change, with the procedure of the installation. */
function refuse(reason: string, steps: readonly Step[]): never {
	const lines = actionLines(writeSteps(steps), false, shownCommands).map(
		({ indent, label, text }) => indent + label + text,
	);
	throw new ExpectedError([`${reason} ${t('No changes were made.')}`, ...lines].join('\n'));
}

type Manager = Exclude<Managed, { kind: 'statefulSet' | 'provider' }>;

/** The installation if it adds members by itself. The chart of a StatefulSet can leave that to the user. */
export function findManager(state: ClusterState): Manager | undefined {
	const installation = installationIn(state);
	return isManaged(installation) && installation.kind !== 'statefulSet' && installation.kind !== 'provider'
		? installation
		: undefined;
}

function nameOf(manager: Manager): string {
	return manager.kind === 'rancher' ? productOf(manager) : { talos: 'Talos', openshift: 'OpenShift' }[manager.kind];
}

/** No process would start as that learner, and etcd allows only one, so it would block the next real one. */
export function assertMayAdd(state: ClusterState): void {
	const manager = findManager(state);
	if (manager) {
		const reason = t('{0} adds members by itself. One that is added by hand blocks the next node.', nameOf(manager));
		refuse(reason, joinCluster(manager));
	}
}

/** Removing a member that is gone is right everywhere. The node of one that runs would bring it back, or fail. */
export function assertMayRemove(state: ClusterState, member: MemberState): void {
	const manager = findManager(state);
	if (manager && isLive(member)) {
		assertOnlyOfNode(state, member);
		const reason = t('{0} manages the members, and {1} is still running.', nameOf(manager), nameOrId(member));
		const others = liveVoters(state).filter(({ id }) => id !== member.id);
		const isVoteNeeded = others.length <= voters(state).length / 2;
		refuse(reason, leaveCluster(manager, targetOf(state, member), isVoteNeeded));
	}
}

/** How a removed member can return; undefined if the user adds members. */
export function findWayBack(state: ClusterState, member: MemberState): string | undefined {
	const manager = findManager(state);
	if (!manager) {
		return undefined;
	}
	const guide = shellCommand(['quorum', 'guide', manager.kind === 'rancher' ? manager.program : manager.kind]);
	return forFrontEnd({
		commandLine: t('Before you start {0} again, replace it as `{1}` describes.', nameOrId(member), guide),
		editor: t('Before you start {0} again, replace it with the procedure of {1}.', nameOrId(member), nameOf(manager)),
	});
}

/** `source` is the member for the snapshot before it. */
export function refuseReplacing(
	state: ClusterState,
	manager: Manager,
	member: MemberState,
	source: MemberState,
): never {
	assertOnlyOfNode(state, member);
	const steps = replaceMember(manager, targetOf(state, member), stampOf(state.takenAt));
	refuse(t('{0} manages the members, so replace {1} with its procedure.', nameOf(manager), nameOrId(member)), [
		...saveSnapshot(manager, targetOf(state, source)),
		...steps,
	]);
}

/** The procedures act on a node, so they would also hit its other member. */
function assertOnlyOfNode(state: ClusterState, member: MemberState): void {
	const { node } = targetOf(state, member);
	const other = state.members.find(each => each.id !== member.id && targetOf(state, each).node === node);
	if (other) {
		throw new ExpectedError(
			t(
				'{0} and {1} belong to the same node. First remove the one that does not respond, by its ID.',
				nameWithId(member),
				nameWithId(other),
			),
		);
	}
}
