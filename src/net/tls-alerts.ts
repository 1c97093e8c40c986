import { t } from '../base/localize.ts';

/** Whether the alert in this text refuses the certificate of a client. A server that cannot verify its signature sends "decrypt error". */
export function refusesCertificate(text: string): boolean {
	return /alert.*(?:certificate|unknown ca|access denied|decrypt error)/i.test(text);
}

/** What a server means by the alert in this text. Undefined for the others, with which it refuses the certificate of a client. */
export function describeAlert(text: string, hasClientCertificate: boolean): string | undefined {
	if (/alert internal error/i.test(text)) {
		return t(
			'The server ended the TLS handshake with an error of its own. It probably cannot load its certificate or key. ({0})',
			text,
		);
	}
	if (/alert (?:protocol version|insufficient security)/i.test(text)) {
		return t('The server accepts no TLS version or cipher that Quorum offers. ({0})', text);
	}
	// Servers send this alert for both reasons.
	if (/alert handshake failure|handshake failure on client hello/i.test(text)) {
		return hasClientCertificate
			? t(
					'The server ended the TLS handshake. Either it has no algorithm in common with Quorum, or it does not accept the client certificate. ({0})',
					text,
				)
			: t(
					'The server ended the TLS handshake. Either it has no algorithm in common with Quorum, or it requires a client certificate. ({0})',
					text,
				);
	}
	return /alert/i.test(text) && !refusesCertificate(text) ? t('The TLS handshake failed: {0}', text) : undefined;
}
