import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, renameFix, rootOf } from '../../analysis/config-tree.ts';
import { adviseOnStrayLines } from '../../analysis/stray-advice.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';
import { withSuggestion } from '../../analysis/suggestion.ts';
import type { Fix } from '../../../model/fix.ts';
import { explainArgumentItem } from '../../schema/argument-item.ts';
import { componentReaderOf } from '../../schema/component-readers.ts';
import { shapeToCheck } from '../../schema/config-fields.ts';
import { findRemoval, judgeRemoved } from '../../schema/flags/removed-fields.ts';
import { findMisplacement } from '../../schema/misplaced-field.ts';
import { findOwner, moveToOwner, nameSection } from '../../schema/owning-kind.ts';
import { unknownFieldsOf, type UnknownField } from '../../schema/unknown-fields.ts';
import { asUnknown, isTypo, schemaGapOf, unversioned, type Gap } from '../../schema/coverage.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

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
	readsBranches: true,
	*each(root, around) {
		const explained = new Set<string>();
		for (const field of unknownFieldsOf(root)) {
			const { site, elsewhere } = field;
			if (elsewhere || explained.has(site.path.join())) {
				continue;
			}
			const removed = findRemoval(site);
			if (removed !== undefined) {
				yield* judgeRemoved(site, removed, around);
				continue;
			}
			const { message, meant, fix, remedy, following = [], isKnownName, isMistyped } = explain(field, around);
			following.forEach(key => explained.add([...site.path.slice(0, -1), key].join()));
			// The kubelet of a Talos node can be newer than the tables.
			const isMild =
				site.path[2] === 'extraConfig' ||
				lenient.test(root.document.kind) ||
				componentReaderOf(root.document, around) !== 'kubeadm';
			const problem = problemAt(site, message, {
				part: 'key',
				fix,
				severity: isMild ? 'warning' : 'error',
				...(remedy && { remedy }),
			});
			const gap = isMild || isKnownName ? undefined : findGap(root.document.kind, around);
			yield withSuggestion(asUnknown(problem, gap, isMistyped), meant);
		}
	},
});

/** The API version selects the table. Those of kubeadm are complete for old releases, too, but not those of the documents beside them. */
function findGap(kind: string, around: Surroundings): Gap | undefined {
	if (kind === 'talos') {
		return unversioned('Talos');
	}
	const gap = schemaGapOf(around);
	if (kind.startsWith('kubeadm/')) {
		return gap?.kind === 'newer' ? gap : undefined;
	}
	const isOld = around.bundle.some(({ apiVersion }) => /^kubeadm.*(?:alpha\d|beta[12])$/.test(apiVersion));
	return gap?.kind === 'unversioned' && !isOld ? undefined : gap;
}

interface Explanation {
	readonly message: string;
	readonly meant?: string;
	readonly fix?: Fix | undefined;
	readonly remedy?: string | undefined;
	readonly following?: readonly string[];
	/** Another kind has the field, so it is not one of a newer release. */
	readonly isKnownName?: boolean;
	readonly isMistyped?: boolean;
}

/** The most probable mistake: a typing error, the wrong section, the wrong document, or a similar name. */
function explain({ site, name, known }: UnknownField, around: Surroundings): Explanation {
	const { document, path } = site;
	if (name.startsWith('//')) {
		const { fix } = adviseOnStrayLines({ ...document, stray: 'comment' });
		return {
			message: t('This line is read as a field. A comment starts with "#", not with "//".'),
			fix,
			isKnownName: true,
		};
	}
	const names = Object.keys(known);
	// `extraArgs` for `kubeletExtraArgs`.
	const longer = names.filter(each => name.length > 3 && each.toLowerCase().endsWith(name.toLowerCase()));
	const meant = nearest(name, names) ?? longer[0];
	const isTaken = meant !== undefined && fieldAt(rootOf(document), ...path.slice(0, -1), meant) !== undefined;
	const renamed = meant !== undefined && {
		message: t('Unknown field "{0}".', name),
		meant,
		fix: isTaken ? undefined : renameFix(t('Rename to "{0}"', meant), site, meant),
		remedy: isTaken
			? t('"{0}" is already set. Move the value there, or remove this field.', meant)
			: adviseOnUnknownName(name, meant),
		isMistyped: isTypo(name, meant),
	};
	if (renamed && !isTaken && (renamed.isMistyped || (longer.length > 0 && name.length > 5))) {
		return renamed;
	}
	const argument = renamed ? undefined : explainArgumentItem(fieldAt(rootOf(document), ...path.slice(0, -1)) ?? site);
	if (argument) {
		return { ...argument, isKnownName: true };
	}
	return explainWrongPlace(site, name, around) || renamed || { message: t('Unknown field "{0}".', name) };
}

function explainWrongPlace(site: UnknownField['site'], name: string, around: Surroundings): Explanation | undefined {
	const { document, path } = site;
	const kind = document.kind.split('/')[1] ?? '';
	const misplaced = findMisplacement(site, shapeToCheck(document) ?? {});
	if (misplaced) {
		return { ...misplaced, remedy: t('Move it there. It has no effect here.'), isMistyped: true };
	}
	const owner = findOwner(site, around);
	if (owner) {
		const message =
			owner.section.join() === path.slice(0, -1).join() || owner.section.length === 0
				? t('"{0}" belongs in {1}, not in {2}.', name, owner.kind, kind)
				: t('"{0}" belongs in {1} of {2}, not in {3}.', name, nameSection(owner.section), owner.kind, kind);
		return {
			message,
			fix: moveToOwner(site, owner, around.bundle),
			remedy: t('Move it there. It has no effect here.'),
			isKnownName: true,
		};
	}
	return undefined;
}
