import { ExpectedError } from '../../base/errors.ts';
import { partsOf, type CopiedLine } from '../../logs/copied-text.ts';
import { isErrorText, parseLogLine } from '../../logs/log-line.ts';
import type { ForeignFile } from '../runs/foreign-files.ts';
import { importFacts } from '../runs/import.ts';

/** Output of etcdctl that a member has answered. If none has, the errors of the client say more. */
const answerOfEtcd =
	/^\s*(?:\{"header"|\[\{"[Ee]ndpoint"|"(?:Endpoint|RaftTerm|ClusterID)" ?:|[|│].*(?:PEER ADDRS|RAFT INDEX|HASH|\btrue\b)|\S+ is healthy: |[\da-f]{6,16}, (?:un)?started, |\S+, [\da-f]{6,16}, \d+\.\d+\.|memberID:\d+ alarm:)/;

export interface EtcdctlParts {
	/** One for each command. */
	readonly files: readonly ForeignFile[];
	/** The lines that are not to be read as a log. */
	readonly read: ReadonlySet<CopiedLine>;
}

/** Finds the output of etcdctl in a copied text. */
export function findEtcdctlParts(lines: readonly CopiedLine[], name: string, now: number): EtcdctlParts {
	const parts = partsOf(lines).filter(part => part.lines.some(({ text }) => answerOfEtcd.test(text)));
	const files = parts.map(part => ({
		path: name,
		text: part.lines.map(({ text }) => text).join('\n'),
		writtenAt: now,
		isFound: true as const,
	}));
	return files.length > 0 && canImport(files)
		? { files, read: new Set(parts.flatMap(part => part.lines).filter(isOfEtcdctl)) }
		: { files: [], read: new Set() };
}

function canImport(files: readonly ForeignFile[]): boolean {
	try {
		importFacts(files);
		return true;
	} catch (error) {
		// It only looked like output of etcdctl.
		if (error instanceof ExpectedError) {
			return false;
		}
		throw error;
	}
}

function isOfEtcdctl({ text }: CopiedLine): boolean {
	return (
		answerOfEtcd.test(text) ||
		/^\s*[|│]| is unhealthy: |^Error: unhealthy cluster|retrying of unary invoker failed/.test(text) ||
		(!isErrorText(text) && parseLogLine(text) === undefined)
	);
}
