import { t } from '../../base/localize.ts';
import type { YamlPath } from '../../model/finding.ts';
import type { Fix, FixEdit } from '../../model/fix.ts';
import { entriesOf, fieldAt, rootOf, type Site } from '../analysis/config-tree.ts';
import { fieldShape, isListShape, shapeAt } from './config-fields.ts';
import { findHomes } from './field-home.ts';
import type { FieldShapes } from './field-shape.ts';
import { isEmpty, isFree, nameSection } from './owning-kind.ts';

/** A known field in the wrong section of its document. */
export interface Misplacement {
	readonly message: string;
	readonly fix?: Fix | undefined;
	/** The keys after it that the same mistake misplaced. */
	readonly following: readonly string[];
}

/** Says where a field belongs, and moves it there if that place is free. */
export function findMisplacement(site: Site, shape: FieldShapes): Misplacement | undefined {
	const name = String(site.path.at(-1));
	const homes = findHomes(site, shape);
	const [home] = homes;
	if (!home) {
		return undefined;
	}
	if (homes.length > 1) {
		return { message: t('"{0}" belongs in one of: {1}.', name, homes.map(nameSection).join(', ')), following: [] };
	}
	const root = rootOf(site.document);
	const here = site.path.slice(0, -1);
	const document = site.document.id;
	// The key of a section that is indented like its fields is empty, and they follow it.
	const section = isEmpty(site) ? [...home, name] : undefined;
	const target = fieldAt(root, ...home);
	const emptied = section ?? (target && isEmpty(target) ? home : undefined);
	const following = emptied ? findFollowing(site, shape, emptied) : [];
	const move = (key: string, to: YamlPath, count: number): FixEdit => ({
		...{ document, kind: 'move', path: [...here, key], into: document, to, key },
		...(count > 0 && { following: count }),
	});
	const [first] = following;
	const edits: FixEdit[] =
		section && first !== undefined
			? [{ document, kind: 'delete', path: site.path }, move(first, section, following.length - 1)]
			: [move(name, home, following.length)];
	// These sections would turn a worker into a control plane node, or replace the local etcd.
	const changesRole = /^(?:controlPlane|etcd\.external)\b/.exec(nameSection(home))?.[0].split('.');
	const isSafe = !changesRole || fieldAt(root, ...changesRole) !== undefined;
	const isMovable = isSafe && site.occurrence === undefined && isFree(root, [...home, name]);
	const [message, title] =
		home.length === 0
			? [t('"{0}" belongs at the top level.', name), t('Move to the top level')]
			: [t('"{0}" belongs in {1}.', name, nameSection(home)), t('Move into {0}', nameSection(home))];
	return { message, fix: isMovable ? { title, edits } : undefined, following };
}

/** The keys directly after a field that `section` has. After another field than its key, only those that are not known where they are. */
function findFollowing(site: Site, shape: FieldShapes, section: YamlPath): string[] {
	const here = site.path.slice(0, -1);
	const has = (path: YamlPath, key: string): boolean => {
		const fields = shapeAt(shape, path);
		return typeof fields === 'object' && !isListShape(fields) && fieldShape(fields, key) !== undefined;
	};
	const keys = entriesOf(fieldAt(rootOf(site.document), ...here) ?? site).map(({ key }) => key);
	const after = keys.slice(keys.indexOf(String(site.path.at(-1))) + 1);
	const end = after.findIndex(key => !has(section, key) || (section.at(-1) !== site.path.at(-1) && has(here, key)));
	return end < 0 ? after : after.slice(0, end);
}
