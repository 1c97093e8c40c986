/** An item in a list of URLs or addresses, as its writer meant it. */
export interface WrittenUrl {
	readonly text: string;
	/** Empty if it has none. It can be misspelled. */
	readonly scheme: string;
	readonly host: string;
	readonly port: string;
}

/** Also reads what no program accepts, such as `htp://10.0.0.1:2380`, `https//10.0.0.1` or a list with semicolons. */
export function readWrittenUrls(value: string): WrittenUrl[] {
	const items = value.split(/[,;\s]+/).filter(item => item !== '');
	return items.map(text => {
		// An item of `--initial-cluster` starts with a name.
		const url = text.replace(/^[^=/]*=|["']/g, '').toLowerCase();
		const [start = '', scheme = ''] = /^([a-z]*)[^\w/]?\/+/.exec(url) ?? /^(https?):/.exec(url) ?? [];
		const place = url.slice(start.length);
		const [, host = place, port = ''] =
			/^\[(.*)\]:?(\d*)/.exec(place) ?? /^([^:/]*)(?::(\w*))?(?:\/|$)/.exec(place) ?? [];
		return { text, scheme, host, port };
	});
}

/** A misspelled `https` or `unixs` counts if it still has its "s". */
export function meansTls({ scheme }: WrittenUrl): boolean {
	return scheme.includes('s');
}
