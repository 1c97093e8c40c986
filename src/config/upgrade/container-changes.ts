import { parseQuantity } from '../../base/formats/kubernetes-quantity.ts';
import { t } from '../../base/localize.ts';
import { fieldAt, isOpaque, isSet, rootOf, scalarOf, sitesAt, textAt, type Site } from '../analysis/config-tree.ts';
import type { Configuration } from '../kubeadm/configuration.ts';
import { buildManifest, buildPatchedPods } from '../patches/apply-patches.ts';
import { findContainer, listFields } from '../patches/manifest.ts';
import { readComponents } from '../schema/read-components.ts';

/** A variable, a resource or a probe setting of a manifest that kubeadm does not write again. */
export interface ContainerChange {
	readonly site: Site;
	readonly message: string;
	readonly remedy: string;
}

/** The number of failures of the startup probe follows a timeout that the cluster does not store. */
const compared = [
	/^resources\.requests\./,
	/^resources\.limits\./,
	/^(?:\w+Probe\.\w+Seconds|(?:live|readi)nessProbe\.failureThreshold)$/,
];

/** What an API server adds to a probe. */
const probeDefaults: Readonly<Record<string, string>> = {
	initialDelaySeconds: '0',
	periodSeconds: '10',
	timeoutSeconds: '1',
	failureThreshold: '3',
};

/** What a manifest loses with each of the configurations that its node can have. Without one, another installer may have written it. */
export function findContainerChanges(manifest: Site, configurations: readonly Configuration[]): ContainerChange[] {
	return readComponents(manifest).flatMap(({ name, container }) => {
		const [first = [], ...others] = configurations.map(configuration => {
			const effective = buildManifest(configuration, name);
			const written = effective && findContainer(rootOf(effective), name);
			const isOpen = buildPatchedPods(configuration).some(pod => pod.name === name && pod.isOpen);
			return container && written
				? [...(isOpen ? [] : findVariables(name, container, written)), ...findValues(name, container, written)]
				: [];
		});
		return first.filter(({ message }) => others.every(all => all.some(each => each.message === message)));
	});
}

function findVariables(component: string, container: Site, written: Site): ContainerChange[] {
	const kept = sitesAt(written, ['env', '*']).map(site => textAt(site, 'name'));
	return sitesAt(container, ['env', '*']).flatMap(site => {
		const name = textAt(site, 'name');
		if (!name || kept.includes(name)) {
			return [];
		}
		const isCopied = component !== 'etcd' && /_proxy$/i.test(name);
		return {
			site,
			message: isCopied
				? t('kubeadm upgrade keeps the variable {0} of {1} only if its own environment has it.', name, component)
				: t('The next kubeadm upgrade removes the variable {0} from {1}.', name, component),
			remedy: t(
				'To keep it, add it to extraEnvs in the ConfigMap kubeadm-config, or use a patch and give --patches to the upgrade.',
			),
		};
	});
}

function findValues(component: string, container: Site, written: Site): ContainerChange[] {
	const fields = new Map(listFields(written).filter(([, site]) => isSet(site)));
	const own = compared.flatMap(pattern => listFields(container).filter(([name]) => pattern.test(name)));
	return own.flatMap(([name, site]) => {
		// A request that is not set follows the limit.
		const next = fields.get(name) ?? fields.get(name.replace('.requests.', '.limits.'));
		const [actual, wanted] = [scalarOf(site)?.text, scalarOf(next)?.text];
		const implied = fieldAt(written, name.split('.')[0] ?? '') && probeDefaults[String(site.path.at(-1))];
		if (!actual || isOpaque(next) || isSameQuantity(actual, wanted ?? implied)) {
			return [];
		}
		const message =
			wanted === undefined
				? t('The next kubeadm upgrade removes {0} from {1}.', name, component)
				: t('The next kubeadm upgrade sets {0} of {1} to {2}.', name, component, wanted);
		return { site, message, remedy: t('To keep it, use a patch, and give --patches to the upgrade of each node.') };
	});
}

/** kubeadm writes `0.5` as `500m`. */
function isSameQuantity(a: string, b: string | undefined): boolean {
	return a === b || (parseQuantity(a) ?? NaN) === parseQuantity(b);
}
