import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { notOneOf } from '../../analysis/not-one-of.ts';
import type { Problem } from '../../../model/finding.ts';
import { findWrongPodTypes } from '../../schema/pod-types.ts';
import { containerSites } from '../../schema/settings.ts';
import { judgeReferences } from '../../upgrade/static-pod-references.ts';

const hostPathTypes = ['DirectoryOrCreate', 'Directory', 'FileOrCreate', 'File', 'Socket', 'CharDevice', 'BlockDevice'];

/** The kubelet does not start an invalid pod. There is no container and no event then, only a line in the log of the kubelet. */
export default configCheck({
	id: 'config/static-pod-invalid',
	title: 'Kubelet rejects the pod',
	remedy: 'Correct the value. The component does not start with it.',
	// Source: ValidatePodSpec of Kubernetes.
	severity: 'error',
	kinds: ['static-pod', 'pod'],
	fixIsRemedy: true,
	*each(root, around) {
		yield* judgeReferences(root, around);
		if (root.document.kind === 'pod') {
			return;
		}
		for (const [field, expected] of Object.entries({ apiVersion: 'v1', kind: 'Pod' })) {
			for (const site of textsAt(root, field).filter(({ text }) => text !== expected)) {
				yield problemAt(site, t('"{0}" does not exist. Did you mean "{1}"?', site.text, expected), {
					fix: setFix(t('Use "{0}"', expected), site, expected),
				});
			}
		}
		for (const container of containerSites(root)) {
			yield* duplicates(container, 'volumeMounts.*.mountPath');
		}
		yield* judgeTypes(root);
		yield* duplicates(root, 'spec.volumes.*.name');
		for (const site of textsAt(root, 'spec.volumes.*.hostPath.type')) {
			if (!hostPathTypes.includes(site.text)) {
				yield notOneOf(site, hostPathTypes);
			}
		}
	},
});

function* judgeTypes(root: Site): Generator<Problem> {
	for (const { site, message, remedy } of findWrongPodTypes(root)) {
		yield problemAt(site, message, { remedy });
	}
}

function* duplicates(parent: Site, pattern: string): Generator<Problem> {
	for (const [text, [, ...again]] of Map.groupBy(textsAt(parent, pattern), site => site.text)) {
		yield* again.map(site => problemAt(site, t('"{0}" is already defined above.', text)));
	}
}
