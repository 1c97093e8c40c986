import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import type { Fix, PlainValue } from '../../../model/fix.ts';
import { entriesOf, itemSites, problemAt, rootOf, scalarOf, textAt, type Site } from '../../analysis/config-tree.ts';
import { extraDashProblem, missingDashProblem } from '../../analysis/dashes.ts';
import { plainScalarType } from '../../analysis/go-scalar.ts';
import { toPlain } from '../../analysis/plain-tree.ts';
import { explainArgumentItem } from '../argument-item.ts';
import { fieldShape, isListShape } from '../config-fields.ts';
import type { FieldShape, FieldShapes } from '../field-shape.ts';
import { typeOfFlag } from '../flags/kubernetes-flags.ts';

/** Fields and flags whose one string has several items. */
const commaSeparated = /(?:^|\.)(?:podSubnet|serviceSubnet|clusterCIDR|reservedSystemCPUs)$|[eE]xtraArgs\./;

/** The problem of a list or map in place of a string, or of something else in place of a list or map; undefined for others. */
export function findCollectionProblem(site: Site, shape: FieldShape | undefined): Problem | undefined {
	if (shape === 'string') {
		return findStringProblem(site);
	}
	if (typeof shape !== 'object') {
		return undefined;
	}
	return isListShape(shape) ? findListProblem(site, shape[0]) : findMapProblem(site, shape);
}

function findMapProblem(site: Site, shape: FieldShapes): Problem | undefined {
	const argument = explainArgumentItem(site);
	if (argument) {
		return problemAt(site, argument.message, {
			fix: argument.fix,
			remedy: t('Write the flag without dashes as "name", and its value as "value".'),
		});
	}
	// As the only line of a section, `key:value` is valid YAML.
	const [, key = '', value = ''] = /^(\w+):(\S+)$/.exec(scalarOf(site)?.text ?? '') ?? [];
	const type = Object.hasOwn(shape, key) ? shape[key] : undefined;
	if (typeof type === 'string') {
		const typed = type.startsWith('string')
			? value
			: toPlain({ kind: 'scalar', type: plainScalarType(value), text: value });
		return problemAt(site, t('A space is missing after the colon.'), {
			fix: replaceFix(t('Add a space after the colon'), site, { [key]: (typed ?? value) as PlainValue }),
			remedy: t('Write "key: value".'),
		});
	}
	const [first, ...others] = itemSites(site);
	const keys = itemSites(site).flatMap(item =>
		item.node.kind === 'map' ? item.node.entries.map(({ key }) => key) : [''],
	);
	const isOneMap =
		new Set(keys).size === keys.length && keys.every(key => key !== '' && fieldShape(shape, key) !== undefined);
	return first && isOneMap ? extraDashProblem(first, others) : undefined;
}

function findStringProblem(site: Site): Problem | undefined {
	const { node, path } = site;
	// In a list, `- echo a: b` is a map by accident, and quotes help.
	if (node.kind === 'scalar' || (node.kind === 'map' && typeof path.at(-1) === 'number')) {
		return undefined;
	}
	const items = [
		...itemSites(site).map(item => scalarOf(item)?.text),
		...entriesOf(site).map(entry => scalarOf(entry) && `${entry.key}=${scalarOf(entry)?.text ?? ''}`),
	];
	const joined = items.length > 0 && !items.includes(undefined) ? items.join(',') : undefined;
	const remedy = t('Write the value in the line of its key.');
	const flag = path.at(-1) === 'value' ? textAt(rootOf(site.document), ...path.slice(0, -1), 'name') : path.at(-1);
	// Such a flag takes each value as an argument of its own.
	const isRepeated = ['repeated', 'namedCertKey'].includes(typeOfFlag('kube-apiserver', String(flag)) ?? '');
	if (commaSeparated.test(path.join('.')) && !isRepeated && items.length > (node.kind === 'list' ? 1 : 0)) {
		const fix = joined === undefined ? undefined : replaceFix(t('Join the items with commas'), site, joined);
		return problemAt(site, t('Must be one string. Join the items with commas.'), { fix, remedy });
	}
	if (node.kind === 'map') {
		return problemAt(site, t('Must be one string, not an object with fields.'), { remedy });
	}
	const fix = joined !== undefined && items.length === 1 ? replaceFix(t('Use "{0}"', joined), site, joined) : undefined;
	return problemAt(site, t('Must be one string, not a list.'), { fix, remedy });
}

function findListProblem(site: Site, item: FieldShape): Problem | undefined {
	const [first] = entriesOf(site);
	if (first && typeof item === 'object' && Object.hasOwn(item, first.key)) {
		return missingDashProblem(site, 0);
	}
	// Elsewhere, an item can be a command with commas and spaces of its own.
	const scalar = item === 'string' && /^kube(?:adm|let|proxy)\//.test(site.document.kind) ? scalarOf(site) : undefined;
	if (scalar?.node.type !== 'string' || scalar.text.trim() === '') {
		return undefined;
	}
	const items = scalar.text.trim().split(/[,\s]+/);
	// `-a` is an item without the space after its dash.
	const fix = items.some(each => /^-|^$/.test(each)) ? undefined : replaceFix(t('Convert to a list'), site, items);
	return problemAt(site, t('Must be a list. Start each item with a dash.'), { fix });
}

function replaceFix(title: string, { document, path }: Site, value: PlainValue): Fix {
	return { title, edits: [{ document: document.id, kind: 'replace', path, value }] };
}
