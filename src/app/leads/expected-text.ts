import type { Lead, LeadItem } from '../../model/shapes/lead-shape.ts';

/** Whether `applyBaseline` can show the difference: it is one line of a manifest. */
export function isOnOneLine({ peers, location, setting = '', value, expected }: LeadItem): boolean {
	const isReplaced = value !== undefined && expected !== undefined;
	return (
		peers?.length === 0 &&
		location !== undefined &&
		(setting.startsWith('--') || (isReplaced && !setting.includes(' ')))
	);
}

/** The masked text of a file, with the values that kubeadm sets in place of those that the leads list. */
export function applyBaseline(file: string, text: string, leads: readonly Lead[]): string {
	const items = leads.flatMap(lead => lead.items).filter(item => isOnOneLine(item) && item.location?.file === file);
	const lines = text.split('\n');
	const edited = lines.flatMap((line, index) => {
		const own = items.filter(({ location }) => location?.line === index + 1);
		const isSet = ({ setting = '', value }: LeadItem): boolean => value !== undefined || line.includes(setting);
		const { value, expected } = own.find(isSet) ?? { value: '', expected: '' };
		const at = line.lastIndexOf(value ?? '');
		const kept = expected === undefined ? [] : [line.slice(0, at) + expected + line.slice(at + (value ?? '').length)];
		return at < 0 ? [line] : kept;
	});
	// A missing flag goes before the first one.
	const missing = items.filter(({ setting = '', value }) => value === undefined && !text.includes(`${setting}=`));
	const first = edited.findIndex(line => /^\s*- --/.test(line));
	const start = /^\s*- /.exec(edited[first] ?? '')?.[0];
	const added =
		start === undefined ? [] : missing.map(({ setting, expected = '' }) => `${start}${setting}=${expected}`);
	return edited.toSpliced(first, 0, ...added).join('\n');
}
