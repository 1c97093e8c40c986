import * as v from 'valibot';
import { moment, number, text, texts, type Infer } from '../../base/schema.ts';
import { locationShape } from './place-shape.ts';

/** A missing value is not set. Of a list or a text, these are the items or lines that the other one lacks. */
export type FieldChange = Infer<typeof fieldChange>;
const fieldChange = v.object({ field: text, before: v.exactOptional(text), after: v.exactOptional(text) });

/** One thing that was seen. All but `text` repeats a part of that sentence as data. */
export type LeadItem = Infer<typeof item>;
const item = v.object({
	text,
	component: v.exactOptional(text),
	nodes: v.exactOptional(texts),
	location: v.exactOptional(locationShape),
	/** When an error was first logged, or when a change was made. */
	at: v.exactOptional(moment),
	/** How often an error was logged. */
	count: v.exactOptional(number),
	/** Of an error: a file, or the command that prints it. */
	source: v.exactOptional(text),
	/** Of an error: its lines have no time, so it can be long over. */
	isUndated: v.exactOptional(v.literal(true)),
	/** What differs, such as `--etcd-servers`. */
	setting: v.exactOptional(text),
	/** Missing if it is not set, or is not shown. */
	value: v.exactOptional(text),
	/** The same for the peers, or for kubeadm. */
	expected: v.exactOptional(text),
	/** The nodes that have `expected`; empty if it is what kubeadm generates. */
	peers: v.exactOptional(texts),
	/** The file of the first peer that corresponds to that of `location`. */
	peerFile: v.exactOptional(text),
	/** Of a change: the paths of files, or objects as `KIND/NAMESPACE/NAME`. */
	subjects: v.exactOptional(texts),
	/** Only of a change that a comparison has shown. Of the others, only the time is known. */
	event: v.exactOptional(v.picklist(['changed', 'created', 'deleted'])),
	fields: v.exactOptional(v.array(fieldChange)),
	/** In place of `at`: the change was made after this time. */
	since: v.exactOptional(moment),
	/** The client that made a change. */
	by: v.exactOptional(text),
});

/** Where to look. It proves nothing. */
export type Lead = Infer<typeof leadShape>;
export const leadShape = v.object({
	kind: v.picklist(['error', 'difference', 'change']),
	/** The most telling first. */
	items: v.array(item),
	/** The number of all that were found, which can be more than `items`. */
	total: number,
});
