import { memoize } from '../../base/memoize.ts';
import type { ConfigNode } from '../../model/facts.ts';
import type { YamlPath } from '../../model/finding.ts';
import { fieldAt, rootOf, type Site } from '../analysis/config-tree.ts';
import { isListShape, shapeAt } from './config-fields.ts';
import type { FieldShape, FieldShapes } from './field-shape.ts';

interface Place {
	/** The path of the map that has the field; 0 stands for each item of a list. */
	readonly parent: YamlPath;
	readonly shape: FieldShape;
}

const placesByName = memoize((root: FieldShapes) => {
	const places = new Map<string, Place[]>();
	const visit = (shape: FieldShape, parent: YamlPath): void => {
		if (isListShape(shape)) {
			visit(shape[0], [...parent, 0]);
		} else if (typeof shape !== 'string') {
			for (const [name, inner] of Object.entries(shape).filter(([key]) => key !== '*')) {
				places.set(name, [...(places.get(name) ?? []), { parent, shape: inner }]);
				visit(inner, [...parent, name]);
			}
		}
	};
	visit(root, []);
	return places;
});

/** Further away, an equal name is probably a coincidence. */
const maxSteps = 3;

/**
 * The paths of the maps in `shape` that an unknown field probably belongs in; several if the file does not show which.
 * A section that ends directly above the field is the best, then the nearest ones.
 */
export function findHomes(site: Site, shape: FieldShapes): YamlPath[] {
	const here = site.path.slice(0, -1);
	const above = findPathAbove(site);
	const homes = (placesByName(shape).get(String(site.path.at(-1))) ?? [])
		.filter(place => mayHold(place.shape, site))
		.flatMap(({ parent }) => {
			const path = withIndexes(parent, above) ?? withIndexes(parent, here);
			const shared = path ? countShared(path, here) : 0;
			const isAbove = path !== undefined && path.length > shared && countShared(path, above) > here.length;
			const isNear = path !== undefined && (isAbove || path.length + here.length - 2 * shared <= maxSteps);
			return isNear ? [{ path, rank: isAbove ? Infinity : 2 * shared + Number(path.length === shared) }] : [];
		});
	// A flag or signal directly below a map with free names, such as `extraArgs` or `evictionHard`.
	const previous = above.slice(0, here.length + 1);
	const names = previous.length > here.length ? shapeAt(shape, previous) : undefined;
	const isFreeName = site.node.kind === 'scalar' && /^[a-z]+[.-]/.test(String(site.path.at(-1)));
	if (homes.length === 0 && isFreeName && typeof names === 'object' && '*' in names) {
		return [previous];
	}
	const best = Math.max(...homes.map(({ rank }) => rank));
	return homes.filter(({ rank }) => rank === best).map(({ path }) => path);
}

function mayHold(shape: FieldShape, { node }: Site): boolean {
	const isUnknown = shape === 'any' || (node.kind === 'scalar' && (node.opaque === true || node.type === 'null'));
	// Arguments are a list or a map, depending on the API version.
	return isUnknown || (typeof shape === 'string') === (node.kind === 'scalar');
}

/** The entry before each value of a map. Cached, because a map can have thousands of unknown fields. */
const previousEntries = memoize((node: ConfigNode) => {
	const entries = node.kind === 'map' ? node.entries : [];
	return new Map(entries.map(({ value }, index) => [value, entries[index - 1]]));
});

function findLastChild(site: Site): Site | undefined {
	const { node } = site;
	const step =
		node.kind === 'map' ? node.entries.at(-1)?.key : node.kind === 'list' ? node.items.length - 1 : undefined;
	return step === undefined ? undefined : fieldAt(site, step);
}

/** The path of the last value above a field. Its line can belong to each map on that path. */
function findPathAbove(site: Site): YamlPath {
	const parent = fieldAt(rootOf(site.document), ...site.path.slice(0, -1));
	const previous = parent && previousEntries(parent.node).get(site.node);
	let last: Site | undefined = parent &&
		previous && { ...parent, path: [...parent.path, previous.key], node: previous.value };
	let path: YamlPath = [];
	for (; last; last = findLastChild(last)) {
		path = last.path;
	}
	return path;
}

/** Takes the indexes of list items from a path in the file; undefined if that path is not in the same lists. */
function withIndexes(parent: YamlPath, actual: YamlPath): YamlPath | undefined {
	const end = parent.findLastIndex(step => typeof step === 'number') + 1;
	const isSame = parent
		.slice(0, end)
		.every((step, depth) => (typeof step === 'number' ? typeof actual[depth] === 'number' : step === actual[depth]));
	return isSame ? [...actual.slice(0, end), ...parent.slice(end)] : undefined;
}

function countShared(a: YamlPath, b: YamlPath): number {
	const first = a.findIndex((step, depth) => step !== b[depth]);
	return first < 0 ? a.length : first;
}
