import { randomUUID } from 'node:crypto';
import { shellCommand } from '../../base/shell/shell-command.ts';

/** Bytes that are kept of the text around a command's output. */
const maxOutside = 4096;

/** Where installers put programs. sudo often leaves these out. They follow the PATH of the host, so its own programs win. */
export const extraPath = [
	'/usr/local/sbin',
	'/usr/local/bin',
	'/usr/sbin',
	'/sbin',
	'/opt/bin',
	'/var/lib/rancher/rke2/bin',
	'/var/lib/rancher/k3s/data/current/bin',
].join(':');

/** Precedes all that runs on a host. Requests of Quorum go to the host itself or to its peers, which a proxy does not reach. */
export const setEnvironment = `unset http_proxy https_proxy all_proxy HTTP_PROXY HTTPS_PROXY ALL_PROXY; export PATH="$PATH:${extraPath}"`;

/** The markers are printed in two parts, so that a shell that echoes its command line does not print them. */
const wrapper = [
	setEnvironment,
	'id=$1',
	'shift',
	'printf %s-begin "$id"',
	'printf %s-begin "$id" >&2',
	'(exec "$@")',
	'code=$?',
	'printf %s-end "$id" >&2',
	'printf "%s-end%s;" "$id" "$code"',
].join('; ');

/** A command that marks the begin and end of its output, because sshd runs it in a login shell that can print anything. */
export function framed(argv: readonly string[]): { argv: string[]; stdout: Frame; stderr: Frame } {
	const id = randomUUID();
	return { argv: ['sh', '-c', wrapper, 'sh', id, ...argv], stdout: new Frame(id), stderr: new Frame(id) };
}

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

/** Separates the output of a command from what other programs print before and after it. */
export class Frame {
	/** The end of the text before the command. */
	before = '';
	hasBegun = false;
	#after: string | undefined;
	readonly #begin: Buffer;
	readonly #end: Buffer;

	constructor(id: string) {
		this.#begin = Buffer.from(`${id}-begin`);
		this.#end = Buffer.from(`${id}-end`);
	}

	/** The command's exit code, which only standard output has; undefined if the output is incomplete. */
	get code(): number | undefined {
		const digits = /^(\d+);/.exec(this.#after ?? '')?.[1];
		return digits === undefined ? undefined : Number(digits);
	}

	async *inside(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
		let held: Buffer = Buffer.alloc(0);
		for await (const chunk of chunks) {
			held = Buffer.concat([held, chunk]);
			if (!this.hasBegun) {
				const at = held.indexOf(this.#begin);
				this.hasBegun = at >= 0;
				this.before = held.subarray(0, at < 0 ? undefined : at).toString();
				held = held.subarray(at < 0 ? -maxOutside : at + this.#begin.length);
			}
			if (this.hasBegun && this.#after === undefined) {
				const at = held.indexOf(this.#end);
				// The last bytes can be the first part of the marker.
				const length = at < 0 ? Math.max(0, held.length - this.#end.length) : at;
				yield held.subarray(0, length);
				held = held.subarray(at < 0 ? length : at + this.#end.length);
				this.#after = at < 0 ? undefined : '';
			}
			if (this.#after !== undefined) {
				this.#after = `${this.#after}${held.toString()}`.slice(0, maxOutside);
				held = Buffer.alloc(0);
			}
		}
		if (this.hasBegun) {
			yield held;
		}
	}
}
