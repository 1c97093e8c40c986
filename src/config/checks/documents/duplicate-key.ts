import { automaticIfSame } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { deleteFix, entriesOf, isInsideObject, itemSites, problemAt, type Site } from '../../analysis/config-tree.ts';
import { findJoinedItems, missingDashProblem } from '../../analysis/dashes.ts';
import type { ConfigNode } from '../../../model/facts.ts';
import type { Outcome, Problem, Severity } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';
import { componentReaderOf } from '../../schema/component-readers.ts';
import { mergeFix } from '../../schema/fixes/merge-fix.ts';
import { isSecuritySetting } from '../../../procedures/security-settings.ts';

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
	const starts = findJoinedItems(site);
	if (starts.length > 0) {
		const severity = isStrict() ? 'error' : 'warning';
		yield* starts.map((entry): Problem => ({ ...missingDashProblem(site, entry), severity }));
		return;
	}
	const written = site.node.kind === 'map' ? site.node.entries : [];
	const latest = new Map<string, Site>();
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
		const earlier = latest.get(entry.key);
		latest.set(entry.key, entry);
		if (earlier) {
			yield duplicateProblem(earlier, entry, isStrict() ? 'error' : 'warning');
		}
		if (entry.occurrence === undefined) {
			yield* duplicatesIn(entry, isStrict);
		}
	}
	for (const item of itemSites(site)) {
		yield* duplicatesIn(item, isStrict);
	}
}

/** Kinds whose programs use the last of duplicate keys. The others can refuse the file, so no value is in effect. */
const lastValueApplies = /^(?:kubeadm\/|kubelet\/KubeletConfiguration|kubeproxy\/|static-pod|etcd-config|k3s)/;

/** The fix removes an earlier value, which the later one replaces, and merges sections. */
function duplicateProblem(earlier: Site, entry: Site & { readonly key: string }, severity: Severity): Problem {
	const { key, document } = entry;
	// K3s appends the values of such keys.
	const isAppended = document.kind === 'k3s' && key.endsWith('+');
	const isReplaced = lastValueApplies.test(document.kind) && !isAppended;
	const isEqual = JSON.stringify(earlier.node) === JSON.stringify(entry.node);
	const message = isReplaced
		? t('"{0}" is already defined above. The last value is in effect.', key)
		: t('"{0}" is already defined above.', key);
	const mayLowerSecurity = !isReplaced && !isEqual && isSecuritySetting(earlier.path.join('.'));
	if (earlier.node.kind !== 'scalar' && !isAppended) {
		const remedy = t('Move the content of both into one.');
		return problemAt(entry, message, { part: 'key', severity, fix: mergeFix(earlier, entry), remedy });
	}
	const isRemovable = !isAppended && !mayLowerSecurity;
	const fix = isRemovable ? deleteFix(t('Remove the earlier "{0}"', key), earlier) : undefined;
	return problemAt(entry, message, { part: 'key', severity, fix: automaticIfSame(isReplaced || isEqual, fix) });
}
