import { withoutSecretsIn } from '../../base/secrets.ts';
import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { notePrefix } from '../../logs/quorum-note.ts';
import { createLineFormatter } from './log-text.ts';

/** Lines that are read when a log is opened. Quorum default. */
export const tailLines = 1000;
/** The editor gets the whole text after each change. Quorum default. */
const limits = { lines: 5000, characters: 1_000_000 };
/** The share of a limit that stays. Lines are dropped in blocks, so that the others seldom move. */
const keptShare = 0.8;

/** The end of a log as it is shown. Its last line says whether more lines will come. */
export class LogBuffer {
	onChange: () => void = () => undefined;
	/** The number of lines that were dropped from the beginning. */
	dropped = 0;
	readonly #format = createLineFormatter();
	readonly #lines: string[] = [];
	#characters = 0;
	#status = '';

	add(line: string): void {
		this.addFormatted(this.#format(line));
	}

	/** Adds a line of Quorum's own, which stays in its place. */
	addNote(text: string): void {
		this.addFormatted(formatNote(text));
	}

	addGap(): void {
		this.addNote(t('Lines may be missing here.'));
	}

	setStatus(text: string): void {
		this.#status = formatNote(text);
		this.onChange();
	}

	text(): string {
		const head = this.dropped > 0 ? [formatNote(t('{0} earlier lines are no longer shown.', this.dropped))] : [];
		return [...head, ...this.#lines, this.#status].join('\n');
	}

	/** The line must have passed `createLineFormatter`. */
	addFormatted(line: string): void {
		this.#lines.push(line);
		this.#characters += line.length;
		if (this.#exceeds(1)) {
			for (; this.#exceeds(keptShare); this.dropped++) {
				this.#characters -= this.#lines.shift()?.length ?? 0;
			}
		}
		this.onChange();
	}

	#exceeds(share: number): boolean {
		return this.#lines.length > limits.lines * share || this.#characters > limits.characters * share;
	}
}

export function formatNote(text: string): string {
	return notePrefix + wholeMessage(withoutSecretsIn(text));
}
