import { parseQuantity } from '../../base/formats/kubernetes-quantity.ts';
import { t } from '../../base/localize.ts';
import { isObject } from '../../base/shapes.ts';
import { yamlObjectOf } from '../../host/etcd-setup.ts';
import type { NodeSetup } from '../../host/state/node.ts';
import { compactsAutomatically, durationFlag, integerFlag, type Flags } from '../../model/flags.ts';
import { findComponent, type EditedHost } from './edited-host.ts';

const hourMs = 3_600_000;

/** What the edits do at once and for good, although the setting itself can be put back. */
export function listEditWarnings({ before, after }: EditedHost): string[] {
	const warnings: string[] = [];
	if (keepsLessHistory(before, after)) {
		warnings.push(t('A shorter retention deletes older history at once. Undo does not bring it back.'));
	}
	const [old, now] = [readEvictions(before), readEvictions(after)];
	if ([...now].some(([signal, threshold]) => isHigher(threshold, old.get(signal)))) {
		warnings.push(t('A higher eviction threshold can evict pods at once. Undo does not bring them back.'));
	}
	if (readMaxPods(after) < readMaxPods(before)) {
		warnings.push(t('With a lower maxPods, the kubelet ends the pods above the limit. Undo does not bring them back.'));
	}
	return warnings;
}

function flagsOf(setup: NodeSetup, component: string): Flags {
	return findComponent(setup, component)?.flags ?? {};
}

function keepsLessHistory(before: NodeSetup, after: NodeSetup): boolean {
	const [old, now] = [flagsOf(before, 'etcd'), flagsOf(after, 'etcd')];
	const isOtherMode = (old['auto-compaction-mode'] ?? 'periodic') !== (now['auto-compaction-mode'] ?? 'periodic');
	const isShorter = (flag: string, usualMs: number): boolean => {
		const read = (setup: NodeSetup) => (durationFlag(flagsOf(setup, 'kube-apiserver'), flag) ?? usualMs) || Infinity;
		return read(after) < read(before);
	};
	return (
		(compactsAutomatically(now) && (isOtherMode || readRetention(now) < readRetention(old))) ||
		isShorter('etcd-compaction-interval', 300_000) ||
		isShorter('event-ttl', hourMs)
	);
}

/** A plain number is hours, or revisions. Both compare alike within one mode. */
function readRetention(flags: Flags): number {
	const number = integerFlag(flags, 'auto-compaction-retention');
	return (number === undefined ? durationFlag(flags, 'auto-compaction-retention') : number * hourMs) || Infinity;
}

/** The last file that has the field wins. */
function readKubeletField({ files }: NodeSetup, field: string): unknown {
	const configs = files.filter(({ use }) => use === 'kubelet-config').map(({ text }) => yamlObjectOf(text));
	return configs.map(config => config?.[field]).findLast(value => value !== undefined);
}

function readMaxPods(setup: NodeSetup): number {
	return integerFlag(flagsOf(setup, 'kubelet'), 'max-pods') || Number(readKubeletField(setup, 'maxPods')) || 110;
}

/** By flag and signal, such as `eviction-hard memory.available`. */
function readEvictions(setup: NodeSetup): Map<string, string> {
	const fields = { 'eviction-hard': 'evictionHard', 'eviction-soft': 'evictionSoft' };
	const thresholds = new Map<string, string>();
	for (const [flag, field] of Object.entries(fields)) {
		const inFile = readKubeletField(setup, field);
		const inFlag = flagsOf(setup, 'kubelet')
			[flag]?.split(',')
			.map(pair => pair.split('<'));
		for (const [signal, threshold] of inFlag ?? (isObject(inFile) ? Object.entries(inFile) : [])) {
			thresholds.set(`${flag} ${String(signal)}`, String(threshold));
		}
	}
	return thresholds;
}

/** A share and an amount cannot be compared, so a change from one to the other counts. */
function isHigher(threshold: string, old = '0'): boolean {
	const read = (text: string): number => parseQuantity(text.replace(/%$/, '')) ?? 0;
	return read(threshold) > 0 && (threshold.endsWith('%') !== old.endsWith('%') || read(threshold) > read(old));
}
