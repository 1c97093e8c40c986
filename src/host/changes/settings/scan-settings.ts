/** The same for `--cert-file`, `certFile` and `ETCD_CERT_FILE`. */
export function toPlainName(name: string): string {
	return name
		.replace(/^ETCD_/, '')
		.toLowerCase()
		.replace(/[^a-z\d]/g, '');
}

const assignment = /(?<![\w./:-])(?:(--[\w-]+)[= ]|([A-Z][A-Z\d_]+)=|([A-Za-z][\w-]+): +(?!-))["']?([^\s"'\\]*)/g;

/** What looks like a setting in a text that can be invalid, by its plain name. The last one of a name counts. */
export function scanSettings(text: string): Map<string, string> {
	const lines = text.split('\n').map(line => line.replace(/(?:^|\s)#.*/, ''));
	const found = lines.flatMap(line => [...line.matchAll(assignment)]);
	return new Map(
		found.map(([, flag, variable, key, value = '']) => [toPlainName(flag ?? variable ?? key ?? ''), value]),
	);
}
