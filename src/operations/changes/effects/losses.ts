import { goDuration } from '../../../base/formats/go-duration.ts';
import { goBoolean, goNumber } from '../../../base/formats/go-values.ts';
import { parseQuantity } from '../../../base/formats/kubernetes-quantity.ts';
import { t } from '../../../base/localize.ts';
import type { EditedSettings, SettingValues } from './edited-settings.ts';
import { readThresholds } from './kubelet-values.ts';

const hourMs = 3_600_000;

/** A limit above which a component deletes data. 0 means no limit. */
interface Retention {
	readonly component: RegExp;
	/** The first that is set counts. */
	readonly keys: readonly [string, ...string[]];
	/** The default. */
	readonly usual: string;
	readonly read: (value: string) => number | undefined;
	readonly kept: Kept;
	/** Without this flag, there is nothing to delete. */
	readonly needs?: string;
}

type Kept = 'history' | 'events' | 'audit' | 'pods' | 'logs' | 'snapshots';

const api = /^kube-apiserver$/;
const ofAudit = { component: api, usual: '0', read: goNumber, kept: 'audit', needs: '--audit-log-path' } as const;

const retentions: readonly Retention[] = [
	{ component: /^etcd$/, keys: ['--auto-compaction-retention'], usual: '0', read: readCompaction, kept: 'history' },
	{ component: api, keys: ['--etcd-compaction-interval'], usual: '5m', read: goDuration, kept: 'history' },
	{ component: api, keys: ['--event-ttl'], usual: '1h', read: goDuration, kept: 'events' },
	{ ...ofAudit, keys: ['--audit-log-maxage'] },
	{ ...ofAudit, keys: ['--audit-log-maxbackup'] },
	{ ...ofAudit, keys: ['--audit-log-maxsize'], usual: '100' },
	{
		component: /^kube-controller-manager$/,
		keys: ['--terminated-pod-gc-threshold'],
		usual: '12500',
		read: goNumber,
		kept: 'pods',
	},
	{
		component: /^kubelet$/,
		keys: ['--container-log-max-files', 'containerLogMaxFiles'],
		usual: '5',
		read: goNumber,
		kept: 'logs',
	},
	{
		component: /^kubelet$/,
		keys: ['--container-log-max-size', 'containerLogMaxSize'],
		usual: '10Mi',
		read: parseQuantity,
		kept: 'logs',
	},
	{
		component: /^(?:k3s|rke2)$/,
		keys: ['--etcd-snapshot-retention', 'etcd-snapshot-retention'],
		usual: '5',
		read: goNumber,
		kept: 'snapshots',
	},
];

/** What the edits delete or end for good, although the setting itself can be put back. */
export function listLosses(settings: EditedSettings): string[] {
	const { component } = settings;
	const losses = retentions
		.filter(each => each.component.test(component) && keepsLess(each, settings))
		.map(({ keys, kept }) => describeLoss(kept, keys.at(-1) ?? '', component));
	if (component === 'etcd' && compactsByOtherMode(settings)) {
		losses.push(describeLoss('history', '--auto-compaction-mode', component));
	}
	if (component === 'etcd' && skipsFsync(settings.after) && !skipsFsync(settings.before)) {
		losses.push(t('If a node loses power, etcd can lose writes that it has acknowledged.'));
	}
	if (component === 'kubelet' && evictsEarlier(settings)) {
		losses.push(t('A higher eviction threshold can evict pods at once. Undo does not bring them back.'));
	}
	return losses;
}

function describeLoss(kept: Kept, key: string, component: string): string {
	return {
		history: t('With the new {0} of {1}, older values and deleted keys are compacted sooner.', key, component),
		events: t('With the new {0} of {1}, events are deleted sooner.', key, component),
		audit: t('With the new {0} of {1}, old audit logs are deleted sooner.', key, component),
		pods: t('With the new {0} of {1}, terminated pods and their logs are deleted sooner.', key, component),
		logs: t('With the new {0} of {1}, container logs are deleted sooner.', key, component),
		snapshots: t('With the new {0} of {1}, old etcd snapshots are deleted sooner.', key, component),
	}[kept];
}

/** A plain number is hours, or revisions. Both compare alike within one mode. */
function readCompaction(value: string): number | undefined {
	const number = goNumber(value);
	return number === undefined ? goDuration(value) : number * hourMs;
}

/** A component does not start with an invalid limit, so its repair shortens nothing that is known. */
function keepsLess({ keys, usual, read, needs }: Retention, { before, after }: EditedSettings): boolean {
	const readLimit = (values: SettingValues): number => {
		const limit = read(keys.map(key => values.get(key)).find(Boolean) ?? usual) ?? NaN;
		return limit <= 0 ? Infinity : limit;
	};
	const isInUse = needs === undefined || (before.has(needs) && after.has(needs));
	return isInUse && readLimit(after) < readLimit(before);
}

function compactsByOtherMode({ before, after }: EditedSettings): boolean {
	const isByRevision = (values: SettingValues): boolean => values.get('--auto-compaction-mode') === 'revision';
	const compacts = Boolean(readCompaction(after.get('--auto-compaction-retention') ?? '0'));
	return compacts && isByRevision(before) !== isByRevision(after);
}

function skipsFsync(values: SettingValues): boolean {
	return goBoolean(values.get('--unsafe-no-fsync')) === true;
}

function evictsEarlier({ before, after }: EditedSettings): boolean {
	return (['hard', 'soft'] as const).some(kind => {
		const old = readThresholds(before, kind);
		return [...readThresholds(after, kind)].some(([signal, threshold]) => isHigher(threshold, old.get(signal)));
	});
}

/** A share and an amount cannot be compared, so a change from one to the other counts. An invalid old threshold had no effect. */
function isHigher(threshold: string, old = '0'): boolean {
	const read = (text: string): number => parseQuantity(text.replace(/%$/, '')) ?? NaN;
	if (!(read(threshold) > 0) || Number.isNaN(read(old))) {
		return false;
	}
	return threshold.endsWith('%') !== old.endsWith('%') || read(threshold) > read(old);
}
