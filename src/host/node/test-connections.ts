import { ExpectedError } from '../../base/errors.ts';
import { sleep } from '../../base/node/wait.ts';
import type { HostConnection } from '../../model/host.ts';
import { componentIn, type Machine } from '../analysis/machine.ts';
import { joinAttempts, losesLargePackets, readAttempt, type Attempt } from '../connections/attempt.ts';
import { wasListening } from '../connections/listening.ts';
import {
	connectScript,
	listenersQuestion,
	overtimeMs,
	writePlainQuestions,
	writeQuestion,
} from '../connections/script.ts';
import type { Target } from '../connections/targets.ts';
import { HostFacts } from '../host-facts.ts';
import { defined } from '../state/answers.ts';
import { machineOf } from '../state/machine.ts';
import { stateScript } from '../state/scripts.ts';
import { runScript } from './ask-host.ts';
import type { HostShell } from './shell.ts';

export interface Tester {
	readonly machine: Machine;
	readonly shell: HostShell;
	readonly targets: readonly Target[];
}

/** Long enough for TCP to repeat a lost first packet, which it does after 1 s. Quorum default. */
const maxAttemptMs = 1500;
/** A shorter silence proves nothing. Quorum default. */
const minAttemptMs = 800;
/** A connection that fails at once is tried again after this time. Quorum default. */
const pauseMs = 500;

/** Tests the targets of all hosts at once, and those that fail once more. It only reads, and ends within `withinMs`. */
export async function testConnections(
	testers: readonly Tester[],
	withinMs: number,
	signal: AbortSignal,
): Promise<HostConnection[][]> {
	const end = Date.now() + withinMs;
	const limitMs = Math.min(maxAttemptMs, Math.floor(withinMs / 2) - overtimeMs);
	const ask = ({ shell }: Tester, questions: readonly (string | undefined)[]): Promise<Answers> =>
		askHost(shell, limitMs < minAttemptMs ? [] : questions, end);
	const read = (answers: Answers, target: Target): Attempt =>
		readAttempt(answers.find(writeQuestion(target, limitMs)), target, limitMs);
	const pause = sleep(pauseMs, signal);
	const rounds = await Promise.all(
		testers.map(async tester => {
			const answers = await ask(
				tester,
				tester.targets.map(target => writeQuestion(target, limitMs)),
			);
			const tried = tester.targets.map(target => ({ target, first: read(answers, target) }));
			return { tester, tried, failed: tried.filter(({ target, first }) => isKept(target) && hasFailed(first)) };
		}),
	);
	const suspects = new Set(rounds.flatMap(({ failed }) => failed.map(({ target }) => target.name)));
	await (suspects.size > 0 ? pause : undefined);
	const again = await Promise.all(
		rounds.map(({ tester, failed }) => {
			const stuck = failed.filter(
				({ target, first }) => target.url.startsWith('https:') && first.outcome === 'no-response',
			);
			return ask(tester, [
				...failed.map(({ target }) => writeQuestion(target, limitMs)),
				...stuck.flatMap(({ target }) => writePlainQuestions(target, limitMs)),
				suspects.has(tester.machine.name) ? listenersQuestion : undefined,
			]);
		}),
	);
	const findListening = (target: Target): boolean | undefined => {
		const index = testers.findIndex(({ machine }) => machine.name === target.name);
		const [state, answers] = [testers[index]?.machine.state, again[index]];
		return state && answers?.find(listenersQuestion) !== undefined
			? wasListening(target, state, machineOf(answers.facts).listeners)
			: undefined;
	};
	return rounds.map(({ tester, tried }, index) =>
		tried
			.filter(({ target }) => isKept(target))
			.map(({ target, first }) => {
				const answers = again[index];
				if (!hasFailed(first) || !answers) {
					return toConnection(target, first, undefined);
				}
				const plain = writePlainQuestions(target, limitMs).map(each =>
					readAttempt(answers.find(each), target, limitMs),
				);
				const both = joinAttempts(first, read(answers, target));
				const joined: Attempt = losesLargePackets(both, plain, isFast(tester, tried))
					? { ...both, outcome: 'only-small' }
					: both;
				return toConnection(target, joined, hasFailed(joined) ? findListening(target) : undefined);
			}),
	);
}

/** A member does not connect to its own peer URL. */
function isKept({ service, isNeeded }: Target): boolean {
	return isNeeded || service !== 'etcd-peer';
}

function hasFailed({ outcome }: Attempt): boolean {
	return outcome !== 'works' && outcome !== 'unknown';
}

/** A host that is short of CPU can also be too slow for a handshake. A worker has no server of its own to compare with. */
function isFast({ machine }: Tester, tried: readonly { readonly target: Target; readonly first: Attempt }[]): boolean {
	const hasServer = componentIn(machine.state, 'etcd', 'kube-apiserver') !== undefined;
	const isQuick = tried.some(({ target, first }) => target.url.startsWith('https:') && first.hasSent && first.isPrompt);
	return isQuick || !hasServer;
}

function toConnection(target: Target, attempt: Attempt, isListening: boolean | undefined): HostConnection {
	const { service, url, name, isNeeded, credentials } = target;
	const { outcome, detail, address } = attempt;
	return defined({
		service,
		url,
		target: name,
		isNeeded,
		outcome,
		detail,
		address,
		isListening,
		certificate: credentials.cert,
	});
}

interface Answers {
	readonly facts: HostFacts;
	find(question: string | undefined): string | undefined;
}

/** A host that fails or is too slow has no answers, which makes its tests unknown. */
async function askHost(shell: HostShell, all: readonly (string | undefined)[], end: number): Promise<Answers> {
	const questions = [...new Set(all)].filter(question => question !== undefined);
	const leftMs = end - Date.now();
	const args = [connectScript, String(Math.ceil(leftMs / 1000)), ...questions];
	const output =
		questions.length === 0 || leftMs <= 0
			? ''
			: await runScript(shell, stateScript, args, leftMs).catch((error: unknown) => {
					if (error instanceof ExpectedError) {
						return '';
					}
					throw error;
				});
	const facts = new HostFacts(output);
	const find = (question = ''): string | undefined => {
		const [kind = '', subject] = question.split(/ (.*)/);
		return facts.get(kind, subject);
	};
	return { facts, find };
}
