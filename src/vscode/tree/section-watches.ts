import type { ResourceName } from '../../model/kubernetes-resources.ts';

/** A section below a cluster, which watches its lists once its rows are read. */
export interface WatchingSection {
	readonly section: string;
	readonly cluster: { readonly key: string; unwatch(names: readonly ResourceName[]): void };
	readonly lists: readonly ResourceName[];
}

/** The sections that can be seen in all views. A watch ends with the last section that uses it. */
export class SectionWatches {
	#held: readonly { readonly view: object; readonly shown: WatchingSection }[] = [];

	hold(view: object, shown: WatchingSection): void {
		const others = this.#held.filter(each => each.view !== view || !isSameSection(each.shown, shown));
		this.#held = [...others, { view, shown }];
	}

	/** Default: all sections of the view. */
	release(view: object, isGone: (shown: WatchingSection) => boolean = () => true): void {
		const gone = this.#held.filter(each => each.view === view && isGone(each.shown));
		this.#held = this.#held.filter(each => !gone.includes(each));
		gone.forEach(({ shown }) => this.endUnused(shown));
	}

	endUnused({ cluster, lists }: WatchingSection): void {
		const used = this.#held.flatMap(({ shown }) => (shown.cluster.key === cluster.key ? shown.lists : []));
		cluster.unwatch(lists.filter(name => !used.includes(name)));
	}
}

export function isSameSection(one: WatchingSection, other: WatchingSection): boolean {
	return one.cluster.key === other.cluster.key && one.section === other.section;
}
