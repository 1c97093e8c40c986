import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commands, extensions, lm, window, type InputBoxOptions } from 'vscode';
import { calls } from '../../src/etcd/client/calls.ts';
import { livePaths } from '../../src/etcd/client/live-paths.ts';
import { recordRpcs, type RpcRecorder } from '../support/rpc-recorder.ts';
import { removeTempDir } from '../support/temp-dir.ts';
import { activate, diagnose, eventually, extensionId, pause, scene } from './window.ts';

const name = 'recorded';
/** Answers for input boxes; the first valid one is used. */
const texts = ['http://127.0.0.1:9', '127.0.0.1:9', '8GiB', '1'];

/** Runs every command of the manifest with all of its choices on a read-only connection. */
describe('With a locked connection,', function () {
	this.timeout(900_000);
	let recorders: RpcRecorder[];
	let memberId: string;
	let restore: () => void;
	let restorePages: () => void;
	/** The enabled buttons of the plan that a page has shown last. */
	let questions: readonly PlanLink[] = [];
	let isAsking = false;
	let choose: (count: number, question?: string) => number;

	before(async () => {
		await activate();
		await commands.executeCommand('workbench.action.closeAllEditors');
		restorePages = watchPlans((links, isReview) => ([questions, isAsking] = [links, isReview]));
		recorders = await Promise.all(scene.healthy.map(recordRpcs));
		saveConnection({});
		restore = answerQuestions((count, question) => choose(count, question));
	});
	after(async () => {
		restore();
		restorePages();
		recorders.forEach(recorder => recorder.close());
	});

	function saveConnection(more: object): void {
		const file = join(scene.configHome, 'quorum', 'connections.json');
		// The harness and this test write the file.
		const others = (JSON.parse(readFileSync(file, 'utf8')) as { name: string }[]).filter(each => each.name !== name);
		const own = { name, endpoints: recorders.map(({ url }) => url), ...more };
		writeFileSync(file, JSON.stringify([...others, own]));
	}

	const linkOf = (label: string) =>
		eventually(`a plan with the button ${label}`, () => questions.find(each => each.label === label)?.token);

	const answer = (token: unknown) => commands.executeCommand('quorum.answerPlan', token);

	/** Runs a command to its end, and closes custom prompts and the page on which a plan waits. */
	async function run(command: string): Promise<void> {
		let isOver = false;
		const node = { key: `user:${name}`, memberId };
		const ended = Promise.resolve(commands.executeCommand(command, node)).finally(() => (isOver = true));
		const wait = () => Promise.race([ended, pause(50)]);
		for (await wait(); !isOver; await wait()) {
			await commands.executeCommand('workbench.action.closeQuickOpen');
			if (isAsking) {
				isAsking = false;
				await commands.executeCommand('workbench.action.closeAllEditors');
			}
		}
		await ended;
	}

	/** Runs a command once for each combination of its choices. Returns their number. */
	async function runAllChoices(command: string): Promise<number> {
		let runs = 0;
		for (let path: readonly number[] | undefined = []; path; runs++) {
			const counts: number[] = [];
			const wanted: readonly number[] = path;
			const asked = new Set<string>();
			choose = (count, question = crypto.randomUUID()) => {
				// A list that returns, as after Try Again, is canceled.
				const isRepeated = asked.has(question);
				asked.add(question);
				return isRepeated ? -1 : (wanted[counts.push(count) - 1] ?? 0);
			};
			await run(command);
			path = nextPath(wanted, counts);
			assert.ok(runs < 50, `${command} has no end`);
		}
		return runs;
	}

	const sent = () => recorders.flatMap(recorder => recorder.calls);
	const allowed = new Set([
		...livePaths,
		...Object.values(calls).map(call =>
			// Each builder has at most two parameters, for which these arguments are valid.
			typeof call === 'function' ? (call as (...args: unknown[]) => { path: string })('1', '1').path : call.path,
		),
	]);
	const unexpected = () =>
		sent()
			.filter(({ path, request }) => !allowed.has(path) || (path.endsWith('/Alarm') && request.length > 0))
			.map(({ path }) => path);

	it('a tool for assistants works without a connection', async () => {
		const options = { input: { check: 'etcd/alarm-nospace' }, toolInvocationToken: undefined };
		const { content } = await lm.invokeTool('quorum_explain_check', options);
		assert.match(JSON.stringify(content), /NOSPACE/);
		assert.deepEqual(sent(), []);
	});

	it('every command sends only read-only calls', async () => {
		memberId = (await diagnose(name)).members[0]?.id ?? '';
		// Another test validates the manifest.
		const manifest = extensions.getExtension(extensionId)?.packageJSON as {
			readonly contributes: {
				readonly commands: readonly { readonly command: string }[];
				readonly languageModelTools: readonly { readonly name: string }[];
			};
		};
		// Only the first one connects to etcd. It runs the same diagnosis as the commands, after a prompt that a test cannot answer.
		assert.deepEqual(
			manifest.contributes.languageModelTools.map(({ name }) => name),
			[
				'quorum_diagnose',
				'quorum_inspect_files',
				'quorum_lint_files',
				'quorum_explain_check',
				'quorum_read_logs',
				'quorum_read_objects',
				'quorum_read_events',
				'quorum_read_timeline',
			],
		);
		const runs = new Map<string, number>();
		for (const { command } of manifest.contributes.commands) {
			runs.set(command, await runAllChoices(command));
			assert.deepEqual(unexpected(), [], command);
		}
		// The lists omit what the live state rules out, such as canceling a downgrade.
		assert.ok((runs.get('quorum.operateCluster') ?? 0) >= 6, 'not all choices were tested');
		assert.ok((runs.get('quorum.operateMember') ?? 0) >= 5, 'not all choices were tested');
		assert.ok(sent().length > 100, `only ${sent().length} calls were recorded`);
	});

	it('changing calls are recorded after it is unlocked and the plan is approved', async () => {
		saveConnection({ access: 'operations' });
		await commands.executeCommand('quorum.refreshClusters');
		const before = process.env['XDG_STATE_HOME'];
		const state = mkdtempSync(join(tmpdir(), 'quorum-state-'));
		process.env['XDG_STATE_HOME'] = state;
		const plan = () => commands.executeCommand('quorum.saveSnapshot', `user:${name}`);
		try {
			const dropped = plan();
			const stale = await linkOf('Run Plan');
			await commands.executeCommand('workbench.action.closeAllEditors');
			assert.deepEqual(await dropped, { outcome: 'refused' });
			questions = [];
			const ended = plan();
			const token = await linkOf('Run Plan');
			for (const wrong of [stale, undefined, true, 'Run Plan', `user:${name}`]) {
				assert.equal(await answer(wrong), false);
			}
			assert.deepEqual(unexpected(), []);
			assert.deepEqual(await Promise.all([answer(token), answer(token)]), [true, false]);
			assert.deepEqual(await ended, { outcome: 'completed' });
			assert.deepEqual(unexpected(), ['/etcdserverpb.Maintenance/Snapshot']);
		} finally {
			Object.assign(process.env, { XDG_STATE_HOME: before });
			removeTempDir(state);
		}
	});
});

