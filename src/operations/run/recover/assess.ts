import { join } from 'node:path';
import { certificateOf, parsePem } from '../../../net/certificates.ts';
import { copyMember, probeLeader, lookAtData, lookAtHost, type Looker } from '../ssh/look-at-host.ts';
import { ExpectedError, messageOf } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { MemberDisk } from '../../../model/disk-facts.ts';
import type { HostSecrets } from '../../../net/ssh/ssh-host.ts';
import {
	dataDirOf,
	type Assessed,
	type Assessment,
	type HostCertificate,
	type RecoveryHost,
} from '../../recovery/assessment.ts';
import type { HostData, HostLook } from '../../recovery/look.ts';
import { readDisks } from '../../../storage/inspect/inspect-report.ts';

export interface AssessHost {
	readonly signal: AbortSignal;
	progress(host: string, message: string): void;
}

export interface Folders {
	readonly copies: string;
	readonly sharing: string;
}

/**
 * Inspects all hosts in parallel and reads a copy of their etcd files. Read-only on the hosts; the copies stay in one folder
 * per host below `copies`. An unreachable host uses its own time limit and stays in the list.
 */
export function assess(
	hosts: readonly RecoveryHost[],
	secrets: Readonly<Record<string, HostSecrets>>,
	folders: Folders,
	face: AssessHost,
): Promise<Assessment[]> {
	return Promise.all(
		hosts.map(async (host): Promise<Assessment> => {
			try {
				return 'folder' in host
					? { host, certificates: [], ...(await readCopy(host.folder, face.signal)) }
					: { host, ...(await assessOverSsh(host, secrets[host.name], folders, face)) };
			} catch (error) {
				face.signal.throwIfAborted();
				if (error instanceof ExpectedError) {
					return { host, unreachable: error.message };
				}
				throw error;
			}
		}),
	);
}

async function assessOverSsh(
	{ name, ssh, manifestBackup }: Extract<RecoveryHost, { readonly ssh: unknown }>,
	secrets: HostSecrets | undefined,
	{ copies, sharing }: Folders,
	{ signal, progress }: AssessHost,
): Promise<Omit<Assessed, 'host'>> {
	const folder = join(copies, name);
	const looker: Looker = { host: ssh, secrets, signal, sharing };
	progress(name, t('detecting how etcd runs'));
	const look = await lookAtHost(looker, manifestBackup === undefined ? [] : [manifestBackup]);
	const { certificates, ...data } = await lookAtData(looker, dataDirOf(look), certificateFiles(look));
	await copyMember(looker, dataDirOf(look), data.files, folder, path => progress(name, t('copying {0}', path)));
	progress(name, t('reading the copy'));
	const copy = data.files.length > 0 ? await readCopy(folder, signal) : {};
	// Checked after the copy, because a cluster with a leader may have written meanwhile.
	const isLed = await probeLeader(looker, look);
	return {
		look,
		data,
		certificates: certificates.flatMap(certificateIn),
		...copy,
		...(copy.disk && isLed && { disk: asWritten(copy.disk) }),
		...(isLed !== undefined && { hasLeader: isLed }),
	};
}

/** Ignores damaged pages that etcd reused during the copy. */
function asWritten(disk: MemberDisk): MemberDisk {
	return disk.damages.count === 0 ? disk : { ...disk, isMixed: true, damages: { count: 0, kept: [] } };
}

async function readCopy(folder: string, signal: AbortSignal): Promise<Pick<Assessed, 'disk' | 'unread'>> {
	try {
		const [disk] = await readDisks([folder], signal);
		return disk ? { disk } : {};
	} catch (error) {
		if (error instanceof ExpectedError) {
			return { unread: messageOf(error) };
		}
		throw error;
	}
}

function certificateFiles({ flags }: HostLook): string[] {
	return ['cert-file', 'peer-cert-file', 'trusted-ca-file'].flatMap(flag => flags[flag] ?? []);
}

function certificateIn({ path, pem }: HostData['certificates'][number]): readonly HostCertificate[] {
	try {
		return parsePem(Buffer.from(pem)).map(x509 => ({ path, certificate: certificateOf(x509) }));
	} catch (error) {
		return [{ path, problem: messageOf(error) }];
	}
}
