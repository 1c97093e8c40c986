import { ExpectedError } from '../../base/errors.ts';
import type { Found } from '../../etcd/import/found.ts';
import { readForeign } from '../../etcd/import/read.ts';
import { partsOf, type CopiedLine } from '../../logs/copied-text.ts';
import { isErrorText, parseLogLine } from '../../logs/log-line.ts';
import { readDeath } from '../../logs/process-death.ts';

/** Output of etcdctl that a member has answered. If none has, the errors of the client say more. */
const answerOfEtcd =
	/^\s*(?:\{"header"|\[\{"[Ee]ndpoint"|"(?:Endpoint|RaftTerm|ClusterID)" ?:|[|│].*(?:PEER ADDRS|RAFT INDEX|HASH|\btrue\b)|\S+ is healthy: |[\da-f]{6,16}, (?:un)?started, |\S+, [\da-f]{6,16}, \d+\.\d+\.|memberID:\d+ alarm:)/;

export interface EtcdctlParts {
	readonly answers: readonly Found[];
	/** The lines that are not to be read as a log. */
	readonly read: ReadonlySet<CopiedLine>;
}

/** Finds the output of etcdctl in a copied text. */
export function findEtcdctlParts(lines: readonly CopiedLine[], name: string): EtcdctlParts {
	const parts = partsOf(lines)
		.filter(part => hasAnswerOfEtcd(part.lines))
		.map(part => ({ ...part, answers: readAnswers(part.lines, name) }))
		.filter(({ answers }) => answers.length > 0);
	return {
		answers: parts.flatMap(({ answers }) => answers),
		read: new Set(parts.flatMap(part => part.lines).filter(isOfEtcdctl)),
	};
}

export function hasAnswerOfEtcd(lines: readonly CopiedLine[]): boolean {
	return lines.some(({ text }) => answerOfEtcd.test(text));
}

function readAnswers(lines: readonly CopiedLine[], name: string): Found[] {
	try {
		return readForeign(lines.map(({ text }) => text).join('\n'), name);
	} catch (error) {
		// It only looked like output of etcdctl.
		if (error instanceof ExpectedError) {
			return [];
		}
		throw error;
	}
}

export function isOfEtcdctl({ text }: CopiedLine): boolean {
	return (
		answerOfEtcd.test(text) ||
		/^\s*[|│]| is unhealthy: |^Error: unhealthy cluster|retrying of unary invoker failed/.test(text) ||
		(!isErrorText(text) && parseLogLine(text) === undefined && readDeath(text) === undefined)
	);
}
