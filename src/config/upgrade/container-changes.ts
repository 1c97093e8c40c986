import { t } from '../../base/localize.ts';
import { fieldAt, fieldsOf, scalarOf, sitesAt, textAt, type Site } from '../analysis/config-tree.ts';
import type { StaticPod } from '../kubeadm/static-pods.ts';
import { readComponents } from '../schema/read-components.ts';

/** A variable, a resource or a probe setting of a manifest that kubeadm does not write again. */
export interface ContainerChange {
	readonly site: Site;
	readonly message: string;
	readonly remedy: string;
}

/** Source of both tables: `phases/controlplane`, `phases/etcd` and `util/staticpod` of kubeadm. It sets no limits. */
const requests: Readonly<Record<string, Readonly<Record<string, string>>>> = {
	etcd: { cpu: '100m', memory: '100Mi' },
	'kube-apiserver': { cpu: '250m' },
	'kube-controller-manager': { cpu: '200m' },
	'kube-scheduler': { cpu: '100m' },
};

/** The number of failures of the startup probe follows a timeout that the cluster does not store. */
const probes: Readonly<Record<string, Readonly<Record<string, string>>>> = {
	livenessProbe: { initialDelaySeconds: '10', periodSeconds: '10', timeoutSeconds: '15', failureThreshold: '8' },
	readinessProbe: { periodSeconds: '1', timeoutSeconds: '15', failureThreshold: '3' },
	startupProbe: { initialDelaySeconds: '10', periodSeconds: '10', timeoutSeconds: '15' },
};

/** `pods`: those of the configurations that the node can have. Without one, another installer may have written the manifest. */
export function findContainerChanges(manifest: Site, pods: readonly StaticPod[]): ContainerChange[] {
	return readComponents(manifest).flatMap(({ name, container }) => {
		const own = pods.filter(pod => pod.name === name);
		return container && own.length > 0
			? [...findVariables(name, container, own), ...findResources(name, container), ...findProbes(name, container)]
			: [];
	});
}

function findVariables(component: string, container: Site, own: readonly StaticPod[]): ContainerChange[] {
	if (own.some(({ isOpen }) => isOpen)) {
		return [];
	}
	const kept = own.flatMap(({ environment }) => environment.map(({ name }) => name));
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

function findResources(component: string, container: Site): ContainerChange[] {
	return ['requests', 'limits'].flatMap(section => {
		const map = fieldAt(container, 'resources', section);
		return (map ? fieldsOf(map) : []).flatMap(site => {
			const written = section === 'requests' ? requests[component]?.[site.key] : undefined;
			return compare(component, site, `resources.${section}.${site.key}`, written);
		});
	});
}

function findProbes(component: string, container: Site): ContainerChange[] {
	return Object.entries(probes).flatMap(([probe, fields]) =>
		Object.entries(fields).flatMap(([field, written]) => {
			const site = fieldAt(container, probe, field);
			return site ? compare(component, site, `${probe}.${field}`, written) : [];
		}),
	);
}

function compare(component: string, site: Site, name: string, written: string | undefined): ContainerChange[] {
	const actual = scalarOf(site)?.text;
	if (!actual || actual === written) {
		return [];
	}
	const message =
		written === undefined
			? t('The next kubeadm upgrade removes {0} from {1}.', name, component)
			: t('The next kubeadm upgrade sets {0} of {1} to {2}.', name, component, written);
	return [{ site, message, remedy: t('To keep it, use a patch, and give --patches to the upgrade of each node.') }];
}
