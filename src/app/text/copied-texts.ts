import { atOnce } from '../../base/at-once.ts';
import { joinVerdicts } from '../../engine/join-verdicts.ts';
import { withSkipped, type Report } from '../../engine/report.ts';
import { hasFinding } from '../../engine/verdict.ts';
import { partsOf, unquotedLines, type CopiedLine } from '../../logs/copied-text.ts';
import { digestCopied } from '../../logs/log-of.ts';
import { makeRecords } from '../../logs/records/make-records.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { judging } from '../judge.ts';
import { chooseEtcdRules, type ChooseRules } from '../rules.ts';
import type { ForeignFile } from '../runs/foreign-files.ts';
import { importFacts } from '../runs/import.ts';
import { findEtcdctlParts } from './etcdctl-parts.ts';
import { judge, type JudgeOptions, type PreparedFiles, type TextReader } from './judge-files.ts';
import { lintPart } from './lint-part.ts';

/** Gathers what copied texts contain: logs, output of etcdctl, and configuration. Then judges it as one run. */
export class CopiedTexts implements TextReader {
	readonly #options: JudgeOptions;
	readonly #answers: ForeignFile[] = [];
	readonly #linted: Report[] = [];

	constructor(options: JudgeOptions) {
		this.#options = options;
	}

	read(lines: readonly string[], name: string): LogDigest | undefined {
		const before = this.#linted.length;
		const rest = makeRecords(this.#takeConfiguration(unquotedLines(lines), name));
		const { files, read } = findEtcdctlParts(rest, name, this.#options.now);
		this.#answers.push(...files);
		const log = digestCopied(
			rest.filter(line => !read.has(line)),
			name,
			lines.length,
		);
		const hasOther = this.#linted.length > before || files.length > 0;
		return hasOther && log.foreign >= log.lines ? undefined : log;
	}

	/** Returns the other lines. */
	#takeConfiguration(lines: readonly CopiedLine[], name: string): CopiedLine[] {
		// In a file, a comment can look like a prompt.
		const isFile = /^(?:---|apiVersion:|kind:)/.test(lines.find(({ text }) => /^[^#]/.test(text))?.text ?? '');
		return (isFile ? [{ command: '', lines }] : partsOf(lines)).flatMap(part => {
			const linted = lintPart(part, name, this.#options);
			if (linted) {
				this.#linted.push(linted);
			}
			return linted ? [] : part.lines;
		});
	}

	judge(prepared: PreparedFiles): Report {
		// An error in the configuration is an answer, too.
		const files = this.#linted.some(each => hasFinding(each, 'error')) ? { ...prepared, doubts: [] } : prepared;
		const report = this.#answers.length > 0 ? this.#judgeWithAnswers(files) : judge(files, this.#options);
		return joinVerdicts(report, this.#linted);
	}

	#judgeWithAnswers({ facts, checks, causes, ...about }: PreparedFiles): Report {
		const { settings, targets, now } = this.#options;
		const { collected, skipVerify, skipped } = importFacts(this.#answers);
		const chooseRules: ChooseRules = function* () {
			const ofEtcd = yield* chooseEtcdRules();
			return { ...about, checks: [...checks, ...ofEtcd.checks], causes: [...causes, ...(ofEtcd.causes ?? [])] };
		};
		const all = { ...collected, facts: { ...collected.facts, ...facts, targets } };
		const run = judging(all, { name: '', skipVerify, isSaved: true }, { settings, only: [] }, now, {
			chooseRules,
			hostFiles: undefined,
		});
		return withSkipped(atOnce(run).report, skipped);
	}
}
