import { goDuration } from '../../../base/formats/go-duration.ts';
import { parseAddress, parseSubnet } from '../../../base/formats/ip.ts';
import { t } from '../../../base/localize.ts';
import { isPlaceholder } from '../../../base/placeholder.ts';
import type { KubernetesFlag } from './kubernetes-flags.ts';
import { goNumber } from '../../../base/formats/go-values.ts';
import { typeProblem } from './value-types.ts';

/** Why a number or duration is outside the range that its component allows. */
export function rangeProblem(
	{ type, min, max, minSince = 0 }: KubernetesFlag,
	text: string,
	minor = 0,
): string | undefined {
	const numberOf = (each: string) => (type === 'duration' ? goDuration(each) : (goNumber(each) ?? Number(each)));
	const value = min === undefined || text === '' ? undefined : numberOf(text);
	if (value === undefined || min === undefined) {
		return undefined;
	}
	return minor >= minSince && value < (numberOf(min) ?? -Infinity)
		? t('"{0}" is too small. The minimum is {1}.', text, min)
		: max !== undefined && value > (numberOf(max) ?? Infinity)
			? t('"{0}" is too large. The maximum is {1}.', text, max)
			: undefined;
}

/** The words that kube-proxy takes instead of a range of addresses, with the first minor version of Kubernetes 1.x. */
export const nodePortKeywords: ReadonlyMap<string, number> = new Map([
	['primary', 31],
	['localhost', 37],
	['all', 37],
]);

