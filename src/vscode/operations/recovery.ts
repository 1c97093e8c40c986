import { join } from 'node:path';
import { Uri, window, workspace } from 'vscode';
import type { Survey } from '../../operations/run/recover/recover.ts';
import { t } from '../../base/localize.ts';
import type { HostsFile } from '../../operations/recovery/hosts-file.ts';
import type { Way } from '../../operations/recovery/decide.ts';
import type { App } from '../app.ts';
import { accessOf, type Secrets } from '../../connect/connect.ts';
import { ExpectedError } from '../../base/errors.ts';
import type { Access } from '../../net/access.ts';
import { secretsFor } from '../connection/ask-secrets.ts';
import { chooseConnection } from '../ui/choose.ts';
import { resolvePaths } from '../connection/local-paths.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { knownHostsOf, type KnownHosts } from './known-hosts.ts';
import { showBehindPrompt } from '../documents/show.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { clusterOf } from '../clusters/cluster.ts';
import { rememberHosts } from '../nodes/remembered-hosts.ts';
import { withProgress } from '../ui/progress.ts';

/** A cluster with the access to its hosts and to etcd. */
export interface ClusterHosts {
	readonly saved: SavedConnection;
	readonly secrets: Secrets;
	readonly hosts: HostsFile;
}

/** `arg` is a connection or a hosts file; asks for the rest. `undefined` if the user cancels. */
export async function chooseClusterHosts(app: App, arg: unknown): Promise<ClusterHosts | undefined> {
	if (!workspace.isTrusted) {
		throw new ExpectedError(
			t(
				'Recovery starts ssh with settings from a file, which an untrusted workspace could use to run programs. Trust this workspace, or open an empty window.',
			),
		);
	}
	const file = arg instanceof Uri || /\.json$/.test(String(arg)) ? hostsFileOf(arg) : undefined;
	const saved = await chooseConnection(app, file === undefined ? arg : undefined);
	const hosts =
		saved &&
		(file === undefined
			? await chooseHosts(app, saved, knownHostsOf(app.session.all(), saved))
			: await readHostsOf(app, saved, file));
	const secrets = saved && hosts && (await secretsFor(app, saved));
	return saved && hosts && secrets && { saved, hosts, secrets };
}

/** Inspects the hosts and shows the result. If data that could not be read prevents a method, asks whether it is lost. */
export async function inspectHosts(app: App, cluster: ClusterHosts): Promise<Survey | undefined> {
	const { saved, secrets, hosts } = cluster;
	const seen = await surveyHosts(hosts, await accessOf(resolvePaths(saved), secrets));
	if (!seen) {
		return undefined;
	}
	await showSurvey(app, seen);
	const lost = seen.decision.withheld === undefined ? [] : await chooseLost(seen);
	if (lost === undefined || lost.length === 0) {
		return lost && seen;
	}
	const { withLost } = await import('../../operations/recovery/hosts-file.ts');
	return inspectHosts(app, { ...cluster, hosts: withLost(hosts, lost) });
}

/** Nothing is selected at first, so that Enter declares no host lost. */
async function chooseLost({ decision }: Survey): Promise<string[] | undefined> {
	const chosen = await window.showQuickPick(
		decision.unread.map(({ name, reason }) => ({ label: name, detail: reason })),
		{
			title: t('These hosts could not be read and may have the latest data'),
			placeHolder: t('Select only hosts whose data is lost for good. Select none to continue without that.'),
			canPickMany: true,
			ignoreFocusOut: true,
		},
	);
	return chosen?.map(({ label }) => label);
}