interface PlanLink {
	readonly label: string;
	readonly token: string;
}

/** A test cannot click in a webview, so it reads the links of plans from what is sent to new pages. */
function watchPlans(onShown: (links: readonly PlanLink[], isReview: boolean) => void): () => void {
	const { createWebviewPanel } = window;
	const read = (text: string) => {
		const links = text.matchAll(/command:quorum\.answerPlan\?%5B%22([\w-]+)%22%5D[^>]*>([^<]+)</g);
		if (text.includes('card plan')) {
			onShown(
				[...links].map(([, token = '', label = '']) => ({ label, token })),
				text.includes('card plan review'),
			);
		}
	};
	Object.assign(window, {
		createWebviewPanel: (...args: Parameters<typeof createWebviewPanel>) => {
			const panel = createWebviewPanel(...args);
			const post = panel.webview.postMessage.bind(panel.webview);
			panel.webview.postMessage = message => (read(JSON.stringify(message)), post(message));
			return panel;
		},
	});
	return () => Object.assign(window, { createWebviewPanel });
}

/** Returns the next combination of choices, like a counter; undefined after the last one. */
function nextPath(path: readonly number[], counts: readonly number[]): number[] | undefined {
	const taken = counts.map((_, index) => path[index] ?? 0);
	const last = taken.findLastIndex((index, at) => index + 1 < (counts[at] ?? 0));
	return last < 0 ? undefined : [...taken.slice(0, last), (taken[last] ?? 0) + 1];
}

/** Answers prompts: uses `choose` for lists and a valid text for input boxes, and cancels file dialogs and messages. */
function answerQuestions(choose: (count: number, question?: string) => number): () => void {
	const { showQuickPick, showInputBox, showOpenDialog, showSaveDialog } = window;
	const { showErrorMessage, showInformationMessage, showWarningMessage } = window;
	const cancel = async () => undefined;
	Object.assign(window, {
		showQuickPick: async (
			items: Promise<readonly unknown[]> | readonly unknown[],
			options?: { canPickMany?: boolean; placeHolder?: string },
		) => {
			const offered = await items;
			const chosen = offered[choose(offered.length, options?.placeHolder)];
			return options?.canPickMany && chosen ? [chosen] : chosen;
		},
		showInputBox: async ({ value = '', validateInput }: InputBoxOptions = {}) => {
			for (const text of [value, ...texts]) {
				if (text !== '' && !(await validateInput?.(text))) {
					return text;
				}
			}
			return undefined;
		},
		showOpenDialog: cancel,
		showSaveDialog: cancel,
		showErrorMessage: cancel,
		showInformationMessage: cancel,
		showWarningMessage: cancel,
	});
	return () =>
		Object.assign(window, {
			showQuickPick,
			showInputBox,
			showOpenDialog,
			showSaveDialog,
			showErrorMessage,
			showInformationMessage,
			showWarningMessage,
		});
}
