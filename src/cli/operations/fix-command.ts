import { Command, Option } from 'commander';
import { t } from '../../base/localize.ts';
import { baselineOption, duration, keepRunsOption } from '../flags.ts';
import { withOperationFlags } from './flags.ts';
import type { FixFlags } from './fix-source.ts';

export function fixCommand(exit: (code: number) => void): Command {
	const command = new Command('fix').description(t('Diagnose a live cluster, fix the first cause, and repeat'));
	withOperationFlags(command)
		.option('--local', t('fix this machine and its cluster (default on a node or a host of etcd)'))
		.option('--ssh <host...>', t('fix these nodes and their cluster over SSH: HOST, USER@HOST or HOST:PORT'))
		.option('--hosts <file>', t('like --ssh, with the hosts in the hosts.json of `quorum recover`'))
		.option('--ssh-config <file>', t('SSH configuration file to use instead of ~/.ssh/config'))
		.addOption(baselineOption())
		.addOption(keepRunsOption())
		.addOption(
			new Option('--window <duration>', t('time between the two metrics samples; 0 takes a single sample'))
				.argParser(duration)
				.default(10_000, '10s'),
		);
	return command.action(async (flags: FixFlags) => {
		const { openFixSource } = await import('./fix-source.ts');
		const { fixCauses } = await import('./fix-causes.ts');
		const source = await openFixSource(flags, option => command.getOptionValueSource(option) === 'cli');
		exit(await fixCauses(source, flags));
	});
}
