import { Command } from 'commander';
import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import {
	isLive,
	isOutOfReach,
	leaderOf,
	nameOrId,
	type ClusterState,
	type MemberState,
} from '../../operations/cluster-state.ts';
import { withOperationFlags, withSourceFlag, type OperationFlags } from './flags.ts';
import { operate, queryState } from './operate.ts';
import { printLines } from '../print.ts';

interface ReplaceFlags extends OperationFlags {
	readonly name?: string;
	readonly peerUrl?: string;
	readonly output?: string;
}

const plans = () => import('../../operations/maintenance/members.ts');

export function memberCommand(exit: (code: number) => void): Command {
	const command = new Command('member').description(t('List, add, promote, update, remove and replace members'));
	withOperationFlags(command.command('list'))
		.description(t('List all members and their status'))
		.action(async (flags: OperationFlags) => exit(await printMembers(flags)));
	withSourceFlag(withOperationFlags(command.command('add <name> <peer-url>')))
		.description(t('Add a member as a learner and promote it when it has caught up'))
		.action(async (name: string, peerUrl: string, flags: OperationFlags) => {
			const { addMemberPlan } = await plans();
			exit(await operate(flags, state => addMemberPlan(state, name, peerUrl)));
		});
	withOperationFlags(command.command('promote <member>'))
		.description(t('Promote a learner to a voter when it has caught up'))
		.action(async (member: string, flags: OperationFlags) => {
			const { promotePlan } = await plans();
			exit(await operate(flags, state => promotePlan(state, member)));
		});
	withOperationFlags(command.command('update <member> <peer-url...>'))
		.description(t('Change the peer URLs of a member'))
		.action(async (member: string, peerUrls: readonly string[], flags: OperationFlags) => {
			const { updateMemberPlan } = await plans();
			exit(await operate(flags, state => updateMemberPlan(state, member, peerUrls), 'member-update'));
		});
	withSourceFlag(withOperationFlags(command.command('remove <member>')))
		.description(t('Remove a member, after showing the effect on the quorum'))
		.action(async (member: string, flags: OperationFlags) => {
			const { removeMemberPlan } = await plans();
			exit(await operate(flags, state => removeMemberPlan(state, member)));
		});
	withSourceFlag(withOperationFlags(command.command('replace <member>')))
		.description(t('Replace a failed member in a single plan'))
		.option('--name <name>', t('name of the new member (default: the old name)'))
		.option('--peer-url <url>', t('peer URL of the new member (default: the old URL)'))
		.option('--output <file>', t('path of the snapshot file'))
		.action(async (member: string, flags: ReplaceFlags) => exit(await replace(member, flags)));
	return command;
}

async function replace(member: string, { name, peerUrl, output, ...flags }: ReplaceFlags): Promise<number> {
	const { replaceMemberPlan } = await plans();
	const { newSnapshotPath } = await import('../../operations/run/maintenance.ts');
	return operate(flags, state =>
		replaceMemberPlan(state, {
			member,
			snapshotPath: output ?? newSnapshotPath(state),
			...(name !== undefined && { name }),
			...(peerUrl !== undefined && { peerUrl }),
		}),
	);
}

/** 1 if the members differ, or if one does not respond that this machine can reach. */
async function printMembers(flags: OperationFlags): Promise<number> {
	const state = await queryState(flags);
	await printLines(state.members.map(member => rowOf(state, member)));
	const isOne = (state.comparison?.differences ?? []).length === 0;
	return isOne && state.members.every(member => isLive(member) || isOutOfReach(member)) ? 0 : 1;
}

function rowOf(state: ClusterState, member: MemberState): string {
	const { id, endpoint, status, silence } = member;
	const role = member.isLearner ? t('learner') : leaderOf(state)?.id === id ? t('leader') : t('follower');
	const reported = status
		? [status.version, formatBytes(status.dbSizeBytes), t('revision {0}', status.revision)]
		: [silence ?? t('it has never started')];
	return [id, nameOrId(member), role, endpoint ?? '–', member.peerUrls.join(','), ...reported].join('  ');
}
