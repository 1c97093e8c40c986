import type { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { detailsOf } from '../../base/node/errors.ts';
import { streamFile } from '../../base/node/read-file.ts';
import { wholeMessage } from '../../base/whole-message.ts';

export interface Ran {
	readonly code: number;
	readonly stdout: string;
	readonly stderr: string;
}

export interface CommandStreams {
	/** Standard input; closed after this text. */
	readonly stdin?: string | undefined;
	/** A file to use as standard input. */
	readonly file?: string | undefined;
	/** Receives the output instead of the result. */
	readonly into?: ((output: Readable) => Promise<void>) | undefined;
}

/** Limit for output that is read as text. */
export const maxBytes = 64 * 1024 * 1024;

/** A command may exit without reading all input, but an unreadable input file is an error. */
export async function feed(stdin: Writable, { stdin: text = '', file }: CommandStreams): Promise<void> {
	try {
		await pipeline(file === undefined ? [text] : streamFile(file), stdin);
	} catch (error) {
		if (['open', 'read'].includes(detailsOf(error).syscall)) {
			throw new ExpectedError(t('Cannot read file {0}: {1}', file ?? '', messageOf(error)));
		}
	}
}

/** The text for the result, which is empty if the caller takes the output. */
export async function readOutput(output: Readable, { into }: CommandStreams): Promise<string> {
	if (into) {
		await into(output);
		return '';
	}
	const chunks: Buffer[] = [];
	let bytes = 0;
	for await (const chunk of output as AsyncIterable<Buffer>) {
		chunks.push(chunk);
		bytes += chunk.length;
		if (bytes > maxBytes) {
			throw tooMuchOutput();
		}
	}
	return Buffer.concat(chunks).toString('utf8');
}

export function tooMuchOutput(): ExpectedError {
	return new ExpectedError(t('The command printed more than {0} bytes.', maxBytes));
}

/** Throws if the command on this host failed. */
export function outputOf(name: string, { code, stdout, stderr }: Ran): string {
	if (code !== 0) {
		throw new ExpectedError(t('{0}: the command exited with code {1}: {2}', name, code, lastLineOf(stderr)));
	}
	return stdout;
}

export function lastLineOf(text: string): string {
	return wholeMessage(text.trim().split('\n').at(-1)?.trim() ?? '');
}
