import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readWithLimits } from '../../base/node/read-file.ts';
import { pemOf } from '../../net/pem-file.ts';
import type { EtcdFiles } from '../../etcd/connection/connection.ts';
import {
	caProblem,
	clientCertificateProblem,
	isEncrypted,
	keyProblem,
	type PemProblem,
} from '../../net/pem-problems.ts';

export type FileField = 'caFile' | 'certFile' | 'keyFile';
export const fileFields: readonly FileField[] = ['caFile', 'certFile', 'keyFile'];

/** The CA bundle of a system has about 200 kB. */
const maxBytes = 4 * 1024 * 1024;

/** What is wrong with one of the files. Paths are absolute. CA and client certificate are optional. */
export async function findFileProblem(
	field: FileField,
	files: EtcdFiles,
	passphrase?: string,
): Promise<PemProblem | undefined> {
	const { [field]: path, certFile } = files;
	try {
		if (field !== 'keyFile') {
			const problemOf = field === 'caFile' ? caProblem : clientCertificateProblem;
			return path ? problemOf(await readFile(path), Date.now()) : undefined;
		}
		if (!certFile) {
			return undefined;
		}
		return path
			? keyProblem(await readFile(path), await readFile(certFile), passphrase)
			: { message: t('Enter the private key file of the client certificate.') };
	} catch (error) {
		if (error instanceof ExpectedError) {
			return { message: error.message };
		}
		throw error;
	}
}

/** Whether a key needs a passphrase. False for an unreadable file, which `findFileProblem` reports. */
export async function isEncryptedKey(path: string | undefined): Promise<boolean> {
	try {
		return path !== undefined && isEncrypted(await readFile(path));
	} catch (error) {
		if (error instanceof ExpectedError) {
			return false;
		}
		throw error;
	}
}

async function readFile(path: string): Promise<Buffer> {
	return pemOf((await readWithLimits(path, { isRegular: true, maxBytes })).bytes);
}
