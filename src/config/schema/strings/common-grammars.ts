import { parseAddress, parseSubnet } from '../../../base/formats/ip.ts';
import { isPort, isSubdomain, splitHostPort } from '../../../base/formats/names.ts';
import { t } from '../../../base/localize.ts';
import { like, oneOf, type Grammar, type StringRule } from './grammar.ts';

export const ipAddress: Grammar = ({ text }) => {
	if (parseAddress(text)) {
		return undefined;
	}
	const host = splitHostPort(text)?.host ?? '';
	return parseAddress(host)
		? { message: t('"{0}" must be an IP address without a port.', text), meant: host }
		: { message: t('"{0}" is not an IP address.', text) };
};

export const ipAddressWithOptionalPort: Grammar = ({ text }) => {
	const { host, port } = splitHostPort(text) ?? { host: text, port: '1' };
	if (parseAddress(host) && isPort(port)) {
		return undefined;
	}
	const meant = { '': '0.0.0.0', localhost: '127.0.0.1' }[host];
	return {
		message: t('"{0}" is not an IP address with an optional port.', text),
		meant: typeof meant === 'string' && isPort(port) ? text.replace(host, meant) : undefined,
	};
};

export const subnet = like(
	'10.0.0.0/24',
	text => parseSubnet(text) !== undefined,
	text => `${text}/${parseAddress(text)?.width ?? ''}`,
);

/** One subnet, or one of each IP family. */
export const dualStackSubnets = like(
	'10.244.0.0/16',
	text => {
		const widths = text.split(',').map(item => parseSubnet(item)?.width);
		return !widths.includes(undefined) && new Set(widths).size === widths.length;
	},
	text => text.replaceAll(' ', ''),
);

export const dnsLabel = like(
	'audit-log',
	text => text.length <= 63 && !text.includes('.') && isSubdomain(text),
	text => text.toLowerCase().replace(/[_. ]/g, '-'),
);

/** The value of a label, and the name in its key. */
const labelValue = /^[a-z\d](?:[\w.-]{0,61}[a-z\d])?$/i;

function isQualifiedName(text: string): boolean {
	const slash = text.indexOf('/');
	return labelValue.test(text.slice(slash + 1)) && (slash < 0 || isSubdomain(text.slice(0, slash)));
}

/** The fields of the taints in a list. Source: `CheckTaintValidation`. */
export function taintStrings(list: string): Record<string, StringRule> {
	return {
		[`${list}.*.key`]: like('example.com/dedicated', isQualifiedName),
		[`${list}.*.value`]: like('gpu', labelValue),
		[`${list}.*.effect`]: oneOf('NoSchedule', 'PreferNoSchedule', 'NoExecute'),
	};
}

/** Only the release before the running one is allowed. Source: `validateShowHiddenMetricsVersion`. */
const previousRelease: Grammar = (site, minor) =>
	(minor === undefined ? like('1.35', /^1\.\d+$/) : oneOf(`1.${minor - 1}`))(site, minor);

/** Fields that the kubelet and kube-proxy have from k8s.io/component-base. */
export const componentStrings: Readonly<Record<string, StringRule>> = {
	'featureGates.(key)': 'config/component-gate-invalid',
	'logging.format': 'config/flag-value-invalid',
	'logging.vmodule.*.filePattern': like('proxier*', /^[^=,]+$/),
	showHiddenMetricsForVersion: previousRelease,
};

export const contentType = oneOf(
	'application/vnd.kubernetes.protobuf',
	'application/json',
	'application/yaml',
	'application/cbor',
);
