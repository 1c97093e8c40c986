import { t } from '../../../base/localize.ts';
import { configCheck, isWhole } from '../../analysis/config-check.ts';
import { booleanOf, fieldAt, isOpaque, problemAt } from '../../analysis/config-tree.ts';
import { defaultEvictionHard } from '../../kubeadm/kubelet-values.ts';
import { canHideFields } from '../../kubeadm/value.ts';
import { componentsOf, settingOf } from '../../schema/components.ts';
import { resourceProblem } from '../../schema/flags/flag-types.ts';

/** One hard threshold replaces all default ones. The kubelet then lets the memory or the disk of its node run out. */
export default configCheck({
	id: 'config/eviction-defaults-lost',
	title: 'Eviction threshold turns off the default ones',
	remedy:
		'Set each threshold that you need. From Kubernetes 1.33, you can set mergeDefaultEvictionSettings: true instead.',
	severity: 'warning',
	kinds: ['kubelet/KubeletConfiguration', 'kubeadm/InitConfiguration', 'kubeadm/JoinConfiguration'],
	*each(root, around) {
		const merges = fieldAt(root, 'mergeDefaultEvictionSettings');
		for (const kubelet of booleanOf(merges) || isOpaque(merges) || canHideFields(root)
			? []
			: componentsOf(root, around, 'kubelet')) {
			const setting = settingOf(kubelet, 'eviction-hard');
			const text = setting?.text ?? '';
			// A threshold of 0 % shows that eviction is turned off on purpose, as in test clusters.
			if (
				!setting ||
				!/[<=]/.test(text) ||
				/[<=]0%/.test(text) ||
				canHideFields(setting.site) ||
				(setting.isField && !isWhole(root.document))
			) {
				continue;
			}
			const missing = Object.entries(defaultEvictionHard).filter(([signal]) => !text.includes(signal));
			const message = !text.includes('fs.available')
				? t(
						'The kubelet no longer evicts pods when the disk fills, because these thresholds become 0: {0}.',
						listSignals(missing),
					)
				: !text.includes('memory.available') &&
					t(
						'The kubelet no longer evicts pods when memory runs out, because these thresholds become 0: {0}.',
						listSignals(missing),
					);
			const edits = missing.map(
				([key, value]) =>
					({ document: root.document.id, kind: 'insert', path: setting.site.path, key, value }) as const,
			);
			if (message && resourceProblem('eviction-hard', text) === undefined) {
				yield problemAt(setting.nameSite, message, {
					part: setting.namePart,
					...(setting.isField
						? { fix: { title: t('Add the default thresholds'), edits } }
						: { remedy: t('Set each threshold that you need.') }),
				});
			}
		}
	},
});

function listSignals(thresholds: readonly (readonly [string, string])[]): string {
	return thresholds.map(([signal]) => signal).join(', ');
}
