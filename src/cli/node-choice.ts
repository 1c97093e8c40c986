import type { NodeChoice } from '../app/nodes/node-choice.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { parseDestination } from '../net/ssh/ssh-host.ts';
import type { Flags } from './flags.ts';
import { readHostsFile } from './hosts-file.ts';

/** The hosts of `--ssh` or `--hosts`, otherwise this machine. */
export async function readNodeChoice({
	ssh,
	hosts: path,
	sshConfig,
}: Pick<Flags, 'ssh' | 'hosts' | 'sshConfig'>): Promise<NodeChoice> {
	if (ssh !== undefined) {
		const destinations = new Set(ssh.flatMap(list => list.split(',')));
		return { kind: 'ssh', hosts: [...destinations].map(text => ({ ssh: parseDestination(text, sshConfig) })) };
	}
	if (path === undefined) {
		return { kind: 'local' };
	}
	const file = await readHostsFile(path, sshConfig);
	const hosts = file.hosts.flatMap(each =>
		'ssh' in each && !each.isLost ? [{ ssh: each.ssh, secrets: file.secrets[each.name], unit: each.unit }] : [],
	);
	if (hosts.length === 0) {
		throw new ExpectedError(t('{0} has no host with an address.', path));
	}
	return { kind: 'ssh', hosts };
}
