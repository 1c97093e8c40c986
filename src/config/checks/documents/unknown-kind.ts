import type { Problem } from '../../../model/finding.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, setFix, type Site } from '../../analysis/config-tree.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';
import { withSuggestion } from '../../analysis/suggestion.ts';
import { apiVersionsOf, kindsOf, knownApiVersions } from '../../schema/config-fields.ts';
import { asUnknown, isTypo, newerGapOf } from '../../schema/coverage.ts';

/** A document of an unknown kind is rejected or silently ignored. */
export default configCheck({
	id: 'config/unknown-kind',
	title: 'Unknown kind',
	remedy: 'Correct the kind, or the API version if the kind was added later.',
	severity: 'error',
	kinds: ['kubeadm/', 'kubelet/', 'kubeproxy/'],
	wholes: true,
	fixIsRemedy: true,
	*each(root, around) {
		const { apiVersion, kind } = root.document;
		const name = kind.split('/')[1] ?? '';
		const kinds = kindsOf(apiVersion);
		const site = fieldAt(root, 'kind');
		// For the kubelet, another rule reports a kind with the wrong version.
		const isElsewhere = kind.startsWith('kubelet/') && apiVersionsOf('kubelet.config.k8s.io', name).length > 0;
		if (site && !isElsewhere && name !== '' && kinds.length > 0 && !kinds.includes(name)) {
			const problemOfGroup = judgeGroup(root, name);
			if (problemOfGroup) {
				yield problemOfGroup;
				return;
			}
			const meant = nearest(name, kinds);
			// Only the tables of kubeadm have all kinds of their group.
			const isOfOtherGroup = knownApiVersions.some(each => kindsOf(each).includes(name));
			if (meant === undefined && !kind.startsWith('kubeadm/') && !isOfOtherGroup) {
				return;
			}
			const version = apiVersion.split('/')[1] ?? '';
			const problem = problemAt(site, t('{0} has no kind "{1}".', version, name), {
				fix: meant === undefined ? undefined : setFix(t('Use "{0}"', meant), site, meant),
			});
			yield withSuggestion(asUnknown(problem, newerGapOf(around), isTypo(name, meant)), meant);
		}
	},
});

/** A kind that another group has is meant as written, and its `apiVersion` was copied. */
function judgeGroup(root: Site, name: string): Problem | undefined {
	const { apiVersion } = root.document;
	const site = fieldAt(root, 'apiVersion');
	const meant = knownApiVersions.findLast(each => each.startsWith('kube') && kindsOf(each).includes(name));
	if (!site || meant === undefined || meant.split('/')[0] === apiVersion.split('/')[0]) {
		return undefined;
	}
	return problemAt(site, t('{0} has no kind "{1}".', apiVersion, name), {
		fix: setFix(t('Use "{0}"', meant), site, meant),
		remedy: t('Use "{0}".', meant),
	});
}
