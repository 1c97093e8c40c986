import { t } from '../../base/localize.ts';
import { rancherSetting } from '../../model/rancher.ts';
import type { Step } from '../plan.ts';
import { byHand, overSsh, receive, words } from './rancher-scripts.ts';
import type { Server } from './rancher-server.ts';

/** A token can have the form `K10CA::server:PASSWORD`. Only the password counts (K3s: pkg/util/token.go). */
export function passwordOf(token: string): string {
	return token.trim().replace(/^K10[^:]*::[^:]*:/, '');
}

/** Prints the password of the token in a file. */
export function passwordCommand(path: string): string {
	return words('sed', '-e', 's/^K10[^:]*::[^:]*://', '-e', 's/[[:space:]]*$//', path);
}

/** Prints the hash of the token in a file, as `/bootstrap/HASH` has it. */
export function hashCommand(path: string): string {
	return `printf %s "$(${passwordCommand(path)})" | sha256sum | cut -c 1-12`;
}

/** Each start writes the token in use to this file. */
export function storedTokenFile({ dataDir }: Pick<Server, 'dataDir'>): string {
	return `${dataDir}/server/token`;
}

/** The file from which a server gets its token; undefined if a setting has the token itself. */
export function tokenFileOf(server: Server): string | undefined {
	const { rancher } = server.state;
	return (
		rancherSetting(rancher, 'token-file') ?? (rancherSetting(rancher, 'token') ? undefined : storedTokenFile(server))
	);
}

/** Old releases encrypted with an empty token. Any token takes over such data (K3s: pkg/cluster/storage.go). */
const emptyTokenHash = 'e3b0c44298fc';

/**
 * The steps that must come first because a server has no token yet, or why there is no plan: with another token, a server can
 * neither decrypt the data nor join. `source` names the data that `hashes` are from.
 */
export function tokenSteps(servers: readonly Server[], hashes: readonly string[], source: string): Step[] | string {
	const wanted = hashes.includes(emptyTokenHash) ? [] : hashes;
	const wrong = servers.flatMap(({ name, tokens }) =>
		tokens
			.filter(({ hasHash }) => wanted.length > 0 && !wanted.some(hasHash))
			.map(({ place }) => t('{0}: the token in {1} is a different one.', name, place)),
	);
	if (wrong.length > 0) {
		return [
			t('{0} needs the server token with the hash {1}.', source, wanted.join(', ')),
			...wrong,
			t(
				'Put the right token there, without restarting the service, and try again. It is in server/token of each server of that time, or in a backup of that file. It is not in a snapshot. No changes were made.',
			),
		].join('\n');
	}
	const donor = servers.find(server => server.tokens.some(({ place }) => place === storedTokenFile(server)));
	return servers.flatMap(server => {
		const file = tokenFileOf(server);
		const isKnown = file === undefined || server.tokens.some(({ place }) => place === file);
		return isKnown ? [] : [...(donor ? [copyStep(donor, server, file)] : []), compareStep(server, file, wanted)];
	});
}

/** For a server whose token is only in a setting, so that no command can take the password from it. `first` has started. */
export function newTokenSteps(first: Server, server: Server): Step[] {
	const file = storedTokenFile(server);
	const hasFile = tokenFileOf(server) !== undefined || server.tokens.some(({ place }) => place === file);
	return hasFile ? [] : [copyStep(first, server, file)];
}

function copyStep(from: Server, to: Server, file: string): Step {
	// A login can print more than the output of its command.
	const read = `${words(...overSsh(from, words('cat', storedTokenFile(from))))} | grep -o 'K10[0-9a-f]*::.*'`;
	return byHand(
		undefined,
		`copy-token-${to.name}`,
		t('Copy the server token from {0} to {1}', from.name, to.name),
		[`${read} | ${words(...overSsh(to, receive(file)))}`],
		[t('Run this on this machine.')],
	);
}

function compareStep({ name }: Server, file: string, hashes: readonly string[]): Step {
	const compare = `${hashCommand(file)} | ${words('grep', '-x', ...hashes.flatMap(hash => ['-e', hash]))}`;
	return byHand(
		name,
		`token-${name}`,
		t('Check the server token on {0}', name),
		[words('test', '-s', file), ...(hashes.length > 0 ? [compare] : []), `echo ${words('The token is in place.')}`],
		[
			t(
				'Quorum found no token on {0}. {1} must have the content of server/token of the old cluster, or of a backup of that file.',
				name,
				file,
			),
			t('Continue only if the command prints "{0}"', 'The token is in place.'),
		],
	);
}
