import { ThemeIcon, window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import type { App } from '../app.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { targetOf } from '../clusters/cluster.ts';
import { askHosts } from './ask-hosts.ts';
import { runOnNodes } from './run-on-nodes.ts';
import { isThisMachineNode, thisMachineKey } from './this-machine.ts';
import { canCheckNodes, offersNodes } from './unresponsive.ts';
import { showResult } from '../diagnosis/show-result.ts';

const otherHostsKey = 'nodes:ssh';

/** Diagnoses this machine, or the nodes of a cluster over ssh after the user has confirmed the hosts. */
export async function checkNodes(app: App, arg?: unknown): Promise<Report | undefined> {
	if (!workspace.isTrusted) {
		throw new ExpectedError(t('Checking the nodes starts programs. Trust this workspace, or open an empty window.'), {
			next: 'trust-workspace',
		});
	}
	const key = clusterKeyOf(arg) ?? (await chooseNodes(app));
	if (key === undefined) {
		return undefined;
	}
	const found = await app.clusters.find(key);
	const cluster = found && targetOf(found) !== undefined ? found : undefined;
	const choice = key === thisMachineKey ? ({ kind: 'local' } as const) : await askHosts(app, cluster);
	if (!choice) {
		return undefined;
	}
	if (app.session.isRunning(key)) {
		throw new ExpectedError(t('This cluster is being diagnosed. Wait for the result, or cancel the diagnosis.'));
	}
	const run = await runOnNodes(app, choice, cluster);
	if (run) {
		await showResult(app, run);
	}
	return run?.report;
}

/** Clusters that do not respond are first. */
async function chooseNodes(app: App): Promise<string | undefined> {
	const item = (key: string, label: string, icon: string) => ({ key, label, iconPath: new ThemeIcon(icon) });
	const clusters = (await app.clusters.all())
		.filter(cluster => targetOf(cluster) !== undefined && canCheckNodes(app, cluster.key))
		.sort((a, b) => Number(offersNodes(app, b.key)) - Number(offersNodes(app, a.key)));
	const items = clusters.map(({ key, name }) => item(key, name, 'server'));
	if (await isThisMachineNode()) {
		items.unshift(item(thisMachineKey, t('This machine'), 'vm'));
	}
	if (items.length === 0) {
		return otherHostsKey;
	}
	items.push(item(otherHostsKey, t('Other hosts…'), 'remote'));
	return (await window.showQuickPick(items, { placeHolder: t('Select a cluster'), ignoreFocusOut: true }))?.key;
}
