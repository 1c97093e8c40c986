import { ProgressLocation, window, type CancellationToken } from 'vscode';

export interface Progress {
	/** Both are set off by the cancel button. */
	readonly signal: AbortSignal;
	readonly token: CancellationToken;
	/** `increment` is in percent. */
	report(message: string, increment?: number): void;
}

/** Shows a notification with a cancel button during the work. Undefined if the user cancels; later errors are ignored. */
export async function withProgress<T>(title: string, work: (progress: Progress) => Promise<T>): Promise<T | undefined> {
	const options = { location: ProgressLocation.Notification, title, cancellable: true };
	return window.withProgress(options, async (shown, token) => {
		const report: Progress['report'] = (message, increment) =>
			shown.report(increment === undefined ? { message } : { message, increment });
		try {
			const result = await work({ signal: signalOf(token), token, report });
			return token.isCancellationRequested ? undefined : result;
		} catch (error) {
			if (token.isCancellationRequested) {
				return undefined;
			}
			throw error;
		}
	});
}

/** For code that does not know VS Code. */
export function signalOf(token: CancellationToken): AbortSignal {
	const abort = new AbortController();
	token.onCancellationRequested(() => abort.abort());
	return abort.signal;
}
