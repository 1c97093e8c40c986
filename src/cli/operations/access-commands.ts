import { Command } from 'commander';
import { t } from '../../base/localize.ts';
import { withConnectionFlags, type ConnectionFlags } from '../flags.ts';
import { printLines } from '../print.ts';
import { withKeys } from './keys-command.ts';

/** Lists users, roles and leases; read-only. */
export function authCommand(exit: (code: number) => void): Command {
	return withConnectionFlags(new Command('auth'))
		.description(t('List users, their roles and all roles'))
		.action(async (flags: ConnectionFlags) => {
			const { users, roles } = await withKeys(flags, keys => keys.accounts());
			const lines = users.map(({ name, roles: own }) => t('user {0}: {1}', name, own.join(', ') || t('no roles')));
			const all = [...lines, ...roles.map(role => t('role {0}', role))];
			await printLines(all.length === 0 ? [t('No users or roles found.')] : all);
			exit(0);
		});
}

export function leaseCommand(exit: (code: number) => void): Command {
	return withConnectionFlags(new Command('lease'))
		.description(t('List leases and their remaining TTL, and locks with their holders'))
		.action(async (flags: ConnectionFlags) => {
			const { leasesInWords } = await import('../../keys/live-keys-in-words.ts');
			const leases = await withKeys(flags, keys => keys.leases());
			const lines = leasesInWords(leases).map(([label, description]) => `${label}: ${description}`);
			await printLines([t('{0} {0|lease|leases}', leases.count), ...lines]);
			exit(0);
		});
}
