import { AsyncLocalStorage } from 'node:async_hooks';
import type { LoginAnswers } from '../ssh/login-answers.ts';
import type { KeptSession } from './kept-session.ts';

/** What the routes of one run share. */
interface RunOfRoutes {
	readonly sessions: Map<string, KeptSession>;
	answers?: LoginAnswers;
	hasEnded: boolean;
}

const current = new AsyncLocalStorage<RunOfRoutes>();

/** All routes that `work` opens to one host use one session, which ends with it. Work within a run joins that run. */
export async function inOneRun<T>(work: () => Promise<T>): Promise<T> {
	if (findRun()) {
		return work();
	}
	const run: RunOfRoutes = { sessions: new Map(), hasEnded: false };
	try {
		return await current.run(run, work);
	} finally {
		run.hasEnded = true;
		run.sessions.forEach(session => session.close());
	}
}

/** A timer can outlive the run that has set it. */
export function findRun(): RunOfRoutes | undefined {
	const run = current.getStore();
	return run?.hasEnded ? undefined : run;
}
