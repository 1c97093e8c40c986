import { window, type Disposable, type LogOutputChannel } from 'vscode';
import { ExpectedError } from '../base/errors.ts';
import { withoutSecretsIn } from '../base/secrets.ts';
import { onBug } from '../base/bugs.ts';

/** The output channel; secrets are redacted. */
export class Log implements Disposable {
	readonly #channel: LogOutputChannel = window.createOutputChannel('Quorum', { log: true });
	readonly #secrets = new Set<string>();
	readonly #stopListening = onBug(text => this.bug(text));

	/** Redacts this text from now on. */
	hide(secret: string | undefined): void {
		if (secret) {
			this.#secrets.add(secret);
		}
	}

	info(text: string): void {
		this.#channel.info(withoutSecretsIn(text, this.#secrets));
	}

	warn(text: string): void {
		this.#channel.warn(withoutSecretsIn(text, this.#secrets));
	}

	/** Logs an unexpected error with its stack. */
	bug(error: unknown): void {
		this.#channel.error(
			withoutSecretsIn(error instanceof Error ? (error.stack ?? error.message) : String(error), this.#secrets),
		);
	}

	/** Logs an expected error as a sentence, and any other with its stack. */
	failure(error: unknown): void {
		if (error instanceof ExpectedError) {
			this.warn(error.message);
		} else {
			this.bug(error);
		}
	}

	show(): void {
		this.#channel.show();
	}

	dispose(): void {
		this.#stopListening();
		this.#channel.dispose();
	}
}
