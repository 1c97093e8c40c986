import { ThemeIcon, Uri, window, workspace, type QuickPickItem } from 'vscode';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { accessOf } from '../../connect/connect.ts';
import { isAssessed } from '../../operations/recovery/assessment.ts';
import { isRecovery } from '../../operations/recovery/decide.ts';
import { withLost } from '../../operations/recovery/hosts-file.ts';
import { manualRecoveryPage } from '../../operations/recovery/manual-steps.ts';
import { surveyPage } from '../../operations/recovery/survey-page.ts';
import { findFailedLogins, findLosable, findSurvivors, withLogin } from '../../operations/recovery/unread-options.ts';
import { survey, type Survey } from '../../operations/run/recover/recover.ts';
import type { App } from '../app.ts';
import { resolvePaths } from '../connection/local-paths.ts';
import { showBehindPrompt } from '../documents/show.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { askLogin } from '../nodes/ask-login.ts';
import { withProgress } from '../ui/progress.ts';
import { chooseHosts, rememberLogins, type ClusterHosts } from './recovery-hosts.ts';

/** `cluster` has the changes that the user made to the hosts. */
export interface Inspected {
	readonly cluster: ClusterHosts;
	readonly seen: Survey;
}

type Purpose = 'recover' | 'restore';

/** `ask`: the user has canceled, and returns to the list. */
type Outcome = ClusterHosts | 'ask' | 'continue' | 'leave';

interface Option extends QuickPickItem {
	take(): Outcome | Promise<Outcome>;
}

/** Inspects the hosts and shows the result. While data that could not be read is in the way, offers what can be done. */
export async function inspectHosts(app: App, cluster: ClusterHosts, purpose: Purpose): Promise<Inspected | undefined> {
	const seen = await surveyHosts(app, cluster);
	if (!seen) {
		return undefined;
	}
	await showPage(app, t('etcd data on the hosts'), seen.id, surveyPage(seen));
	const { withheld, unread } = seen.decision;
	const isInTheWay = purpose === 'restore' ? unread.length > 0 : withheld !== undefined;
	let outcome: Outcome = isInTheWay ? 'ask' : 'continue';
	while (outcome === 'ask') {
		const chosen = await window.showQuickPick(listOptions(app, { cluster, seen }, purpose), {
			title: t('Could not read the data of {0}', namesOf(unread.map(({ name }) => name))),
			placeHolder: t('It can be the latest data. Select how to continue.'),
			ignoreFocusOut: true,
		});
		outcome = (await chosen?.take()) ?? 'leave';
	}
	if (typeof outcome === 'object') {
		return inspectHosts(app, outcome, purpose);
	}
	return outcome === 'continue' ? { cluster, seen } : undefined;
}

