import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { FoundChange } from './change-words.ts';
import type { DescribedField } from './field-differences.ts';
import type { RankedChange } from './rank-changes.ts';

export interface JoinedChange extends RankedChange {
	/** The changes that it is made of. */
	readonly parts: readonly FoundChange[];
}

/**
 * Joins the suspects that changed the same setting on several failing hosts. Its value can differ by host, and so can the rest of
 * the file. They are one mistake, and etcd works again only if a majority of them is put back. Keeps the order.
 */
export function joinAcrossHosts(
	ranked: readonly RankedChange[],
	canPutBack: (change: RankedChange) => boolean,
): JoinedChange[] {
	const groups: [RankedChange, ...RankedChange[]][] = [];
	const open = new Map<string, typeof groups>();
	for (const change of ranked) {
		const { isSuspect, closeness, isNamed, subject, difference } = change;
		if (!isSuspect || closeness === 'shared' || difference.node === undefined) {
			groups.push([change]);
			continue;
		}
		const key = JSON.stringify([subject, closeness, isNamed, canPutBack(change)]);
		const others = open.get(key) ?? [];
		const group = others.find(([first]) => shareSetting(first, change));
		if (group) {
			group.push(change);
		} else {
			const own: [RankedChange] = [change];
			open.set(key, [...others, own]);
			groups.push(own);
		}
	}
	return groups.map(parts => ({ ...(parts.length > 1 ? join(parts) : parts[0]), parts }));
}

function shareSetting(a: FoundChange, b: FoundChange): boolean {
	return a.fields.some(({ field }) => b.fields.some(other => other.field === field));
}

function listNodes({ alike }: FoundChange): string[] {
	return alike.flatMap(({ node }) => node ?? []);
}

function join(parts: readonly [RankedChange, ...RankedChange[]]): RankedChange {
	const times = parts.flatMap(({ at }) => at ?? []);
	return {
		...parts[0],
		alike: parts.flatMap(({ alike }) => alike).sort((a, b) => (a.node ?? '').localeCompare(b.node ?? '')),
		at: times.length > 0 ? Math.min(...times) : undefined,
		fields: joinFields(parts),
		toClauses: () => parts.flatMap(part => part.toClauses?.(namesOf(listNodes(part))) ?? []),
	};
}

/** The settings that changed on most hosts come first. A value that only some hosts have names them. */
function joinFields(parts: readonly FoundChange[]): DescribedField[] {
	const hostCount = parts.flatMap(listNodes).length;
	const all = parts.flatMap(part => part.fields.flatMap(field => listNodes(part).map(node => ({ field, node }))));
	const settings = [...Map.groupBy(all, ({ field }) => field.field).values()].sort((a, b) => b.length - a.length);
	return settings
		.flatMap(same => [...Map.groupBy(same, ({ field }) => field.text).values()])
		.flatMap(same => {
			const hosts = namesOf(same.map(({ node }) => node).sort());
			return same.slice(0, 1).map(({ field }) => ({
				...field,
				text: same.length === hostCount ? field.text : t('{0} (on {1})', field.text, hosts),
			}));
		});
}
