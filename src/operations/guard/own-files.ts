import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { hasStopTimedOut } from '../../host/analysis/last-log.ts';
import { componentIn, isEmptyServer } from '../../host/analysis/machine.ts';
import type { HostData } from '../../host/data-directory.ts';
import type { HostLook } from '../../host/look.ts';
import type { DataCopy, PastData } from '../../host/state/past-data.ts';
import type { HostState } from '../../model/host.ts';
import { isRancherSettingOn } from '../../model/rancher.ts';
import type { MemberStart, Risk } from './member-start.ts';
import { adviseDiagnosis, adviseReplacement } from './next-commands.ts';

/** A member as the files that it will start with set it up. */
export interface MemberFiles {
	readonly name: string;
	/** The host with its present files. */
	readonly present: HostState;
	readonly look: HostLook;
	/** Both are missing if the data directory is not known. */
	readonly data?: HostData;
	readonly past?: PastData;
}

/** Why a start is refused, and what goes on. */
export interface FileObstacle {
	readonly fact: string;
	readonly advice: string;
}

/** Why a start with these files could force a cluster, or found a new one. */
export function findFileObstacle({ name, look, data }: MemberFiles): FileObstacle | undefined {
	const { state: server, forcedBy, dataDir, process, flags } = look;
	if (forcedBy || isRancherSettingOn(server?.rancher, 'cluster-reset')) {
		const setting = server ? 'cluster-reset' : 'force-new-cluster';
		return {
			fact: t('{0} is set on {1}, so a start would remove all other members.', setting, name),
			advice: t('Remove that setting from {0} first.', allNamesOf(forcedBy ?? [name])),
		};
	}
	if (server) {
		return isEmptyServer(server) ? describeEmpty(name, dataDir ?? '') : undefined;
	}
	if (dataDir === undefined || !data) {
		return { fact: t('It is not known where etcd on {0} has its data.', name), advice: t('Set data-dir.') };
	}
	if (data.problem !== undefined) {
		return {
			fact: t('The data of etcd on {0} cannot be read: {1}', name, data.problem),
			advice: adviseDiagnosis(),
		};
	}
	// A member that joins gets its data from the cluster, or exits.
	const joins = flags['initial-cluster-state'] === 'existing' && !process;
	return hasFiles(data) || joins ? undefined : describeEmpty(name, dataDir);
}

/** Without a WAL, etcd starts as a new member. */
export function hasFiles({ files }: HostData): boolean {
	return files.some(({ path }) => path === 'snap/db') && files.some(({ path }) => path.startsWith('wal/'));
}

function describeEmpty(name: string, dataDir: string): FileObstacle {
	return {
		fact: t('{0} has no data of etcd in {1}, so a start could form a new, empty cluster.', name, dataDir),
		advice: [t('Check that its disk is mounted, and look for its data.'), adviseReplacement(name)].join(' '),
	};
}

/** Whether the files lead to another data directory than the present ones. */
export function changesDataDir({ present, look }: MemberFiles): boolean {
	const before = present.etcdData?.path;
	return !present.rancher && before !== undefined && look.dataDir !== undefined && before !== look.dataDir;
}

/** Whether a person has stopped the service that runs the member, or the kubelet together with its pod. */
export function isStoppedOnPurpose(state: HostState): boolean {
	const member = componentIn(state, 'k3s', 'rke2') ?? componentIn(state, 'etcd');
	const service = member?.supervisor === 'static-pod' ? componentIn(state, 'kubelet') : member;
	const isStopped = service !== undefined && (service.unit?.active === 'inactive' || hasStopTimedOut(service));
	return member?.process === undefined && isStopped;
}

/** What the user must decide about the host itself. */
export function listOwnRisks(files: MemberFiles, way: MemberStart['way']): Risk[] {
	const { name, present } = files;
	const risks: Risk[] = [];
	if (isStoppedOnPurpose(present)) {
		risks.push({
			id: 'stopped',
			warning: t('etcd on {0} was stopped, and did not fail. Find out why before this plan starts it.', name),
		});
	}
	const doubt = findDataDoubt(files, way);
	if (doubt !== undefined) {
		risks.push({
			id: 'data-directory',
			warning: [doubt, ...describeCopies(files)].join(' '),
			loss: t('Keys that etcd on {0} has written to another directory or disk, unless other members have them.', name),
		});
	}
	return risks;
}

/** The times of files have whole seconds, and a log line is written a moment after its event. */
const roundingMs = 2000;

/** Why the data directory may not be the one that the member last served from. */
function findDataDoubt(files: MemberFiles, way: MemberStart['way']): string | undefined {
	const { name, present, look, past } = files;
	const { dataDir = '', unclear, process } = look;
	if (changesDataDir(files)) {
		return t('The data directory of etcd on {0} changes from {1} to {2}.', name, present.etcdData?.path ?? '', dataDir);
	}
	if (unclear !== undefined && !look.state) {
		return t('{0}: {1}', name, unclear);
	}
	if (process || past?.writtenAt === undefined) {
		return undefined;
	}
	const { writtenAt, createdAt = 0, servedAt, copies } = past;
	if (servedAt !== undefined && (writtenAt + roundingMs < servedAt || servedAt < createdAt)) {
		const ago = formatRoughly(present.now - servedAt);
		return t(
			'etcd on {0} last served clients {1} ago, but not from the files that are now in {2}.',
			name,
			ago,
			dataDir,
		);
	}
	// A newer database can also be that of another etcd. It counts only if neither the log nor the way there has shown the right one.
	const isUnknown = servedAt === undefined && way === 'forward';
	return isUnknown && copies.some(copy => copy.writtenAt > writtenAt + roundingMs)
		? t('{0} has a newer database than the one in {1}.', name, dataDir)
		: undefined;
}

function describeCopies({ present, look, past }: MemberFiles): string[] {
	const { etcdData: former, now } = present;
	const known = [{ path: look.dataDir, writtenAt: past?.writtenAt }, former, ...(past?.copies ?? [])];
	const copies = known.filter((each): each is DataCopy => each?.writtenAt !== undefined);
	const ages = new Map(copies.map(({ path, writtenAt }) => [path, formatRoughly(now - writtenAt)]));
	const sentences = [...ages].map(([path, age]) => t('{0} was last written {1} ago.', path, age));
	if (former?.exists && former.databaseBytes === undefined && former.path !== look.dataDir) {
		sentences.push(t('{0} exists and is empty, like a disk that is not mounted.', former.path));
	}
	return sentences;
}
