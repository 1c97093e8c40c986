import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { outputOf } from '../../net/route/command.ts';
import { HostFacts } from '../host-facts.ts';
import { exactAnswerScript, stateAnswerScript, stateScript } from '../state/scripts.ts';
import { lookMs, type HostShell } from './shell.ts';

/** More than the longest chain of files that name each other: unit, environment, kubelet, manifest, configuration, database. */
const maxRounds = 12;

/** Questions that can wait for another program. They are asked together and last, so their limits do not add up. */
const slow = /^(?:health|cri|resolve|disk|clock|stamps|digests|keys|kernel|firewall|api|members|access) /;

/** No plan depends on these answers. */
const onlyForDiagnosis =
	/^(?:health|cri|resolve|disk|clock|stamps|digests|keys|kernel|firewall|access|journal|podlog|pod|descriptors) /;

/** A name with a line break cannot be answered in a line. */
const unanswerable = /[\0\n\r\u2028\u2029]/;

export interface Purpose {
	/** The time limit of each question. */
	readonly timeoutMs: number;
	/** A plan asks less, and never continues without an answer. */
	readonly isForPlan?: boolean;
	/** Files and flags arrive unchanged, so that a plan can write them back. They can contain secrets. */
	readonly isExact?: boolean;
	/** Read the host as if the files at these paths had these texts. */
	readonly texts?: ReadonlyMap<string, string>;
}

export const forPlan: Purpose = { timeoutMs: lookMs, isForPlan: true, isExact: true };

export interface HostClock {
	readonly now: number;
	/** Its clock minus that of this machine. */
	readonly clockOffsetMs: number;
}

/** Repeats `read` until the host has answered all that it asks. Read-only. Throws `ExpectedError` if the host cannot be read. */
export async function askHost<T>(
	shell: HostShell,
	{ timeoutMs, isForPlan = false, isExact = false, texts }: Purpose,
	read: (facts: HostFacts, clock: HostClock) => T,
): Promise<T> {
	const seconds = String(Math.max(1, Math.ceil(timeoutMs / 1000)));
	const ask = async (questions: readonly string[]): Promise<string> => {
		const args = [isExact ? exactAnswerScript : stateAnswerScript, seconds, ...questions];
		const answers = await runScript(shell, stateScript, args, timeoutMs + lookMs);
		if (isForPlan) {
			assertInTime(shell, answers);
		}
		return answers;
	};
	const before = Date.now();
	let output = await ask([isExact ? 'survey services' : 'survey host']);
	const after = Date.now();
	const survey = new HostFacts(output);
	const time = survey.get('now') ?? '';
	const now = Math.round(Number.parseFloat(time) * 1000);
	// The host read its clock at some moment of the call, so only a time outside of it proves an offset. BusyBox has whole seconds.
	const earliest = /\.\d/.test(time) ? before : before - 1000;
	const clock = { now, clockOffsetMs: now - Math.min(after, Math.max(earliest, now)) };
	// The script itself is a process, so an empty list is a failure.
	const isSurveyed = !Number.isNaN(now) && (!isForPlan || (survey.get('hostname') && survey.get('processes')));
	let hasRetried = false;
	for (let round = 0; round < maxRounds && isSurveyed; round++) {
		const facts = new HostFacts(output, texts);
		const result = read(facts, clock);
		const open = [...facts.open].filter(question => !(isForPlan ? onlyForDiagnosis : unanswerable).test(question));
		if (open.length === 0) {
			return result;
		}
		if (open.some(question => unanswerable.test(question))) {
			break;
		}
		const quick = open.filter(question => !slow.test(question));
		let answers = await ask(quick.length > 0 ? quick : open);
		// On a busy host, the questions of a round delay each other. The first answer to a question counts.
		const late = quick.length > 0 && !hasRetried ? new HostFacts(answers).all('late') : [];
		if (late.length > 0) {
			hasRetried = true;
			answers = `${await ask(late.map(({ subject }) => subject))}\n${answers.replace(/\nlate .*/g, '')}`;
		}
		output += answers;
	}
	throw new ExpectedError(t('{0}: could not read the state of the host.', shell.name));
}

/** A late answer looks like a missing process or file. */
function assertInTime({ name }: HostShell, answers: string): void {
	const [late] = new HostFacts(answers).all('late');
	if (late) {
		throw new ExpectedError(t('{0}: {1}', name, t('The host did not respond in time to "{0}".', late.subject)));
	}
}

/** Returns the output; throws if the script fails. */
export async function runScript(
	shell: HostShell,
	script: string,
	args: readonly string[],
	timeoutMs = lookMs,
): Promise<string> {
	return outputOf(shell.name, await shell.run(['sh', '-c', script, 'sh', ...args], { timeoutMs }));
}
