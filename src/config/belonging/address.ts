import { parseAddress } from '../../base/formats/ip.ts';
import { parseUrl } from '../../base/formats/url.ts';

/** A host and port in a form that can be compared. */
export interface Address {
	readonly host: string;
	/** Empty if there is none. */
	readonly port: string;
	/** As written. */
	readonly text: string;
}

const loopback = '127.0.0.1';

/** Reads URLs, `host:port`, hosts and `name=URL`, separated by commas. Omits placeholders and wildcard addresses. */
export function addressesIn(...lists: readonly (string | undefined)[]): Address[] {
	return lists.flatMap(list => list?.split(',') ?? []).flatMap(item => addressOf(item.trim()) ?? []);
}

function addressOf(item: string): Address | undefined {
	const text = item.replace(/^[\w.-]+=(?=https?:)/, '');
	const bare = parseAddress(text)?.width === 128 ? `[${text}]` : text;
	const url = /[$<>{}%]/.test(text) ? undefined : parseUrl(text.includes('://') ? text : `https://${bare}`);
	const host = url?.hostname.toLowerCase() ?? '';
	if (!url || ['', '0.0.0.0', '::'].includes(host)) {
		return undefined;
	}
	return { host: ['localhost', '::1'].includes(host) ? loopback : host, port: url.port, text };
}

export function isLoopback({ host }: Address): boolean {
	return /^127\.[\d.]+$/.test(host);
}

export function isNumeric({ host }: Address): boolean {
	return parseAddress(host) !== undefined;
}

export function isAmong({ host, port }: Address, others: readonly Address[]): boolean {
	return others.some(other => other.host === host && other.port === port);
}

/** Every machine has a loopback address, so it is never the same host. */
export function isOnHostOf(address: Address, others: readonly Address[]): boolean {
	return !isLoopback(address) && others.some(({ host }) => host === address.host);
}
