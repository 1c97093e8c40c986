import { configCheck } from '../analysis/config-check.ts';
import { deleteFix, entriesOf, isInsideObject, itemSites, problemAt, type Site } from '../analysis/config-tree.ts';
import type { ConfigNode } from '../../model/facts.ts';
import type { Outcome } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';
import { componentReaderOf } from '../schema/component-readers.ts';

/** Strict parsers reject duplicate keys. Others use only one of them, usually the last. */
export default configCheck({
	id: 'config/duplicate-key',
	title: 'Key is defined twice',
	remedy: 'Keep only one of them.',
	severity: 'error',
	kinds: [
		'kubeadm/',
		'kubelet/',
		'kubeproxy/',
		'apiserver/',
		'kubescheduler/',
		'cluster-api/',
		'kind/',
		'static-pod',
		'workload',
		'etcd-config',
		'k3s',
		'talos',
	],
	*each(root, around) {
		// Kubernetes uses strict parsers; other programs silently use the last key.
		const { kind } = root.document;
		if (isInsideObject(root) || !hasDuplicates(root.node)) {
			return;
		}
		yield* duplicatesIn(
			root,
			() => /^(?:kube|apiserver)/.test(kind) && componentReaderOf(root.document, around) === 'kubeadm',
		);
	},
});

/** Fast test, because most documents have no duplicate keys. */
function hasDuplicates(node: ConfigNode): boolean {
	if (node.kind !== 'map') {
		return node.kind === 'list' && node.items.some(hasDuplicates);
	}
	const { entries } = node;
	return (
		new Set(entries.map(({ key }) => key)).size < entries.length ||
		entries.some(({ value, overrides }) => overrides === true || hasDuplicates(value))
	);
}

function* duplicatesIn(site: Site, isStrict: () => boolean): Generator<Outcome> {
	const written = site.node.kind === 'map' ? site.node.entries : [];
	for (const [index, entry] of entriesOf(site).entries()) {
		if (written[index]?.overrides && isStrict()) {
			yield problemAt(
				entry,
				t('"{0}" is also set by the merge key "<<". Strict YAML parsers reject this.', entry.key),
				{
					part: 'key',
				},
			);
		}
		if (entry.occurrence !== undefined && entry.occurrence > 0) {
			const isPlain = entry.node.kind === 'scalar';
			const fix = isPlain ? deleteFix(t('Remove this duplicate'), entry) : undefined;
			const severity = isStrict() ? 'error' : 'warning';
			yield problemAt(entry, t('"{0}" is already defined above.', entry.key), { part: 'key', severity, fix });
		}
		if (entry.occurrence === undefined) {
			yield* duplicatesIn(entry, isStrict);
		}
	}
	for (const item of itemSites(site)) {
		yield* duplicatesIn(item, isStrict);
	}
}
