import type { CopiedLine } from '../../logs/copied-text.ts';
import { withoutPrefix } from '../../logs/line-prefix.ts';
import { parseLogLine } from '../../logs/log-line.ts';
import type { Answer } from './read-objects-in.ts';
import { columnsIn } from './table.ts';
import { canShowFault, isHeader, isOfObjects } from './unknown-table.ts';

/** The rules of logs read these. A plus begins a command in the trace of a script. */
const message =
	/^\s*(?:\+{1,9} |[Ee]rror\b|Warning: |The connection to the server|Unable to connect|[EIW]\d{4} |See ')/;

/** The descriptions of roles and their bindings, which have no status. */
const ofAccess = /^(?:PolicyRule|Role):\s*$/;

/** The first line of each output of `kubectl get` and `describe` that was not read as objects, and that can show a fault. */
export function findUnreadOutput(answer: Answer): CopiedLine[] {
	const { call, drafts, documents, empty, rest } = answer;
	const lines = rest.filter(({ text }) => text.trim() !== '' && !message.test(text) && !isOfLog(text));
	const output = call?.flags.get('output') ?? 'wide';
	const isRead = drafts.length > 0 || documents.length > 0 || empty !== undefined;
	const hasTable = output === 'wide' && lines.some(isHeader);
	if (isAsked(answer) && !isRead && !hasTable) {
		return output === 'name' || lines.some(({ text }) => ofAccess.test(text)) ? [] : lines.slice(0, 1);
	}
	if (!isAsked(answer) && answer.part.command) {
		return [];
	}
	const rows = new Set(drafts.filter(({ detail }) => detail === 'row').map(({ line }) => line));
	return lines.filter((line, index) =>
		isHeader(line)
			? (isAsked(answer) || isOfObjects(line)) && canShowFault(lines, index)
			: rows.has(line.number - 1) && columnsIn(line.text).length > 2,
	);
}

function isOfLog(text: string): boolean {
	return withoutPrefix(text).unit !== undefined || parseLogLine(text) !== undefined;
}

function isAsked({ call }: Answer): boolean {
	return (call?.verb === 'get' && !call.flags.has('raw')) || call?.verb === 'describe';
}
