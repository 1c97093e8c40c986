import { window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ToolHost } from '../../mcp/tool.ts';
import { listTimeline } from '../../report/page/course-section.ts';
import type { App } from '../app.ts';
import { byUrgency } from '../clusters/state-words.ts';
import { isPageVisible } from '../page/cluster-page.ts';

/** The cluster that the user last asked the chat about. A conversation stays with it while the user looks at others. */
let chosenKey: string | undefined;
/** The answers of the user hold until the window closes. */
const allowedKeys = new Set<string>();

export function chooseForAssistant(key: string): void {
	chosenKey = key;
}

/** What the tools read through this window. The shown cluster is never connected for them. */
export function createEvidenceHost(
	app: App,
): Pick<ToolHost, 'findShown' | 'withContext' | 'listTargets' | 'demandApplicationLogs'> {
	const { clusters, kubernetes, bundles, backups, connections } = app;
	return {
		findShown: () => {
			const runs = clusters
				.states()
				.toSorted(byUrgency)
				.flatMap(({ shown }) => shown ?? []);
			const run =
				runs.find(({ source }) => source.key === chosenKey) ??
				runs.find(({ source }) => isPageVisible(source.key)) ??
				runs[0];
			if (!run) {
				return undefined;
			}
			const { key, name } = run.source;
			const { course, facts } = clusters.stateOf(key);
			const live = facts.apiServerHealth?.readyz.ok === false ? undefined : kubernetes.known(key)?.opened();
			const bundle = bundles.find(key);
			return {
				key,
				name,
				facts,
				gaps: run.collected.gaps,
				live,
				report: run.report,
				objects: live ?? (bundle ?? backups.find(key))?.opened(),
				savedLogs: bundle?.open.saved.logs,
				timeline: course && listTimeline(course),
			};
		},
		withContext: async (name, work) => {
			const entry = (await kubernetes.contexts()).entries.find(({ context }) => context.name === name);
			if (!entry) {
				throw new ExpectedError(t('There is no context "{0}".', name));
			}
			return work(await (await kubernetes.cluster(entry)).open());
		},
		listTargets: async () => ({
			contexts: (await kubernetes.contexts()).entries.map(({ context }) => context.name),
			connections: (await connections.all()).map(({ connection }) => connection.name),
		}),
		demandApplicationLogs: async ({ key, name }) => {
			const allow = t('Allow');
			const detail = t(
				'Its provider then sees these logs of {0}. Quorum removes the secrets that it recognizes, but no personal data. This holds until you close the window.',
				name,
			);
			const question = t('Let the assistant read the logs of applications?');
			if (
				!allowedKeys.has(key) &&
				(await window.showWarningMessage(question, { modal: true, detail }, allow)) !== allow
			) {
				throw new ExpectedError(t('The user has not allowed the logs of applications.'));
			}
			allowedKeys.add(key);
		},
	};
}
