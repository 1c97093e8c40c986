import { t } from '../../base/localize.ts';
import type { Pauses, Reply } from '../../model/facts.ts';
import { ProbeError } from '../../net/request-failure.ts';
import { askAll } from './ask.ts';
import { sleep } from '../../base/node/wait.ts';
import type { MemberClient } from './member-client.ts';
import { PauseWatch } from './pause-watch.ts';
import type { EtcdQuestions } from './questions.ts';

/** etcd answers an unknown path without its disk, its database and its peers, and neither logs nor counts it. */
export const pingPath = '/quorum-ping';

/** The other probes open their connections first: they have a time limit, and show a load balancer by their order. */
const laterMs = 200;

type Ask = (client: MemberClient) => Promise<Pauses>;

/** Watches all members for the length of the window, or only for the time limit if none of them responds. */
export async function watchPauses(
	questions: EtcdQuestions,
	overHttp: (ask: Ask) => Ask,
	onInterim?: (soFar: Reply<Pauses>[]) => void,
): Promise<Reply<Pauses>[]> {
	const { clients, budget, runSignal, windowMs } = questions;
	const end = new AbortController();
	const signal = AbortSignal.any([runSignal, end.signal]);
	const soFar = new Map<string, Reply<Pauses>>();
	const giveUp = (): void => (soFar.size === 0 ? end.abort() : undefined);
	const timer = setTimeout(() => end.abort(), windowMs);
	budget.signal.addEventListener('abort', giveUp);
	try {
		await sleep(Math.min(laterMs, windowMs / 10), signal);
		return await askAll(clients, client => {
			const { endpoint } = client;
			const note = (answer: Pauses): void => {
				soFar.set(endpoint, { endpoint, answer });
				onInterim?.([...soFar.values()]);
			};
			return overHttp(target => watch(target, questions, signal, note))(client);
		});
	} finally {
		clearTimeout(timer);
		budget.signal.removeEventListener('abort', giveUp);
	}
}

async function watch(
	client: MemberClient,
	{ access, windowMs }: EtcdQuestions,
	signal: AbortSignal,
	note: (soFar: Pauses) => void,
): Promise<Pauses> {
	if (!client.isDirect) {
		throw new ProbeError('protocol', t('Pauses are measured only over a direct connection.'), 'unsupported');
	}
	if (windowMs === 0) {
		throw new ProbeError('protocol', t('Pauses are measured only with a sampling window greater than 0.'));
	}
	return new PauseWatch(new URL(pingPath, client.endpoint), access, signal).run(note);
}
