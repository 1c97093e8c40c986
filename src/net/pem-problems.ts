import { createPrivateKey, type KeyObject, type X509Certificate } from 'node:crypto';
import { t } from '../base/localize.ts';
import { certificateOf, parsePem } from './certificates.ts';
import { certificateAge } from '../model/certificate-age.ts';

export interface PemProblem {
	readonly message: string;
	/** The file can be loaded, but a server will probably not accept it. */
	readonly isWarning?: boolean;
}

/** `now` is in milliseconds since 1970. One valid CA in a bundle is enough. */
export function caProblem(pem: Buffer, now: number): PemProblem | undefined {
	const certificates = certificatesIn(pem);
	if (!Array.isArray(certificates)) {
		return certificates;
	}
	const authorities = certificates.filter(each => each.ca || each.subject === each.issuer);
	if (authorities.length === 0) {
		const issuer = certificates.map(certificateOf)[0]?.issuer ?? '';
		return { message: t('This is not a CA certificate. It was issued by the CA "{0}".', issuer), isWarning: true };
	}
	const problems = authorities.map(each => validityProblem(each, now));
	return problems.includes(undefined) ? undefined : problems[0];
}

export function clientCertificateProblem(pem: Buffer, now: number): PemProblem | undefined {
	const certificates = certificatesIn(pem);
	if (!Array.isArray(certificates)) {
		return certificates;
	}
	const [leaf] = certificates;
	if (leaf && !certificateOf(leaf).clientAuth) {
		return { message: t('This certificate lacks the extended key usage for client authentication.'), isWarning: true };
	}
	return leaf && validityProblem(leaf, now);
}

export function isEncrypted(key: Buffer): boolean {
	return /^(-----BEGIN ENCRYPTED PRIVATE KEY|Proc-Type: 4,ENCRYPTED)/m.test(key.toString('latin1'));
}

/** An encrypted key can only be compared with the certificate if there is a passphrase. */
export function keyProblem(pem: Buffer, certificate: Buffer, passphrase?: string): PemProblem | undefined {
	if (!hasBlock(pem, 'PRIVATE KEY')) {
		return {
			message: hasBlock(pem, 'CERTIFICATE')
				? t('This file contains a certificate, not a private key.')
				: t('This file contains no private key in PEM format.'),
		};
	}
	if (isEncrypted(pem) && passphrase === undefined) {
		return undefined;
	}
	let key: KeyObject;
	try {
		key = createPrivateKey({ key: pem, passphrase: passphrase ?? '' });
	} catch {
		return {
			message: isEncrypted(pem) ? t('The passphrase is wrong.') : t('The private key in this file is damaged.'),
		};
	}
	const certificates = certificatesIn(certificate);
	const [leaf] = Array.isArray(certificates) ? certificates : [];
	return leaf && !leaf.checkPrivateKey(key)
		? { message: t('The private key does not match the client certificate "{0}".', certificateOf(leaf).subject) }
		: undefined;
}

export function certificatesIn(pem: Buffer): X509Certificate[] | PemProblem {
	if (!hasBlock(pem, 'CERTIFICATE')) {
		return {
			message: hasBlock(pem, 'PRIVATE KEY')
				? t('This file contains a private key, not a certificate.')
				: t('This file contains no certificate in PEM format.'),
		};
	}
	try {
		return parsePem(pem);
	} catch {
		return { message: t('A certificate in this file is damaged.') };
	}
}

function hasBlock(pem: Buffer, label: 'CERTIFICATE' | 'PRIVATE KEY'): boolean {
	return new RegExp(`-----BEGIN [A-Z0-9 ]{0,20}${label}-----`).test(pem.toString('latin1'));
}

function validityProblem(x509: X509Certificate, now: number): PemProblem | undefined {
	const { subject, notBefore, notAfter } = certificateOf(x509);
	const { state } = certificateAge({ notBefore, notAfter }, now);
	if (state === 'expired') {
		return { message: t('The certificate "{0}" expired on {1}.', subject, notAfter.slice(0, 10)), isWarning: true };
	}
	if (state === 'not-yet-valid') {
		return { message: t('The certificate "{0}" is not valid before {1}.', subject, notBefore), isWarning: true };
	}
	return undefined;
}
