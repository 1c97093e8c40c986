import { noteWithdrawn } from '../engine/proved-part.ts';
import type { Host, Run } from './diagnosis.ts';

/** Runs a diagnosis. If its report lacks a cause that was shown early, the report says so. */
export async function keepEarlyPromise<H extends Host, R extends Run>(
	host: H,
	work: (host: H) => Promise<R>,
): Promise<R> {
	const { showEarly: show } = host;
	let early: Run | undefined;
	const run = await work(show ? { ...host, showEarly: (shown: Run) => show((early = shown)) } : host);
	return early ? { ...run, report: noteWithdrawn(run.report, early.report) } : run;
}
