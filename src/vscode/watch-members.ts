import type { Disposable, WebviewPanel } from 'vscode';
import { BackOff } from '../base/back-off.ts';
import type { App } from './app.ts';
import { resolvePaths } from './connection/local-paths.ts';
import { readRunSettings } from './settings.ts';
import { clockTime } from './time.ts';

/** Pause between two requests to each member while the page is visible. */
const pauseMs = 10_000;

/** Keeps the members on a cluster page up to date while it is visible: one status request for each member. */
export function watchMembers(app: App, key: string, panel: WebviewPanel): Disposable {
	const backOff = new BackOff();
	let abort: AbortController | undefined;
	let timer: NodeJS.Timeout | undefined;
	const stop = () => {
		clearTimeout(timer);
		abort?.abort();
		abort = undefined;
	};
	const later = (isAnswered: boolean) => {
		const mine = abort;
		const pause = Math.max(pauseMs, backOff.pauseAfter(isAnswered ? Infinity : 0));
		timer = setTimeout(() => mine && void look(mine.signal), pause);
	};
	const look = async (signal: AbortSignal) => {
		let isAnswered = false;
		try {
			isAnswered = app.session.isRunning(key) || (await update(app, key, panel, signal));
		} catch (error) {
			app.log.failure(error);
		}
		if (!signal.aborted) {
			later(isAnswered);
		}
	};
	const follow = () => {
		stop();
		if (panel.visible) {
			abort = new AbortController();
			later(true);
		}
	};
	follow();
	const listening = panel.onDidChangeViewState(follow);
	return {
		dispose: () => {
			listening.dispose();
			stop();
		},
	};
}

/** Returns whether any member responded. Recordings and clusters without a saved password are not asked. */
async function update(app: App, key: string, { webview }: WebviewPanel, signal: AbortSignal): Promise<boolean> {
	const run = app.session.latest(key);
	const saved = run?.source.kind === 'connection' ? await app.connections.find(key) : undefined;
	const secrets = saved && (await app.connections.secretsOf(saved));
	if (!run || !saved || !secrets || (saved.connection.user !== undefined && secrets.password === undefined)) {
		return true;
	}
	const [{ pollMembers }, { changesPart, membersPart }] = await Promise.all([
		import('../app/live-members.ts'),
		import('../report/page/page.ts'),
	]);
	const { members, facts, changes } = await pollMembers(
		resolvePaths(saved),
		secrets,
		run,
		readRunSettings().timeoutMs,
		signal,
	);
	if (!signal.aborted && app.session.latest(key) === run) {
		const parts = [
			{ part: '#changes', html: changesPart(changes, clockTime(Date.now())).html },
			{ part: '#members', html: membersPart({ report: { ...run.report, members }, facts }).html },
		];
		await webview.postMessage(parts);
	}
	return members.some(({ reachable }) => reachable);
}
