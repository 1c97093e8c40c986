import { t } from '../../base/localize.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import type { Check, CheckSettings } from '../../engine/check.ts';
import { diagnose, findingsOf } from '../../engine/diagnose.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import { type Finding } from '../../model/finding.ts';
import type { TextEdit } from '../../model/fix.ts';
import { targetsOf } from '../analysis/config-check.ts';
import { rootOf, textAt } from '../analysis/config-tree.ts';
import { checksOfSeveral, configChecks } from '../checks/index.ts';
import { applyEdits, parseFile, type ParsedFile } from '../parse/index.ts';
import { isPatchLike } from '../patches/find-patches.ts';
import { secretsOf } from './secrets.ts';

/** What a change is judged with. */
export interface ChangeContext {
	readonly settings: CheckSettings;
	readonly targets: Targets;
	/** Files that do not change. They can give the Kubernetes version, and rules compare the changed files with them. */
	readonly others?: readonly ParsedFile[];
}

export interface Change {
	readonly before: ParsedFile;
	readonly after: ParsedFile;
}

export function changeOf(before: ParsedFile, edits: readonly TextEdit[]): Change {
	const sorted = edits.toSorted((a, b) => a.start - b.start || a.end - b.end);
	return { before, after: parseFile({ ...before.source, text: applyEdits(before.source.text, sorted) }, before) };
}

/**
 * The errors that the files have only after a change. Every fix and migration passes here before it is offered. An error
 * that moves with its text, or stays in its place, is not new, unless it is one of `fixed`, which the change should remove.
 */
export function addedErrors(
	changes: readonly Change[],
	context: ChangeContext,
	fixed: readonly Finding[] = [],
): Finding[] {
	const after = errorsIn(
		changes.map(change => change.after),
		context,
	);
	if (after.length === 0) {
		return [];
	}
	const before = errorsIn(
		changes.map(change => change.before),
		context,
	);
	const kept = unmatched(before, fixed, placeKey);
	const gone = unmatched(kept, after, textKey);
	const secrets = changes.flatMap(change => change.after.configs.flatMap(secretsOf));
	return unmatched(unmatched(after, kept, textKey), gone, placeKey).map(error => ({
		...error,
		message: withoutSecretsIn(error.message, secrets),
	}));
}

/** The same for an error that has only moved. `errorsIn` puts the text that it marks into its data. */
function textKey({ check, data }: Finding): string {
	return JSON.stringify([check, data]);
}

/** The key or the scalar that a finding marks. A migration writes an empty value as an empty string. */
function findMarkedText({ anchor }: Finding, documents: readonly ConfigDocument[]): string | undefined {
	if (anchor?.kind !== 'field') {
		return undefined;
	}
	const document = documents.find(({ id }) => id === anchor.document);
	return anchor.part === 'key'
		? String(anchor.path.at(-1))
		: document && (textAt(rootOf(document), ...anchor.path) ?? '');
}

/** Says what else must change. */
export function addedErrorsInWords(errors: readonly Finding[]): string {
	const messages = [...new Set(errors.map(({ message }) => message))].slice(0, 3);
	return t('This change alone would add an error: {0}', messages.join(' '));
}

/** Rules that compare files take a time that grows with the square of their number. */
const maxOthers = 50;

/** The files whose paths have the most in common with that of `file`. */
export function nearestFiles(file: ParsedFile, files: readonly ParsedFile[]): ParsedFile[] {
	const { path } = file.source;
	const common = (other: string): number => {
		let length = 0;
		while (length < path.length && path[length] === other[length]) {
			length++;
		}
		return length;
	};
	return files
		.filter(
			({ source, configs }) =>
				source.path !== path && configs.some(each => !each.kind.startsWith('other/') || isPatchLike(each)),
		)
		.map(other => ({ other, length: common(other.source.path) }))
		.sort((a, b) => b.length - a.length)
		.slice(0, maxOthers)
		.map(({ other }) => other);
}

const checksOfOne = configChecks.filter(({ comparesFiles }) => !comparesFiles);

function errorsIn(files: readonly ParsedFile[], { settings, targets, others = [] }: ChangeContext): Finding[] {
	const all = [...files, ...others].flatMap(({ configs }) => configs);
	const run = (checks: readonly Check[], documents: readonly ConfigDocument[], versions: Targets): Finding[] => {
		const facts = { documents, targets: versions, now: 0 };
		return findingsOf(diagnose(checks, { facts, gaps: {} }, settings, { name: '', takenAt: 0 }));
	};
	return [
		...files.flatMap(({ configs }) => run(checksOfOne, configs, targetsOf(configs[0], all, targets))),
		...run(checksOfSeveral, all, targets),
	]
		.filter(({ severity }) => severity === 'error')
		.map(error => ({ ...error, data: { ...error.data, marked: findMarkedText(error, all) } }));
}

/** Each of `others` cancels one error with its key. */
export function unmatched(
	errors: readonly Finding[],
	others: readonly Finding[],
	keyOf: (of: Finding) => string,
): Finding[] {
	const left = Map.groupBy(others, keyOf);
	return errors.filter(error => left.get(keyOf(error))?.pop() === undefined);
}

function placeKey({ check, anchor, subject }: Finding): string {
	return JSON.stringify([check, anchor ?? subject]);
}
