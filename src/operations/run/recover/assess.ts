import { join } from 'node:path';
import { ExpectedError, messageOf } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { HostData } from '../../../host/data-directory.ts';
import { tlsFilesOf } from '../../../host/leader.ts';
import type { HostLook } from '../../../host/look.ts';
import { lookAtData, lookAtHost, probeLeader } from '../../../host/node/collect.ts';
import { copyMember, isExactCopy, type CopySums } from '../../../host/node/copy-member.ts';
import { openRootShell, type HostShell } from '../../../host/node/shell.ts';
import type { MemberDisk } from '../../../model/disk-facts.ts';
import type { Access } from '../../../net/access.ts';
import { certificateOf, parsePem } from '../../../net/certificates.ts';
import type { HostSecrets } from '../../../net/ssh/ssh-host.ts';
import { RefusedError, UnreachableError } from '../../../net/ssh/ssh.ts';
import { findLogMismatch, isLogIncomplete } from '../../../storage/analysis/start-obstacles.ts';
import { readDisks } from '../../../storage/inspect/read-disks.ts';
import {
	isAssessed,
	type Assessed,
	type Assessment,
	type HostCertificate,
	type RecoveryHost,
} from '../../recovery/assessment.ts';
import { decide } from '../../recovery/decide.ts';
import { askMembers, askUnreadHosts, type KnownMember } from './ask-members.ts';
import { findOpenPeers } from './ask-peer-ports.ts';
import { withComparedContent } from './compare-copies.ts';
import { copySqlite } from './copy-sqlite.ts';
import { withLostEntries } from './lost-entries.ts';
import { withOwnKeys } from './own-keys.ts';
import { readServerTokens } from './server-tokens.ts';

export interface AssessHost {
	readonly signal: AbortSignal;
	/** For requests from this machine to the members. */
	readonly access?: Access | undefined;
	/** The members that the caller knows. Without them, only the files of another host show which one runs on a host. */
	readonly members?: readonly KnownMember[];
	/** By the name of a host: read it as if the files at these paths had these texts. */
	readonly texts?: ReadonlyMap<string, ReadonlyMap<string, string>>;
	progress(host: string, message: string): void;
}

/**
 * Inspects all hosts in parallel and reads a copy of their etcd files. Read-only on the hosts; the copies stay in one folder
 * per host below `copies`. An unreachable host uses its own time limit and stays in the list.
 */
export async function assess(
	hosts: readonly RecoveryHost[],
	secrets: Readonly<Record<string, HostSecrets>>,
	copies: string,
	face: AssessHost,
): Promise<Assessment[]> {
	const { signal } = face;
	const shells = new Map<string, HostShell>();
	const steady = new Map<string, MemberFiles['hasExactDatabase']>();
	const assessOne = async (host: RecoveryHost): Promise<Assessment> => {
		if ('folder' in host) {
			return { host, certificates: [], ...(await readFolder(host.folder, signal)) };
		}
		if (!('ssh' in host)) {
			return { host, unreachable: t('It was declared lost.') };
		}
		try {
			face.progress(host.name, t('detecting how etcd runs'));
			const shell = await openRootShell(host.ssh, { secrets: secrets[host.name], signal });
			const look = await lookAtHost(shell, host, face.texts?.get(host.name));
			shells.set(host.name, shell);
			const { hasExactDatabase, ...member } = await assessMember(shell, look, join(copies, host.name), face);
			const sqlite = look.state?.datastore === 'sqlite' ? look.state.sqlite : undefined;
			steady.set(host.name, hasExactDatabase);
			return {
				host: { ...host, ssh: shell.host },
				...(look.state && { tokens: await readServerTokens(shell, look.state) }),
				...(sqlite && { sqliteCopy: await copySqlite(shell, sqlite.path, join(copies, host.name)) }),
				...member,
			};
		} catch (error) {
			signal.throwIfAborted();
			if (error instanceof ExpectedError) {
				return {
					host,
					unreachable: error.message,
					responds: !(error instanceof UnreachableError),
					...(error instanceof RefusedError && { refuses: true }),
				};
			}
			throw error;
		}
	};
	const read = await Promise.all(hosts.map(assessOne));
	const [asked, tried] = await Promise.all([
		askMembers(read, shells, face.access, signal),
		findOpenPeers(read, shells, face.access, signal),
	]);
	face.progress(t('this machine'), t('comparing the copies'));
	const compared = await withComparedContent(asked, async name => (await steady.get(name)?.()) ?? false, signal);
	const assessments = compared.map(each =>
		isAssessed(each) && tried.length > 0 ? { ...each, openPeers: tried } : each,
	);
	return askUnreadHosts(assessments, face.members ?? [], face.access, signal);
}

/** `assess`, with the keys that each way would lose. */
export async function assessWithLosses(...args: Parameters<typeof assess>): Promise<Assessment[]> {
	const [, , , { signal }] = args;
	const seen = await assess(...args);
	const first = decide(seen);
	return withOwnKeys(await withLostEntries(seen, first, signal), first, signal);
}

