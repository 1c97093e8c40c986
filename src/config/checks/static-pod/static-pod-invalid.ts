import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, setFix, sitesAt, textAt, textsAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { notOneOf } from '../../analysis/not-one-of.ts';
import type { Problem } from '../../../model/finding.ts';
import { containerSites } from '../../schema/settings.ts';

const hostPathTypes = ['DirectoryOrCreate', 'Directory', 'FileOrCreate', 'File', 'Socket', 'CharDevice', 'BlockDevice'];

const references = [
	...['configMap', 'secret', 'persistentVolumeClaim'].map(source => `volumes.*.${source}`),
	...['configMapRef', 'secretRef'].map(source => `containers.*.envFrom.*.${source}`),
	...['configMapKeyRef', 'secretKeyRef'].map(source => `containers.*.env.*.valueFrom.${source}`),
];

/** The kubelet does not start an invalid pod. There is no container and no event then, only a line in the log of the kubelet. */
export default configCheck({
	id: 'config/static-pod-invalid',
	title: 'Kubelet rejects the pod',
	remedy: 'Correct the value. The component does not start with it.',
	// Source: ValidatePodSpec of Kubernetes.
	severity: 'error',
	kinds: ['static-pod'],
	*each(root) {
		for (const [field, expected] of Object.entries({ apiVersion: 'v1', kind: 'Pod' })) {
			for (const site of textsAt(root, field).filter(({ text }) => text !== expected)) {
				yield problemAt(site, t('"{0}" does not exist. Did you mean "{1}"?', site.text, expected), {
					fix: setFix(t('Use "{0}"', expected), site, expected),
				});
			}
		}
		for (const container of containerSites(root)) {
			yield* judgeStrings(container);
			yield* duplicates(container, 'volumeMounts.*.mountPath');
		}
		yield* duplicates(root, 'spec.volumes.*.name');
		for (const site of textsAt(root, 'spec.volumes.*.hostPath.type')) {
			if (!hostPathTypes.includes(site.text)) {
				yield notOneOf(site, hostPathTypes);
			}
		}
		for (const site of isStatic(root) ? references.flatMap(path => sitesAt(root, ['spec', ...path.split('.')])) : []) {
			yield problemAt(site, t('A static pod cannot refer to objects of the API server.'), {
				part: 'key',
				remedy: t('Put the content in a file on each node, and mount it with hostPath.'),
			});
		}
	},
});

/** YAML reads `- --oidc-username-prefix=oidc:` as a map, and `value: 3` as a number. */
function* judgeStrings(container: Site): Generator<Problem> {
	for (const site of ['command.*', 'args.*', 'env.*.value'].flatMap(path => sitesAt(container, path.split('.')))) {
		const { node } = site;
		const remedy = t('Put the whole item in quotes.');
		if (node.kind === 'map') {
			yield problemAt(site, t('YAML reads this as a map because of the colon. It must be a string.'), { remedy });
		} else if (node.kind === 'scalar' && ['int', 'float', 'bool'].includes(node.type)) {
			yield problemAt(site, t('YAML does not read {0} as a string.', node.text), { remedy });
		}
	}
}

function* duplicates(parent: Site, pattern: string): Generator<Problem> {
	for (const [text, [, ...again]] of Map.groupBy(textsAt(parent, pattern), site => site.text)) {
		yield* again.map(site => problemAt(site, t('"{0}" is already defined above.', text)));
	}
}

/** Hosted control planes run the same components in ordinary pods. */
function isStatic(root: Site): boolean {
	return (
		textAt(root, 'metadata', 'namespace') === 'kube-system' &&
		textAt(root, 'metadata', 'labels', 'tier') === 'control-plane' &&
		!fieldAt(root, 'metadata', 'uid')
	);
}
