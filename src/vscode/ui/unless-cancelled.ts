import type { CancellationToken } from 'vscode';

/** The result of the work, or undefined if the user cancels; later errors are ignored. */
export async function unlessCancelled<T>(token: CancellationToken, work: Promise<T>): Promise<T | undefined> {
	try {
		const result = await work;
		return token.isCancellationRequested ? undefined : result;
	} catch (error) {
		if (token.isCancellationRequested) {
			return undefined;
		}
		throw error;
	}
}

/** For code that does not know VS Code. */
export function signalOf(token: CancellationToken): AbortSignal {
	const abort = new AbortController();
	token.onCancellationRequested(() => abort.abort());
	return abort.signal;
}
