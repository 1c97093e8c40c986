import { once } from 'node:events';
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { notify } from './print.ts';

/** Each user is asked once, also if a command connects repeatedly. */
const typed = new Map<string, string>();

/** Asks without an echo, as etcdctl does, because printed commands contain no password. Undefined without a terminal. */
export async function askPassword(user: string): Promise<string | undefined> {
	if (!process.stdin.isTTY || typed.has(user)) {
		return typed.get(user);
	}
	typed.set(user, await askLine([t('Password of {0}:', user)], { isHidden: true }));
	return typed.get(user);
}

interface LineOptions {
	readonly isHidden?: boolean;
	readonly signal?: AbortSignal;
}

/** The question has its own lines, which a status line does not overwrite. Throws `ExpectedError` after Ctrl-C. */
export async function askLine(question: readonly string[], { isHidden, signal }: LineOptions): Promise<string> {
	const output = isHidden ? new Writable({ write: (_chunk, _encoding, done) => done() }) : process.stderr;
	const terminal = createInterface({ input: process.stdin, output, terminal: true, historySize: 0 });
	// In raw mode, Ctrl-C sends no signal. A command that handles it must not go on with its other hosts.
	terminal.once('SIGINT', () => {
		process.emit('SIGINT');
		terminal.close();
	});
	const closed = once(terminal, 'close').then(() => undefined);
	notify(...question);
	try {
		const answer = await Promise.race([terminal.question('', { signal }), closed]).catch(unlessAborted);
		if (answer === undefined) {
			throw new ExpectedError(isHidden ? t('No password was entered.') : t('Interrupted.'));
		}
		return answer;
	} finally {
		terminal.close();
	}
}

function unlessAborted(error: unknown): undefined {
	if (!(error instanceof Error && error.name === 'AbortError')) {
		throw error;
	}
}
