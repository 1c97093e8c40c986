import type { X509Certificate } from 'node:crypto';
import { readdir, stat } from 'node:fs/promises';
import { join, parse } from 'node:path';
import { ExpectedError, messageOf } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { readWithLimits } from '../base/node/read-file.ts';
import { resolveLink } from '../base/node/walk-folder.ts';
import { hasExpired } from '../model/certificate-age.ts';
import { certificateOf } from './certificates.ts';
import { pemOf } from './pem-file.ts';
import { certificatesIn, isEncrypted, keyProblem } from './pem-problems.ts';

/** The files for one way to connect. Without a client certificate, only the server is verified. */
export interface CertificateSet {
	/** Of the client certificate, or else of the CA. */
	readonly subject: string;
	readonly caFile?: string | undefined;
	readonly certFile?: string | undefined;
	readonly keyFile?: string | undefined;
}

interface PemFile {
	readonly path: string;
	readonly pem: Buffer;
}

/** A file with its first certificate. K3s and RKE2 append the CA to each one. */
interface CertificateFile extends PemFile {
	readonly x509: X509Certificate;
	readonly all: readonly X509Certificate[];
}

/** Reaches `server/tls/etcd` from the folder of K3s. All three are Quorum defaults. */
const maxDepth = 3;
const maxEntries = 500;
const maxBytes = 256 * 1024;

/**
 * Finds the best CA, client certificate and key in a folder by their content; several if they are equally good. `issuers` are
 * the CAs that the server names. Throws `ExpectedError` if there is none.
 */
export async function findCertificateSets(
	folder: string,
	issuers: readonly string[],
	now: number,
): Promise<CertificateSet[]> {
	const { files, problem } = await readPemFiles(folder);
	const certificates = listCertificates(files);
	const authorities = keepBest(
		certificates.filter(({ x509 }) => x509.ca),
		({ all }) => all.some(each => issuers.includes(certificateOf(each).subject)),
		({ x509 }) => /etcd/i.test(certificateOf(x509).subject),
		({ x509 }) => !hasExpired(certificateOf(x509), now),
	);
	const clients = certificates
		.filter(({ x509 }) => !x509.ca && certificateOf(x509).clientAuth)
		.flatMap(file => findKey(file, files).map(key => ({ ...file, key })));
	const pairs = clients.flatMap(client =>
		(authorities.length > 0 ? authorities : [undefined]).map(ca => ({ client, ca })),
	);
	const best = keepBest(
		pairs,
		({ client, ca }) => ca?.all.some(({ publicKey }) => client.all.some(each => each.verify(publicKey))) ?? false,
		({ client }) => !hasExpired(certificateOf(client.x509), now),
		({ client }) => !certificateOf(client.x509).serverAuth,
	);
	if (best.length > 0) {
		return best.map(({ client: { x509, path, key }, ca }) => ({
			subject: certificateOf(x509).subject,
			caFile: ca?.path,
			certFile: path,
			keyFile: key.path,
		}));
	}
	// A file that cannot be read is usually the key.
	if (problem !== undefined || authorities.length === 0) {
		throw new ExpectedError(problem ?? t('{0} has no CA certificate, and no client certificate with its key.', folder));
	}
	return authorities.map(({ x509, path }) => ({ subject: certificateOf(x509).subject, caFile: path }));
}

/** Applies each preference in turn, unless it would leave nothing. */
function keepBest<T>(items: readonly T[], ...preferences: readonly ((item: T) => boolean)[]): readonly T[] {
	return preferences.reduce((left, prefers) => (left.some(prefers) ? left.filter(prefers) : left), items);
}

/** Copies of a certificate count once. */
function listCertificates(files: readonly PemFile[]): CertificateFile[] {
	const found = files.flatMap(file => {
		const all = certificatesIn(file.pem);
		return Array.isArray(all) && all[0] ? { ...file, x509: all[0], all } : [];
	});
	return found.filter(file => found.find(({ x509 }) => x509.raw.equals(file.x509.raw)) === file);
}

/** An encrypted key cannot be compared, so it must have the name of its certificate. */
function findKey(certificate: PemFile, files: readonly PemFile[]): PemFile[] {
	const stem = (path: string) => join(parse(path).dir, parse(path).name.replace(/[-_.]?(?:key|cert|crt)$/, ''));
	const fits = ({ path, pem }: PemFile) =>
		keyProblem(pem, certificate.pem) === undefined && (!isEncrypted(pem) || stem(path) === stem(certificate.path));
	const key = files.find(fits);
	return key ? [key] : [];
}

/** Level by level, so that a large subfolder hides no nearer file. `problem` is the first thing that could not be read. */
async function readPemFiles(root: string): Promise<{ files: PemFile[]; problem: string | undefined }> {
	const files: PemFile[] = [];
	const queue = [{ path: root, depth: -1 }];
	let problem: string | undefined;
	for (const { path, depth } of queue) {
		try {
			const kind = (await resolveLink(path, root))?.kind;
			if (kind === 'folder' && depth < maxDepth) {
				const names = (await readdir(path)).filter(name => !name.startsWith('.')).sort();
				queue.push(
					...names.slice(0, maxEntries - queue.length).map(name => ({ path: join(path, name), depth: depth + 1 })),
				);
			} else if (kind === 'file' && (await stat(path)).size <= maxBytes) {
				const pem = pemOf((await readWithLimits(path, { isRegular: true, maxBytes })).bytes);
				files.push(...(pem.includes('-----BEGIN ') ? [{ path, pem }] : []));
			}
		} catch (error) {
			problem ??=
				error instanceof ExpectedError ? error.message : t('Cannot read directory {0}: {1}', path, messageOf(error));
		}
	}
	return { files, problem };
}