/** The hosts of a cluster: from a file of the workspace, or from known addresses, with the user's ssh configuration. */
async function chooseHosts(
	app: App,
	saved: SavedConnection,
	known: readonly KnownHosts[],
): Promise<HostsFile | undefined> {
	const found = await workspace.findFiles('**/hosts.json', '**/node_modules/**', 20);
	const own = known.map(({ source, addresses }) => ({
		label: t('Hosts of {0}', source),
		detail: addresses.join(', '),
		path: undefined,
		addresses,
	}));
	const other = { label: t('Other file…'), path: undefined };
	const items = [...found.map(uri => ({ label: workspace.asRelativePath(uri), path: uri.fsPath })), ...own, other];
	const placeHolder = t('Select the hosts. Quorum connects with ssh and first only reads.');
	const chosen = await window.showQuickPick(items, { placeHolder, ignoreFocusOut: true });
	const { hostsAt } = await import('../../operations/run/recover/recover.ts');
	const addresses = own.find(each => each === chosen)?.addresses;
	if (addresses) {
		return hostsAt(addresses, saved.connection.name);
	}
	const [picked] = chosen === other ? ((await window.showOpenDialog({ filters: { JSON: ['json'] } })) ?? []) : [];
	const path = chosen?.path ?? picked?.fsPath;
	return path === undefined ? undefined : readHostsOf(app, saved, path);
}

/** A valid file is then also offered for checking the nodes. */
async function readHostsOf(app: App, saved: SavedConnection, path: string): Promise<HostsFile> {
	const hosts = await (await import('../../operations/run/recover/recover.ts')).readHosts(path);
	await rememberHosts(app.globalState, clusterOf(saved), path);
	return hosts;
}

/** Inspects all hosts in parallel without changing them. `undefined` if the user cancels. */
async function surveyHosts(hosts: HostsFile, access: Access): Promise<Survey | undefined> {
	const { survey } = await import('../../operations/run/recover/recover.ts');
	return withProgress(t('Checking the hosts'), ({ signal, report }) =>
		survey(hosts, { signal, access, progress: (host, message) => report(`${host}: ${message}`) }),
	);
}

/** Shows the survey in a page that stays open next to the prompts. */
async function showSurvey(app: App, { id, assessments, decision, snapshots, foreignSnapshots }: Survey): Promise<void> {
	const { surveyText } = await import('../../operations/recovery/survey-text.ts');
	const fence = '````';
	surveys.set(
		id,
		`# ${t('etcd data on the hosts')}\n\n${fence}text\n${surveyText(assessments, decision, snapshots, foreignSnapshots)}\n${fence}\n`,
	);
	app.documents.register('survey', async key => surveys.get(key));
	await showBehindPrompt(app, documentUri('survey', `${t('etcd data on the hosts')}.md`, id));
}

const surveys = new Map<string, string>();

/** Prompts for a method, the best one first, with reasons and possible losses. */
export async function chooseWay({ decision }: Survey): Promise<Way | undefined> {
	const [{ isRecovery }, { wayInWords }] = await Promise.all([
		import('../../operations/recovery/decide.ts'),
		import('../../operations/recovery/survey-text.ts'),
	]);
	const items = decision.ways.filter(isRecovery).map((way, index) => ({
		label: wayInWords(way.kind),
		description: index === 0 ? t('recommended') : '',
		detail: [...way.reasons, ...way.losses].join(' '),
		way,
	}));
	const placeHolder = t('Select a recovery method. You can review the plan before it runs.');
	return (await window.showQuickPick(items, { placeHolder, ignoreFocusOut: true }))?.way;
}

/** Prompts for a saved snapshot or any file. `undefined` if the user cancels. */
export async function chooseSnapshot(
	{ snapshots }: Pick<Survey, 'snapshots'>,
	foreign: Survey['foreignSnapshots'] = [],
): Promise<string | undefined> {
	const other = { label: t('Other file…'), path: undefined };
	const saved = [...snapshots, ...foreign].map(({ path, takenAt, revision }, index) => ({
		label: path,
		detail: index < snapshots.length ? '' : t('From an earlier cluster with the same ID'),
		description: t('{0}, revision {1}', new Date(takenAt).toLocaleString(), revision),
		path,
	}));
	const placeHolder = t('Select a snapshot. Quorum verifies it before it shows the plan.');
	const chosen =
		saved.length === 0 ? other : await window.showQuickPick([...saved, other], { placeHolder, ignoreFocusOut: true });
	if (chosen !== other) {
		return chosen?.path;
	}
	return (await window.showOpenDialog({ title: placeHolder }))?.[0]?.fsPath;
}

function hostsFileOf(arg: unknown): string | undefined {
	return arg instanceof Uri ? arg.fsPath : typeof arg === 'string' ? join(arg) : undefined;
}