function listOptions(app: App, { cluster, seen }: Inspected, purpose: Purpose): Option[] {
	const { saved, hosts } = cluster;
	const { ways, withheld, choice } = seen.decision;
	const failed = findFailedLogins(seen);
	const survivors = purpose === 'recover' ? findSurvivors(seen) : [];
	const canContinue =
		purpose === 'recover'
			? ways.some(isRecovery) || choice !== undefined
			: !withheld && seen.assessments.some(isAssessed);
	const option = (icon: string, label: string, detail: string, take: Option['take'], isOffered = true): Option[] =>
		isOffered ? [{ label, detail, take, iconPath: new ThemeIcon(icon) }] : [];
	const changeLogin = async (): Promise<Outcome> => {
		const [before] = hosts.hosts.flatMap(host => ('ssh' in host && failed.includes(host.name) ? host.ssh : []));
		const login = await askLogin(t('SSH login for {0}', namesOf(failed)), before);
		if (!login) {
			return 'ask';
		}
		const changed = { ...cluster, hosts: withLogin(hosts, failed, login) };
		await rememberLogins(app, changed);
		return changed;
	};
	const declareLost = async (): Promise<Outcome> => {
		const lost = await chooseLost(seen);
		return lost.length === 0 ? 'ask' : { ...cluster, hosts: withLost(hosts, lost) };
	};
	const changeHosts = async (): Promise<Outcome> => {
		const chosen = await chooseHosts(app, saved);
		return chosen ? { ...cluster, file: undefined, ...chosen } : 'ask';
	};
	const showSteps = () => showManualSteps(app, saved.connection.name, survivors).then(() => 'leave' as const);
	const losable = findLosable(seen).map(({ name }) => name);
	return [
		...option('key', t('Enter SSH User and Port…'), namesOf(failed), changeLogin, failed.length > 0),
		...option('refresh', t('Try Again'), '', () => cluster),
		...option('server', t('Select Other Hosts…'), '', changeHosts),
		...option('json', t('Edit Hosts File'), t('For keys, passwords and data directories'), () =>
			editHostsFile(cluster),
		),
		...option(
			'book',
			t('Show Manual Steps'),
			t('For {0}, without SSH from this machine', namesOf(survivors)),
			showSteps,
			survivors.length > 0,
		),
		...option(
			'arrow-right',
			t('Continue Without This Data'),
			t('The plan lists what you can lose'),
			() => 'continue',
			canContinue,
		),
		...option('warning', t('Declare Hosts Lost…'), namesOf(losable), declareLost, losable.length > 0),
	];
}

/** Nothing is selected at first, so that Enter declares no host lost. */
async function chooseLost(seen: Survey): Promise<string[]> {
	const chosen = await window.showQuickPick(
		findLosable(seen).map(({ name }) => ({ label: name })),
		{
			title: t('These hosts may have the latest data'),
			placeHolder: t('Select only hosts whose data is lost for good'),
			canPickMany: true,
			ignoreFocusOut: true,
		},
	);
	return chosen?.map(({ label }) => label) ?? [];
}

/** Without a file, opens a new one with the hosts, and leaves it to the user to save it. */
async function editHostsFile({ hosts, file }: ClusterHosts): Promise<Outcome> {
	const entries = hosts.hosts.flatMap(host =>
		'ssh' in host
			? {
					name: host.name,
					host: host.ssh.destination,
					username: host.ssh.user ?? '',
					port: host.ssh.port,
					private_key: '',
				}
			: [],
	);
	const content = `${JSON.stringify(entries, undefined, 2)}\n`;
	await window.showTextDocument(
		await (file === undefined
			? workspace.openTextDocument({ language: 'json', content })
			: workspace.openTextDocument(Uri.file(file))),
	);
	void window.showInformationMessage(
		t('Save the file, then start again and select it. Quorum lists each hosts.json of the workspace.'),
	);
	return 'leave';
}

/** Inspects all hosts in parallel without changing them. `undefined` if the user cancels. */
async function surveyHosts({ clusters }: App, { saved, secrets, hosts }: ClusterHosts): Promise<Survey | undefined> {
	const access = await accessOf(resolvePaths(saved), secrets);
	const { endpoints, lastKnown } = await clusters.connectionOf(saved);
	const urls = [...endpoints, ...(lastKnown?.urls ?? [])];
	const members = [...clusters.stateOf(saved.key).members, ...urls.map(endpoint => ({ name: '', endpoint }))];
	return withProgress(t('Checking the hosts'), ({ signal, report }) =>
		survey(hosts, { signal, access, members, progress: (host, message) => report(`${host}: ${message}`) }),
	);
}

export function showManualSteps(app: App, cluster: string, survivors: readonly string[]): Promise<void> {
	return showPage(app, t('Manual recovery'), cluster, manualRecoveryPage(cluster, survivors));
}

const pages = new Map<string, string>();

/** The page stays open next to the prompts. */
async function showPage(app: App, title: string, id: string, markdown: string): Promise<void> {
	pages.set(id, markdown);
	app.documents.register('survey', async key => pages.get(key));
	await showBehindPrompt(app, documentUri('survey', `${title}.md`, id));
}
