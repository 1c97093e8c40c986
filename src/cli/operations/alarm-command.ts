import { Command, InvalidArgumentError, Option } from 'commander';
import { parseBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { nameOrId } from '../../operations/cluster-state.ts';
import { knownAlarms } from '../../operations/known-alarms.ts';
import { withOperationFlags, withSourceFlag, type OperationFlags } from './flags.ts';
import { refuseLocalFile } from './next-step.ts';
import { operate, queryState } from './operate.ts';
import { withSnapshotHostFlags, withSnapshotHosts, type SnapshotHostFlags } from './snapshot-hosts.ts';
import { printLines } from '../print.ts';

interface ResolveFlags extends OperationFlags, SnapshotHostFlags {
	readonly quota?: number;
	readonly manifests: readonly string[];
	readonly output?: string;
}

export function alarmCommand(exit: (code: number) => void): Command {
	const command = new Command('alarm').description(t('List and disarm alarms, and resolve NOSPACE alarms'));
	withOperationFlags(command.command('list'))
		.description(t('List active alarms and their members'))
		.action(async (flags: OperationFlags) => exit(await printAlarms(flags)));
	withOperationFlags(command.command('disarm [member]'))
		.description(t('Disarm an alarm on one member or on all members'))
		.addOption(new Option('--alarm <kind>', t('alarm to disarm')).choices(['NOSPACE', 'CORRUPT']).default('NOSPACE'))
		.action(async (member: string | undefined, flags: OperationFlags & { alarm: 'NOSPACE' | 'CORRUPT' }) => {
			const { disarmPlan } = await import('../../operations/maintenance/alarms.ts');
			const planKind = flags.alarm === 'CORRUPT' ? 'disarm-corrupt' : 'disarm';
			exit(await operate(flags, state => disarmPlan(state, flags.alarm, member), planKind));
		});
	withSnapshotHostFlags(withSourceFlag(withOperationFlags(command.command('resolve'))))
		.description(t('Resolve a NOSPACE alarm: snapshot, compact, defragment, raise the quota, disarm'))
		.option('--quota <size>', t('new space quota, for example 8GiB (default: unchanged)'), bytes)
		.option('--manifests <path>', t('file or folder with the configuration of the cluster; can be repeated'), list, [])
		.option('--output <file>', t('path of the snapshot file'))
		.action(async (flags: ResolveFlags) => exit(await resolveNospace(flags)));
	return command;
}

async function resolveNospace({ quota, manifests, output, ...flags }: ResolveFlags): Promise<number> {
	const { nospacePlan } = await import('../../operations/maintenance/alarms.ts');
	const { newSnapshotPath, quotaPlacesIn } = await import('../../operations/run/maintenance.ts');
	const placeOf = await quotaPlacesIn(manifests, AbortSignal.timeout(flags.timeout));
	return operate(flags, async found => {
		const state = await withSnapshotHosts(found, flags);
		const plan = nospacePlan(state, {
			snapshotPath: output ?? newSnapshotPath(state),
			placeOf,
			...(quota !== undefined && { quotaBytes: quota }),
		});
		refuseLocalFile(state, plan, output);
		return plan;
	});
}

async function printAlarms(flags: OperationFlags): Promise<number> {
	const state = await queryState(flags);
	const lines = knownAlarms(state).map(({ memberId, alarm }) => {
		const member = state.members.find(({ id }) => id === memberId);
		return `${alarm} ${memberId} ${member ? nameOrId(member) : ''}`.trim();
	});
	await printLines(lines.length === 0 ? [t('No active alarms.')] : lines);
	return lines.length === 0 ? 0 : 1;
}

function bytes(text: string): number {
	const value = parseBytes(text);
	if (value === undefined) {
		throw new InvalidArgumentError(t('Use a size such as 8GiB or 8589934592.'));
	}
	return value;
}

function list(value: string, before: readonly string[]): string[] {
	return [...before, value];
}
