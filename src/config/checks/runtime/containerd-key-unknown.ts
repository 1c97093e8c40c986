import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, fieldsOf, problemAt, renameFix, rootOf, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { withSuggestion } from '../../analysis/suggestion.ts';
import { nearest } from '../../../base/nearest.ts';
import type { Problem } from '../../../model/finding.ts';
import { isListShape } from '../../schema/config-fields.ts';
import { configVersionOf, criPlugins } from '../../schema/runtime/containerd.ts';
import { keyPathsOf, tableName } from '../../schema/runtime/containerd-fields.ts';
import { isTypo } from '../../schema/coverage.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';
import { shapeOfDocument } from '../../schema/document-shape.ts';
import type { FieldShape, FieldShapes } from '../../schema/field-shape.ts';

/** containerd ignores a key that is misspelled or in the wrong table, and uses the default. Version 3 moved most keys of the CRI. */
export default configCheck({
	id: 'config/containerd-key-unknown',
	title: 'Unknown key in the containerd configuration',
	remedy: 'Correct the name, or move the key to its table. `containerd config dump` prints the settings in effect.',
	// Not an error: the file does not name its release, and each release adds keys.
	severity: 'warning',
	kinds: ['containerd', 'containerd/hosts'],
	*each(root) {
		const shape = shapeOfDocument(root.document) ?? 'any';
		yield* judge(root, shape, { paths: keyPathsOf(shape), version: configVersionOf(root) });
	},
});

interface KnownKeys {
	readonly paths: readonly (readonly string[])[];
	readonly version: number;
}

function* judge(table: Site, shape: FieldShape, known: KnownKeys): Generator<Problem> {
	if (typeof shape === 'string' || isListShape(shape)) {
		return;
	}
	for (const field of fieldsOf(table)) {
		const name = Object.keys(shape).find(each => isSpelling(field.key, each, known.version));
		const inner = shape[name ?? '*'];
		const problem = name === undefined && (inner ?? 'any') === 'any' ? problemOf(field, shape, known) : undefined;
		yield* problem ? [problem] : judge(field, inner ?? 'any', known);
	}
}

/** containerd 1 also reads a key in lower case or with a small first letter. In version 3, case does not matter. */
function isSpelling(key: string, name: string, version: number): boolean {
	const spellings = [name, name.toLowerCase(), name.charAt(0).toLowerCase() + name.slice(1)];
	return spellings.includes(version >= 3 ? key.toLowerCase() : key);
}

/** In a table that is open to other keys, only the keys that matter most are looked for. */
const important = /^(?:SystemdCgroup|sandbox_image|config_path)$/;

function problemOf(
	field: Site & { readonly key: string },
	shape: FieldShapes,
	{ paths, version }: KnownKeys,
): Problem | undefined {
	const { key, path, node } = field;
	const at = (message: string): Problem => problemAt(field, message, { part: 'key' });
	const isOpen = Object.hasOwn(shape, '*');
	if (key === 'systemd_cgroup' && path.length === 3) {
		// Another rule reports the old key.
		return undefined;
	}
	if (version === 2 && path.length === 2 && (key === criPlugins.images || key === criPlugins.runtime)) {
		return at(t('This table is of version 3. containerd 1 ignores it.'));
	}
	const meant = nearest(key, Object.keys(shape));
	if (meant !== undefined && meant !== '*' && isTypo(key, meant) && (!isOpen || meant.length > 7)) {
		const isTaken = fieldAt(rootOf(field.document), ...path.slice(0, -1), meant) !== undefined;
		const problem = problemAt(field, t('containerd ignores "{0}".', key), {
			part: 'key',
			fix: isTaken ? undefined : renameFix(t('Rename to "{0}"', meant), field, meant),
			remedy: isTaken
				? t('"{0}" is already set. Move the value there, or remove this field.', meant)
				: adviseOnUnknownName(key, meant),
		});
		return withSuggestion(problem, meant);
	}
	if (version >= 3 && key === 'sandbox_image') {
		return at(
			t(
				'In version 3, this is the key "{0}" in [{1}].',
				'sandbox',
				tableName(['plugins', criPlugins.images, 'pinned_images']),
			),
		);
	}
	const misplaced = describeWrongTable(field, isOpen, paths);
	if (misplaced !== undefined) {
		return at(misplaced);
	}
	return isOpen || (node.kind === 'map' && node.entries.length === 0)
		? undefined
		: { ...at(t('containerd 1.7 to 2.4 have no key "{0}" here.', key)), severity: 'info' };
}

function describeWrongTable(
	{ key, path, node }: Site & { readonly key: string },
	isOpen: boolean,
	paths: KnownKeys['paths'],
): string | undefined {
	const isNamePart = node.kind === 'map' && /^(?:host|mirrors|configs|auths)$/.test(String(path.at(-3)));
	const [home] = paths.filter(each => each.at(-1) === key && !(each.at(-2) === '*' && isNamePart));
	if (isNamePart && !home) {
		return t('A dot starts a new table. Put the whole name of the registry in quotes.');
	}
	if (home && (!isOpen || important.test(key))) {
		const table = home
			.slice(0, -1)
			.map((step, index) => (step !== '*' ? step : home[index - 1] === 'runtimes' ? 'runc' : 'NAME'));
		return table.length === 0
			? t('"{0}" must be above the first table.', key)
			: t('"{0}" belongs in [{1}].', key, tableName(table));
	}
	return undefined;
}
