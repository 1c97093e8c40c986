import { existsSync } from 'node:fs';
import { isAbsolute, resolve } from 'node:path';
import { t } from '../base/localize.ts';
import type { Connection } from '../etcd/connection/connection.ts';
import { notify } from './print.ts';

/**
 * What `ETCDCTL_CACERT` changes for a saved connection that has a CA, with a warning. It replaced that CA in 0.1.0 and was
 * ignored in 0.2.0, so both CAs are trusted. A password or token goes only to a server of the saved CA, if that exists.
 */
export async function caFromVariable(
	{ name, caFile }: Connection,
	variable: string,
	sendsSecret: boolean,
): Promise<Pick<Connection, 'caFile' | 'extraCaFile'>> {
	if (caFile === undefined || resolve(variable) === caFile) {
		return {};
	}
	if (isAbsolute(caFile) && !existsSync(caFile)) {
		notify(
			t(
				'Warning: {0} does not exist, so ETCDCTL_CACERT is used. Correct the connection "{1}", or use --cacert.',
				caFile,
				name,
			),
		);
		return { caFile: variable };
	}
	if (sendsSecret || !(await hasCertificate(variable))) {
		notify(
			t(
				'Warning: ETCDCTL_CACERT is ignored because the connection "{0}" has its own CA. To replace it, use --cacert.',
				name,
			),
		);
		return {};
	}
	notify(
		t(
			'Warning: the CA in ETCDCTL_CACERT is trusted in addition to that of the connection "{0}". Unset the variable, or use --cacert.',
			name,
		),
	);
	return { extraCaFile: variable };
}

/** A variable that was set for another cluster must not stop this connection, so an unusable file is no error. */
async function hasCertificate(path: string): Promise<boolean> {
	const [{ readPem }, { parsePem }] = await Promise.all([
		import('../net/pem-file.ts'),
		import('../net/certificates.ts'),
	]);
	return readPem(path)
		.then(pem => pem !== undefined && parsePem(pem).length > 0)
		.catch(() => false);
}
