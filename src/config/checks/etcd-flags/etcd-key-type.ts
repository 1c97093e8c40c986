import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, itemSites, problemAt, scalarOf, setFix, type Site } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import type { Fix } from '../../../model/fix.ts';
import { goDuration } from '../../../base/formats/go-duration.ts';
import { t } from '../../../base/localize.ts';
import { etcdConfigKeys, etcdConfigMinors, type KeyType } from '../../schema/etcd/etcd-config-keys.ts';

/** The configuration file is stricter than flags: durations are in nanoseconds, and strings cannot replace numbers. */
export default configCheck({
	id: 'config/etcd-key-type',
	title: 'etcd configuration file has a value of the wrong type',
	remedy: 'Use nanoseconds for durations, one comma-separated string for URLs, and numbers without quotes.',
	severity: 'error',
	kinds: ['etcd-config'],
	*each(root) {
		const [newest] = etcdConfigMinors.slice(-1);
		const table = Object.assign({}, ...etcdConfigMinors.map(minor => etcdConfigKeys(minor)?.keys)) as Record<
			string,
			KeyType
		>;
		const tls = etcdConfigKeys(newest ?? '')?.tls ?? {};
		for (const entry of entriesOf(root)) {
			const isTls = entry.key.endsWith('-transport-security');
			const type = Object.hasOwn(table, entry.key) ? table[entry.key] : undefined;
			yield* judge(entry, isTls ? 'tls' : type);
			for (const inner of isTls ? entriesOf(entry) : []) {
				yield* judge(inner, Object.hasOwn(tls, inner.key) ? tls[inner.key] : undefined);
			}
		}
	},
});

function* judge(site: Site, type: KeyType | undefined): Generator<Outcome> {
	const { node } = site;
	if (type === undefined || type === 'any' || (node.kind === 'scalar' && (node.opaque || node.type === 'null'))) {
		return;
	}
	switch (type) {
		case 'tls':
			if (node.kind !== 'map') {
				yield problemAt(site, t('This field must contain keys, not a single value.'));
			}
			break;
		case 'list':
			if (node.kind !== 'list') {
				yield problemAt(site, t('This must be a list, with a dash before each item.'));
			}
			break;
		case 'string':
			yield* judgeString(site);
			break;
		case 'bool':
			yield* judgeBoolean(site);
			break;
		default:
			yield* judgeInteger(site, type);
	}
}

function* judgeString(site: Site): Generator<Outcome> {
	const scalar = scalarOf(site);
	if (!scalar || scalar.node.type !== 'string') {
		const texts = itemSites(site).map(item => scalarOf(item)?.text ?? '');
		const message =
			site.node.kind === 'list'
				? t('This must be a single string: "{0}".', texts.join(','))
				: t('This must be a string. Put it in quotes.');
		const fix = scalar && setFix(t('Add quotes'), site, scalar.text);
		yield problemAt(site, message, { fix: automaticIfOnly(isDecimal(scalar?.text), fix) });
	}
}

function* judgeBoolean(site: Site): Generator<Outcome> {
	const scalar = scalarOf(site);
	if (scalar?.node.type !== 'bool') {
		const isPlain = /^(?:true|false)$/.test(scalar?.text ?? '');
		const fix = isPlain ? setFix(t('Remove quotes'), site, scalar?.text === 'true') : undefined;
		yield problemAt(site, t('This must be true or false, without quotes.'), { fix: automaticIfOnly(true, fix) });
	}
}

function* judgeInteger(site: Site, type: KeyType): Generator<Outcome> {
	const scalar = scalarOf(site);
	// 1e4 becomes an integer in the conversion to JSON.
	if (scalar?.node.type !== 'int' && !(scalar?.node.type === 'float' && Number.isInteger(Number(scalar.text)))) {
		yield problemAt(site, messageOf(type), { fix: numberFix(site, type) });
	}
}

function messageOf(type: KeyType): string {
	return type === 'nanoseconds'
		? t('This must be a number of nanoseconds, not a duration string.')
		: t('This must be an integer, without quotes.');
}

function numberFix(site: Site, type: KeyType): Fix | undefined {
	const text = scalarOf(site)?.text ?? '';
	const ms = type === 'nanoseconds' ? goDuration(text) : undefined;
	const number = ms === undefined ? (/^\d{1,15}$/.test(text) ? Number(text) : undefined) : Math.round(ms * 1e6);
	if (number === undefined || !Number.isSafeInteger(number)) {
		return undefined;
	}
	// A duration without a unit can be meant in seconds.
	const isClear = type === 'nanoseconds' ? ms !== undefined : isDecimal(text);
	return automaticIfOnly(isClear, setFix(t('Use {0}', number), site, number));
}

/** False for `010` and `yes`, which mean something else with quotes than without. */
function isDecimal(text = ''): boolean {
	return /^(?:0|[1-9]\d*)$/.test(text);
}
