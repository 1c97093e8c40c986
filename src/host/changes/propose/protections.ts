import { goBoolean } from '../../../base/formats/go-values.ts';
import { toPlainName } from '../settings/scan-settings.ts';
import { meansTls, readWrittenUrls, type WrittenUrl } from './written-urls.ts';

// The patterns are for plain names.

/** They protect while they have any value. */
const credentials =
	/^(?:peer|etcd|tls|tlsprivate)?(?:client|trusted)?(?:cert|key|ca|crl)file$|^(?:peer|client)certallowed(?:cn|hostname)$|^kubeletcertificateauthority$|^authenticationx509clientcafile$/;
const protectsIfTrue =
	/^(?:peer)?(?:clientcertauth|autotls)$|^authenticationwebhookenabled$|^authenticationtokenwebhook$/;
const protectsIfFalse = /^anonymousauth$|^authenticationanonymousenabled$|skip(?:tlsverify|clientsanverification)$/;

/** Whether TLS, authentication or authorization ends if the setting goes from one value to the other. Undefined: it is not set. */
export function turnsProtectionOff(key: string, before: string | undefined, after: string | undefined): boolean {
	const name = toPlainName(key);
	if (before === after) {
		return false;
	}
	if (credentials.test(name)) {
		return Boolean(before) && !after;
	}
	if (protectsIfTrue.test(name)) {
		return mayBe(true, before) && goBoolean(after) !== true;
	}
	if (protectsIfFalse.test(name)) {
		// Only `--anonymous-auth` is on by default.
		const isOn = goBoolean(after) ?? name === 'anonymousauth';
		return isOn && (before === undefined ? name !== 'anonymousauth' : mayBe(false, before));
	}
	if (/^authorization(?:mode|config)$/.test(name)) {
		return !before?.includes('AlwaysAllow') && (after?.includes('AlwaysAllow') ?? true);
	}
	if (after === undefined) {
		return /urls$|^etcdservers$/.test(name) && readWrittenUrls(before ?? '').some(meansTls);
	}
	return turnsPlain(before ?? '', after);
}

/** A value that is no boolean can have been meant as either. */
function mayBe(wanted: boolean, value: string | undefined): boolean {
	return value !== undefined && goBoolean(value) !== !wanted;
}

function turnsPlain(before: string, after: string): boolean {
	const isPlain = ({ scheme }: WrittenUrl): boolean => scheme === 'http' || scheme === 'unix';
	const secure = readWrittenUrls(before).filter(meansTls);
	const oldPlain = readWrittenUrls(before).filter(url => url.scheme !== '' && !meansTls(url));
	const newPlain = readWrittenUrls(after).filter(isPlain);
	const wasSecure = ({ host, port }: WrittenUrl): boolean => secure.some(old => old.host === host && old.port === port);
	return secure.length > 0 && (newPlain.length > oldPlain.length || newPlain.some(wasSecure));
}