/** Formats of items in flags of type string or list, with an example. */
const formats: Readonly<Record<string, readonly [fits: (item: string) => boolean, example: string]>> = {
	'cluster-cidr': [isSubnet, '10.244.0.0/16'],
	'cors-allowed-origins': [item => /\^|\/\//.test(item) && /[$:]/.test(item), '//www.example.com(:|$)'],
	'disabled-metrics': [item => /^[a-z_:][\w:]*$/i.test(item), 'apiserver_request_total'],
	'emulated-version': [isEmulated, '1.36'],
	'goaway-chance': [item => Number(item) <= 0.02, '0.001'],
	'min-compatibility-version': [isEmulated, '1.36'],
	'node-ip': [item => parseAddress(item) !== undefined, '10.0.0.11'],
	'node-labels': [item => /^[^=]+(?:=[\w.-]*)?$/.test(item), 'example.com/disk=ssd'],
	'nodeport-addresses': [item => nodePortKeywords.has(item) || isSubnet(item), '10.0.0.0/24'],
	'reserved-cpus': [item => /^\d+(?:-\d+)?$/.test(item), '0-3'],
	'service-account-max-token-expiration': [isLongOrOff, '24h'],
	'service-cluster-ip-range': [isSubnet, '10.96.0.0/12'],
	'show-hidden-metrics-for-version': [item => /^\d+\.\d+$/.test(item), '1.35'],
	'strict-transport-security-directives': [
		item => /^(?:max-age=\d+|includeSubDomains|preload)$/.test(item),
		'max-age=31536000',
	],
	v: [item => /^-?\d+$/.test(item), '2'],
	'watch-cache-sizes': [item => /^[^#]+#\d+$/.test(item), 'pods#1000'],
};

/** Source: the kubelet's `eviction/api/types.go` and `parseResourceList`. */
const evictionSignals = [
	...['memory.available', 'allocatableMemory.available', 'pid.available'],
	...['nodefs', 'imagefs', 'containerfs'].flatMap(disk => [`${disk}.available`, `${disk}.inodesFree`]),
];
const reservable = ['cpu', 'memory', 'ephemeral-storage', 'pid'];

/** Maps of the kubelet, with their keys and the type of their values. */
const resourceMaps = new Map<string, readonly [keys: readonly string[], type: string]>([
	['eviction-hard', [evictionSignals, 'quantity']],
	['eviction-soft', [evictionSignals, 'quantity']],
	['eviction-minimum-reclaim', [evictionSignals, 'quantity']],
	['eviction-soft-grace-period', [evictionSignals, 'duration']],
	['kube-reserved', [reservable, 'quantity']],
	['system-reserved', [reservable, 'quantity']],
]);

/** The first pair that stops the kubelet after its validation, when it sets up eviction and reserved resources. */
export function resourceProblem(flag: string, text: string, minor = Infinity): string | undefined {
	const [keys, type = ''] = resourceMaps.get(flag) ?? [];
	if (keys === undefined) {
		return undefined;
	}
	const problemOf = (pair: string) => {
		const [, key, value = ''] = /^([\w. -]+)[<=]([^"'$\\]+)$/.exec(pair.trim()) ?? [];
		if (key === undefined || isPlaceholder(key) || isPlaceholder(value)) {
			return undefined;
		}
		if (!keys.includes(key) && !(keys === reservable && minor >= 38 && key.startsWith('hugepages-'))) {
			return t(
				// The rule adds the key that was meant, with its quick fix.
				'The kubelet has no resource or signal "{0}".',
				key,
			);
		}
		if (/^-[\d.]*[1-9]/.test(value.trim()) && !value.endsWith('%')) {
			return t('"{0}" is too small. The minimum is {1}.', value.trim(), 0);
		}
		if (keys !== evictionSignals || type !== 'quantity' || !value.endsWith('%')) {
			return typeProblem(type, value.trim());
		}
		const percent = Number(value.slice(0, -1));
		return percent >= 0 && percent <= 100 ? undefined : t('{0} is not between 0 and 100.', value);
	};
	return text
		.split(',')
		.map(problemOf)
		.find(problem => problem !== undefined);
}

/** The keys of a map of resources or signals; none for other flags. */
export function resourceKeysOf(flag: string): readonly string[] {
	return resourceMaps.get(flag)?.[0] ?? [];
}

/** Whether the component starts with an invalid value. Source: `scripts/compare-flags.ts`. */
export function isUnvalidated(flag: string, minor: number | undefined): boolean {
	// The kubelet only logs a node IP that it cannot parse.
	return (
		flag === 'node-ip' ||
		((minor ?? 0) < 31 &&
			['cors-allowed-origins', 'strict-transport-security-directives', 'disabled-metrics'].includes(flag))
	);
}

/** At least one hour, or 0. */
function isLongOrOff(text: string): boolean {
	const ms = goDuration(text) ?? 0;
	return ms === 0 || ms >= 3_600_000;
}

/** First version of Kubernetes that refuses an empty value. */
const neverEmpty: Readonly<Record<string, number>> = {
	'kube-apiserver:oidc-client-id': 30,
	'kube-apiserver:oidc-issuer-url': 30,
	'kube-apiserver:service-account-issuer': 0,
	'kubelet:hairpin-mode': 0,
	'kubelet:logging-format': 0,
	'cloud-controller-manager:cloud-provider': 0,
};

export function emptyProblem(component: string, flag: string, text: string, minor = 0): string | undefined {
	const since = neverEmpty[`${component}:${flag}`] ?? Infinity;
	return text === '' && minor >= since ? t('"{0}" must not be empty.', flag) : undefined;
}

/** The name of a component can precede the version. */
function isEmulated(text: string): boolean {
	return /^(?:\w+=)?v?\d+\.\d+$/.test(text);
}

function isSubnet(text: string): boolean {
	return parseSubnet(text) !== undefined;
}

/** Formats of whole values. */
const wholeFormats: Readonly<Record<string, readonly [pattern: RegExp, example: string]>> = {
	'allow-metric-labels': [/^$|^[a-z_:][\w:]*,[a-z_]\w*=/i, 'apiserver_request_total,verb=GET'],
	'oidc-issuer-url': [/^(?!http:)/, 'https://accounts.example.com'],
	'runtime-config': [/^(?!\/)/, 'api/beta=true'],
	'service-account-jwks-uri': [/^(?:https:\/\/|$)/, 'https://k8s.example.com/openid/v1/jwks'],
	'requestheader-uid-headers': [/^$|(?:^|,)x-remote-uid(?:,|$)/i, 'X-Remote-Uid'],
};

/** The first item that does not have the format of its flag. */
export function formatProblem(flag: string, text: string): string | undefined {
	const [pattern, usual = ''] = (Object.hasOwn(wholeFormats, flag) ? wholeFormats[flag] : undefined) ?? [];
	if (pattern?.test(text) === false) {
		return t('"{0}" is not valid here. Example: {1}.', text, usual);
	}
	const [fits, example = ''] = (Object.hasOwn(formats, flag) ? formats[flag] : undefined) ?? [];
	const wrong = text.split(',').find(item => item.trim() !== '' && fits?.(item.trim()) === false);
	return wrong === undefined ? undefined : t('"{0}" is not valid here. Example: {1}.', wrong.trim(), example);
}
