import type { CheckId } from '../../model/check-ids.ts';
import type { ConfigDocument, ConfigEntry, ConfigNode } from '../../model/facts.ts';
import type { Finding, YamlPath } from '../../model/finding.ts';
import type { FixEdit } from '../../model/fix.ts';
import { findResourceMap } from './resource-entry.ts';

const nameChecks = new Set<CheckId>(['config/unknown-field', 'config/field-of-another-version']);

/** The findings about a name, place or type, because of which other rules do not see the value that was meant. */
export function findStructureMistakes(findings: readonly Finding[]): Finding[] {
	const toKey = (document: string, path: YamlPath): string => JSON.stringify([document, path]);
	const edits = findings.flatMap(({ fix }) => fix?.edits ?? []);
	const moved = new Set(edits.flatMap(edit => (edit.kind === 'move' ? [toKey(edit.document, edit.path)] : [])));
	return findings.filter(finding => {
		const { check, anchor, fix } = finding;
		if (anchor?.kind !== 'field') {
			return false;
		}
		// A field has the wrong type only for the section that it is not meant to be in.
		const isMistyped = check === 'config/wrong-type' && !moved.has(toKey(anchor.document, anchor.path));
		const isDash = ['insertDash', 'removeDash'].includes(fix?.edits[0]?.kind ?? '');
		return nameChecks.has(check) || isMistyped || isDash || findResourceMap(finding) !== undefined;
	});
}

const unknownValue: ConfigNode = { kind: 'scalar', type: 'string', text: '', opaque: true };

/**
 * The documents as they were probably meant: fields have the name and place that their fixes give them, and a value of
 * the wrong type is unknown. Only the trees change, so the result has no positions.
 */
export function repairDocuments(documents: readonly ConfigDocument[], mistakes: readonly Finding[]): ConfigDocument[] {
	const roots = new Map(documents.map(({ id, root }) => [id, root]));
	const change: Change = (id, path, to) => {
		const root = roots.get(id);
		if (root) {
			roots.set(id, changeNode(root, path, to));
		}
	};
	for (const mistake of mistakes) {
		const { check, fix } = mistake;
		const anchor = findResourceMap(mistake) ?? mistake.anchor;
		if (anchor?.kind !== 'field') {
			continue;
		}
		const edits = fix?.edits ?? [];
		const [first] = edits;
		if (first?.kind === 'insertDash' || first?.kind === 'replace') {
			change(anchor.document, first.path, () => unknownValue);
		} else if (first?.kind === 'removeDash') {
			change(anchor.document, first.path.slice(0, -1), () => unknownValue);
		} else if (!nameChecks.has(check)) {
			change(anchor.document, anchor.path, () => unknownValue);
		} else if (edits.length > 0) {
			edits.forEach(edit => applyEdit(edit, change));
		} else if (anchor.path.length > 1) {
			// The unknown field can be meant as any that its section lacks.
			change(anchor.document, anchor.path.slice(0, -1), node =>
				node.kind === 'map' ? { ...node, isOpen: true } : node,
			);
		}
	}
	return documents.map(document => {
		const root = roots.get(document.id) ?? document.root;
		return root === document.root ? document : { ...document, root };
	});
}

type Change = (document: string, path: YamlPath, to: (node: ConfigNode) => ConfigNode) => void;

function applyEdit(edit: FixEdit, change: Change): void {
	if (edit.kind !== 'rename' && edit.kind !== 'move') {
		return;
	}
	const parent = edit.path.slice(0, -1);
	const {
		into,
		to,
		key,
		following = 0,
	} = edit.kind === 'move' ? edit : { into: edit.document, to: parent, key: edit.to };
	let taken: ConfigEntry[] = [];
	change(edit.document, parent, node => {
		const entries = node.kind === 'map' ? [...node.entries] : [];
		const index = entries.findLastIndex(entry => entry.key === edit.path.at(-1));
		taken =
			index < 0 ? [] : entries.splice(index, following + 1).map((entry, at) => (at === 0 ? { ...entry, key } : entry));
		return node.kind === 'map' ? { ...node, entries } : node;
	});
	if (typeof into === 'string') {
		change(into, to, node => withEntries(node, entries => [...entries, ...taken]));
	}
}

/** Copies a tree with one changed node. Missing maps on the path are created. */
export function changeNode(
	node: ConfigNode,
	[step, ...rest]: YamlPath,
	to: (node: ConfigNode) => ConfigNode,
): ConfigNode {
	if (step === undefined) {
		return to(node);
	}
	if (typeof step === 'number') {
		return node.kind === 'list'
			? { ...node, items: node.items.map((item, index) => (index === step ? changeNode(item, rest, to) : item)) }
			: node;
	}
	return withEntries(node, entries => {
		const index = entries.findLastIndex(({ key }) => key === step);
		const value = changeNode(entries[index]?.value ?? { kind: 'map', entries: [] }, rest, to);
		// A value of the wrong type under a repeated key is a line of another section.
		const others = entries.filter((entry, at) => at !== index && (entry.key !== step || value !== unknownValue));
		return others.toSpliced(index < 0 ? others.length : index, 0, { key: step, value });
	});
}

function withEntries(node: ConfigNode, to: (entries: readonly ConfigEntry[]) => ConfigEntry[]): ConfigNode {
	if (node.kind === 'map') {
		return { ...node, entries: to(node.entries) };
	}
	return node.kind === 'scalar' && node.type === 'null' ? { kind: 'map', entries: to([]) } : node;
}
