import { configCheck } from '../analysis/config-check.ts';
import { problemAt, renameFix } from '../analysis/config-tree.ts';
import { nearest } from '../../base/nearest.ts';
import { t } from '../../base/localize.ts';
import { componentReaderOf } from '../schema/component-readers.ts';
import { moveToOwner, ownerAmong, ownersOf } from '../schema/owning-kind.ts';
import { unknownFieldsOf } from '../schema/unknown-fields.ts';
import { asUnknown, isTypo, schemaGapOf, unversioned } from '../schema/coverage.ts';

/**
 * Cluster API adds fields in every release, and these tables can be older. The API server ignores unknown fields in an
 * audit policy.
 */
const lenient = /^(?:cluster-api\/|apiserver\/Policy$)/;

/** `kubeadm config validate` rejects unknown fields; `kubeadm init` and `join` only log a warning and ignore them. */
export default configCheck({
	id: 'config/unknown-field',
	title: 'Unknown field',
	remedy: 'Correct the name, or move the field to the right section. It has no effect here.',
	// Source: kubeadm's loadConfig and its strict decoder.
	severity: 'error',
	kinds: ['kubeadm/', 'kubelet/', 'kubeproxy/', 'apiserver/', 'kubescheduler/', 'cluster-api/', 'talos'],
	*each(root, around) {
		const kind = root.document.kind.split('/')[1] ?? '';
		const isTalos = root.document.kind === 'talos';
		for (const { site, name, known, elsewhere } of unknownFieldsOf(root)) {
			if (elsewhere) {
				continue;
			}
			const owner = ownersOf(site).length > 0 ? ownerAmong(site, around.bundle) : undefined;
			const meant = owner === undefined ? nearest(name, Object.keys(known)) : undefined;
			const isTaken = site.document.root.kind === 'map' && meant !== undefined && takenNames(site).has(meant);
			const message =
				owner !== undefined
					? t('"{0}" belongs in {1}, not in {2}.', name, owner, kind)
					: meant !== undefined
						? t('Unknown field "{0}". Did you mean "{1}"?', name, meant)
						: t('Unknown field "{0}".', name);
			const fix =
				owner !== undefined
					? moveToOwner(site, owner, around.bundle)
					: meant !== undefined && !isTaken
						? renameFix(t('Rename to "{0}"', meant), site, meant)
						: undefined;
			// The kubelet of a Talos node can be newer than the tables.
			const isMild =
				site.path[2] === 'extraConfig' ||
				lenient.test(root.document.kind) ||
				componentReaderOf(root.document, around) !== 'kubeadm';
			const problem = problemAt(site, message, { part: 'key', fix, severity: isMild ? 'warning' : 'error' });
			const gap = isMild || owner !== undefined ? undefined : isTalos ? unversioned('Talos') : schemaGapOf(around);
			// The API version selects the table. Those of kubeadm are complete for old releases, too.
			const isCovered =
				(gap?.kind === 'unversioned' && !isTalos) ||
				(gap?.kind === 'older' && root.document.kind.startsWith('kubeadm/'));
			yield asUnknown(problem, isCovered ? undefined : gap, isTypo(name, meant));
		}

		function takenNames(site: Parameters<typeof problemAt>[0]): ReadonlySet<string> {
			const parent = site.path.slice(0, -1).reduce<typeof root.node | undefined>((node, step) => {
				return node?.kind === 'map'
					? node.entries.findLast(entry => entry.key === step)?.value
					: node?.kind === 'list'
						? node.items[Number(step)]
						: undefined;
			}, root.node);
			return new Set(parent?.kind === 'map' ? parent.entries.map(({ key }) => key) : []);
		}
	},
});
