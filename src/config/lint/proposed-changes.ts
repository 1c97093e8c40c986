import { t } from '../../base/localize.ts';
import { defaultSettings } from '../../engine/check.ts';
import type { Finding, Proposal, ShownChange } from '../../model/finding.ts';
import type { Fix, TextEdit } from '../../model/fix.ts';
import { rootOf } from '../analysis/config-tree.ts';
import { applyEdits, editsOf, type ManifestSet } from '../parse/index.ts';
import { settingOf } from '../schema/components.ts';
import { readComponents } from '../schema/read-components.ts';
import { addSetting, flagFix } from '../schema/setting-fix.ts';
import type { Component } from '../schema/settings.ts';
import { addedErrors, changeOf, nearestFiles } from './added-errors.ts';

/** The edits that fix a finding in one file. */
export interface ProposedChange {
	readonly path: string;
	readonly edits: readonly TextEdit[];
	readonly removed: readonly string[];
	readonly added: readonly string[];
}

/** The changes of all files that fix a finding; empty if there is no clear fix, or if it would add an error. */
export function proposedChanges(finding: Finding, set: ManifestSet): ProposedChange[] {
	const { fix, proposal } = finding;
	const fixes = fix ? [fix] : proposal ? fixesOf(proposal, set) : [];
	const changes = set.files.flatMap(file => {
		const own = fixes.filter(({ edits }) => edits.every(edit => file.documents.some(({ id }) => id === edit.document)));
		const edits = own.flatMap(each => editsOf(each, file) ?? []).sort((a, b) => a.start - b.start);
		return edits.length === 0 ? [] : [{ edits, ...changeOf(file, edits) }];
	});
	const [first] = changes;
	const unchanged = set.files.filter(file => !changes.some(({ before }) => before === file));
	const context = {
		settings: defaultSettings,
		targets: {},
		others: first ? nearestFiles(first.before, unchanged) : [],
	};
	if (!first || addedErrors(changes, context, [finding]).length > 0) {
		return [];
	}
	return changes.map(({ before: { source }, edits }) => ({
		path: source.path,
		edits,
		...changedLines(source.text, edits),
	}));
}

/** None if two files start the same member: one of them belongs to another cluster. */
function fixesOf(proposal: Proposal, { files }: ManifestSet): Fix[] {
	const components = files
		.flatMap(({ configs }) => configs.flatMap(document => readComponents(rootOf(document))))
		.filter(({ name }) => name === proposal.component)
		.map(component => ({ component, member: settingOf(component, 'name')?.text }))
		.filter(({ member }) => member === undefined || proposal.members.includes(member));
	const isClear = new Set(components.map(({ member }) => member)).size === components.length;
	return isClear ? components.flatMap(({ component }) => fixesIn(component, proposal)) : [];
}

export function shownChange(finding: Finding, set: ManifestSet): ShownChange | undefined {
	const changes = proposedChanges(finding, set);
	const [first] = changes;
	return first && { removed: first.removed, added: first.added, files: changes.map(({ path }) => path) };
}

function fixesIn(component: Component, { flags = {}, version }: Proposal): Fix[] {
	return [
		...Object.entries(flags).flatMap(([flag, value]) => fixOf(component, flag, value) ?? []),
		...(version ? imageFix(component, version) : []),
	];
}

function fixOf(component: Component, flag: string, value: string): Fix | undefined {
	const title = t('Set {0}', `${flag}=${value}`);
	const own = settingOf(component, flag);
	if (own) {
		// Feature gates are a list: the others stay.
		const merged = flag === 'feature-gates' && own.text ? `${own.text},${value}` : value;
		return own.text === value ? undefined : flagFix(title, component, own, flag, merged);
	}
	const beside = component.settings.findLast(({ isApart, isInScript }) => !isApart && !isInScript);
	return beside && addSetting(title, beside, flag, value);
}

/** A digest would keep the old image, so such an image is not changed. */
function imageFix({ root, versionSite }: Component, { from, to }: NonNullable<Proposal['version']>): Fix[] {
	const { node, path } = versionSite ?? {};
	const text = node?.kind === 'scalar' ? node.text : undefined;
	return path === undefined || text === undefined || !text.includes(from) || text.includes('@')
		? []
		: [
				{
					title: t('Update etcd to {0}', to),
					edits: [{ document: root.document.id, kind: 'set', path, value: text.replace(from, to) }],
				},
			];
}

/** The lines that differ, without their common indentation. */
function changedLines(before: string, edits: readonly TextEdit[]): Pick<ProposedChange, 'removed' | 'added'> {
	const [old, now] = [before, applyEdits(before, edits)].map(text => text.split(/\r?\n/)) as [string[], string[]];
	let start = 0;
	while (start < old.length && old[start] === now[start]) {
		start++;
	}
	let end = 0;
	while (end < Math.min(old.length, now.length) - start && old.at(-1 - end) === now.at(-1 - end)) {
		end++;
	}
	const [removed, added] = [old, now].map(lines => lines.slice(start, lines.length - end)) as [string[], string[]];
	const indent = Math.min(...[...removed, ...added].map(line => line.search(/\S|$/)));
	return { removed: removed.map(line => line.slice(indent)), added: added.map(line => line.slice(indent)) };
}
