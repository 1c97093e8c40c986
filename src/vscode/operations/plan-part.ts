import { commands, window, type Disposable } from 'vscode';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { planSection, type PlanView, type StepView } from '../../operations/plan-section.ts';
import type { App } from '../app.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { isPageVisible, setPagePart, showClusterPage } from '../page/cluster-page.ts';
import { commandLink, pageCommands } from '../page/command-link.ts';
import { findNextAction } from '../ui/next-step.ts';
import { accessButtons } from './access-buttons.ts';
import { PlanButtons, type Button } from './plan-buttons.ts';

/** By cluster key: a page shows one plan. */
const parts = new Map<string, PlanPart>();

/** Presses a button of the plan on a cluster's page. Returns false, and does nothing, for an unknown or used token. */
export async function answerPlan(_app: App, token?: unknown): Promise<boolean> {
	return [...parts.values()].some(part => part.buttons.press(token));
}

export type Shown = Pick<PlanView, 'stage' | 'sentences' | 'command'> & Partial<Pick<PlanView, 'title' | 'plan'>>;

export type Choice<T> = Omit<Button, 'press'> & { readonly value: T };

/** The section of a cluster's page in which a plan is confirmed and followed. */
export class PlanPart {
	readonly key: string;
	readonly buttons = new PlanButtons(() => this.#render());
	readonly #abort = new AbortController();
	/** Aborted when the section is removed from the page. */
	readonly closed = this.#abort.signal;
	readonly #app: App;
	#cluster: Cluster | undefined;
	readonly #steps = new Map<string, StepView>();
	#view: Omit<PlanView, 'steps' | 'buttons'>;
	#closing: Disposable | undefined;
	#dismiss: (() => void) | undefined;

	private constructor(app: App, key: string, title: string) {
		this.#app = app;
		this.key = key;
		this.#view = { stage: 'preparing', title, sentences: [], revealId: '' };
	}

	/** Opens the page, and replaces a plan that has ended or is not confirmed. Throws while one is running. */
	static async open(app: App, key: string, title: string): Promise<PlanPart> {
		const before = parts.get(key);
		if (before && before.#view.stage === 'running') {
			await before.#refuse();
		}
		before?.close();
		const part = new PlanPart(app, key, title);
		parts.set(key, part);
		await part.reveal();
		part.#cluster = await app.clusters.find(key);
		return part;
	}

	/** Call it before a key is renamed or forgotten. Throws while a plan is running: nobody could answer or cancel it afterward. */
	static async refuseWhileRunning(key: string): Promise<void> {
		const part = parts.get(key);
		if (part && part.#view.stage === 'running') {
			await part.#refuse();
		}
	}

	async #refuse(): Promise<never> {
		await this.reveal();
		throw new ExpectedError(t('"{0}" is still running. Wait until it ends, or cancel it.', this.#view.title));
	}

	get isOpen(): boolean {
		return parts.get(this.key) === this;
	}

	async reveal(): Promise<void> {
		this.#view = { ...this.#view, revealId: crypto.randomUUID() };
		this.#render();
		const panel = await showClusterPage(this.#app, this.key);
		this.#closing?.dispose();
		this.#closing = panel.onDidDispose(() => {
			// A running plan continues without its page.
			if (this.#view.stage !== 'running') {
				this.close();
			}
			void this.notifyIfHidden();
		});
	}

	/** Without `buttons`, the present ones stay. */
	show(shown: Shown, buttons?: readonly Button[]): void {
		const { stage, revealId } = this.#view;
		// The question is at the end of the section, and the status that follows it at the start.
		const isMoved = stage !== shown.stage;
		this.#view = { ...this.#view, command: undefined, ...shown, revealId: isMoved ? crypto.randomUUID() : revealId };
		if (buttons && this.isOpen) {
			this.#view = { ...this.#view, focusId: crypto.randomUUID() };
			this.buttons.offer(buttons);
		}
		this.#render();
	}

	showStep(id: string, step: StepView): void {
		this.#steps.set(id, step);
		this.#render();
	}

	/** Undefined if the user closes the page, or opens another plan. */
	ask<T>(shown: Shown, choices: readonly Choice<T>[], others: readonly Button[] = []): Promise<T | undefined> {
		return new Promise(resolve => {
			this.#dismiss = () => resolve(undefined);
			this.show(shown, [...choices.map(choice => ({ ...choice, press: () => resolve(choice.value) })), ...others]);
			if (!this.isOpen) {
				resolve(undefined);
			}
		});
	}

	/** Shows a result, also in a notification if the page is not visible. */
	end(shown: Shown, buttons: readonly Button[]): void {
		this.show(shown, [...buttons, { label: t('Close'), press: () => this.close() }]);
		void this.notifyIfHidden();
	}

	/** Shows why the work stopped. `retry` starts it again from the present state of the cluster. */
	fail(error: unknown, retry?: Button, others: readonly Button[] = []): void {
		const next = accessButtons(error, this.key, (...parts) => this.button(...parts), retry);
		const buttons = [...next, ...(retry ? [next.length > 0 ? { ...retry, isMain: false } : retry] : []), ...others];
		if (error === this.closed.reason) {
			return;
		}
		for (const [id, { state }] of this.#steps) {
			if (state === 'running') {
				this.#steps.set(id, { state: 'failed' });
			}
		}
		if (error instanceof ExpectedError) {
			this.#app.log.warn(`${this.#view.title}: ${error.message}`);
			const action = next.length > 0 ? undefined : findNextAction(error, this.#cluster);
			const step = action
				? [
						this.button(action.title, () => commands.executeCommand(action.command, ...action.args), {
							isRepeatable: true,
						}),
					]
				: [];
			this.end({ stage: 'stopped', sentences: [error.message] }, [...buttons, ...step]);
			return;
		}
		this.#app.log.bug(error);
		const sentences = [t('Internal error in Quorum (see the log for details): {0}', messageOf(error))];
		const log = { label: t('Show Log'), isRepeatable: true, press: () => this.#app.log.show() };
		this.end({ stage: 'stopped', sentences }, [...buttons, log]);
	}

	/** A button that starts more work in this section, and shows its errors. */
	button(label: string, work: () => PromiseLike<unknown>, more: Partial<Button> = {}): Button {
		const press = () => void Promise.resolve(work()).catch((error: unknown) => this.fail(error));
		return { label, press, ...more };
	}

	async notifyIfHidden(): Promise<void> {
		if (isPageVisible(this.key) || !this.isOpen) {
			return;
		}
		const { stage, title, sentences } = this.#view;
		const show = t('Show Plan');
		const notify = stage === 'stopped' ? window.showErrorMessage : window.showInformationMessage;
		if ((await notify(`${title}. ${sentences.slice(0, 2).join(' ')}`, show)) === show && this.isOpen) {
			await this.reveal();
		}
	}

	close(): void {
		this.buttons.offer([]);
		this.#closing?.dispose();
		this.#dismiss?.();
		this.#abort.abort();
		if (this.isOpen) {
			parts.delete(this.key);
			setPagePart(this.key, 'plan', undefined);
		}
	}

	#render(): void {
		if (this.isOpen) {
			const buttons = this.buttons.shown(token => commandLink(pageCommands.answerPlan, token));
			setPagePart(this.key, 'plan', planSection({ ...this.#view, steps: this.#steps, buttons }));
		}
	}
}
