import { withoutSecretsIn } from '../base/secrets.ts';
import { withoutMiddle } from '../base/whole-message.ts';
import { isObject } from '../base/shapes.ts';

export type Answer = Readonly<Record<string, unknown>>;

/** About 10,000 tokens. Source: Claude Code warns about larger tool outputs. */
const maxCharacters = 40_000;
const maxInText = 4_000;

/**
 * Removes secrets and shortens the answer to a size that is suitable for an assistant. All lists are cut at the same length;
 * `omitted` contains the number of missing items for each list, so that the result is not taken for complete.
 */
export function bounded(answer: Answer): Answer {
	for (const most of [Infinity, 100, 50, 25, 10, 5, 2]) {
		const short = shortened(answer, most);
		if (JSON.stringify(short).length <= maxCharacters) {
			return short;
		}
	}
	return shortened(answer, 1);
}

function shortened(answer: Answer, most: number): Answer {
	const omitted: Record<string, number> = {};
	const shorten = (value: unknown, path: string): unknown => {
		if (typeof value === 'string') {
			return withoutMiddle(withoutSecretsIn(value), maxInText);
		}
		if (Array.isArray(value)) {
			if (value.length > most) {
				omitted[path] = (omitted[path] ?? 0) + value.length - most;
			}
			return value.slice(0, most).map(item => shorten(item, path));
		}
		return isObject(value)
			? Object.fromEntries(
					Object.entries(value).map(([key, item]) => [key, shorten(item, path === '' ? key : `${path}.${key}`)]),
				)
			: value;
	};
	const short = Object.fromEntries(Object.entries(answer).map(([key, value]) => [key, shorten(value, key)]));
	return Object.keys(omitted).length > 0 ? { ...short, omitted } : short;
}
