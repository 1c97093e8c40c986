import type { CheckId } from '../../model/check-ids.ts';
import type { Finding } from '../../model/finding.ts';
import type { ParsedFile } from '../parse/index.ts';
import { changeBetween, shiftOf, type Change } from './line-change.ts';

/** One version of a text, and what the rules found in it. */
export interface Linted {
	readonly text: string;
	/** Undefined if the text is not a supported file. */
	readonly file: ParsedFile | undefined;
	readonly findings: readonly Finding[];
}

interface Reading {
	readonly findings: readonly Finding[];
	/** Number of documents that rules apply to. */
	readonly documents: number;
}

/** Findings that say that the structure of a file is not what its author means, so that rules miss parts of it. */
const structural = new Set<CheckId>([
	'config/unknown-field',
	'config/wrong-type',
	'config/duplicate-key',
	'config/arguments-shape',
	'config/argument-without-name',
	'config/unknown-kind',
	'config/kind-missing',
	'config/api-version-unsupported',
	'config/kubernetes-version-invalid',
	'config/argument-name-malformed',
	'config/argument-unexpected',
	'config/static-pod-invalid',
	'config/static-pod-flag-lost',
	'config/etcd-key-unknown',
	'config/etcd-key-type',
	'config/etcd-unit-line-lost',
	'config/k3s-key-unknown',
]);

export function isStructural({ check }: Finding): boolean {
	return structural.has(check);
}

const nothing: Reading = { findings: [], documents: 0 };

/**
 * Keeps the findings of a file while a half-typed line hides them from the rules. They move with their lines, and have no fix.
 * They stay until the YAML is valid again. If it is valid but has another structure, they stay while that line is edited.
 */
export class KeptFindings {
	#lines: readonly string[] | undefined;
	/** The last version that was valid YAML. */
	#valid = nothing;
	/** The index of the line that is being typed, and the version before that. */
	#typing: { readonly line: number; readonly before: Reading } | undefined;

	/** The findings to show for the next version. `lint` checks another text under the same name. */
	next(linted: Linted, lint: (text: string) => Linted): readonly Finding[] {
		const { text, file, findings } = linted;
		const invalid = file?.problems.find(({ kind }) => kind === 'invalid');
		this.#follow(text.split('\n'));
		if (invalid) {
			const before = this.#typing?.before ?? this.#valid;
			const whole = before.documents === 0 ? withoutStrayWord(text, invalid.line ?? 1) : undefined;
			this.#valid = whole === undefined ? before : readingOf(lint(whole));
			return merged(findings, this.#valid.findings);
		}
		this.#valid = readingOf(linted);
		const before = this.#typing?.before;
		return before && isMisread(this.#valid, before) ? merged(findings, before.findings) : findings;
	}

	#follow(lines: readonly string[]): void {
		const former = this.#lines ?? lines;
		this.#lines = lines;
		const change = changeBetween(former, lines);
		if (change.removed.length + change.added.length === 0) {
			return;
		}
		const line = typedLineOf(change);
		const typing = this.#typing;
		const isSameLine = typing && typing.line === line && change.removed.length === change.added.length;
		this.#valid = moved(this.#valid, change);
		this.#typing =
			line === undefined ? undefined : { line, before: isSameLine ? moved(typing.before, change) : this.#valid };
	}
}

function readingOf({ file, findings }: Linted): Reading {
	const documents = file?.configs.filter(({ kind }) => !/^(?:other\/|empty$)/.test(kind)).length ?? 0;
	return { findings, documents };
}

function isMisread(now: Reading, before: Reading): boolean {
	const known = new Set(before.findings.map(placeOf));
	return now.documents < before.documents || now.findings.some(each => isStructural(each) && !known.has(placeOf(each)));
}

function placeOf({ check, location }: Finding): string {
	return `${check} ${location?.line}`;
}

/** Kept findings lose their fix, which is for another text. A missing kind may be what the line adds. */
function merged(fresh: readonly Finding[], kept: readonly Finding[]): Finding[] {
	const shown = new Set(fresh.map(placeOf));
	const hidden = kept.filter(
		each => !shown.has(placeOf(each)) && !/^config\/(?:yaml-invalid|kind-missing)$/.test(each.check),
	);
	return [...fresh, ...hidden.map(({ fix: _fix, ...finding }) => finding)];
}

/** For a file that is opened with a half-typed key. Undefined if the line has more, or if it may be the parent of the next. */
function withoutStrayWord(text: string, line: number): string | undefined {
	const lines = text.split('\n');
	const own = lines[line - 1] ?? '';
	const next = lines.slice(line).find(each => /^\s*[^\s#]/.test(each)) ?? '';
	const isStray = /^\s*[\w.-]+\s*$/.test(own) && next.search(/[^\s-]|$/) <= own.search(/\S/);
	return isStray ? lines.with(line - 1, '').join('\n') : undefined;
}

/** The only line with text that a change wrote. */
function typedLineOf({ start, removed, added }: Change): number | undefined {
	const hasText = (line: string): boolean => line.trim() !== '';
	const isOne = added.filter(hasText).length === 1 && removed.filter(hasText).length <= 1;
	return isOne ? start + added.findIndex(hasText) : undefined;
}

/** Drops the findings on changed lines. */
function moved({ findings, documents }: Reading, change: Change): Reading {
	const kept = findings.flatMap(finding => {
		const { location } = finding;
		const by = location && shiftOf(location.line - 1, change);
		return location && by !== undefined
			? [{ ...finding, location: { ...location, line: location.line + by, endLine: location.endLine + by } }]
			: [];
	});
	return { findings: kept, documents };
}
