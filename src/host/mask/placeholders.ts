import { ExpectedError } from '../../base/errors.ts';
import { shortHash } from '../../base/formats/short-hash.ts';
import { t } from '../../base/localize.ts';
import type { Span } from '../../base/secret-forms/value-span.ts';
import { findPlaceholder } from '../../storage/format/value-secrets.ts';
import { findSecretSpans } from './secret-spans.ts';

export interface NodeFile {
	/** The name of the host in the report. */
	readonly host: string;
	readonly path: string;
}

interface Secret {
	readonly span: Span;
	readonly value: string;
	/** Valid as a word in YAML, TOML strings, units and scripts. Lint does not judge it. */
	readonly placeholder: string;
}

const anyPlaceholder = /__secret_[\da-f]{8}__/g;
/** What is left of a placeholder that has lost its start, its end or a character. */
const remains = /__sec|cret_(?:new_)?[\da-f]{3}|[\da-f]{4}__|__removed/i;

/**
 * The text with a placeholder for each secret, and the same lines. For a changed text, pass the file as `original`: its
 * secrets keep their placeholders, and others get one that `restoreSecrets` refuses.
 */
export function hideSecrets(file: NodeFile, text: string, original: string = text): string {
	const known = secretsOf(file, original);
	if (text === original) {
		return replaceSecrets(text, known);
	}
	const found = secretsOf(file, text).map((secret, index): Secret => {
		if (secret.value.replace(anyPlaceholder, '') === '') {
			return { ...secret, placeholder: secret.value };
		}
		const same = known.filter(({ value }) => value === secret.value);
		const match = same.find(({ placeholder }) => placeholder === secret.placeholder) ?? same[0];
		return { ...secret, placeholder: match?.placeholder ?? `__secret_new_${index + 1}__` };
	});
	// An edit can move a secret to a place where no name shows that it is one.
	const oldLines = new Set(replaceSecrets(original, known).split(/\r?\n/));
	return replaceSecrets(text, found).replace(/[^\r\n]+/g, line =>
		oldLines.has(line) ? line : known.reduce(hideWord, line),
	);
}

/** Whether a result of `hideSecrets` stands for a secret that its `original` does not have. */
export function hasNewSecret(hidden: string): boolean {
	return /__secret_new_\d+__/.test(hidden);
}

/** The text to write. Throws if a placeholder or a mask would be left in it. */
export function restoreSecrets(file: NodeFile, edited: string, original: string): string {
	const secrets = secretsOf(file, original);
	const values = new Map(secrets.map(({ placeholder, value }) => [placeholder, value]));
	const oldWords = new Set(replaceSecrets(original, secrets).match(/\w+/g));
	for (const [index, line] of edited.split('\n').entries()) {
		const mask = findPlaceholder(line) ?? /__removed\w*/.exec(line)?.[0];
		if (mask !== undefined && !original.includes(mask)) {
			throw new ExpectedError(
				t('Line {0} has {1}, which hides a value in a read-only view. Enter the real value.', index + 1, mask),
			);
		}
		if (hasNewSecret(line) && !original.includes(line)) {
			throw new ExpectedError(
				t('Line {0} had a secret that you typed, and Quorum stores none. Enter it again.', index + 1),
			);
		}
		const unknown = line.match(/\w+/g)?.find(word => remains.test(word) && !oldWords.has(word) && !values.has(word));
		if (unknown !== undefined) {
			throw new ExpectedError(
				t(
					'The placeholder in line {0} is damaged, or is not from {1} on {2}. Undo that edit, or enter the real value.',
					index + 1,
					file.path,
					file.host,
				),
			);
		}
	}
	return edited.replace(anyPlaceholder, placeholder => values.get(placeholder) ?? placeholder);
}

/**
 * A placeholder is made from the place and the name of its secret, so it stays the same when other lines change. A hash of
 * the value would let a reader test guesses.
 */
function secretsOf({ host, path }: NodeFile, text: string): Secret[] {
	const counts = new Map<string, number>();
	return findSecretSpans(path, text).map((span, index, spans) => {
		const before = text.slice(Math.max(spans[index - 1]?.[1] ?? 0, span[0] - 200), span[0]);
		const name = before.match(/[\w-]{2,}(?::\/\/)?/g)?.findLast(word => word !== 'value' && !word.endsWith('/')) ?? '';
		const count = (counts.get(name) ?? 0) + 1;
		counts.set(name, count);
		const tag = shortHash([host, path, name, count].join('\n'));
		return { span, value: text.slice(...span), placeholder: `__secret_${tag.toString(16).padStart(8, '0')}__` };
	});
}

function replaceSecrets(text: string, secrets: readonly Secret[]): string {
	const parts = secrets.map(
		({ span, placeholder }, index) => text.slice(secrets[index - 1]?.span[1] ?? 0, span[0]) + placeholder,
	);
	return parts.join('') + text.slice(secrets.at(-1)?.span[1] ?? 0);
}

function hideWord(line: string, { value, placeholder }: Secret): string {
	return line.replaceAll(value, (_, at: number) =>
		/[\w-]/.test(line.charAt(at - 1) + line.charAt(at + value.length)) ? value : placeholder,
	);
}
