import { goDuration } from '../../../base/formats/go-duration.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import type { Version } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { nearest } from '../../../base/nearest.ts';
import { typeProblem } from '../flags/value-types.ts';
import { goInteger } from '../../../base/formats/go-values.ts';

const words: Readonly<Record<string, readonly string[]>> = {
	'log-level': ['debug', 'info', 'warn', 'error', 'panic', 'fatal', 'dpanic'],
	'log-format': ['json', 'console'],
	'initial-cluster-state': ['new', 'existing'],
	'discovery-fallback': ['exit', 'proxy'],
	proxy: ['off', 'readonly', 'on'],
};

/** Flags whose URLs can be `*` or have no address. */
const looseUrls = new Set(['cors']);

const bounds: Readonly<Record<string, readonly [least: bigint, most: bigint]>> = {
	int: [-(2n ** 63n), 2n ** 63n - 1n],
	int64: [-(2n ** 63n), 2n ** 63n - 1n],
	uint: [0n, 2n ** 64n - 1n],
	uint32: [0n, 2n ** 32n - 1n],
	uint64: [0n, 2n ** 64n - 1n],
};

/** Why etcd cannot parse the value of a flag; undefined if it can. Before 3.7, the log level `warning` causes a panic. */
export function valueProblem(flag: string, type: string, text: string, version?: Version): string | undefined {
	const known = words[flag];
	const isLater = flag === 'log-level' && text === 'warning' && (!version || version.minor >= 7);
	if (known && text !== '' && !known.includes(text) && !isLater) {
		return t('"{0}" is not supported. Supported values: {1}.', text, known.join(', '));
	}
	if (flag === 'auto-compaction-retention' && !/^\+?\d+$|^$/.test(text) && goDuration(text) === undefined) {
		return t('"{0}" is neither a valid duration nor a whole number.', text);
	}
	const bound = bounds[type];
	if (bound) {
		const value = goInteger(text);
		return value === undefined
			? t('"{0}" is not an integer.', text)
			: value < bound[0] || value > bound[1]
				? t('{0} is out of range.', text)
				: undefined;
	}
	return type === 'url-list' ? (looseUrls.has(flag) ? undefined : urlListProblem(text)) : typeProblem(type, text);
}

/** The only supported value of a flag from which a text differs by one typing error. */
export function findMeantWord(flag: string, text: string): string | undefined {
	const near = (words[flag] ?? []).filter(word => nearest(text, [word], 1) !== undefined);
	return near.length === 1 ? near[0] : undefined;
}

function urlListProblem(text: string): string | undefined {
	for (const item of text.split(',').map(part => part.trim())) {
		const url = parseUrl(item);
		if (!url && /^https?:\/\//.test(item)) {
			return t('"{0}" is not a valid URL.', item);
		}
		if (!url || !['http', 'https', 'unix', 'unixs'].includes(url.scheme)) {
			return t('"{0}" does not start with http:// or https://.', item);
		}
		if (url.scheme.startsWith('http') && url.port === '') {
			return t('"{0}" has no port.', item);
		}
		if (url.scheme.startsWith('http') && url.path !== '') {
			return t('"{0}" has a path.', item);
		}
	}
	return undefined;
}

const ports: Readonly<Record<string, number>> = {
	'listen-peer-urls': 2380,
	'initial-advertise-peer-urls': 2380,
	'listen-client-urls': 2379,
	'advertise-client-urls': 2379,
	'etcd-servers': 2379,
};

/** Adds missing schemes and ports to a list of URLs; undefined if the result would still be invalid. */
export function completedUrls(flag: string, text: string, scheme: 'http' | 'https' | undefined): string | undefined {
	const port = ports[flag];
	const items = text.split(',').map(part => {
		const item = part.trim();
		const isBare = /^(?:[\w.-]+|\[[0-9a-f:]+\])(?::\d+)?$/i.test(item);
		const whole = isBare && scheme !== undefined ? `${scheme}://${item}` : item;
		const url = parseUrl(whole);
		return url?.port === '' && port !== undefined && whole.endsWith(`//${url.host}`) ? `${whole}:${port}` : whole;
	});
	const whole = items.join(',');
	return whole !== text && urlListProblem(whole) === undefined ? whole : undefined;
}
