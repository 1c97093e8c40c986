import type { Host } from '../app/diagnosis.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { notifyOfBug, showStatus } from './print.ts';

/** Shows progress on stderr, only on a terminal. Ctrl-C, or another of `signals`, cancels the run until `done`. */
export function terminalHost(signals: readonly NodeJS.Signals[] = ['SIGINT']): Host & { done(): void } {
	const abort = new AbortController();
	const cancel = () => abort.abort();
	signals.forEach(signal => process.once(signal, cancel));
	return {
		signal: abort.signal,
		progress: (_done, _all, step) => showStatus(step),
		bug: notifyOfBug,
		done: () => {
			signals.forEach(signal => process.removeListener(signal, cancel));
			showStatus('');
		},
	};
}

/** No report after Ctrl-C: members that did not respond yet would be shown as unreachable. */
export async function uninterrupted<T>(host: Host & { done(): void }, work: () => Promise<T>): Promise<T> {
	try {
		const result = await work();
		host.signal.throwIfAborted();
		return result;
	} catch (error) {
		throw host.signal.aborted ? new ExpectedError(t('Interrupted. No report was created.')) : error;
	} finally {
		host.done();
	}
}
