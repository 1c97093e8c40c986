import type { CopiedLine } from '../../logs/copied-text.ts';
import type { Answer } from './read-objects-in.ts';
import { cellsIn, columnsIn } from './table.ts';

/** The header of any table of kubectl. */
const header = /^\s*[A-Z][A-Z\d ()/%._-]*$/;
const stateColumn = /READY|STAT[EU]|PHASE|HEALTH|AVAILABLE|SYNC|CONDITION|ERROR|REASON|DEGRADED|FAIL|ATTACHED/;
/** Any other value can be a fault. */
const soundState =
	/^(?:|<none>|true|ready|running|active|bound|healthy|synced|succeeded|completed?|available|deployed|approved,issued|(\d{1,6})\/\1)$/i;
/** The rules of logs read these. A plus begins a command in the trace of a script. */
const message =
	/^\s*(?:\+{1,9} |[Ee]rror\b|Warning: |The connection to the server|Unable to connect|[EIW]\d{4} |See ')/;

/** The first line of each output of kubectl that was not read as objects, and that can show a fault. */
export function findUnreadOutput(answer: Answer): CopiedLine[] {
	const { call, drafts, documents, empty, rest } = answer;
	const lines = rest.filter(({ text }) => text.trim() !== '' && !message.test(text));
	const output = call?.flags.get('output') ?? 'wide';
	const isAsked = (call?.verb === 'get' && !call.flags.has('raw')) || call?.verb === 'describe';
	const isRead = drafts.length > 0 || documents.length > 0 || empty !== undefined;
	const hasTable = output === 'wide' && lines.some(isHeader);
	if (isAsked && !isRead && !hasTable) {
		return output === 'name' ? [] : lines.slice(0, 1);
	}
	if (!isAsked && answer.part.command) {
		return [];
	}
	const rows = new Set(drafts.filter(({ detail }) => detail === 'row').map(({ line }) => line));
	return lines.filter((line, index) =>
		isHeader(line)
			? (isAsked || /^\s*NAME(?:SPACE)? /.test(line.text)) && canShowFault(lines, index)
			: rows.has(line.number - 1) && columnsIn(line.text).length > 2,
	);
}

function isHeader({ text }: CopiedLine): boolean {
	return header.test(text) && columnsIn(text).length > 1;
}

function canShowFault(lines: readonly CopiedLine[], start: number): boolean {
	const { text = '', number = 0 } = lines[start] ?? {};
	const columns = columnsIn(text);
	const states = columns.filter(({ name }) => stateColumn.test(name));
	for (let index = start + 1; states.length > 0; index++) {
		const line = lines[index];
		if (line?.number !== number + index - start || isHeader(line)) {
			break;
		}
		const cells = cellsIn(line.text, columns);
		if (cells && states.some(({ name }) => !soundState.test(cells[name] ?? ''))) {
			return true;
		}
	}
	return false;
}
