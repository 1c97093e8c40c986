import type { CopiedLine } from '../../logs/copied-text.ts';
import type { Part } from './split-parts.ts';
import { canShowFault, isHeader, isOfObjects } from './unknown-table.ts';

/** How programs say that they have failed. A line of a log begins with its time instead. */
const failure =
	/^(?:(?:error|fatal|failed|unable to|panic)\b|command terminated with exit code|The connection to the server| {0,8}Active: (?:failed|activating)|(?:curl|wget|ssh|ping): |;; connection timed out|\*\* server can't find|Job for \S+ failed|\[-\])/i;
/** In the status that another program prints. */
const faultWords =
	/\b[1-9]\d{0,5} errors?\b|(?:\b|_)(?:ERR|ERROR|CRITICAL|DOWN)\b|\b(?:[Uu]nhealthy|[Nn]ot ready|[Dd]egraded|[Uu]nreachable)\b|^(?:HTTP\S{1,4} )?50[0234]\b/;
/** Their output is of the past, or is any text. */
const ofTexts = /^(?:cat|tail|head|less|grep|echo|kubectl|kubeadm|minikube|kind|ip|ifconfig)$/;
/** It says what was not collected, and nothing about the cluster. */
export const refusedRead = /\(Forbidden\).{0,900} cannot (?:get|list) /;

/**
 * For each part, the first line that reports a failure, or begins a table that can show a fault. It looks at the lines with
 * the numbers in `unread`, and for failures also at those in `ofMachines`. Of a repeated command, only the last output counts.
 */
export function findTroubles(
	parts: readonly Part[],
	unread: ReadonlySet<number>,
	ofMachines: ReadonlySet<number>,
): CopiedLine[] {
	const keyOf = ({ command }: Part): string | undefined => command && `${command.host} ${command.words.join(' ')}`;
	const last = new Map(parts.map(part => [keyOf(part), part]));
	const current = parts.filter(part => part.command === undefined || last.get(keyOf(part)) === part);
	return current.flatMap(part => {
		const lines = part.lines
			.filter(({ number }) => unread.has(number) || ofMachines.has(number))
			.map(line => ({ ...line, text: line.text.replaceAll('\t', '  ') }));
		const isStatus = part.command !== undefined && !ofTexts.test(part.command.words[0] ?? '');
		const saysFault = ({ text, number }: CopiedLine): boolean =>
			failure.test(text) ? !refusedRead.test(text) : isStatus && unread.has(number) && faultWords.test(text);
		const isTrouble = (line: CopiedLine, index: number): boolean =>
			isHeader(line) && unread.has(line.number)
				? (isOfObjects(line) || /\bSTAT(?:E|US)\b/.test(line.text)) && canShowFault(lines, index)
				: saysFault(line);
		return lines.find(isTrouble) ?? [];
	});
}

/** The cluster in `minikube logs` can work although the start that the user asks about has failed. */
export function findFailedStart({ owner, lines }: Part): CopiedLine[] {
	const outcome = /Exiting due to [A-Z_]+|Done! kubectl is now configured/;
	const last = owner?.unit === 'last start' ? lines.findLast(({ text }) => outcome.test(text)) : undefined;
	return last?.text.includes('Exiting due to') ? [last] : [];
}

export function reportsFailure(line: string): boolean {
	return failure.test(line);
}

/** Only an error is quoted. A table or the status of another program can have secrets in any form. */
export function quoteTrouble({ text }: CopiedLine): string | undefined {
	return failure.test(text) ? text : /Exiting due to [A-Z_]+.*/.exec(text)?.[0];
}
