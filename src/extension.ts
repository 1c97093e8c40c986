import { l10n, workspace, type Disposable, type ExtensionContext } from 'vscode';
import { setFrontEnd } from './base/front-end.ts';
import { setLocalShell } from './base/shell/local-shell.ts';
import { setTranslations } from './base/localize.ts';
import { setTrust } from './base/trust.ts';
import { setLoginQuestions } from './net/ssh/login-questions.ts';
import type { App } from './vscode/app.ts';
import { registerClusterPages } from './vscode/page/cluster-page.ts';
import { ClusterModels } from './vscode/clusters/cluster-models.ts';
import type { Clusters } from './vscode/clusters/clusters.ts';
import { Connections } from './vscode/connection/connections.ts';
import { DataDirectories } from './vscode/storage/data-directories.ts';
import { registerDocuments } from './vscode/documents/index.ts';
import { VirtualDocuments } from './vscode/documents/virtual-documents.ts';
import { registerEditors } from './vscode/editors/index.ts';
import { FindingsView } from './vscode/findings/findings-view.ts';
import { Backups } from './vscode/backups/backups.ts';
import { OpenClusters } from './vscode/backups/open-clusters.ts';
import { OpenKeys } from './vscode/keys/open-keys.ts';
import { KubeHub } from './vscode/kubernetes/kube-hub.ts';
import { registerOtherExplorer } from './vscode/kubernetes/other-explorer.ts';
import { EditorState } from './vscode/language/editor-state.ts';
import { registerLanguage } from './vscode/language/index.ts';
import { registerLanguageModelTools } from './vscode/assistant/language-model-tools.ts';
import { registerLiveDiagnostics } from './vscode/findings/live-diagnostics.ts';
import { Log } from './vscode/log.ts';
import { registerNodeFiles } from './vscode/nodes/edit/index.ts';
import { watchInterruptedPlans } from './vscode/operations/interrupted-plans.ts';
import { registerSnapshotSchedule } from './vscode/operations/snapshot-schedule.ts';
import { registerCommands } from './vscode/register-commands.ts';
import { registerRollout } from './vscode/rollout/index.ts';
import { Session } from './vscode/session.ts';
import { onConnectionSettingsChanged, readConnections } from './vscode/settings.ts';
import { registerStatusBar } from './vscode/ui/status-bar.ts';
import { addToTerminalPath } from './vscode/terminal-path.ts';
import { registerViews } from './vscode/tree/views.ts';
import { registerUriHandler } from './vscode/uri-handler.ts';
import { watchFile } from './vscode/watch-file.ts';

/** API for other extensions: the reports of this window. */
export interface Api {
	readonly session: Session;
	readonly clusters: Pick<Clusters, 'stateOf' | 'onDidChange'>;
}

let activeClusters: ClusterModels | undefined;

/** VS Code waits a few seconds for this, so a window that reloads right after a change restores the state after it. */
export async function deactivate(): Promise<void> {
	await activeClusters?.untilStored();
}

/** Registers all parts. Reads no files, opens no connections, and starts no programs; large modules are imported on first use. */
export function activate(context: ExtensionContext): Api {
	setTranslations(l10n.bundle ?? {});
	setFrontEnd('editor');
	setLocalShell(process.platform, process.env);
	setTrust(() => workspace.isTrusted);
	const session = new Session();
	const log = new Log();
	setLoginQuestions(async () =>
		(await import('./vscode/nodes/editor-questions.ts')).openEditorQuestions(context.secrets, log),
	);
	let watching: Disposable | undefined;
	const openFile = async () => {
		const file = await import('./app/connections.ts');
		// Other windows change it, too.
		watching ??= watchFile(file.userConnectionsFile(), () => connections.refresh());
		return file;
	};
	const connections: Connections = new Connections(openFile, context.secrets, {
		read: readConnections,
		onDidChange: onConnectionSettingsChanged,
	});
	const documents = new VirtualDocuments(session);
	const clusters: ClusterModels = new ClusterModels(() => app);
	activeClusters = clusters;
	const app: App = {
		extensionUri: context.extensionUri,
		version: String(context.extension.packageJSON.version),
		globalState: context.globalState,
		workspaceState: context.workspaceState,
		storageUri: context.storageUri ?? context.globalStorageUri,
		clusters,
		connections,
		session,
		findingsView: new FindingsView(),
		documents,
		dataDirectories: new DataDirectories(),
		kubernetes: new KubeHub(log, context.globalState),
		backups: new Backups(),
		bundles: new OpenClusters(bundle => bundle.close()),
		openKeys: new OpenKeys(),
		editing: new EditorState(),
		log,
	};
	registerDocuments(app);
	addToTerminalPath(context);
	context.subscriptions.push(
		log,
		connections,
		{ dispose: () => watching?.dispose() },
		clusters.start(),
		app.openKeys,
		app.editing,
		documents,
		registerCommands(app),
		registerViews(app),
		registerOtherExplorer(app),
		registerLiveDiagnostics(app),
		registerLanguage(app),
		registerLanguageModelTools(app),
		registerRollout(app),
		registerEditors(app),
		registerNodeFiles(app),
		registerStatusBar(app),
		registerClusterPages(app),
		registerSnapshotSchedule(app),
		watchInterruptedPlans(app),
		registerUriHandler(app),
	);
	return { session, clusters: app.clusters };
}
