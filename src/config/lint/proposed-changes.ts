import { defaultSettings } from '../../engine/check.ts';
import type { Finding, Proposal, ShownChange } from '../../model/finding.ts';
import type { Fix, TextEdit } from '../../model/fix.ts';
import { fieldAt, rootOf } from '../analysis/config-tree.ts';
import { applyEdits, type ManifestSet } from '../parse/index.ts';
import { componentsOf, settingOf } from '../schema/components.ts';
import type { Component } from '../schema/settings.ts';
import { addedErrors, changeOf, nearestFiles } from './added-errors.ts';
import { guardedEdits } from './fix-guard.ts';
import { hasProposal, proposalFix, type Concerned } from './proposal-fix.ts';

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
		const edits = own
			.map(each => guardedEdits(each, file, { targets: {}, others: set.files }))
			.flatMap(guarded => (guarded && 'edits' in guarded ? guarded.edits : []))
			.sort((a, b) => a.start - b.start);
		return edits.length === 0 ? [] : [{ edits, ...changeOf(file, edits) }];
	});
	const [first] = changes;
	const unchanged = set.files.filter(file => !changes.some(({ before }) => before === file));
	const others = first ? nearestFiles(first.before, unchanged) : [];
	// As lint sees the files, and as each running version reads them.
	const isHarmful = [{}, ...(proposal?.running ?? []).map(etcd => ({ etcd }))].some(
		targets => first && addedErrors(changes, { settings: defaultSettings, targets, others }, [finding]).length > 0,
	);
	if (isHarmful) {
		return [];
	}
	return changes.map(({ before: { source }, edits }) => ({
		path: source.path,
		edits,
		...changedLines(source.text, edits),
	}));
}

/** Where a proposal belongs. Nowhere if two files start the same member: one of them belongs to another cluster. */
export function concernedBy({ component: name, members }: Proposal, { files }: ManifestSet): Concerned[] {
	const all = files
		.flatMap(file =>
			file.configs.flatMap(document => {
				const bundle = file.configs.filter(each => each.bundle === document.bundle);
				return componentsOf(rootOf(document), { bundle, documents: file.configs, targets: {} }, name).map(
					component => ({ file, component }),
				);
			}),
		)
		.filter(({ component }) => hasEffect(component))
		.filter(({ component }) => {
			const member = settingOf(component, 'name')?.text;
			return member === undefined || members.includes(member);
		});
	return new Set(all.map(({ component }) => roleOf(component))).size === all.length ? all : [];
}

/** Not a copy of a live pod, and not a command line with a configuration file, beside which etcd ignores all else. */
function hasEffect(component: Component): boolean {
	return !fieldAt(component.root, 'metadata', 'uid') && !settingOf(component, 'config-file');
}

/** A unit and its environment file configure one process together. */
function roleOf(component: Component): string {
	const own = settingOf(component, 'name') ?? settingOf(component, 'advertise-address');
	return JSON.stringify([own?.text, isEnvironmentFile(component)]);
}

function isEnvironmentFile({ root }: Component): boolean {
	return root.document.kind === 'etcd-environment';
}

function fixesOf(proposal: Proposal, set: ManifestSet): Fix[] {
	const concerned = concernedBy(proposal, set);
	const all = concerned.map(({ component }) => component);
	return concerned
		.filter(({ component }) => !hasProposal(component, proposal))
		.flatMap(each => proposalFix(each, proposal, flag => mayAdd(each.component, flag, proposal, all)) ?? []);
}

/** Whether no other source of the same process can have the flag. kubeadm and similar tools merge their arguments. */
function mayAdd(component: Component, flag: string, { isSet }: Proposal, all: readonly Component[]): boolean {
	if (component.origin === 'systemd-unit') {
		// A drop-in can set a variable.
		return !component.isPartial && !isSet;
	}
	if (!component.isPartial || ['kubeadm', 'arguments'].includes(component.origin)) {
		return true;
	}
	const isInUnit = all.some(each => each.origin === 'systemd-unit' && settingOf(each, flag));
	return component.origin === 'environment' && !isSet && !isInUnit;
}

export function shownChange(finding: Finding, set: ManifestSet): ShownChange | undefined {
	const changes = proposedChanges(finding, set);
	const [first] = changes;
	return first && { removed: first.removed, added: first.added, files: changes.map(({ path }) => path) };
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
