import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { LeadItem } from '../../model/shapes/lead-shape.ts';
import { describeChange, type ChangeGroup } from '../recent-changes.ts';
import { isMasked } from '../../base/masks.ts';
import { fillAlias, type Difference } from './compare-sheets.ts';
import type { LoggedError, Setting } from './lead-source.ts';

const maxErrorLength = 500;
const maxValueLength = 200;
const maxSubjects = 20;

export function toErrorItem(
	{ line, count, first, restarts = 0, component, node, source }: LoggedError,
	now: number,
): LeadItem {
	const who = node === undefined ? component : t('{0} on {1}', component, node);
	const error = wholeMessage(line, maxErrorLength);
	const repeated = (): string =>
		first === undefined
			? t('{0} reported {1} {1|time|times}: {2}', who, count, error)
			: t('{0} reported {1} {1|time|times}, first {2} ago: {3}', who, count, formatRoughly(now - first), error);
	const once =
		restarts > 0
			? t('{0} has started {1} {1|time|times}, and last reported: {2}', who, restarts + 1, error)
			: t('{0} last reported: {1}', who, error);
	return {
		text: count > 1 ? repeated() : once,
		component,
		...(node !== undefined && { nodes: [node] }),
		...(first !== undefined && { at: Math.round(first) }),
		count,
		source,
	};
}

/** One item for the same error on several nodes, with the line and the count of the first. */
export function toAnomalyItems(alike: readonly LoggedError[], now: number): LeadItem[] {
	const nodes = [...new Set(alike.flatMap(({ node }) => node ?? []))];
	const isUndated = alike.every(({ first }) => first === undefined);
	return alike.slice(0, 1).map(first => ({
		...toErrorItem({ ...first, node: namesOf(nodes) }, now),
		nodes,
		...(isUndated && { isUndated }),
	}));
}

/** `since` is the time of the first symptom. */
export function toChangeItem(change: ChangeGroup, since: number | undefined, now: number): LeadItem {
	const { nodes, at, kind, names, by } = change;
	const what = describeChange(change, now);
	const gapMs = (since ?? at) - at;
	const [before, after] = [
		t('{0}, {1} before the first symptom.', what, formatRoughly(gapMs)),
		t('{0}, after the first symptom.', what),
	];
	// A component fails with the files that it has now, whenever it began to fail.
	const text = gapMs >= 1000 ? before : gapMs < -2000 && !change.isOwn ? after : t('{0}.', what);
	return {
		text,
		...(nodes.length > 0 && { nodes }),
		at: Math.round(at),
		...((kind === 'file' || kind === 'object') && { subjects: names.slice(0, maxSubjects) }),
		...(by !== undefined && by !== 'unknown' && { by }),
	};
}

/** `others` have the same difference on further nodes. */
export function toDifferenceItem(first: Difference, others: readonly Difference[]): LeadItem {
	const { sheet, key, own, expected, peers } = first;
	const nodes = [first, ...others].map(each => each.sheet.node);
	const { location } = own ?? sheet.home ?? {};
	const peerFile = peers[0] && (expected ?? peers[0].home)?.location?.file;
	const [value, usual] = [showValue(own), showValue(expected)];
	return {
		text: sheet.listsFiles
			? describeFile(first, namesOf(nodes))
			: fillAlias(describeSetting(first, namesOf(nodes)), first, nodes),
		...(sheet.component !== '' && { component: sheet.component }),
		nodes,
		...(location && { location }),
		setting: key,
		...(value !== undefined && { value }),
		...(usual !== undefined && { expected: usual }),
		...(!first.isDefault && { peers: peers.map(({ node }) => node) }),
		// A digest is about another file than the one that names it.
		...(location && peerFile !== undefined && !key.startsWith('/') && { peerFile }),
	};
}

function showValue(setting: Setting | undefined): string | undefined {
	return !setting || setting.isDigest || isMasked(setting.value)
		? undefined
		: wholeMessage(setting.value, maxValueLength);
}

function describeFile({ key, own, peers }: Difference, where: string): string {
	const others = namesOf(peers.map(({ node }) => node));
	return own
		? t('{0} exists on {1}, but not on {2}.', key, where, others)
		: t('{0} is missing on {1}, but exists on {2}.', key, where, others);
}

function describeSetting(
	{ sheet: { component }, key, own, expected, peers, isDefault }: Difference,
	where: string,
): string {
	const who = component === '' ? where : t('{0} on {1}', component, where);
	const others = namesOf(peers.map(({ node }) => node));
	const [value, usual] = [own, expected].map(showValue).map(each => (each === '' ? '""' : each));
	if (own && expected && (value === undefined || usual === undefined)) {
		return t('{0}: {1} differs from that on {2}.', who, key, others);
	}
	const here = !own
		? t('{0}: {1} is not set', who, key)
		: value === undefined
			? t('{0}: {1} is set', who, key)
			: t('{0}: {1} is {2}', who, key, value);
	if (isDefault) {
		return t('{0}, which is not the default.', here);
	}
	if (peers.length === 0) {
		return usual === undefined
			? t('{0}, but kubeadm does not set it.', here)
			: t('{0}, but kubeadm sets {1}.', here, usual);
	}
	if (!expected) {
		return t('{0}, but it is not set on {1}.', here, others);
	}
	return usual === undefined
		? t('{0}, but it is set on {1}.', here, others)
		: t('{0}, but it is {1} on {2}.', here, usual, others);
}
