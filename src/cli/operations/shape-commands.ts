import { Command, InvalidArgumentError } from 'commander';
import { t } from '../../base/localize.ts';
import { liveMembers, nameOrId } from '../../operations/cluster-state.ts';
import { withOperationFlags, type OperationFlags } from './flags.ts';
import { operate, queryState } from './operate.ts';
import { printLines } from '../print.ts';

type Exit = (code: number) => void;

export function defragCommand(exit: Exit): Command {
	return withOperationFlags(new Command('defrag'))
		.description(t('Defragment the databases, one member at a time, the leader last'))
		.argument('[member...]', t('members to defragment, by name, ID or endpoint (default: all voters)'))
		.action(async (members: readonly string[], flags: OperationFlags) => {
			const { defragmentPlan } = await import('../../operations/maintenance/defragment.ts');
			exit(await operate(flags, state => defragmentPlan(state, members), 'defragment'));
		});
}

export function compactCommand(exit: Exit): Command {
	return withOperationFlags(new Command('compact'))
		.description(t('Compact the key history up to a revision'))
		.argument('[revision]', t('revision to compact to (default: the latest)'), revision)
		.action(async (wanted: number | undefined, flags: OperationFlags) => {
			const { compactPlan } = await import('../../operations/maintenance/compact.ts');
			exit(await operate(flags, state => compactPlan(state, wanted)));
		});
}

export function moveLeaderCommand(exit: Exit): Command {
	return withOperationFlags(new Command('move-leader'))
		.description(t('Transfer leadership to another member'))
		.argument('[member]', t('new leader (default: the voter with the highest applied index)'))
		.action(async (member: string | undefined, flags: OperationFlags) => {
			const { moveLeaderPlan } = await import('../../operations/maintenance/move-leader.ts');
			exit(await operate(flags, state => moveLeaderPlan(state, member), 'move-leader'));
		});
}

export function downgradeCommand(exit: Exit): Command {
	const command = new Command('downgrade').description(t('Show, validate and cancel a downgrade'));
	withOperationFlags(command.command('status'))
		.description(t('Show whether a downgrade is in progress and which version each member runs'))
		.action(async (flags: OperationFlags) => exit(await printDowngrade(flags)));
	withOperationFlags(command.command('validate <version>'))
		.description(t('Check whether the cluster can be downgraded to this version'))
		.action(async (version: string, flags: OperationFlags) => {
			const { validateDowngradePlan } = await import('../../operations/maintenance/downgrade.ts');
			exit(await operate(flags, state => validateDowngradePlan(state, version), 'downgrade-validate'));
		});
	withOperationFlags(command.command('cancel'))
		.description(t('Cancel a downgrade that is in progress'))
		.action(async (flags: OperationFlags) => {
			const { cancelDowngradePlan } = await import('../../operations/maintenance/downgrade.ts');
			exit(await operate(flags, cancelDowngradePlan, 'downgrade-cancel'));
		});
	return command;
}

async function printDowngrade(flags: OperationFlags): Promise<number> {
	const state = await queryState(flags);
	const members = liveMembers(state);
	const target = members.find(({ status }) => status.downgradeTarget !== undefined)?.status.downgradeTarget;
	const heading =
		target === undefined ? t('No downgrade is in progress.') : t('A downgrade to {0} is in progress.', target);
	const rows = members.map(
		member => `${nameOrId(member)} ${member.status.version} ${member.status.storageVersion ?? ''}`,
	);
	await printLines([heading, ...rows.map(row => row.trim())]);
	return 0;
}

function revision(text: string): number {
	const value = Number(text);
	if (!Number.isSafeInteger(value) || value < 1) {
		throw new InvalidArgumentError(t('The value must be a positive integer.'));
	}
	return value;
}
