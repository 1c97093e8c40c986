import { fileOf } from '../../analysis/belonging-together.ts';
import { besides, configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, rootOf, textAt, type Site } from '../../analysis/config-tree.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { t } from '../../../base/localize.ts';
import { apiServersOf, etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { memoize } from '../../../base/memoize.ts';

/** The kubelet starts all files in its folder except hidden ones, also backups. Of two pods with one name, one runs. */
export default configCheck({
	id: 'config/static-pod-copied',
	title: 'Two manifests define the same static pod',
	remedy: 'Move the copy out of the directory. Renaming it does not help, unless the new name begins with a dot.',
	// Source: extractFromDir of the kubelet.
	severity: 'warning',
	comparesFiles: true,
	kinds: ['static-pod'],
	*each(root, around) {
		const { bundle } = root.document;
		const own = identityOf(root, around);
		const name = fieldAt(root, 'metadata', 'name');
		// Output of `kubectl get -o yaml` is not started by a kubelet.
		const isLive = (site: Site) => fieldAt(site, 'metadata', 'uid') !== undefined;
		const duplicate = besides(root.document, around.documents).find(
			other =>
				other.kind === 'static-pod' &&
				other.bundle !== bundle &&
				[other, root.document].some(isWhereKubeletReads) &&
				!isLive(rootOf(other)) &&
				identityOf(rootOf(other), around) === own,
		);
		if (name && own !== undefined && duplicate && !isLive(root)) {
			yield problemAt(name, t('Another file in this directory defines the same pod.'));
		}
	},
});

/** In a folder of a kubelet, or with the name that kubeadm gives it. Variants of a pod in other folders are examples. */
function isWhereKubeletReads(document: ConfigDocument): boolean {
	const [name, folder = ''] = fileOf(document).split(/[/\\]/).reverse();
	return /manifests$|^kubelet\.d$/.test(folder) || name === `${textAt(rootOf(document), 'metadata', 'name')}.yaml`;
}

const identifyOnce = memoize((_document: ConfigDocument, root: Site, around: Surroundings) => identityIn(root, around));

/** Files of several nodes can be in one folder: those are not copies. */
function identityOf(root: Site, around: Surroundings): string | undefined {
	return identifyOnce(root.document, root, around);
}

function identityIn(root: Site, around: Surroundings): string | undefined {
	const name = textAt(root, 'metadata', 'name');
	const members = etcdProcessesOf(root, around).map(process => settingOf(process, 'name')?.text);
	const servers = apiServersOf(root, around).map(server => settingOf(server, 'advertise-address')?.text);
	return name === undefined
		? undefined
		: [name, textAt(root, 'metadata', 'namespace'), ...members, ...servers].join(' ');
}
