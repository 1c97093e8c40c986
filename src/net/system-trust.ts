import { X509Certificate } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import tls from 'node:tls';
import { MiB } from '../base/bytes.ts';
import { detailsOf } from '../base/node/errors.ts';
import { readHead } from '../base/node/read-file.ts';

/** The first one that exists is used. Source: Go, crypto/x509/root_linux.go */
const bundles = [
	'/etc/ssl/certs/ca-certificates.crt',
	'/etc/pki/tls/certs/ca-bundle.crt',
	'/etc/ssl/ca-bundle.pem',
	'/etc/pki/tls/cacert.pem',
	'/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
	'/etc/ssl/cert.pem',
];
const folders = ['/etc/ssl/certs', '/etc/pki/tls/certs'];
/** The bundle of Debian has about 220 kB. */
const largestBundle = 16 * MiB;

/** The CA certificates, in PEM, that kubectl and etcdctl trust without a CA file, and those of `NODE_EXTRA_CA_CERTS`. */
export function systemAuthorities(env: NodeJS.ProcessEnv = process.env): string[] {
	const own = ['win32', 'darwin'].includes(process.platform) ? inStore() : inFiles(env);
	const extra = env['NODE_EXTRA_CA_CERTS'];
	return [...new Set([...own, ...(extra ? certificatesIn(extra) : [])])];
}

function inFiles({ SSL_CERT_FILE: file, SSL_CERT_DIR: list }: NodeJS.ProcessEnv): readonly string[] {
	const bundle = file || bundles.find(path => readHead(path) !== undefined);
	const paths = [...(bundle === undefined ? [] : [bundle]), ...(list ? list.split(':') : folders).flatMap(filesIn)];
	const found = paths.flatMap(certificatesIn);
	// Small container images have no CA certificates.
	return found.length > 0 || file || list ? found : tls.rootCertificates;
}

/** Windows downloads most roots on first use, so those of Node.js stay. Its store also caches intermediates that nobody trusted. */
function inStore(): readonly string[] {
	return [...tls.rootCertificates, ...tls.getCACertificates('system').filter(isRoot)];
}

function isRoot(pem: string): boolean {
	const { subject, issuer } = new X509Certificate(pem);
	return subject === issuer;
}

function filesIn(folder: string): string[] {
	try {
		return readdirSync(folder).map(name => join(folder, name));
	} catch (error) {
		// Go also skips a directory that it cannot read.
		if (detailsOf(error).syscall === 'scandir') {
			return [];
		}
		throw error;
	}
}

/** One by one, because OpenSSL stops at the first damaged certificate of a text. */
function certificatesIn(path: string): string[] {
	const text = Buffer.from(readHead(path, largestBundle) ?? []).toString('latin1');
	return text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
}
