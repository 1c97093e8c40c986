import {
	InputBoxValidationSeverity,
	QuickInputButtons,
	ThemeIcon,
	window,
	type Disposable,
	type QuickInput,
	type QuickInputButton,
	type QuickPickItem,
} from 'vscode';
import { t } from '../../base/localize.ts';
import { away, back, type Left, type Place } from './take-steps.ts';

/** A warning lets the user continue with a second Enter. */
export type Problem = string | { readonly message: string; readonly isWarning?: boolean };

export interface Text {
	readonly prompt: string;
	readonly value: string;
	readonly placeholder?: string;
	/** The text is hidden, and spaces at its ends are kept. */
	readonly isSecret?: boolean;
	/** Called for the initial text, after each change, and on Enter. */
	problem?(text: string): Problem | undefined | Promise<Problem | undefined>;
	/** Adds a browse button, which replaces the text. */
	readonly browse?: () => Promise<string | undefined>;
	/** Gets the text however the step ends, also if it is invalid. */
	keep?(text: string): void;
}

export async function askText(
	place: Place,
	{ prompt, value, placeholder, isSecret, problem, browse, keep }: Text,
): Promise<string | Left> {
	const box = window.createInputBox();
	Object.assign(box, {
		prompt: place.reason ? `${place.reason} ${prompt}` : prompt,
		value,
		placeholder,
		password: isSecret ?? false,
	});
	box.buttons = [...backButton(place), ...(browse ? [browseButton()] : [])];
	// A file dialog hides the input box temporarily.
	let isBrowsing = false;
	let warnedAbout: string | undefined;
	const typed = (): string => (isSecret ? box.value : box.value.trim());
	/** Whether the text can be accepted. */
	const validate = async (isEnter: boolean): Promise<boolean> => {
		const text = typed();
		// Each part of a secret would be reported as wrong.
		const found = isEnter || (text !== '' && !isSecret) ? await problem?.(text) : undefined;
		if (text !== typed()) {
			return false;
		}
		if (typeof found === 'object' && found.isWarning) {
			const isConfirmed = isEnter && warnedAbout === text;
			warnedAbout = isEnter ? text : warnedAbout;
			const message =
				warnedAbout === text ? t('{0} Press Enter again to use it anyway.', found.message) : found.message;
			box.validationMessage = { message, severity: InputBoxValidationSeverity.Warning };
			return isConfirmed;
		}
		box.validationMessage = typeof found === 'object' ? found.message : found;
		return found === undefined;
	};
	const browseInto = async () => {
		isBrowsing = true;
		box.value = (await browse?.()) ?? box.value;
		isBrowsing = false;
		box.show();
		await validate(false);
	};
	void validate(false);
	const answer = await answerOf(box, place, (settle: (answer: string | Left) => void) => [
		box.onDidChangeValue(() => validate(false)),
		box.onDidAccept(async () => (await validate(true)) && settle(typed())),
		box.onDidTriggerButton(button => (button === QuickInputButtons.Back ? settle(back) : browseInto())),
		box.onDidHide(() => isBrowsing || settle(away)),
	]);
	keep?.(typed());
	return answer;
}

export interface Choice<T> extends QuickPickItem {
	readonly value: T;
}

export function askChoice<T>(
	place: Place,
	placeholder: string,
	choices: readonly Choice<T>[],
	current?: T,
): Promise<Choice<T> | Left> {
	const pick = window.createQuickPick<Choice<T>>();
	Object.assign(pick, { placeholder: place.reason ?? placeholder, items: choices });
	pick.buttons = backButton(place);
	pick.activeItems = choices.filter(({ value }) => value === current);
	return answerOf(pick, place, (settle: (answer: Choice<T> | Left) => void) => [
		pick.onDidAccept(() => pick.selectedItems[0] && settle(pick.selectedItems[0])),
		pick.onDidTriggerButton(() => settle(back)),
		pick.onDidHide(() => settle(away)),
	]);
}

export function isLeft(answer: unknown): answer is Left {
	return answer === back || answer === away;
}

function backButton({ canGoBack }: Place): QuickInputButton[] {
	return canGoBack ? [QuickInputButtons.Back] : [];
}

function browseButton(): QuickInputButton {
	return { iconPath: new ThemeIcon('folder-opened'), tooltip: t('Select a file') };
}

async function answerOf<T>(
	input: QuickInput,
	{ title, step, totalSteps }: Place,
	listen: (settle: (answer: T) => void) => Disposable[],
): Promise<T> {
	Object.assign(input, { title, ignoreFocusOut: true }, totalSteps > 1 ? { step, totalSteps } : {});
	let listening: Disposable[] = [];
	try {
		return await new Promise<T>(resolve => {
			listening = listen(resolve);
			input.show();
		});
	} finally {
		listening.forEach(each => each.dispose());
		input.dispose();
	}
}
