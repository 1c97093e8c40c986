import type { CopiedLine } from '../../logs/copied-text.ts';
import { withoutPrefix } from '../../logs/line-prefix.ts';
import { isErrorText, parseLogLine } from '../../logs/log-line.ts';
import { readDeath } from '../../logs/process-death.ts';
import { programInName, programOfLines } from '../../logs/programs.ts';
import { isOutputHead } from '../evidence/read-output.ts';
import { hasAnswerOfEtcd, isOfEtcdctl } from './etcdctl-parts.ts';
import { unitStatusStart } from './find-blocks.ts';

/** The readers of these outputs take the log lines in them, and a page of metrics has the words of errors. */
const withOwnLog = /^(?:dmesg|talosctl|service)\b|\/metrics\b/;
const withoutLog = /^# (?:HELP|TYPE) |^\[ *\d+\.\d{6}\] /;
/** A row of a table, or a field of a status. */
const ofTable = /^\s|\S {2,}\S|\t|^[|│●○×↻]/;
const eventRow = /^\s*Warning {2,9}[A-Z]\w+ /;

/** The lines of an output about a machine or etcd that are a log, such as one that was pasted below it without a prompt. */
export function findLogInOutput(lines: readonly CopiedLine[], command = ''): readonly CopiedLine[] {
	if (withOwnLog.test(command) || lines.slice(0, 5).some(({ text }) => withoutLog.test(text))) {
		return [];
	}
	if (hasAnswerOfEtcd(lines)) {
		return lines.filter(line => !isOfEtcdctl(line));
	}
	const ofJournal = listOwnJournal(lines, command);
	// crictl warns about its endpoints before its table.
	const table = command.startsWith('crictl') ? lines.findIndex(line => !isOfLog(line)) : -1;
	let isInLog = false;
	return lines.filter((line, index) => {
		const beginsOutput = isOutputHead(line.text) || unitStatusStart.test(line.text);
		isInLog = !beginsOutput && (isInLog || (index > table && !ofJournal.has(line) && isOfLog(line)));
		return isInLog;
	});
}

function isOfLog({ text }: CopiedLine): boolean {
	const { message } = withoutPrefix(text);
	const isKnown = parseLogLine(text) !== undefined || programOfLines([message]) !== undefined || eventRow.test(text);
	return isKnown || (!ofTable.test(text) && (isErrorText(message) || readDeath(message) !== undefined));
}

/** No terminal is narrower. */
const minWidth = 60;

/** The status of a unit ends with its journal, whose lines a terminal can have wrapped. */
function listOwnJournal(lines: readonly CopiedLine[], command: string): Set<CopiedLine> {
	const own = new Set<CopiedLine>();
	const width = lines.reduce((widest, { text }) => Math.max(widest, text.length), minWidth);
	let unit = command.startsWith('systemctl') ? '' : undefined;
	let isWrapped = false;
	for (const line of lines) {
		unit = unitStatusStart.exec(line.text)?.[1] ?? unit;
		const writer = withoutPrefix(line.text).unit;
		// The scripts of a unit write under their own names.
		const isOfUnit = unit !== undefined && writer !== undefined && isSameProgram(unit, writer);
		if (isOfUnit || (isWrapped && writer === undefined && parseLogLine(line.text) === undefined)) {
			own.add(line);
		}
		isWrapped = own.has(line) && line.text.length === width;
	}
	return own;
}

function isSameProgram(unit: string, writer: string): boolean {
	const [ofUnit, ofWriter] = [programInName(unit), programInName(writer)];
	return ofUnit === undefined || ofWriter === undefined || ofUnit === ofWriter;
}
