import type { Lead, LeadItem } from '../../model/shapes/lead-shape.ts';

/** Whether `applyBaseline` can show the difference. It adds only flags, and cannot change a volume. */
export function canApplyBaseline({ peers, location, setting = '', value, expected }: LeadItem): boolean {
	const isReplaced = value !== undefined && !setting.includes(' ');
	return (
		peers?.length === 0 && location !== undefined && (expected === undefined || isReplaced || setting.startsWith('--'))
	);
}

/** The masked text of a file, with the values that kubeadm sets in place of those that the leads list. */
export function applyBaseline(file: string, text: string, leads: readonly Lead[]): string {
	const items = leads
		.flatMap(lead => lead.items)
		.filter(item => canApplyBaseline(item) && item.location?.file === file);
	const lines: (string | undefined)[] = text.split('\n');
	const added: string[] = [];
	for (const { location, setting = '', value, expected } of items) {
		const index = (location?.line ?? 0) - 1;
		const line = lines[index] ?? '';
		if (expected === undefined) {
			removeSetting(lines, index, setting);
		} else if (value === undefined) {
			added.push(`${setting}=${expected}`);
		} else if (line.includes(value)) {
			const at = line.lastIndexOf(value);
			lines[index] = line.slice(0, at) + expected + line.slice(at + value.length);
		}
	}
	const kept = lines.filter(line => line !== undefined);
	// A missing flag goes before the first one.
	const first = kept.findIndex(line => /^\s*- --/.test(line));
	const start = /^\s*- /.exec(kept[first] ?? '')?.[0];
	return kept.toSpliced(first, 0, ...(start === undefined ? [] : added.map(flag => start + flag))).join('\n');
}

/** Removes a flag from a variable, the item of a list such as `env NAME`, or a key with its value. */
function removeSetting(lines: (string | undefined)[], index: number, setting: string): void {
	const line = lines[index] ?? '';
	if (/^(?:export )?\w+=/.test(line)) {
		lines[index] = line.replace(/--[^\s"']+ ?/g, word => (word.split(/[= ]/)[0] === setting ? '' : word));
		return;
	}
	const isItem = (each: string | undefined): boolean => /^\s*- /.test(each ?? '');
	const first = setting.includes(' ') ? lines.findLastIndex((each, at) => at <= index && isItem(each)) : index;
	const readIndent = (at: number): number => lines[at]?.search(/\S/) ?? -1;
	let end = first + 1;
	while (
		readIndent(end) > readIndent(first) ||
		(!isItem(lines[first]) && readIndent(end) === readIndent(first) && isItem(lines[end]))
	) {
		end++;
	}
	lines.fill(undefined, first, end);
}
