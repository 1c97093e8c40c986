import { Readable } from 'node:stream';
import { tooMuchOutput, maxBytes } from '../route/command.ts';
import { endInputLine, endOfOutput, endOutputLine, inputLine } from './session-script.ts';

/** Characters that are kept of standard error. */
export const maxText = 16_384;

/** Unread output at which the session waits for the reader of a command. */
const pauseBytes = 4 * 1024 * 1024;

/** The session, as its channels see it. */
export interface Wire {
	send(line: string): void;
	/** Holds back the output of all channels until this one calls `resume`. */
	pause(channel: Channel): void;
	resume(channel: Channel): void;
}

/** One command in a session. It never fails: `failure` says why it has ended early. */
export class Channel {
	readonly stdout = new Readable({ read: () => this.#wire.resume(this) });
	/** The end of standard error. */
	stderr = '';
	code: number | undefined;
	failure: unknown;
	hasStarted = false;
	hasEnded = false;
	/** Only for output in bulk. */
	hasAllOutput = false;
	readonly #number: number;
	readonly #wire: Wire;
	#hasInput: boolean;
	#senderPid: number | undefined;
	#waiting: (() => void)[] = [];

	constructor(number: number, wire: Wire, hasInput: boolean) {
		this.#number = number;
		this.#wire = wire;
		this.#hasInput = hasInput;
	}

	/** Waits until the condition holds. False if the channel ends without it. */
	async until(holds: () => boolean): Promise<boolean> {
		while (!holds() && !this.hasEnded) {
			await new Promise<void>(resolve => this.#waiting.push(resolve));
		}
		return holds();
	}

	write(bytes: Buffer): void {
		if (this.#hasInput) {
			this.#wire.send(inputLine(this.#number, bytes));
		}
	}

	endInput(): void {
		if (this.#hasInput) {
			this.#wire.send(endInputLine(this.#number));
		}
		this.#hasInput = false;
	}

	/** Ends the input and the output of the command. */
	close(failure?: unknown): void {
		if (!this.hasEnded) {
			this.hasEnded = true;
			this.failure = failure;
			this.endInput();
			this.#endOutput();
			this.stdout.push(null);
			this.#wire.resume(this);
			this.#wake();
		}
	}

	/** Takes a line of `sessionScript`. */
	receive(kind: string, text: string): void {
		if (kind === 'sender') {
			this.#senderPid = Number(text);
		}
		if (this.hasEnded) {
			return this.#endOutput();
		}
		if (kind === 'output') {
			return this.#addOutput(text);
		}
		if (kind === 'start') {
			this.hasStarted = true;
		} else if (kind === 'error') {
			this.stderr = `${this.stderr}${text}\n`.slice(-maxText);
		} else if (kind === 'code') {
			this.code = Number(text);
		} else if (kind === 'end') {
			this.#senderPid = undefined;
			this.close();
		}
		this.#wake();
	}

	#addOutput(text: string): void {
		if (text === endOfOutput) {
			this.hasAllOutput = true;
			return;
		}
		this.stdout.push(Buffer.from(text, 'base64'));
		// A connection can stay unread for long, so it must not hold back the others.
		if (this.#senderPid !== undefined && this.stdout.readableLength > pauseBytes) {
			this.#wire.pause(this);
		} else if (this.stdout.readableLength > maxBytes) {
			this.close(tooMuchOutput());
		}
	}

	#endOutput(): void {
		if (this.#senderPid !== undefined && !this.hasAllOutput) {
			this.#wire.send(endOutputLine(this.#senderPid));
		}
		this.#senderPid = undefined;
	}

	#wake(): void {
		this.#waiting.splice(0).forEach(wake => wake());
	}
}
