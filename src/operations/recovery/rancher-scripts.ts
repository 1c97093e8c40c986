import { shellCommand, shellCommandOf } from '../../base/shell/shell-command.ts';
import { commandThrough } from '../../net/ssh/ssh-command.ts';
import { dropInPrefix } from '../../host/systemd-unit.ts';
import { commandOf } from '../../procedures/in-words.ts';
import { stop } from '../../procedures/restart.ts';
import { anyTarget } from '../../procedures/target.ts';
import type { Step } from '../plan.ts';
import type { Server } from './rancher-server.ts';
import type { RestorableFile } from './restore-plan.ts';

/** Each line of `commands` runs only if the one before has succeeded. `host` is undefined for this machine. */
export function byHand(
	host: string | undefined,
	id: string,
	title: string,
	commands: readonly string[],
	instructions: readonly string[],
): Step {
	const command = commands.join(' &&\n');
	const action = { kind: 'manual', instructions, ...(host !== undefined && { host }) } as const;
	return { id, title, action, command, canRepeat: true, timeoutMs: 60_000 };
}

export function words(...argv: readonly string[]): string {
	return shellCommand(argv);
}

/** The script that ends the pods of RKE2 is beside its program, which is not always in the PATH of root. */
export function stopCommands(server: Server): string[] {
	const calls = stop(server, anyTarget()).flatMap(step => step.calls ?? []);
	const path = server.program === 'rke2' ? ['PATH="$PATH:/usr/local/bin:/opt/rke2/bin"'] : [];
	return [...path, ...calls.map(({ args }) => commandOf(args))];
}

/** Prints the ExecStart in effect as one line, without the drop-ins of plans. */
const lastExecStart = String.raw`/^# \// { own = /${dropInPrefix}/ } own || /^[ \t]*[#;]/ { next }
  more || /^[ \t]*ExecStart[ \t]*=/ { line = (more ? line " " : "") $0; more = sub(/\\$/, "", line) }
  END { print line }`;

/** A reboot removes what is below `/run`. */
export function dropInOf({ unit }: Server, purpose: 'reset' | 'join'): string {
	return `/${purpose === 'reset' ? 'run' : 'etc'}/systemd/system/${unit}.service.d/${dropInPrefix}${purpose}.conf`;
}

/**
 * Appends flags to the command of the unit. So systemd gives the server its usual flags and variables, and no secret leaves the
 * host. The last flag overrides earlier ones, the configuration files and the variables (K3s: pkg/configfilearg/parser.go).
 */
export function addFlags(
	{ unit }: Server,
	dropIn: string,
	flags: readonly string[],
	settings: readonly string[] = [],
): string[] {
	const head = words('printf', String.raw`%s\n`, '[Service]', ...settings, 'ExecStart=');
	return [
		`start=$(${words('systemctl', 'cat', unit)} | ${words('awk', lastExecStart)})`,
		words('mkdir', '-p', dropIn.replace(/\/[^/]*$/, '')),
		`${head} "$start "${words(flags.map(unitWord).join(' '))} >${words(dropIn)}`,
		'systemctl daemon-reload',
	];
}

/** Source: systemd.service(5), "Command lines". */
function unitWord(word: string): string {
	return /^[\w=:,./[\]-]+$/.test(word) ? word : `"${word.replace(/["\\]/g, '\\$&').replace(/[%$]/g, '$&$&')}"`;
}

/** Moves those of the files that exist into a new folder. A repeated step leaves the new files alone. */
export function moveAside(paths: readonly string[], folder: string): string {
	const part = words(`${folder}.part`);
	return `{ [ -e ${words(folder)} ] || (
  mkdir -p -m 700 ${part} || exit
  for f in ${words(...paths)}; do [ ! -e "$f" ] || mv "$f" ${part} || exit; done
  mv ${part} ${words(folder)}
); }`;
}

/** A repeated step keeps the first copy. */
export function copyAside(path: string, folder: string): string {
	const part = `${folder}.part`;
	const copy = [words('mkdir', '-p', '-m', '700', part), words('cp', '-a', path, part), words('mv', part, folder)];
	return `{ [ -e ${words(folder)} ] || { ${copy.join(' && ')}; }; }`;
}

/** Runs a script on a server as root, from this machine. */
export function overSsh({ ssh }: Server, script: string): string[] {
	return commandThrough(ssh, ['sh', '-c', script]);
}

/** A script that writes its input to a file which only root can read. */
export function receive(path: string): string {
	return `umask 077 && ${words('mkdir', '-p', path.replace(/\/[^/]*$/, ''))} && cat >${words(path)}`;
}

/** Copies a file of this machine to a server, and verifies the copy. `afterward` runs there. */
export function send(
	server: Server,
	{ path, sha256, unpack }: Pick<RestorableFile, 'path' | 'sha256' | 'unpack'>,
	target: string,
	afterward: readonly string[] = [],
): string {
	const script = [receive(target), `sha256sum <${words(target)} | grep ${sha256}`, ...afterward].join(' && ');
	return shellCommandOf({ argv: overSsh(server, script), file: path, unpack });
}
