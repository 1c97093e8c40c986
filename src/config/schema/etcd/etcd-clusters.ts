import type { Surroundings } from '../../analysis/config-check.ts';
import { rootOf, type Site } from '../../analysis/config-tree.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { type Component, etcdProcessesOf, processKinds, settingOf } from '../components.ts';
import type { Setting } from '../settings.ts';
import { memoize } from '../../../base/memoize.ts';

/** A member as one file starts it, and the members in its `initial-cluster`. */
export interface ListedMember {
	readonly process: Component;
	readonly list: Setting;
	/** Its name, if set. */
	readonly name: string | undefined;
	/** `name=URL` for each entry of the list. */
	readonly pairs: ReadonlySet<string>;
	/** Starts a new cluster instead of joining one. */
	readonly isNew: boolean;
}

/** Name of a member for a message; without a name, the ID of the document that starts it. */
export function listedMemberLabel({ name, process }: ListedMember): string {
	return name ?? process.root.document.id;
}

const groupOnce = memoize((_documents: readonly ConfigDocument[], around: Surroundings) => groupsOf(membersOf(around)));

/** Members in the workspace by cluster. Files with the same name and URL in their list belong to one cluster. */
export function clustersOf(around: Surroundings): readonly (readonly ListedMember[])[] {
	return groupOnce(around.documents, around);
}

/** The other members of a document's cluster. */
export function peersOf(
	root: Site,
	around: Surroundings,
): { own: readonly ListedMember[]; all: readonly ListedMember[] } {
	const isOwn = ({ process }: ListedMember) => process.root.document.id === root.document.id;
	const all = clustersOf(around).find(cluster => cluster.some(isOwn)) ?? [];
	return { own: all.filter(isOwn), all };
}

function membersOf(around: Surroundings): ListedMember[] {
	return around.documents
		.filter(({ kind, errors }) => processKinds.includes(kind) && errors.length === 0)
		.flatMap(document => etcdProcessesOf(rootOf(document), around))
		.flatMap(process => {
			const list = settingOf(process, 'initial-cluster');
			const pairs = pairsIn(list?.text ?? '');
			const state = settingOf(process, 'initial-cluster-state');
			const isReadable = list && pairs.length > 0 && pairs.every(pair => /^[^=]+=[a-z]+:\/\//.test(pair));
			const isNew = state ? state.text === 'new' : !process.isPartial;
			return isReadable
				? [{ process, list, name: settingOf(process, 'name')?.text, pairs: new Set(pairs), isNew }]
				: [];
		});
}

/** `name=URL` for each entry of an initial-cluster. etcd ignores empty entries. */
export function pairsIn(list: string): string[] {
	return list
		.split(',')
		.map(pair => pair.trim())
		.filter(pair => pair !== '');
}

function groupsOf(members: readonly ListedMember[]): (readonly ListedMember[])[] {
	const groups = new Set<ListedMember[]>();
	const groupOf = new Map<string, ListedMember[]>();
	for (const member of members) {
		const touched = new Set<ListedMember[]>();
		for (const pair of member.pairs) {
			const group = groupOf.get(pair);
			if (group) {
				touched.add(group);
			}
		}
		const whole = [...[...touched].flat(), member];
		touched.forEach(group => groups.delete(group));
		groups.add(whole);
		whole.forEach(({ pairs }) => pairs.forEach(pair => groupOf.set(pair, whole)));
	}
	return [...groups];
}
