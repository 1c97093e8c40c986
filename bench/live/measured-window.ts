import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { packFolder } from '../../scripts/vsix.ts';
import { openView, rowOf, startWindow } from '../../test/e2e/workbench.ts';
import type { BrowserWindow } from '../../test/support/browser-window.ts';
import { freePort } from '../../test/support/ports.ts';

/** A window with the installed VSIX, and with a second extension that measures the extension host. */
export class MeasuredWindow {
	readonly window: BrowserWindow;
	/** The folder in which the window stores states. */
	readonly stateHome: string;
	readonly #port: number;
	/** The folder for a CPU profile of each phase. */
	readonly #profiles: string | undefined;

	private constructor(window: BrowserWindow, stateHome: string, port: number, profiles: string | undefined) {
		this.window = window;
		this.stateHome = stateHome;
		this.#port = port;
		this.#profiles = profiles;
	}

	static async open(
		dir: string,
		env: Record<string, string>,
		profiles?: string,
		more: object = {},
	): Promise<MeasuredWindow> {
		const [workspace, otherVsix, port] = [join(dir, 'workspace'), join(dir, 'probe.vsix'), await freePort()];
		mkdirSync(workspace);
		await packFolder(join(import.meta.dirname, 'host-probe'), otherVsix, 'local');
		// The search for open ports is VS Code's own work, which only a remote window does.
		const settings = { 'remote.autoForwardPorts': false, 'remote.autoForwardPortsSource': 'output', ...more };
		const own = { PROBE_PORT: String(port), XDG_STATE_HOME: join(dir, 'state') };
		const window = await startWindow({ workspace, otherVsix, settings, env: { ...env, ...own } });
		await openView(window);
		return new MeasuredWindow(window, own.XDG_STATE_HOME, port, profiles);
	}

	/** Expands or collapses a row. */
	toggle(name: RegExp): Promise<void> {
		return rowOf(this.window, name).locator('.monaco-tl-twistie').click();
	}

	/** Seconds from the start of `cause` until the sidebar has this text. If it does not in time, the benchmark goes on, and fails. */
	async timeUntilShown(text: RegExp, cause: () => unknown, timeout = 15_000): Promise<number> {
		const { page } = this.window;
		const started = performance.now();
		await cause();
		try {
			// Playwright's own waiting pauses for up to half a second between two looks.
			const isShown = `${String(text)}.test(document.querySelector('.sidebar').innerText)`;
			await page.waitForFunction(isShown, undefined, { polling: 50, timeout });
		} catch (error) {
			console.error(`No ${text} in:\n${await page.locator('.sidebar').innerText()}\n${String(error)}`);
			process.exitCode = 1;
			return Infinity;
		}
		return (performance.now() - started) / 1000;
	}

	/** The longest time without a turn of the event loop, as processor time of its thread and as wall time. */
	async measureBlocks(phase: string, work: () => Promise<unknown>): Promise<{ ownMs: number; wallMs: number }> {
		return this.#profile(phase, async () => {
			await this.#ask('/blocks/start');
			await work();
			return this.#ask('/blocks/stop');
		});
	}

	/** Percent of one core, of all threads. */
	async measureIdle(seconds: number): Promise<number> {
		return this.#profile('idle', async () => {
			const before = await this.#ask<number>('/cpu');
			await setTimeout(seconds * 1000);
			return ((await this.#ask<number>('/cpu')) - before) / seconds / 10;
		});
	}

	/** In MiB, after a garbage collection. */
	async measureMemory(): Promise<{ heap: number; resident: number }> {
		const { heapUsed, rss } = await this.#ask<NodeJS.MemoryUsage>('/memory');
		return { heap: heapUsed / 1024 ** 2, resident: rss / 1024 ** 2 };
	}

	async #profile<T>(phase: string, work: () => Promise<T>): Promise<T> {
		if (this.#profiles === undefined) return work();
		await this.#ask('/profile/start');
		const result = await work();
		writeFileSync(join(this.#profiles, `${phase}.cpuprofile`), JSON.stringify(await this.#ask('/profile/stop')));
		return result;
	}

	async #ask<T>(path: string): Promise<T> {
		// The probe answers each path with its own type.
		return (await fetch(`http://127.0.0.1:${this.#port}${path}`)).json() as Promise<T>;
	}
}
