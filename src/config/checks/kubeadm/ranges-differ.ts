import { memoize } from '../../../base/memoize.ts';
import { besides, configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { problemAt, rootOf, textsAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import type { Problem } from '../../../model/finding.ts';
import { findConfiguration } from '../../kubeadm/effective-components.ts';
import { settingOf } from '../../schema/components.ts';
import { readComponents } from '../../schema/read-components.ts';

/** Settings that must be equal in all components: as `component flag`, or as a field. */
const shared: readonly (readonly string[])[] = [
	[
		'kube-apiserver service-cluster-ip-range',
		'kube-controller-manager service-cluster-ip-range',
		'networking.serviceSubnet',
	],
	['kube-controller-manager cluster-cidr', 'kube-proxy cluster-cidr', 'networking.podSubnet', 'clusterCIDR'],
	['kubelet cluster-domain', 'networking.dnsDomain'],
];

/** Each component has a file of its own. */
const inOwnFiles = ['static-pod', 'component-unit', 'component-environment'];

/** If these ranges are different, a component assigns addresses that others do not route or accept. */
export default configCheck({
	id: 'config/ranges-differ',
	title: 'Components use different values for one cluster setting',
	remedy: 'Use the same value for every component of the cluster.',
	severity: 'warning',
	comparesFiles: true,
	kinds: [...inOwnFiles, 'kubeadm/', 'kubeproxy/', 'kubelet/'],
	*each(root, around) {
		for (const setting of shared.keys()) {
			const own = valuesOf(root.document, setting);
			const source =
				own.length > 0 ? together(root, around).find(each => valuesOf(each, setting).length > 0) : undefined;
			const [first] = source ? valuesOf(source, setting) : own;
			const other = own.find(({ text }) => first && text !== first.text);
			if (first && other) {
				yield problemAt(other.site, t('{0} is {1}, but {2} is {3}.', other.name, other.text, first.name, first.text));
			} else if (own[0] && source === root.document) {
				yield* judgeDefault(own[0], setting, around);
			}
		}
	},
});

/** kubeadm uses its default for other components, such as the DNS server, if only one component has another value. */
function* judgeDefault({ site, name, text }: Value, setting: number, around: Surroundings): Generator<Problem> {
	const field = shared[setting]?.find(place => place.startsWith('networking.')) ?? '';
	const { cluster, serviceSubnet, dnsDomain, isCertain } = findConfiguration(around);
	const value = { 'networking.serviceSubnet': serviceSubnet, 'networking.dnsDomain': dnsDomain }[field];
	if (cluster && isCertain && value?.sites.length === 0 && !value.isUnknown && value.text !== text) {
		yield problemAt(site, t('{0} is {1}, but the default of {2} is {3}.', name, text, field, value.text));
	}
}

/** The documents of the same cluster: static pods and units in one folder, or documents that kubeadm reads together. */
function together({ document }: Site, around: Surroundings): readonly ConfigDocument[] {
	return inOwnFiles.includes(document.kind)
		? besides(document, around.documents).filter(({ kind }) => inOwnFiles.includes(kind))
		: around.bundle;
}

interface Value {
	readonly site: Site;
	readonly text: string;
	readonly name: string;
}

const valuesIn = memoize((document: ConfigDocument) =>
	shared.map(places => places.flatMap(place => valuesAt(rootOf(document), place))),
);

/** `setting` is an index of `shared`. */
function valuesOf(document: ConfigDocument, setting: number): readonly Value[] {
	return valuesIn(document)[setting] ?? [];
}

function valuesAt(root: Site, place: string): Value[] {
	const [owner = '', flag] = place.split(' ');
	if (flag === undefined) {
		return textsAt(root, owner).map(site => ({ site, text: plain(site.text), name: owner }));
	}
	return readComponents(root).flatMap(component => {
		const setting = component.name === owner ? settingOf(component, flag) : undefined;
		return setting?.text ? [{ site: setting.site, text: plain(setting.text), name: `${owner} ${flag}` }] : [];
	});
}

function plain(text: string): string {
	return text.replace(/\s/g, '');
}
