import { Readable } from 'node:stream';
import { endInputLine, inputLine } from './session-script.ts';
import { maxBytes, tooMuchOutput } from './ssh.ts';

/** Characters that are kept of standard error. */
export const maxText = 16_384;

/** One command in a session. It never fails: `failure` says why it has ended early. */
export class Channel {
	readonly stdout = new Readable({ read: () => undefined });
	/** The end of standard error. */
	stderr = '';
	code: number | undefined;
	failure: unknown;
	hasStarted = false;
	hasEnded = false;
	readonly #number: number;
	#send: ((line: string) => void) | undefined;
	#waiting: (() => void)[] = [];

	/** Without `send`, the command has no input. */
	constructor(number: number, send: ((line: string) => void) | undefined) {
		this.#number = number;
		this.#send = send;
	}

	/** Waits until the condition holds. False if the channel ends without it. */
	async until(holds: () => boolean): Promise<boolean> {
		while (!holds() && !this.hasEnded) {
			await new Promise<void>(resolve => this.#waiting.push(resolve));
		}
		return holds();
	}

	write(bytes: Buffer): void {
		this.#send?.(inputLine(this.#number, bytes));
	}

	endInput(): void {
		this.#send?.(endInputLine(this.#number));
		this.#send = undefined;
	}

	/** Ends the input of the command, and ignores its further output. */
	close(failure?: unknown): void {
		if (!this.hasEnded) {
			this.hasEnded = true;
			this.failure = failure;
			this.endInput();
			this.stdout.push(null);
			this.#wake();
		}
	}

	/** Takes a line of `sessionScript`. */
	receive(kind: string, text: string): void {
		if (kind === 'output') {
			this.stdout.push(Buffer.from(text, 'base64'));
			// One channel cannot be paused without the others.
			return this.stdout.readableLength > maxBytes ? this.close(tooMuchOutput()) : undefined;
		}
		if (kind === 'start') {
			this.hasStarted = true;
		} else if (kind === 'error') {
			this.stderr = `${this.stderr}${text}\n`.slice(-maxText);
		} else if (kind === 'code') {
			this.code = Number(text);
		} else if (kind === 'end') {
			this.close();
		}
		this.#wake();
	}

	#wake(): void {
		this.#waiting.splice(0).forEach(wake => wake());
	}
}
