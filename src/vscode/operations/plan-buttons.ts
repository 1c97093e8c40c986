import type { PlanButton } from '../../operations/plan-section.ts';

export interface Button extends Omit<PlanButton, 'href'> {
	press(): void;
	/** The button leaves the question open, as one that opens a document. */
	readonly isRepeatable?: boolean;
}

/** Longer than the 500 ms in which desktops count two clicks as a double click. */
const disabledMs = 600;

/**
 * The buttons of one question. Any extension can call the command behind a link, so a link contains only a random token,
 * which ends with the first answer or the next question. New buttons are disabled at first: the second half of a double
 * click must not answer the next question.
 */
export class PlanButtons {
	readonly #onChange: () => void;
	#buttons: readonly Button[] = [];
	#tokens: readonly string[] = [];
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor(onChange: () => void) {
		this.#onChange = onChange;
	}

	offer(buttons: readonly Button[]): void {
		clearTimeout(this.#timer);
		this.#buttons = buttons;
		this.#tokens = [];
		if (buttons.length > 0) {
			this.#timer = setTimeout(() => {
				this.#tokens = buttons.map(() => crypto.randomUUID());
				this.#onChange();
			}, disabledMs);
		}
	}

	shown(linkOf: (token: string) => string): PlanButton[] {
		return this.#buttons.map(({ label, isMain, isDefault }, index) => {
			const token = this.#tokens[index];
			return { label, isMain, isDefault, href: token && linkOf(token) };
		});
	}

	/** Whether the token is that of a present button. */
	press(token: unknown): boolean {
		const button = this.#buttons[this.#tokens.findIndex(each => each === token)];
		if (button && !button.isRepeatable) {
			this.offer([]);
			this.#onChange();
		}
		button?.press();
		return button !== undefined;
	}
}
