import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { fieldsOf, itemSites, problemAt, scalarOf, setFix, type Site } from '../../analysis/config-tree.ts';
import { asGoDuration, goDuration } from '../../../base/formats/go-duration.ts';
import { t } from '../../../base/localize.ts';
import { componentReaderOf } from '../../schema/component-readers.ts';
import { fieldShape, isListShape, shapeToCheck } from '../../schema/config-fields.ts';
import type { FieldShape } from '../../schema/field-shape.ts';
import { memoize } from '../../../base/memoize.ts';

/** Go durations use hours, minutes and seconds. Days and numbers without a unit are invalid. */
export default configCheck({
	id: 'config/duration-invalid',
	title: 'Duration or time is invalid',
	remedy: 'Use the units h, m and s, for example 1h30m.',
	severity: 'error',
	kinds: ['kubeadm/', 'kubelet/', 'kubeproxy/', 'apiserver/', 'cluster-api/'],
	readsBranches: true,
	fixIsRemedy: true,
	*each(root, around) {
		const shape = shapeToCheck(root.document);
		const severity = () => (componentReaderOf(root.document, around) === 'nobody' ? 'warning' : 'error');
		for (const { site, type } of shape ? typed(root, shape) : []) {
			const scalar = scalarOf(site);
			if (isInvalidNull(site, type)) {
				yield problemAt(site, t('"{0}" is not a valid duration.', ''), { part: 'key', severity: severity() });
			}
			if (scalar?.node.type !== 'string') {
				continue;
			}
			if (type.startsWith('Duration') && goDuration(scalar.text) === undefined) {
				const meant = asGoDuration(scalar.text);
				const fix = meant === undefined ? undefined : setFix(t('Use "{0}"', meant), site, meant);
				// A number alone has no clear unit, and a year has no fixed length.
				const isExact = /\d\s*[dhmsw]/i.test(scalar.text);
				yield problemAt(site, t('"{0}" is not a valid duration.', scalar.text), {
					fix: automaticIfOnly(isExact, fix),
					severity: severity(),
				});
			} else if (type === 'Time' && !isTime(scalar.text)) {
				yield problemAt(site, t('"{0}" is not a valid time.', scalar.text), {
					severity: severity(),
					remedy: t('Use the format 2030-01-31T12:00:00Z.'),
				});
			}
		}
	},
});

/** Duration fields of components that can be null. Others become an empty string, which Go cannot parse. */
const mayBeNull = new Set([
	'cpuCFSQuotaPeriod',
	'defaultCacheDuration',
	'containerLogMonitorInterval',
	'maxContainerRestartPeriod',
	'tcpEstablishedTimeout',
	'tcpCloseWaitTimeout',
]);

function isInvalidNull({ document, node, path }: Site, type: string): boolean {
	const isNull = node.kind === 'scalar' && node.type === 'null';
	return (
		isNull && type === 'Duration' && /^kube(?:let|proxy)/.test(document.kind) && !mayBeNull.has(String(path.at(-1)))
	);
}

const time = /^(\d{4})-(\d\d)-(\d\d)T(\d\d?):(\d\d):(\d\d)(?:[.,]\d+)?(?:Z|[-+](\d\d):(\d\d))$/;

/** RFC 3339 as Go parses it: 30 February and hour 24 are invalid. */
function isTime(text: string): boolean {
	const [year = 0, month = 0, day = 0, ...clock] = (time.exec(text) ?? []).slice(1).map(part => Number(part ?? 0));
	const days = new Date(Date.UTC(2000 + (year % 400), month, 0)).getUTCDate();
	const isDay = month >= 1 && month <= 12 && day >= 1 && day <= days;
	return isDay && [23, 59, 59, 24, 60].every((most, index) => (clock[index] ?? 0) <= most);
}

const containsTimes = memoize((shape: Exclude<FieldShape, string>) => Object.values(shape).some(hasTimes));

/** Whether a shape contains durations or times; other documents are skipped. */
function hasTimes(shape: FieldShape): boolean {
	return typeof shape === 'string' ? /^(?:Duration|Time)/.test(shape) : containsTimes(shape);
}

/** All durations and times in a document, by its shape. */
function* typed(site: Site, shape: FieldShape): Generator<{ readonly site: Site; readonly type: string }> {
	if (typeof shape === 'string') {
		yield { site, type: shape };
	} else if (isListShape(shape)) {
		for (const item of hasTimes(shape) ? itemSites(site) : []) {
			yield* typed(item, shape[0]);
		}
	} else {
		for (const field of hasTimes(shape) ? fieldsOf(site) : []) {
			const inner = fieldShape(shape, field.key);
			yield* inner !== undefined && hasTimes(inner) ? typed(field, inner) : [];
		}
	}
}
