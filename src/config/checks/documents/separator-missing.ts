import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** Without `---`, two documents are one with duplicate keys. A program refuses it, or loses the settings of the first. */
export default configCheck({
	id: 'config/separator-missing',
	title: 'Separator between two documents is missing',
	remedy: 'Add a line "---" above this one.',
	severity: 'error',
	kinds: [
		...['kubeadm/', 'kubelet/', 'kubeproxy/', 'apiserver/', 'kubescheduler/', 'cluster-api/', 'kind/'],
		...['static-pod', 'workload', 'other/'],
	],
	*each(root, around) {
		const { id, kind, lacksSeparator } = root.document;
		if (!lacksSeparator) {
			return;
		}
		const previous = around.bundle[around.bundle.findIndex(document => document.id === id) - 1];
		const kinds = [kind, previous?.kind ?? kind];
		if (kinds.every(each => each.startsWith('other/'))) {
			return;
		}
		const message = t('A new document starts here, but the separator "---" is missing.');
		const fix = { title: t('Insert ---'), edits: [{ document: id, kind: 'insertSeparator' }] } as const;
		const severity = kinds.some(each => /^(?:kube|apiserver)/.test(each)) ? 'error' : 'warning';
		yield problemAt(entriesOf(root)[0] ?? root, message, { part: 'key', fix, severity });
	},
});
