import { window, type Disposable, type LogOutputChannel } from 'vscode';
import { ExpectedError } from '../base/errors.ts';
import { onBug } from '../base/bugs.ts';

/** The output channel; secrets are redacted. */
export class Log implements Disposable {
	readonly #channel: LogOutputChannel = window.createOutputChannel('Quorum', { log: true });
	readonly #secrets = new Set<string>();
	readonly #stopListening = onBug(text => this.bug(text));
	#redaction: Promise<typeof import('../base/secrets.ts')> | undefined;
	#isDisposed = false;

	/** Redacts this text from now on. */
	hide(secret: string | undefined): void {
		if (secret) {
			this.#secrets.add(secret);
		}
	}

	info(text: string): void {
		this.#write('info', text);
	}

	warn(text: string): void {
		this.#write('warn', text);
	}

	/** Logs an unexpected error with its stack. */
	bug(error: unknown): void {
		this.#write('error', error instanceof Error ? (error.stack ?? error.message) : String(error));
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
		this.#isDisposed = true;
		this.#channel.dispose();
	}

	/** The patterns of secrets are loaded with the first line, to keep activation small. Lines keep their order. */
	#write(level: 'info' | 'warn' | 'error', text: string): void {
		this.#redaction ??= import('../base/secrets.ts');
		void this.#redaction.then(({ withoutSecretsIn }) => {
			if (!this.#isDisposed) {
				this.#channel[level](withoutSecretsIn(text, this.#secrets));
			}
		});
	}
}
