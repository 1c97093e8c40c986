import { configCheck } from '../../analysis/config-check.ts';
import { fieldsOf, problemAt, renameFix, setFix, sitesAt, textsAt } from '../../analysis/config-tree.ts';
import type { ScalarSite, Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { isPlaceholder } from '../../../base/placeholder.ts';
import { componentReaderOf } from '../../schema/component-readers.ts';
import { asUnknown, isTypo, newerGapOf } from '../../schema/coverage.ts';
import { findStringFields } from '../../schema/strings/string-fields.ts';
import { kubernetesOf } from '../../schema/targets.ts';

/**
 * kubeadm passes many strings on without a check. The kubelet or kube-proxy then exits, or the kubelet refuses a static
 * pod, and the cluster does not come up.
 */
export default configCheck({
	id: 'config/field-value-invalid',
	title: 'Field value is invalid',
	remedy: 'Correct the value.',
	severity: 'error',
	kinds: ['kubeadm/', 'kubelet/KubeletConfiguration', 'kubeproxy/'],
	*each(root, around) {
		const { version, source } = kubernetesOf(around.bundle, around.targets);
		const minor = source === 'newest' ? undefined : version.minor;
		for (const { pattern, rule } of findStringFields(root.document.kind)) {
			if (typeof rule !== 'function') {
				continue;
			}
			const isKey = pattern.at(-1) === '(key)';
			for (const site of isKey ? findKeys(root, pattern.slice(0, -1)) : textsAt(root, pattern.join('.'))) {
				const fault = rule(site, minor);
				if (!fault) {
					continue;
				}
				const { message, meant, severity = 'error' } = fault;
				const problem = problemAt(site, message, {
					part: isKey ? 'key' : 'value',
					fix: meant === undefined ? undefined : (isKey ? renameFix : setFix)(t('Use "{0}"', meant), site, meant),
					severity: componentReaderOf(root.document, around) === 'nobody' ? 'warning' : severity,
					...(meant !== undefined && { remedy: t('Use "{0}".', meant) }),
				});
				yield asUnknown(problem, newerGapOf(around), isTypo(site.text, meant));
			}
		}
	},
});

/** The keys of the maps at a pattern, as texts. */
function findKeys(root: Site, pattern: readonly string[]): ScalarSite[] {
	return sitesAt(root, pattern)
		.flatMap(fieldsOf)
		.filter(({ key }) => !isPlaceholder(key))
		.map(({ key, ...site }) => ({ ...site, node: { kind: 'scalar', type: 'string', text: key }, text: key }));
}
