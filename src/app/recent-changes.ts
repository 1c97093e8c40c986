import { t } from '../base/localize.ts';
import { namesOf } from '../base/name-list.ts';
import { formatRoughly } from '../base/rough-duration.ts';
import type { Facts } from '../model/facts.ts';
import type { Change, LeadSource } from './leads/lead-source.ts';
import type { Trouble } from './leads/trouble.ts';

/** How long before the first symptom a change still counts. Quorum defaults. */
const recentMs = 3_600_000;
const recentStartMs = 600_000;
/** A program reads its files only when it starts. */
const recentOwnMs = 86_400_000;
/** Beside a change, much older ones say little. */
const closeMs = 120_000;
/** Changes with less time between them are one. */
const burstMs = 10_000;
/** Facts are read after the start of a run. */
const readingMs = 60_000;
/** Files and objects have whole seconds. */
const roundingMs = 2000;

/** Changes of one kind that were made together, or in the same way on several nodes. */
export interface ChangeGroup {
	readonly kind: Change['kind'];
	/** Those of a broken component first. */
	readonly names: readonly string[];
	readonly nodes: readonly string[];
	readonly at: number;
	readonly by: string | undefined;
	/** It has a file of a broken component. */
	readonly isOwn: boolean;
}

interface Judged extends Change {
	/** It is a file of a broken component. */
	readonly isOwn: boolean;
	/** Until the first symptom; negative if it came later. */
	readonly gapMs: number;
}

/** What changed just before the trouble began: files first, and then the closest. Effects of the trouble are left out. */
export function findRecentChanges(
	facts: Partial<Facts>,
	trouble: Trouble,
	sources: readonly LeadSource[],
	canMatter: (change: Change) => boolean = () => true,
): ChangeGroup[] {
	const { now = 0 } = facts;
	const { parts, lowest, suspects, since = now } = trouble;
	const isOfBroken = ({ kind, components = [], node }: Change): boolean =>
		(kind === 'start' ? parts : lowest).some(
			part => components.includes(part.component) && (part.node === undefined || part.node === node),
		);
	const all = sources
		.flatMap(source => source.listChanges(facts, parts))
		.filter(({ at }) => at > 0 && at <= now + readingMs)
		.filter(canMatter)
		.map((each): Judged => ({ ...each, isOwn: isOfBroken(each), gapMs: since + roundingMs - each.at }));
	const edits = all.filter(({ kind }) => kind !== 'start' && kind !== 'boot');
	const close = keepClosest(edits, recentMs);
	const rank = ({ kind, nodes }: ChangeGroup): number =>
		kind === 'file' && (suspects.length === 0 || nodes.some(node => suspects.includes(node))) ? 0 : 1;
	const groups = groupChanges(close).sort((a, b) => rank(a) - rank(b));
	// The first symptom can be one of an earlier fault, so the last change of the component's own files is always listed.
	const [own] = groupChanges(edits.filter(({ isOwn, kind, gapMs }) => isOwn && kind === 'file' && gapMs < recentOwnMs));
	if (own && !close.some(({ isOwn, at }) => isOwn && at === own.at)) {
		const isFirst = own.at > since && close.every(({ gapMs }) => gapMs > closeMs);
		groups.splice(isFirst ? 0 : 2, 0, own);
	}
	return [...groups, ...groupChanges(findStarts(all, close))];
}

/** The last change before the first symptom, and those that are not much older. */
function keepClosest(changes: readonly Judged[], maxMs: number): Judged[] {
	const before = changes.filter(({ gapMs }) => gapMs >= 0 && gapMs < maxMs);
	const limitMs = Math.max(closeMs, 3 * before.reduce((least, { gapMs }) => Math.min(least, gapMs), Infinity));
	return before.filter(({ gapMs }) => gapMs <= limitMs);
}

/** The start of a broken component is an effect, and so is one that follows a boot or an edit on its node. */
function findStarts(all: readonly Judged[], edits: readonly Judged[]): Judged[] {
	const boots = keepClosest(
		all.filter(({ kind }) => kind === 'boot'),
		recentMs,
	);
	const isEffect = ({ isOwn, node, at }: Judged): boolean =>
		isOwn || [...edits, ...boots].some(each => each.node === node && each.at <= at + roundingMs);
	const starts = all.filter(each => each.kind === 'start' && !isEffect(each));
	const close = keepClosest([...edits, ...starts], recentStartMs).filter(({ kind }) => kind === 'start');
	return [...boots, ...(edits.some(({ isOwn }) => isOwn) ? [] : close)];
}

/** Newest first. */
function groupChanges(changes: readonly Judged[]): ChangeGroup[] {
	const bursts: Judged[][] = [];
	for (const change of changes.toSorted((a, b) => b.at - a.at)) {
		const burst = bursts.findLast(
			([{ kind, node, by } = change]) => kind === change.kind && node === change.node && by === change.by,
		);
		if (burst && (burst.at(-1)?.at ?? 0) - change.at <= burstMs) {
			burst.push(change);
		} else {
			bursts.push([change]);
		}
	}
	const listNames = (burst: readonly Judged[]): string[] => [
		...new Set(burst.toSorted((a, b) => Number(b.isOwn) - Number(a.isOwn)).map(({ name }) => name)),
	];
	const alike = Map.groupBy(bursts, burst => `${burst[0]?.kind} ${listNames(burst).sort().join()}`);
	return [...alike.values()].flatMap(same => {
		const all = same.flat();
		const nodes = [...new Set(all.flatMap(({ node }) => node ?? []))];
		const isOwn = all.some(each => each.kind === 'file' && each.isOwn);
		return all.slice(0, 1).map(({ kind, at, by }) => ({ kind, names: listNames(all), nodes, at, by, isOwn }));
	});
}

/** Such as "/etc/hosts on cp3 changed 5 s ago". */
export function describeChange(change: ChangeGroup, now: number): string {
	return t('{0} {1} ago', describeEvent(change), formatRoughly(now - change.at));
}

function describeEvent({ kind, names, nodes, by }: ChangeGroup): string {
	const [what, where] = [namesOf(names), namesOf(nodes)];
	switch (kind) {
		case 'file':
			return t('{0} on {1} changed', what, where);
		case 'object':
			// The API server records a client without a name as "unknown".
			return by === undefined || by === 'unknown' ? t('{0} changed', what) : t('{0} changed {1}', by, what);
		case 'certificate':
			return t('{0} got a new certificate', where);
		case 'boot':
			return t('{0} booted', where);
		case 'start':
			return t('{0} on {1} started', what, where);
	}
}
