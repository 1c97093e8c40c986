import type { LintOptions } from '../../config/lint/lint.ts';
import type { Report } from '../../engine/report.ts';
import type { Found } from '../../etcd/import/found.ts';
import { partsOf, unquotedLines, type CopiedLine } from '../../logs/copied-text.ts';
import { digestCopied, readLog } from '../../logs/log-of.ts';
import { makeRecords } from '../../logs/records/make-records.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { nameOfWriter } from '../../saved/evidence/log-owners.ts';
import { findLastTime } from '../../saved/evidence/logs-time.ts';
import type { SavedLog } from '../../saved/saved.ts';
import { findEtcdctlParts } from '../../saved/text/etcdctl-parts.ts';
import { lintPart } from './lint-part.ts';

/** What a text contains that no reader of objects or machines has taken. */
export interface CopiedContent {
	readonly source: SavedLog;
	/** Missing if it has only configuration or output of etcdctl. */
	readonly digest: LogDigest | undefined;
	readonly answers: readonly Found[];
	/** The newest date in the output of etcdctl, whose errors have one. */
	readonly answeredAt: number | undefined;
	readonly linted: readonly Report[];
}

/** Reads a text once. Only a short one can contain more than a log. */
export async function readCopied(source: SavedLog, options: LintOptions, signal: AbortSignal): Promise<CopiedContent> {
	const { origin } = source;
	const read = await readLog(source.lines(signal), origin, signal);
	if (!Array.isArray(read)) {
		return { source, digest: withWriter(read, source), answers: [], answeredAt: undefined, linted: [] };
	}
	const lines = unquotedLines(read).map(line => ({ ...line, number: line.number + origin.line - 1 }));
	const { linted, rest } = takeConfiguration(lines, origin.file, options);
	const records = makeRecords(rest);
	const { answers, read: ofEtcdctl } = findEtcdctlParts(records, origin.file);
	const own = records.filter(line => !ofEtcdctl.has(line));
	const log = digestCopied(own, origin.file, read.length);
	const isOnlyOther = linted.length + answers.length > 0 && log.foreign >= log.lines;
	const digest = isOnlyOther ? undefined : withWriter(log, source);
	return { source, digest, answers, answeredAt: findLastTime([...ofEtcdctl]), linted };
}

function withWriter(log: LogDigest, { writer, owner }: SavedLog): LogDigest {
	const pod = writer ?? (owner.pod === undefined ? undefined : nameOfWriter(owner.namespace, owner.pod));
	return pod === undefined ? log : { ...log, pod };
}

function takeConfiguration(
	lines: readonly CopiedLine[],
	name: string,
	options: LintOptions,
): { readonly linted: Report[]; readonly rest: CopiedLine[] } {
	// In a file, a comment can look like a prompt.
	const isFile = /^(?:---|apiVersion:|kind:)/.test(lines.find(({ text }) => /^[^#]/.test(text))?.text ?? '');
	const parts = (isFile ? [{ command: '', lines }] : partsOf(lines)).map(part => ({
		part,
		report: lintPart(part, name, options),
	}));
	return {
		linted: parts.flatMap(({ report }) => report ?? []),
		rest: parts.flatMap(({ part, report }) => (report ? [] : part.lines)),
	};
}
