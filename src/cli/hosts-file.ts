import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { readDocument, readWithLimits } from '../base/node/read-file.ts';
import { parseHostsFile, type HostsFile } from '../operations/recovery/hosts-file.ts';

/** Reads the file of `--hosts`. `sshConfig` is the one that the user named. */
export async function readHostsFile(path: string, sshConfig: string | undefined): Promise<HostsFile> {
	const file = parseHostsFile(await readDocument(path), path, sshConfig);
	if (sshConfig === undefined) {
		await refusePrograms(file, path);
	}
	return file;
}

/** SSH options that cannot start a program. Source: ssh_config(5). */
const harmless =
	/^(host|hostname|user|port|identityfile|identitiesonly|userknownhostsfile|addressfamily|connecttimeout|compression|loglevel|serveralive\w+|proxyjump)$/i;

/** The hosts file can come from another person, and its SSH configuration can start programs on this machine. */
async function refusePrograms({ hosts }: HostsFile, file: string): Promise<void> {
	for (const named of new Set(hosts.flatMap(host => ('ssh' in host ? (host.ssh.configFile ?? []) : [])))) {
		// Not decoded or unpacked: these must be the lines that ssh reads.
		const lines = String((await readWithLimits(named)).bytes)
			.split('\n')
			.map(line => line.trim());
		const keywords = lines
			.filter(line => line !== '' && !line.startsWith('#'))
			.map(line => line.split(/[\s=]/)[0] ?? '');
		if (!keywords.every(keyword => harmless.test(keyword))) {
			throw new ExpectedError(
				t(
					'{0} sets ssh_config to {1}. An SSH configuration can start programs on this computer: check it, then pass --ssh-config {1}.',
					file,
					named,
				),
			);
		}
	}
}
