/** Wrong values, by the form of the right one. */

/** A host of the lab has none of these. */
export interface Stale {
	readonly address: string;
	readonly name: string;
}

/** Swaps the last two letters that differ, and else doubles the last character. */
export function mistype(text: string): string {
	const swapped = text.replace(/^(.*)([a-z])(?!\2)([a-z])/i, '$1$3$2');
	return swapped === text ? text + text.slice(-1) : swapped;
}

/** By the name of the change. `flag` tells what an empty value would be. */
export function listWrongValues(flag: string, value: string, stale: Stale): Record<string, string> {
	const all = value === '' ? fillEmpty(flag, stale) : { empty: '', ...alter(value, stale) };
	return Object.fromEntries(Object.entries(all).filter(([, wrong]) => wrong !== value));
}

function alter(value: string, stale: Stale): Record<string, string> {
	if (/^(true|false)$/.test(value)) {
		return { opposite: String(value === 'false') };
	}
	if (/^\d+$/.test(value)) {
		return { 'too-small': '1', 'too-large': `${Number(value) || 1}000`, 'with-unit': `${value}MB` };
	}
	if (/^\d+(ms|s|m|h)(\d+[ms])*$/.test(value)) {
		return { 'too-small': '1ms', 'without-unit': String(parseInt(value)) };
	}
	if (value.includes('://')) {
		return {
			'other-port': value.replace(/:(\d+)/, (_, port) => `:${Number(port) + 10_000}`),
			'other-scheme': value.replace(/https?/g, scheme => (scheme === 'http' ? 'https' : 'http')),
			'without-scheme': value.replace(/https?:\/\//, ''),
			'stale-address': value.replace(/\/\/[^:]+/, `//${stale.address}`),
			loopback: value.replace(/\/\/[^:]+/, '//127.0.0.1'),
			'item-dropped': value.replace(/^[^,]*,/, ''),
		};
	}
	if (/^\d+(\.\d+){3}(\/\d+)?$/.test(value)) {
		return value.includes('/')
			? { 'other-range': value.replace(/^\d+\.\d+/, '10.200'), 'too-small': value.replace(/\d+$/, '30') }
			: { 'stale-address': stale.address, loopback: '127.0.0.1' };
	}
	return {
		mistyped: mistype(value),
		...(value.startsWith('/') && { 'stale-path': value.replace(/\/(etcd|kubernetes)\b/, '$&-old') }),
	};
}

function fillEmpty(flag: string, stale: Stale): Record<string, string> {
	if (/-(file|dir)$/.test(flag)) {
		return { 'stale-path': `/etc/etcd-old/${flag}` };
	}
	return /(url|urls|endpoints)$/.test(flag)
		? { 'stale-address': `http://${stale.address}:2382` }
		: { 'stale-name': stale.name };
}
