import { ThemeIcon, window, type QuickPickItem } from 'vscode';
import { parseUpgradeTarget, readPresent } from '../../app/upgrade/check-upgrade.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { newestMinor, oldestMinor } from '../../config/schema/flags/kubernetes-flags.ts';
import type { UpgradeReport } from '../../report/upgrade/upgrade-report.ts';
import type { App } from '../app.ts';
import { diagnoseContext } from '../kubernetes/diagnose-context.ts';
import { listLocalFolders } from '../language/lint-folders.ts';
import type { SessionRun } from '../session.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { withProgress } from '../ui/progress.ts';
import { dayAndTime } from '../ui/time.ts';
import { readUpgradeInput } from './upgrade-input.ts';
import { showUpgradePage } from './upgrade-panel.ts';

const filesKey = 'files';
/** Before the key of a cluster: its last check of the nodes, and no new diagnosis. */
const nodesPrefix = 'last nodes of ';

/** Checks a cluster, by its row or key, or the `files` of the workspace. Returns the result for tests and other extensions. */
export async function checkUpgrade(app: App, cluster?: unknown, version?: unknown): Promise<UpgradeReport | undefined> {
	const key = clusterKeyOf(cluster) ?? (await pickSource(app));
	const run = key === undefined || key === filesKey ? undefined : await findRun(app, key);
	if (!run && key !== filesKey) {
		return undefined;
	}
	const input = await withProgress(t('Reading files…'), ({ signal }) => readUpgradeInput(app, run, signal));
	const to = input && (typeof version === 'string' ? version : await pickVersion(readPresent(input).from?.minor));
	return input && to !== undefined ? showUpgradePage(app, input, parseUpgradeTarget(to)) : undefined;
}

async function pickSource({ kubernetes, bundles, session }: App): Promise<string | undefined> {
	const toItem = (key: string, label: string, icon: string): QuickPickItem & { readonly key: string } => ({
		key,
		label,
		iconPath: new ThemeIcon(icon),
	});
	const { entries } = await kubernetes.contexts();
	const items = [
		...entries
			.toSorted((a, b) => Number(b.isCurrent) - Number(a.isCurrent))
			.map(({ key, context }) => toItem(key, context.name, 'server-environment')),
		...session
			.all()
			.flatMap(({ source, report, collected }) =>
				collected.facts.hosts && source.kind !== 'bundle'
					? toItem(
							nodesPrefix + source.key,
							t('Nodes of {0}, as of {1}', source.name, dayAndTime(report.takenAt)),
							'server',
						)
					: [],
			),
		...bundles.all().map(({ key, name }) => toItem(key, name, 'archive')),
		...(listLocalFolders().length > 0 ? [toItem(filesKey, t('Files of the workspace'), 'files')] : []),
	];
	if (items.length === 0) {
		throw new ExpectedError(t('Open a folder with kubeadm files, a kubeconfig or a support bundle first.'), {
			next: 'open-folder',
		});
	}
	const placeHolder = t('Select what to check');
	return items[0]?.key === filesKey
		? filesKey
		: (await window.showQuickPick(items, { placeHolder, ignoreFocusOut: true }))?.key;
}

/** What was read on the nodes counts for this long, because only the user can start that again. */
const nodesValidMs = 10 * 60_000;

async function findRun(app: App, key: string): Promise<SessionRun | undefined> {
	if (key.startsWith(nodesPrefix)) {
		const latest = app.session.latest(key.slice(nodesPrefix.length));
		if (latest && Date.now() - latest.report.takenAt < nodesValidMs) {
			return latest;
		}
		throw new ExpectedError(t('The nodes were read more than 10 minutes ago. Check them again first.'), {
			next: 'check-nodes',
		});
	}
	return (await diagnoseContext(app, key)) && app.session.latest(key);
}

/** The next minor version comes first. */
async function pickVersion(present: number | undefined): Promise<string | undefined> {
	const minors = Array.from({ length: newestMinor - oldestMinor }, (_each, index) => oldestMinor + 1 + index);
	const offered = present === undefined ? minors.toReversed() : [...minors.filter(minor => minor > present), present];
	return window.showQuickPick(
		offered.map(minor => `1.${minor}`),
		{ placeHolder: t('Select the Kubernetes version after the upgrade'), ignoreFocusOut: true },
	);
}
