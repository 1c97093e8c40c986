import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, fieldAt, problemAt, scalarOf, type ScalarSite, type Site } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';
import { containersIn, isDevice, podKinds, podSpecOf } from '../../schema/pod-specs.ts';
import { parseQuantity } from '../../../base/formats/kubernetes-quantity.ts';
import { plainInt } from '../../analysis/go-scalar.ts';

/** Devices are counted as integers and cannot be overcommitted: request and limit must be equal. */
export default configCheck({
	id: 'config/pod-device-request-invalid',
	title: 'Device request is invalid',
	remedy: 'Set an integer in limits. Omit requests, or set the same value.',
	// Source: the documentation of Kubernetes, "Device Plugins": extended resources cannot be overcommitted.
	severity: 'error',
	kinds: podKinds,
	*each(root) {
		const spec = podSpecOf(root);
		for (const container of spec ? containersIn(spec) : []) {
			yield* judge(container);
		}
	},
});

/** The API server rounds a quantity up to thousandths. `toPrecision` removes the error of floating point numbers. */
function thousandthsOf({ node, text }: ScalarSite): number | undefined {
	const value = node.type === 'int' ? plainInt(text) : parseQuantity(text);
	return value === undefined ? undefined : Math.ceil(Number((value * 1000).toPrecision(15)));
}

function* judge(container: Site): Generator<Outcome> {
	const limits = fieldAt(container, 'resources', 'limits');
	const requests = fieldAt(container, 'resources', 'requests');
	const devices = [limits, requests].flatMap(each => (each ? entriesOf(each).filter(({ key }) => isDevice(key)) : []));
	for (const site of devices) {
		const value = scalarOf(site);
		const count = value && thousandthsOf(value);
		if (value && (count === undefined || count < 0 || count % 1000 !== 0)) {
			yield problemAt(site, t('"{0}" is not a valid number of devices.', value.text));
		}
	}
	for (const { key, ...site } of requests ? entriesOf(requests).filter(entry => isDevice(entry.key)) : []) {
		const limit = limits && fieldAt(limits, key);
		const own = scalarOf(site);
		const other = scalarOf(limit);
		if (!limit) {
			yield problemAt(site, t('"{0}" must also be set in limits.', key), { part: 'key' });
		} else if (own && other && thousandthsOf(own) !== thousandthsOf(other)) {
			yield problemAt(site, t('The limit is {0}. For devices, requests and limits must be equal.', other.text));
		}
	}
}
