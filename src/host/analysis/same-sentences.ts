import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';

/** A sentence about one host. */
export interface HostSentence {
	readonly host: string;
	readonly text: string;
}

/** Says once what differs only in the name of the host. This is only for display: no decision depends on it. */
export function joinSameSentences(sentences: readonly HostSentence[]): string[] {
	const groups = Map.groupBy(sentences, ({ host, text }) => text.replaceAll(host, '\0'));
	return [...groups.values()].flatMap(([first, ...rest]) => {
		const others = [...new Set(rest.filter(({ text }) => text !== first?.text).map(({ host }) => host))];
		if (!first || others.length === 0) {
			return first?.text ?? [];
		}
		return t('{0} (Same on {1}.)', first.text, allNamesOf(others));
	});
}
