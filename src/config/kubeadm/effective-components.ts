import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import type { Surroundings } from '../analysis/config-check.ts';
import type { Site } from '../analysis/config-tree.ts';
import { componentsOf } from '../schema/components.ts';
import type { Component, Setting } from '../schema/settings.ts';
import { readConfiguration, type Configuration } from './configuration.ts';
import { completeKubelet, completeProxy } from './node-components.ts';
import { buildStaticPods, type StaticPod } from './static-pods.ts';
import { knownText, type Value } from './value.ts';

/** A component with all settings in effect, as far as the file shows them. */
export interface EffectiveComponent extends Component {
	/** The manifest that kubeadm writes for it. */
	readonly pod?: StaticPod;
}

const configurations = memoize((bundle: readonly ConfigDocument[]) =>
	memoize((targets: Targets) => readConfiguration(bundle, targets)),
);

/** What kubeadm reads together with a document. Cached, because many rules ask. */
export function findConfiguration({ bundle, targets }: Surroundings): Configuration {
	return configurations(bundle)(targets);
}

/**
 * Like `componentsOf`, for rules that compare settings. It adds those that kubeadm derives, and those of the kubelet in
 * the other document of the file. Rules for single values use `componentsOf`, so that each value is judged once.
 */
export function effectiveComponents(root: Site, around: Surroundings, name?: string): readonly EffectiveComponent[] {
	const written = componentsOf(root, around, name);
	if (written.length === 0 || !/^kube(?:adm|let|proxy)\//.test(root.document.kind)) {
		return written;
	}
	const configuration = findConfiguration(around);
	return written.map(component => {
		switch (component.name) {
			case 'kubelet':
				return completeKubelet(component, configuration);
			case 'kube-proxy':
				return completeProxy(component, configuration);
			default:
				return completeStaticPod(component, configuration);
		}
	});
}

function completeStaticPod(component: Component, configuration: Configuration): EffectiveComponent {
	const { root, name } = component;
	const pod = buildStaticPods(configuration).find(each => each.name === name);
	if (!pod || pod.isOpen || !configuration.isCertain || root.document !== configuration.cluster?.document) {
		return component;
	}
	return {
		...component,
		pod,
		settings: [...deriveSettings(pod, root), ...component.settings],
		isPartial: configuration.isPart,
	};
}

const deriveSettings = memoize((pod: StaticPod, root: Site): readonly Setting[] =>
	pod.flags.flatMap(({ name, value, setting }) => (setting ? [] : derivedSetting(name, value, root))),
);

function derivedSetting(flag: string, value: Value, root: Site): Setting {
	const text = knownText(value);
	const site = value.sites.at(-1) ?? root;
	const source = value.sites.length > 0 ? 'derived' : 'default';
	const place = { nameSite: site, namePart: 'value', site, whole: site } as const;
	return { flag, written: flag, ...(text !== undefined && { text }), source, ...place };
}
