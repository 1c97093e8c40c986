import type { Run } from '../../app/diagnosis.ts';
import { formatBytes, GiB } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { findEmptyStart } from '../../host/analysis/founded.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { isOfAnotherCluster, listStoredMembers } from '../../host/analysis/own-cluster.ts';
import type { NodeSetup } from '../../host/state/node.ts';
import { membershipOf } from '../../kubernetes/analysis/etcd/former-members.ts';
import { integerFlag, mayForceNewCluster, type Flags } from '../../model/flags.ts';
import { sameUrl } from '../../model/members.ts';
import { findComponent, isWorking, type EditedHost } from './edited-host.ts';

/** Why the old file could not undo what the edits do to etcd. */
export function findLastingOfEtcd(host: EditedHost, run: Run): string | undefined {
	const [before, after] = [flagsOf(host.before), flagsOf(host.after)];
	if (!findComponent(host.before, 'etcd')) {
		return undefined;
	}
	if (mayForceNewCluster(after) && !mayForceNewCluster(before)) {
		return t('force-new-cluster removes all other members for good. To recover from a lost quorum, use the recovery.');
	}
	return findMovedData(host, run) ?? findOtherCluster(host) ?? findLowQuota(host);
}

function flagsOf(setup: NodeSetup): Flags {
	return findComponent(setup, 'etcd')?.flags ?? {};
}

function findMovedData(host: EditedHost, run: Run): string | undefined {
	const { machine, before, after } = host;
	const [old, now] = [flagsOf(before), flagsOf(after)];
	const isDefault = Boolean(old['data-dir']) && !now['data-dir'];
	const isMoved = before.etcdData?.path !== after.etcdData?.path;
	if (isDefault || (isMoved && !returnsToData(host, run))) {
		return t(
			'The edit changes the data directory of etcd, or its volume, and the data of this member is not there. To move a member to another disk, replace it.',
		);
	}
	const running = findComponent(before, 'etcd')?.process?.flags['wal-dir'];
	const returnsToWal = now['wal-dir']
		? now['wal-dir'] === running
		: !isWorking(machine, 'etcd') && (after.etcdData?.walFiles ?? 0) > 0;
	if ((old['wal-dir'] ?? '') !== (now['wal-dir'] ?? '') && !returnsToWal && !isRepeated(host, now['wal-dir'])) {
		return t('The edit changes wal-dir, so etcd would start without its log. To move the WAL, replace the member.');
	}
	return undefined;
}

/** The file had this value, but a misspelled name or a syntax error hid it. */
function isRepeated({ before, edits }: EditedHost, value: string | undefined): boolean {
	return Boolean(value) && !flagsOf(before)['wal-dir'] && edits.some(edit => hasValue(edit.before, value ?? ''));
}

/** Whether a line that is no comment has this whole value. */
export function hasValue(text: string, value: string): boolean {
	const lines = text.split('\n').filter(line => !line.trimStart().startsWith('#'));
	return lines.some(line =>
		line
			.split(/[\s"'=]+/)
			.join(' ')
			.concat(' ')
			.includes(` ${value.replaceAll('=', ' ')} `),
	);
}

/** The new folder has the data of the member, and the present one has none, or only what etcd made when it found none. */
function returnsToData({ machine, before, after }: EditedHost, run: Run): boolean {
	if (!hasData(after)) {
		return false;
	}
	if (!hasData(before)) {
		return true;
	}
	const isOlder = (after.etcdData?.createdAt ?? Infinity) < (before.etcdData?.createdAt ?? 0);
	const { facts } = run.collected;
	const present = { members: membershipOf(facts).members, machines: machinesOf(facts.hosts ?? []) };
	const isStranger = isOfAnotherCluster(listStoredMembers(before), machine, present);
	return isOlder && (findEmptyStart(machine.state) !== undefined || isStranger);
}

/** Without a WAL, etcd starts as a new member. */
function hasData(setup: NodeSetup): boolean {
	const { databaseBytes, walFiles = 0 } = setup.etcdData ?? {};
	return databaseBytes !== undefined && (walFiles > 0 || Boolean(flagsOf(setup)['wal-dir']));
}

/** etcd reads these only when it has no data, so a wrong value shows months later, and then forms another cluster. */
function findOtherCluster({ before, after, edits }: EditedHost): string | undefined {
	const [old, now] = [flagsOf(before), flagsOf(after)];
	const stored = listStoredMembers(after).flatMap(({ peerUrls }) => peerUrls);
	const value = now['initial-cluster'] ?? '';
	const urls = value.split(',').map(entry => entry.slice(entry.indexOf('=') + 1));
	const isProved = urls.every(url => stored.some(each => sameUrl(each, url)));
	const wasHidden = !old['initial-cluster'] && edits.some(edit => hasValue(edit.before, value));
	const isChanged = (old['initial-cluster'] ?? '') !== value && !isProved && !wasHidden;
	const founds = old['initial-cluster-state'] === 'existing' && now['initial-cluster-state'] !== 'existing';
	return isChanged || founds
		? t(
				'The edit changes the initial cluster to one that the data of this member does not show. To change the members, add, update or remove a member.',
			)
		: undefined;
}

function quotaOf(setup: NodeSetup): number {
	const bytes = integerFlag(flagsOf(setup), 'quota-backend-bytes') ?? 0;
	return bytes < 0 ? Infinity : bytes || 2 * GiB;
}

function findLowQuota({ before, after }: EditedHost): string | undefined {
	const databaseBytes = after.etcdData?.databaseBytes ?? 0;
	return quotaOf(after) < quotaOf(before) && quotaOf(after) <= databaseBytes
		? t(
				'The new space quota is below the size of the database ({0}), so etcd would stop all writes. Free space first.',
				formatBytes(databaseBytes),
			)
		: undefined;
}

/** The old quota, if the edits raise it. The way back must not restore it once the database is larger. */
export function findFormerQuota({ before, after }: EditedHost): number | undefined {
	return quotaOf(after) > quotaOf(before) ? quotaOf(before) : undefined;
}

export function onlyRaisesQuota(host: EditedHost): boolean {
	const [old, now] = [flagsOf(host.before), flagsOf(host.after)];
	const changed = Object.keys({ ...old, ...now }).filter(flag => old[flag] !== now[flag]);
	return findFormerQuota(host) !== undefined && changed.length === 1;
}
