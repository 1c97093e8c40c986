import { t } from '../../base/localize.ts';
import { shownLines, type CopiedLine } from '../../logs/copied-text.ts';
import { joinSaved, type Origin, type Saved, type SavedObject } from '../saved.ts';
import { dateAnswers } from './collection-time.ts';
import { parseCommand } from './command.ts';
import type { Draft } from './draft.ts';
import { withoutEndedFaults } from './ended-faults.ts';
import { withEventMessages } from './event-messages.ts';
import { ShownObjects } from './fragment-subject.ts';
import { kubectlCallOf, type KubectlCall } from './kubectl-call.ts';
import { isOfGonePod, kubectlLog } from './kubectl-logs.ts';
import { latestObjects } from './latest-objects.ts';
import { findListsOfOtherClusters } from './other-cluster.ts';
import { placeAnswers } from './place-answers.ts';
import { readObjectsIn, type Answer } from './read-objects-in.ts';
import { logsInOutput, readTexts, takeUnitStatuses, textOfLines, wholeText } from './read-texts.ts';
import { withContainerOwners } from './runtime-logs.ts';
import { splitParts, type Part } from './split-parts.ts';
import { withDates } from './times.ts';
import { findFailedStart, findTroubles, quoteTrouble } from './troubles.ts';
import { findUndecided } from './undecided.ts';
import { findUnreadLines } from './unread-lines.ts';
import { findUnreadOutput } from './unread-output.ts';

/** What the path of a file says about it. */
export interface TranscriptHint {
	/** The command whose output the text begins with. */
	readonly command?: string | undefined;
	readonly node?: string | undefined;
	/** That of tables which show none. */
	readonly namespace?: string | undefined;
}

/** Reads any text with commands and their output. All that is not recognized is one log without an owner. */
export function readTranscript(lines: readonly string[], origin: Origin, hint: TranscriptHint = {}): Saved {
	const texts: Partial<Saved>[] = [];
	const found: Answer[] = [];
	const logged: { readonly part: Part; readonly call: KubectlCall }[] = [];
	const ofMachines: (readonly CopiedLine[])[] = [];
	const parts = splitParts(shownLines(lines), hint.command === undefined ? undefined : parseCommand(hint.command));
	const current = withoutEndedFaults(withContainerOwners(parts, hint.node));
	const shown = new ShownObjects();
	for (const part of current) {
		const call = part.command && kubectlCallOf(part.command);
		const isText = !isRefused(part.lines);
		const text = isText ? readTexts(part, origin, hint.node) : undefined;
		if (part.lines.every(line => line.text.trim() === '')) {
			continue;
		}
		if (isText && call?.verb === 'logs') {
			logged.push({ part, call });
		} else if (text) {
			texts.push(text);
			ofMachines.push(text.outputs ? part.lines : []);
		} else {
			const answer = readObjectsIn(part, call, origin, shown);
			const { statuses, rest } = takeUnitStatuses(answer.rest);
			const node = part.command?.host ?? hint.node;
			texts.push({
				outputs: statuses.map(own => ({ ...textOfLines(own, origin), node, command: undefined })),
				logs: statuses.flatMap(own => logsInOutput(own, origin, undefined)),
			});
			found.push({ ...answer, rest });
			ofMachines.push(statuses.flat());
		}
	}
	const { now, isClockRead, answers } = dateAnswers(placeAnswers(found, hint.namespace));
	const ofOtherClusters = findListsOfOtherClusters(answers);
	const drafts = withEventMessages(latestObjects(answers.filter(answer => !ofOtherClusters.includes(answer))));
	const { unread, ended: endedErrors } = findUnreadLines(answers, drafts);
	const unreadOutput = answers.flatMap(findUnreadOutput);
	const chosen = current.filter(part => isChosen(part, drafts.length > 0));
	const named = numbersOf(unreadOutput);
	const undecided = new Map(findUndecided(drafts, numbersOf(unread)).map(({ line, object }) => [line, object]));
	const events = new Map([...undecided].filter(([, { kind }]) => kind === 'Event'));
	const troubles = [
		...current.flatMap(findFailedStart),
		...findTroubles(chosen, numbersOf(unread), numbersOf(ofMachines.flat())),
		...chosen.flatMap(part => part.lines.find(({ number }) => undecided.has(number) && !events.has(number)) ?? []),
		...chosen.flatMap(part => part.lines.filter(({ number }) => events.has(number))),
	];
	const kept = new Set(current.map(({ head }) => head));
	const ended = parts.filter(part => !kept.has(part.head));
	const endedLines = numbersOf(ended.flatMap(part => part.lines));
	const withoutEnded = (): string[] => lines.map((line, index) => (endedLines.has(index + 1) ? '' : line));
	const lineOf = ({ number }: CopiedLine): number => origin.line + number - 1;
	return joinSaved([
		{
			logs: logged.flatMap(({ part, call }) =>
				isOfGonePod(part, call, answers, drafts) ? [] : kubectlLog(part, call, drafts, origin),
			),
		},
		...texts,
		...ofOtherClusters.map(({ drafts: [first] }) => ({
			skipped: [
				t(
					'{0}:{1}: these nodes are younger than those listed before, so they can be of another cluster. They do not show that a fault has ended.',
					origin.file,
					origin.line + (first?.line ?? 1) - 1,
				),
			],
		})),
		...answers.flatMap(({ documents }) => documents.map(document => ({ ...document, listings: [] }))),
		{
			objects: drafts.map(draft => draft.saved ?? savedObjectOf(draft, origin, now)),
			listings: answers.flatMap(({ listings }) => listings),
			ended: [...ended.flatMap(part => part.lines[0] ?? []), ...endedErrors].map(line => ({
				file: origin.file,
				line: lineOf(line),
			})),
			wholeTexts: drafts.length > 0 ? [] : [wholeText(withoutEnded(), origin)],
			collectedAt: isClockRead && drafts.some(({ saved }) => !saved) ? now : undefined,
			skipped: unreadOutput.map(line =>
				t('{0}:{1}: this output was not read. Save these objects with `-o yaml`.', origin.file, lineOf(line)),
			),
			troubles: troubles.flatMap(line =>
				named.has(line.number)
					? []
					: { file: origin.file, line: lineOf(line), text: quoteTrouble(line), event: events.get(line.number) },
			),
			logs:
				unread.length > 0
					? [{ ...textOfLines(unread, origin), owner: hint.node === undefined ? {} : { node: hint.node } }]
					: [],
		},
	]);
}

/** What a person has typed, or pasted beside objects. A collector runs commands that fail in any cluster, and can trace them. */
function isChosen({ head, command }: Part, hasObjects: boolean): boolean {
	return head ? !head.text.startsWith('+') : !command && hasObjects;
}

function numbersOf(lines: readonly CopiedLine[]): Set<number> {
	return new Set(lines.map(({ number }) => number));
}

/** Whether kubectl has printed its own error instead of a log or the output of a program. */
function isRefused(lines: readonly CopiedLine[]): boolean {
	const own = lines.slice(0, 6).filter(({ text }) => !/^\s*$|^Defaulted container /.test(text));
	return (
		own.length === 1 &&
		/^(?:Error from server|error: |The connection to the server|Unable to connect to the server)/.test(
			own[0]?.text ?? '',
		)
	);
}

function savedObjectOf({ object, line, detail }: Draft, origin: Origin, now: number | undefined): SavedObject {
	const at = (time: number | undefined) => withDates(object, time);
	return {
		object: at(now),
		origin: { file: origin.file, line: origin.line + line - 1 },
		detail,
		...(now === undefined && { at }),
	};
}
