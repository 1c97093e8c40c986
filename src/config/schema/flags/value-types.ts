import { goDuration } from '../../../base/formats/go-duration.ts';
import { parseAddress } from '../../../base/formats/ip.ts';
import { t } from '../../../base/localize.ts';
import { goBoolean, goInteger } from '../../../base/formats/go-values.ts';

interface ValueType {
	readonly accepts: (text: string) => boolean;
	readonly problem: (text: string) => string;
}

const pairs: ValueType = {
	accepts: text => text.split(',').every(pair => pair.trim() === '' || pair.includes('=')),
	problem: text => t('"{0}" is not a list of key=value.', text),
};

const valueTypes: Readonly<Record<string, ValueType>> = {
	bool: {
		accepts: text => goBoolean(text) !== undefined,
		problem: text => t('"{0}" is not a boolean. Use true or false.', text),
	},
	int: { accepts: text => goInteger(text) !== undefined, problem: text => t('"{0}" is not an integer.', text) },
	float: {
		accepts: text => /^[-+]?(?:\d[\d_]*(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(text),
		problem: text => t('"{0}" is not a number.', text),
	},
	duration: {
		accepts: text => goDuration(text) !== undefined,
		problem: text => t('"{0}" is not a valid duration.', text),
	},
	ip: {
		accepts: text => text === '' || parseAddress(text.trim()) !== undefined,
		problem: text => t('"{0}" is not an IP address.', text),
	},
	ipport: {
		accepts: text => text === '' || isAddressWithPort(text),
		problem: text => t('"{0}" is not an IP address with an optional port.', text),
	},
	map: pairs,
	boolMap: pairs,
	// Pairs such as memory.available<200Mi.
	limits: {
		accepts: text => text.split(',').every(pair => pair.trim() === '' || pair.includes('<')),
		problem: text => t('"{0}" is not a list of signal<value.', text),
	},
	intList: {
		accepts: text => text.split(',').every(item => goInteger(item.trim()) !== undefined),
		problem: text => t('"{0}" is not a list of integers.', text),
	},
	namedCertKey: {
		accepts: text => text.includes(','),
		problem: text => t('"{0}" is not a pair of files. Use tls.crt,tls.key.', text),
	},
	multimap: {
		accepts: text => text === '' || text.includes(':'),
		problem: text => t('"{0}" is not a pair of name:value.', text),
	},
	vmodule: {
		accepts: text => text.split(',').every(pair => pair === '' || /^[^=]+=\d+$/.test(pair)),
		problem: text => t('"{0}" is not a list of pattern=level.', text),
	},
	taints: {
		accepts: text => text.split(',').every(taint => taint === '' || isTaint(taint)),
		problem: text => t('"{0}" is not a taint. Use key=value:NoSchedule, for example.', text),
	},
	reservedMemory: {
		accepts: text => text === '' || /^\d+:[^=]+=/.test(text),
		problem: text => t('"{0}" is not reserved memory. Use 0:memory=1Gi, for example.', text),
	},
	quantity: { accepts: isQuantity, problem: text => t('"{0}" is not a quantity. Use 10Mi, for example.', text) },
	portRange: {
		accepts: text => text === '' || portRangeOf(text) !== undefined,
		problem: text => t('"{0}" is not a port range.', text),
	},
};

/** Why etcd or a Kubernetes component cannot parse a value of this type; undefined if it can. */
export function typeProblem(type: string, text: string): string | undefined {
	const known = Object.hasOwn(valueTypes, type) ? valueTypes[type] : undefined;
	return !known || known.accepts(text) ? undefined : known.problem(text);
}

function isAddressWithPort(text: string): boolean {
	const [, address = text] = /^(?:\[([^\]]+)\]|([^:]+)):\d+$/.exec(text)?.filter(part => part !== undefined) ?? [];
	return parseAddress(address) !== undefined;
}

function isTaint(text: string): boolean {
	return /^[^=:]+(?:=[^=:]*)?:(?:NoSchedule|PreferNoSchedule|NoExecute)$/.test(text);
}

function isQuantity(text: string): boolean {
	return /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[KMGTPE]i|[numkMGTPE]|[eE][-+]?\d+)?$/.test(text);
}

/** Parses `30000-32767`, `30000+2767` or one port. */
export function portRangeOf(text: string): readonly [first: number, last: number] | undefined {
	const [, start, sign, end = start] = /^(\d+)(?:([-+])(\d+))?$/.exec(text) ?? [];
	const [first, last] = [Number(start), Number(end) + (sign === '+' ? Number(start) : 0)];
	return first <= last && last <= 65_535 ? [first, last] : undefined;
}
