import { window, type Uri } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { showPreview } from '../documents/show.ts';

/** Shows the commands for distributions that manage etcd themselves. Does not connect to clusters. */
export async function showGuide(app: App): Promise<Uri | undefined> {
	const { distributions, guidance } = await import('../../operations/maintenance/distributions.ts');
	const names = {
		k3s: 'K3s',
		rke2: 'RKE2',
		talos: 'Talos',
		openshift: 'OpenShift',
		'cluster-api': 'Cluster API',
		vks: 'VKS',
	};
	const items = distributions.map(distribution => ({ label: names[distribution], distribution }));
	const chosen = await window.showQuickPick(items, {
		placeHolder: t('Select what manages etcd'),
		ignoreFocusOut: true,
	});
	if (!chosen) {
		return undefined;
	}
	app.documents.register('guide', async key => {
		const distribution = distributions.find(each => each === key);
		return distribution && guidance(distribution);
	});
	return showPreview(app, documentUri('guide', `${chosen.label}.md`, chosen.distribution));
}
