import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, itemSites, problemAt, scalarOf, setFix, type Site } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { plainInt } from '../../analysis/go-scalar.ts';
import { t } from '../../../base/localize.ts';
import { etcdConfigKeys, etcdConfigMinors, typeOfConfigKey, type KeyType } from '../../schema/etcd/etcd-config-keys.ts';
import { convertToUnit, describeUnit, unitOf } from '../../schema/etcd/etcd-units.ts';
import { valueProblem } from '../../schema/etcd/etcd-values.ts';

/** The configuration file is stricter than flags: durations are in nanoseconds, and strings cannot replace numbers. */
export default configCheck({
	id: 'config/etcd-key-type',
	title: 'etcd configuration file has a value of the wrong type',
	remedy: 'Correct the value. etcd does not start with it.',
	severity: 'error',
	kinds: ['etcd-config'],
	readsBranches: true,
	fixIsRemedy: true,
	*each(root) {
		const [newest] = etcdConfigMinors.slice(-1);
		const tls = etcdConfigKeys(newest ?? '')?.tls ?? {};
		for (const entry of entriesOf(root)) {
			const isTls = entry.key.endsWith('-transport-security');
			yield* judge(entry, isTls ? 'tls' : typeOfConfigKey(entry.key));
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
	const key = String(site.path.at(-1));
	const text = scalar?.text ?? '';
	const unit = type === 'nanoseconds' ? type : unitOf(key);
	const remedy = describeUnit(key, unit);
	// 1e4 becomes an integer in the conversion to JSON.
	const number = scalar?.node.type === 'int' ? plainInt(text) : scalar?.node.type === 'float' ? Number(text) : NaN;
	if (Number.isInteger(number)) {
		// A larger number has lost its last digits.
		const problem = Number.isSafeInteger(number) ? valueProblem(key, type, String(number)) : undefined;
		yield* problem === undefined
			? []
			: [problemAt(site, problem, { remedy: t('Use a value that fits the type {0}.', type) })];
	} else if (/^\d{1,15}$/.test(text)) {
		// A duration without a unit can be meant in seconds.
		const fix = automaticIfOnly(
			unit !== 'nanoseconds' && isDecimal(text),
			setFix(t('Use {0}', Number(text)), site, Number(text)),
		);
		yield problemAt(site, t('This must be an integer, without quotes.'), {
			fix,
			remedy: unit === 'nanoseconds' ? remedy : undefined,
		});
	} else {
		const meant = convertToUnit(text, unit);
		const fix = meant && automaticIfOnly(meant.isExact, setFix(meant.title, site, Number(meant.value)));
		yield problemAt(site, t('"{0}" is not an integer.', scalar ? text : key), {
			fix,
			remedy: meant ? `${remedy} ${t('{0}.', meant.title)}` : remedy,
		});
	}
}

/** False for `010` and `yes`, which mean something else with quotes than without. */
function isDecimal(text = ''): boolean {
	return /^(?:0|[1-9]\d*)$/.test(text);
}