type MemberFiles = Omit<Assessed, 'host'> & {
	/** Whether the database on the host has the same bytes as its copy. */
	readonly hasExactDatabase: () => Promise<boolean>;
};

/** Reads the files of the member on one host through a copy in `folder`, and asks it for its leader. */
export async function assessMember(
	shell: HostShell,
	look: HostLook,
	folder: string,
	face: AssessHost,
): Promise<MemberFiles> {
	const { sums = new Map<string, string>(), ...files } = await readFiles(shell, look, folder, face);
	const hasExactDatabase = (): Promise<boolean> =>
		isExactCopy(shell, new Map([...sums].filter(([path]) => path.endsWith('/snap/db'))));
	// Checked after the copy, because a cluster with a leader may have written meanwhile.
	const hasLeader = await probeLeader(shell, look);
	const { disk, ...assessed } = { look, hasLeader, hasExactDatabase, ...files };
	if (disk && hasLeader) {
		return { ...assessed, disk: await asWritten(disk, hasExactDatabase) };
	}
	// Each start of a crash loop touches the files. Then the log shows that the damage is not from the copy.
	if (disk && looksDamaged(disk) && look.loggedFault?.kind !== 'damaged' && !(await isExactCopy(shell, sums))) {
		return {
			...assessed,
			unread: t('The files changed while they were copied. Try again, or stop etcd on this host.'),
		};
	}
	return { ...assessed, disk };
}

type Files = Pick<Assessed, 'certificates' | 'data' | 'disk' | 'unread'> & {
	readonly sums?: CopySums;
};

async function readFiles(
	shell: HostShell,
	look: HostLook,
	folder: string,
	{ signal, progress }: AssessHost,
): Promise<Files> {
	const { dataDir, walDir, unclear } = look;
	if (unclear !== undefined || dataDir === undefined) {
		return { certificates: [], unread: unclear };
	}
	const paths = tlsFilesOf(look, ['cert-file', 'peer-cert-file', 'trusted-ca-file']).filter(path => path !== '');
	const { certificates, problem, ...data } = await lookAtData(shell, { dataDir, walDir }, paths);
	const listed = { data, certificates: certificates.flatMap(certificateIn) };
	if (problem !== undefined || data.files.length === 0) {
		return { ...listed, unread: problem };
	}
	try {
		const onFile = (path: string) => progress(shell.name, t('copying {0}', path));
		const sums = await copyMember(shell, { dataDir, walDir }, data.files, folder, onFile);
		progress(shell.name, t('reading the copy'));
		return { ...listed, ...(await readCopy(folder, signal)), sums };
	} catch (error) {
		signal.throwIfAborted();
		if (error instanceof ExpectedError) {
			return { ...listed, unread: error.message };
		}
		throw error;
	}
}

function looksDamaged(disk: MemberDisk): boolean {
	const { damages, unread } = disk;
	return damages.kept.some(({ atEnd, isCut }) => !atEnd || isCut) || unread.length > 0 || isLogIncomplete(disk);
}

/**
 * Ignores pages that etcd reused during the copy, and a WAL that went on after the database was copied. A database that has not
 * changed since is damaged or outdated on the host, too.
 */
async function asWritten(disk: MemberDisk, hasExactDatabase: () => Promise<boolean>): Promise<MemberDisk> {
	const mismatch = findLogMismatch(disk);
	const isOutdated = mismatch !== undefined && mismatch.applied < mismatch.index;
	const isDamaged = disk.damages.kept.some(({ part }) => part === 'database');
	if ((isOutdated || isDamaged) && (await hasExactDatabase())) {
		return disk;
	}
	return isOutdated || disk.damages.count > 0 ? { ...disk, isMixed: true, damages: { count: 0, kept: [] } } : disk;
}

/** A part that cannot be read here may only lack a permission. */
async function readFolder(folder: string, signal: AbortSignal): Promise<Pick<Assessed, 'disk' | 'unread'>> {
	const read = await readCopy(folder, signal);
	const reason = read.disk?.unread[0]?.reason;
	return reason === undefined ? read : { ...read, unread: reason };
}

async function readCopy(folder: string, signal: AbortSignal): Promise<Pick<Assessed, 'disk' | 'unread'>> {
	try {
		const [disk] = await readDisks([folder], signal);
		return { disk };
	} catch (error) {
		if (error instanceof ExpectedError) {
			return { unread: messageOf(error) };
		}
		throw error;
	}
}

function certificateIn({ path, pem }: HostData['certificates'][number]): readonly HostCertificate[] {
	try {
		return parsePem(Buffer.from(pem)).map(x509 => ({ path, certificate: certificateOf(x509) }));
	} catch (error) {
		return [{ path, problem: messageOf(error) }];
	}
}
