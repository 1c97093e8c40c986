import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import type { Surroundings } from '../analysis/config-check.ts';
import type { Site } from '../analysis/config-tree.ts';
import { buildPatchedPods } from '../patches/apply-patches.ts';
import { componentsOf } from '../schema/components.ts';
import type { Component, Setting } from '../schema/settings.ts';
import { readConfiguration, readWithPatches, type Configuration } from './configuration.ts';
import { completeKubelet, completeProxy } from './node-components.ts';
import { type StaticPod } from './static-pods.ts';
import { knownText, unknown, type Value } from './value.ts';

/** A component with all settings in effect, as far as the file shows them. */
export interface EffectiveComponent extends Component {
	/** The manifest that kubeadm writes for it. */
	readonly pod?: StaticPod;
}

const configurations = memoize((bundle: readonly ConfigDocument[]) =>
	memoize((targets: Targets) => readConfiguration(bundle, targets)),
);

/** What kubeadm reads together with a document. Cached, because many rules ask. */
export function findConfiguration(around: Surroundings): Configuration {
	const alone = configurations(around.bundle)(around.targets);
	// Reads other files only if it must, so that cached results stay valid.
	return alone.patches ? withPatches(alone)(around.documents, around) : alone;
}

const withPatches = memoize((_alone: Configuration) =>
	memoize((documents: readonly ConfigDocument[], { bundle, targets }: Surroundings) =>
		readWithPatches(bundle, targets, documents),
	),
);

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
	const isWritten = name === 'etcd' || !configuration.isOnlyEtcd;
	const pod = buildPatchedPods(configuration).find(each => isWritten && each.name === name);
	if (!pod || pod.isOpen || !configuration.isCertain || root.document !== configuration.cluster?.document) {
		return component;
	}
	const settings = [...deriveSettings(pod, root), ...component.settings];
	return {
		...component,
		pod,
		settings: configuration.patchFiles ? doubtPatched(settings, pod, root) : settings,
		isPartial: configuration.isPart,
	};
}

/** The value of a flag that a patch sets is judged at the patch. */
function doubtPatched(settings: readonly Setting[], { flags }: StaticPod, root: Site): Setting[] {
	const patched = flags.filter(({ isPatched }) => isPatched).map(({ name }) => name);
	const kept = settings.filter(
		({ written }) => !patched.includes(written) && flags.some(({ name }) => name === written),
	);
	return [...kept, ...patched.map(name => derivedSetting(name, unknown('patch'), root))];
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
