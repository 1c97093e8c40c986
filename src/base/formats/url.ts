import { parseAddress } from './ip.ts';

export interface Url {
	readonly scheme: string;
	/** Host and port as written. */
	readonly host: string;
	readonly hostname: string;
	readonly port: string;
	readonly path: string;
}

/** Characters that Go accepts in a host. Only non-ASCII characters and the percent sign can be escaped. */
const hostText = /^(?:[-\w.~!$&'()*+,;=:<>"\u0080-\uffff]|%25|%[89a-fA-F][\da-fA-F])*$/;
/** An address in brackets can have a zone. */
const literal = /^\[([\da-fA-F:.]+)(?:%25(?:[-\w.~]|%[\da-fA-F]{2})+)?\](?::\d*)?$/;
const userText = /^(?:[-\w.:~!$&'()*+,;=@]|%[\da-fA-F]{2})*$/;
const badEscape = /%(?![\da-fA-F]{2})/;

const control = /[\u0000-\u001f\u007f]/;

/** Parses a URL like Go. Up to Go 1.25 (`isLenient`), Go accepted the ambiguous address `https://fd00::1:2379`. */
export function parseUrl(text: string, isLenient = false): Url | undefined {
	const [whole = '', ...fragment] = text.split('#');
	const [, scheme, rest = ''] = /^(?:([a-zA-Z][a-zA-Z\d+.-]*):)?(.*)$/s.exec(whole) ?? [];
	const [plain = ''] = rest.split('?');
	if (control.test(text) || badEscape.test(fragment.join('#')) || text.startsWith(':')) {
		return undefined;
	}
	const lower = scheme?.toLowerCase() ?? '';
	if (!plain.startsWith('/')) {
		// Go reads `10.0.0.1:2379` as a scheme that begins with a digit, and rejects it.
		const isBareHost = scheme === undefined && /^[^/]*:/.test(plain);
		return isBareHost || (scheme === undefined && badEscape.test(plain))
			? undefined
			: { scheme: lower, host: '', hostname: '', port: '', path: plain };
	}
	return parseHostAndPath(lower, plain, isLenient);
}

/** `scheme` is empty if the URL has none. `plain` starts with a slash. */
function parseHostAndPath(scheme: string, plain: string, isLenient: boolean): Url | undefined {
	const hasAuthority = plain.startsWith('//') && (scheme !== '' || !plain.startsWith('///'));
	const [, authority = '', path = ''] = hasAuthority ? (/^\/\/([^/]*)(.*)$/s.exec(plain) ?? []) : ['', '', plain];
	const host = hostOf(authority);
	const isLoose = host && !isLenient && /^https?$/.test(scheme) && /^[^[:]*:.*:/.test(host.host);
	return host && !isLoose && !badEscape.test(path) ? { scheme, ...host, path } : undefined;
}

function hostOf(authority: string): Pick<Url, 'host' | 'hostname' | 'port'> | undefined {
	const at = authority.lastIndexOf('@');
	const host = authority.slice(at + 1);
	if (at >= 0 && !userText.test(authority.slice(0, at))) {
		return undefined;
	}
	const isLiteral = host.startsWith('[');
	const colon = host.lastIndexOf(':');
	const hasPort = colon > host.lastIndexOf(']');
	const [hostname, port] = hasPort ? [host.slice(0, colon), host.slice(colon + 1)] : [host, ''];
	const isRight = isLiteral ? isSix(host) : hostText.test(host) && /^\d*$/.test(port);
	return isRight ? { host, hostname: hostname.replace(/^\[|\]$/g, ''), port } : undefined;
}

function isSix(host: string): boolean {
	const [, address = ''] = literal.exec(host) ?? [];
	return parseAddress(address)?.width === 128;
}
