import { shellCommand } from '../../base/shell/shell-command.ts';

/**
 * The only command line that sshd gets, because Dropbear allows 9,000 bytes. It means the same in every login shell. It runs the
 * first line of its input, unless that is incomplete. `read` takes no more than that line, so the command gets the rest.
 */
export const loginCommand = `sh -c 'IFS= read -r line && eval "$(printf %b "$line")"'`;

/** The line of input with which `loginCommand` runs this command. */
export function commandLine(argv: readonly string[]): string {
	return `${escapeBytes(Buffer.from(`exec ${shellCommand(argv)}`))}\n`;
}

/** Printable ASCII without quotes, which `printf %b` turns into these bytes. */
export function escapeBytes(bytes: Buffer): string {
	return bytes
		.toString('latin1')
		.replace(/[^ -~]|['\\]/g, character => `\\0${character.charCodeAt(0).toString(8).padStart(3, '0')}`);
}
