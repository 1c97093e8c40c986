import type { Fix } from '../../../model/fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { deleteFix, entriesOf, problemAt, renameFix, type Site } from '../../analysis/config-tree.ts';
import type { Problem } from '../../../model/finding.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';
import { withSuggestion } from '../../analysis/suggestion.ts';
import { componentKinds, componentsOf, minorVersionOf, settingOf, type Component } from '../../schema/components.ts';
import { flagFix, removeSetting } from '../../schema/fixes/setting-fix.ts';
import { hasGate, kubernetesGate, kubernetesGateNames, stageOf } from '../../schema/flags/kubernetes-gates.ts';
import { isQuoted, valueOfField, type Setting } from '../../schema/settings.ts';
import { asRemoved, asUnknown, gapOf, isTypo } from '../../schema/coverage.ts';
import { goBoolean } from '../../../base/formats/go-values.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

/** A component does not start with an unknown feature gate, or if a locked gate is changed. */
export default configCheck({
	id: 'config/component-gate-invalid',
	title: 'Feature gate of a Kubernetes component is invalid',
	remedy: 'Remove the feature gate, or correct it.',
	// Source: the feature gates that each release defines.
	severity: 'error',
	kinds: [...componentKinds, 'kubelet/', 'kubeproxy/', 'kind/Cluster'],
	readsBranches: true,
	*each(root, around) {
		for (const component of componentsOf(root, around)) {
			const setting = component.name === 'etcd' ? undefined : settingOf(component, 'feature-gates');
			if (!setting || isQuoted(setting.text) || gapOf(component)?.kind === 'older') {
				continue;
			}
			for (const gate of gatesIn(setting)) {
				const problem = problemOf(gate, component) ?? findNextRemoval(gate, component);
				if (problem) {
					const fix =
						problem.severity === undefined || gapOf(component) === undefined
							? removeGate(gate, setting, component)
							: undefined;
					yield fix ? { ...problem, fix } : problem;
				}
			}
		}
	},
});

interface Gate {
	readonly gate: string;
	readonly value: string | undefined;
	readonly site: Site;
	readonly part: 'key' | 'value';
}

/** Feature gates of a flag, `A=true,B=false`, or of a field. Since 1.31, a component can precede the name: `kube:A=true`. */
function gatesIn({ site, text = '' }: Setting): Gate[] {
	const fields = entriesOf(site);
	return fields.length > 0
		? fields.map(({ key, ...place }) => ({
				gate: key,
				value: place.node.kind === 'scalar' && !place.node.opaque ? valueOfField(place.node) : 'true',
				site: place,
				part: 'key',
			}))
		: text
				.split(',')
				.filter(pair => pair.trim() !== '')
				.map(pair => {
					const [name = '', value] = pair.split('=');
					return { gate: name.trim().replace(/^kube:/, ''), value: value?.trim(), site, part: 'value' };
				});
}

function problemOf({ gate, value, site, part }: Gate, component: Component): Problem | undefined {
	const minor = minorVersionOf(component);
	const gap = gapOf(component);
	const at = (message: string, remedy?: string) => problemAt(site, message, { part, remedy });
	const known = kubernetesGate(gate);
	if (!known) {
		const meant = nearest(
			gate,
			kubernetesGateNames.filter(name => hasGate(name, minor)),
		);
		// A fix on a host would apply it too, and a name that is only similar turns on another feature.
		const isMistyped = meant !== undefined && isTypo(gate, meant);
		const fix = isMistyped ? renameGate({ gate, value, site, part }, meant, component) : undefined;
		const problem = at(t('Kubernetes has no feature gate "{0}".', gate), adviseOnUnknownName(gate, meant));
		return withSuggestion(asUnknown({ ...problem, ...(fix && { fix }) }, gap, isMistyped), meant);
	}
	const { removed, stages, components } = known;
	const removal =
		removed !== undefined && removed <= (minor ?? Infinity)
			? asRemoved(
					at(t('The feature gate "{0}" was removed in Kubernetes {1}.', gate, `1.${removed}`)),
					gap,
					gate,
					removed,
				)
			: undefined;
	if (removal && removal.severity !== 'info') {
		return removal;
	}
	if (components && !components.includes(component.name)) {
		return asUnknown(at(t('{0} has no feature gate "{1}".', component.name, gate)), gap);
	}
	if (goBoolean(value) === undefined) {
		return at(t('The feature gate "{0}" must be true or false.', gate), t('Use one of: {0}.', 'true, false'));
	}
	if (minor === undefined) {
		return removal;
	}
	const stage = stageOf(known, minor);
	if (!stage) {
		const first = `1.${stages?.[0]?.[0] ?? minor + 1}`;
		const message = t('The feature gate "{0}" does not exist before Kubernetes {1}.', gate, first);
		return asUnknown(at(message, adviseOnUnknownName(gate, undefined)), gap);
	}
	const [, , isOn, isLocked] = stage;
	return isLocked && goBoolean(value) !== Boolean(isOn)
		? asUnknown(at(t('Kubernetes 1.{0} does not let you change the feature gate "{1}".', minor, gate)), gap)
		: undefined;
}

function renameGate({ gate, site, part }: Gate, meant: string, component: Component): Fix | undefined {
	const title = t('Rename to "{0}"', meant);
	const setting = settingOf(component, 'feature-gates');
	if (!setting || gatesIn(setting).some(each => each.gate === meant)) {
		return undefined;
	}
	const renamed = setting.text?.replace(/[^\s,:=]+/g, word => (word === gate ? meant : word));
	return part === 'key' ? renameFix(title, site, meant) : flagFix(title, component, setting, setting.flag, renamed);
}

function findNextRemoval({ gate, site, part }: Gate, component: Component): Problem | undefined {
	const next = (minorVersionOf(component) ?? NaN) + 1;
	const message = t(
		'"{0}" is removed in Kubernetes {1}. {2} does not start with it.',
		gate,
		`1.${next}`,
		component.name,
	);
	return kubernetesGate(gate)?.removed === next
		? {
				...problemAt(site, message, {
					part,
					severity: 'warning',
					remedy: t('Remove the feature gate before you upgrade.'),
				}),
				data: { removedIn: next },
			}
		: undefined;
}

/** Only for a gate that has ended or is locked. Any other was meant to have an effect. */
function removeGate({ gate, site, part }: Gate, setting: Setting, component: Component): Fix | undefined {
	const title = t('Remove the feature gate');
	const minor = minorVersionOf(component) ?? 0;
	const known = kubernetesGate(gate);
	if (!known || !((known.removed ?? Infinity) <= minor + 1 || stageOf(known, minor)?.[3])) {
		return undefined;
	}
	if (part === 'key') {
		return deleteFix(title, site);
	}
	const rest = (setting.text ?? '')
		.split(',')
		.filter(
			pair =>
				pair
					.split('=')[0]
					?.trim()
					.replace(/^kube:/, '') !== gate,
		)
		.join(',');
	return rest === '' ? removeSetting(title, setting) : flagFix(title, component, setting, setting.flag, rest);
}
