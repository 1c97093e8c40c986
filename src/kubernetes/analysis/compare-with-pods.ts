import { isMasked } from '../../base/masks.ts';
import { removed, withoutKnownSecrets } from '../../base/secrets.ts';
import { canBe } from '../../config/kubeadm/value.ts';
import { variableValue } from '../../host/mask/mask-command.ts';
import { firstStartFlags, isLeftOut, lacksSetting, type ExtraSetting } from './kubeadm/extra-settings.ts';
import { findPendingOverrides } from './upgrade/node-settings.ts';
import { controlPlanePods, componentOf, imageOf, nodeNameOf } from './pods.ts';
import { fieldOf, itemsOf, textOf, type KubeadmConfig, type KubeObject } from '../../model/kubernetes.ts';
import { normalizedValue, readCommandLine } from '../../config/parse/command-line.ts';
import { isSecretValue } from '../../config/kubeadm/render.ts';
import { describeVolume } from '../../config/kubeadm/render-text.ts';
import type {
	Change,
	NodeChanges,
	RenderedComponent,
	RenderedControlPlane,
	RenderedValue,
} from '../../config/kubeadm/rendered.ts';

/** What a rollout applies: the difference from the ConfigMap, and the settings of the file that a node lacks. */
export interface RolloutScope {
	/** The values of the ConfigMap by their paths, and what kubeadm makes of it. */
	readonly fields: KubeadmConfig['fields'];
	readonly configured: readonly RenderedComponent[];
	/** Of the file. */
	readonly extras: readonly ExtraSetting[];
}

/**
 * What a rollout of the file would change on each node. Without a `scope`: what would change if kubeadm wrote the manifests again.
 * `pods` can include all others.
 */
export function compareWithPods(
	controlPlane: RenderedControlPlane,
	pods: readonly KubeObject[],
	scope?: RolloutScope,
): NodeChanges[] {
	const nodes = Map.groupBy(controlPlanePods(pods), pod => nodeNameOf(pod) ?? '');
	const { name, address } = controlPlane.node;
	return [...nodes.keys()].sort().map(node => {
		const own = nodes.get(node) ?? [];
		const isOfFile =
			nodes.size === 1 ||
			node === name ||
			own.some(pod => address !== undefined && readFlags(pod).get('advertise-address')?.includes(address));
		const pairs = controlPlane.components.flatMap(component =>
			own.filter(pod => componentOf(pod) === component.name).map(pod => ({ component, pod })),
		);
		const compared = pairs.map(({ component, pod }) => compareComponent(component, pod, isOfFile, scope));
		return {
			node,
			components: pairs.map(({ component }) => component.name),
			changes: compared.flatMap(({ changes }) => changes),
			kept: compared.flatMap(({ kept }) => kept),
		};
	});
}

const kinds = ['image', 'flag', 'variable', 'volume'] as const;

type Kind = (typeof kinds)[number];

/** The values of a flag, a variable, a volume or the image. */
interface Wanted {
	readonly values: readonly string[];
	readonly lines: readonly number[];
	/** It is no change whether the pod has it or not. */
	readonly isOptional?: boolean;
}

type Running = ReadonlyMap<string, readonly string[]>;

function compareComponent(
	component: RenderedComponent,
	pod: KubeObject,
	isOfFile: boolean,
	scope: RolloutScope | undefined,
): Pick<NodeChanges, 'changes' | 'kept'> {
	const flags = readFlags(pod);
	const wanted = listWanted(component, flags, isOfFile);
	const former = scope?.configured.find(({ name }) => name === component.name);
	const configured = former && listWanted(former, flags, isOfFile);
	// kubeadm also passes on its own proxy variables.
	const variables = [...readVariables(pod)].filter(
		([name]) => wanted.variable.has(name) || configured?.variable.has(name),
	);
	const running: Record<Kind, Running> = {
		image: new Map([['', [imageOf(pod)]]]),
		flag: flags,
		variable: new Map(variables),
		volume: readVolumes(pod),
	};
	const differences = kinds
		.flatMap(kind =>
			findDifferences(wanted[kind], running[kind]).map(each => ({ component: component.name, kind, ...each })),
		)
		.filter(({ kind, name }) => kind !== 'flag' || !firstStartFlags.includes(name));
	const findExtra = (change: Change) =>
		scope?.extras.find(
			each => each.component === change.component && each.kind === change.kind && each.name === change.name,
		);
	const pending = scope ? findPendingOverrides(scope.fields, pod) : [];
	const applied = differences.filter(change => {
		const { kind, name } = change;
		const [extra, before, present] = [findExtra(change), configured?.[kind].get(name), running[kind].get(name)];
		if (!configured) {
			return true;
		}
		if (isOther(wanted[kind].get(name), before)) {
			// To drop a setting says nothing against the value that a node has instead.
			return extra !== undefined || present === undefined || hasValues(present, before);
		}
		const isPending = pending.some(each => each.kind === kind && each.name === name);
		return isPending || (extra !== undefined && lacksSetting(pod, extra) && !isLeftOut(extra));
	});
	const kept = differences.filter(
		change => !applied.includes(change) && change.from !== undefined && findExtra(change),
	);
	return { changes: applied.map(maskVariable), kept: kept.map(maskVariable) };
}

function listWanted(
	component: RenderedComponent,
	running: Running,
	isOfFile: boolean,
): Record<Kind, ReadonlyMap<string, Wanted>> {
	const onNode = ({ value, onOtherNodes }: RenderedValue) => (isOfFile ? value : (onOtherNodes ?? value));
	const flags = new Map<string, Wanted>();
	for (const [name, same] of Map.groupBy(component.flags, flag => flag.name.replaceAll('_', '-'))) {
		const values = same.map(flag => normalizedValue(component.name, name, onNode(flag)));
		const lines = same.flatMap(flag => flag.lines);
		// kubeadm empties these flags on a node without the key of the CA.
		const isOfCa = lines.length === 0 && name.startsWith('cluster-signing-') && running.get(name)?.join() === '';
		const isOptional = lines.length === 0 && same.every(({ isUnknown }) => isUnknown);
		flags.set(name, { values: isOfCa ? [''] : values, lines, isOptional });
	}
	const volumes = component.volumes.map(
		each =>
			[each.name, { values: [describeVolume(each)], lines: each.lines, isOptional: each.isOptional === true }] as const,
	);
	return {
		image: new Map([['', { values: [component.image.value], lines: component.image.lines }]]),
		flag: flags,
		variable: new Map(component.environment.map(({ name, value, lines }) => [name, { values: [value], lines }])),
		volume: new Map(volumes),
	};
}

/** A masked value of the ConfigMap can be that of the file. */
function isOther(inFile: Wanted | undefined, configured: Wanted | undefined): boolean {
	if (!inFile || !configured) {
		return inFile !== configured;
	}
	const isSame = (value: string, index: number): boolean => isMasked(value) || value === inFile.values[index];
	return configured.values.length !== inFile.values.length || !configured.values.every(isSame);
}

function findDifferences(wanted: ReadonlyMap<string, Wanted>, running: Running): Omit<Change, 'component' | 'kind'>[] {
	return [...new Set([...wanted.keys(), ...running.keys()])].sort().flatMap(name => {
		const [to, from] = [wanted.get(name), running.get(name)];
		const isSame = from ? hasValues(from, to) : to?.isOptional;
		const values = { ...(from && { from: from.join(' ') }), ...(to && { to: to.values.join(' ') }) };
		return isSame ? [] : [{ name, ...values, lines: to?.lines ?? [] }];
	});
}

function hasValues(running: readonly string[], wanted: Wanted | undefined): boolean {
	return (
		running.length === wanted?.values.length && running.every((value, index) => fits(wanted.values[index] ?? '', value))
	);
}

function fits(rendered: string, running: string): boolean {
	const loopbacks = ['127.0.0.1', '[::1]'].map(each => rendered.replaceAll('<loopback address>', each));
	return isMasked(running) || loopbacks.some(each => canBe(each, running));
}

/** Any variable of a pod can have a secret, whatever its name. */
function maskVariable(change: Change): Change {
	const { kind, name, from } = change;
	const isHidden =
		kind === 'variable' && from !== undefined && (isSecretValue(name, from) || variableValue(name, from) !== from);
	return isHidden ? { ...change, from: removed } : change;
}

function readVariables(pod: KubeObject): Running {
	return new Map(
		itemsOf(pod, 'spec', 'containers', 0, 'env').map(item => [
			textOf(item, 'name') ?? '',
			[textOf(item, 'value') ?? (fieldOf(item, 'valueFrom') ? '<valueFrom>' : '')],
		]),
	);
}

function readFlags(pod: KubeObject): Running {
	const component = componentOf(pod) ?? '';
	const words = ['command', 'args']
		.flatMap(key => itemsOf(pod, 'spec', 'containers', 0, key))
		.filter(word => typeof word === 'string');
	const byName = Map.groupBy(readCommandLine(component, words.slice(1)).flags, ({ flag }) => flag);
	const mask = (flag: string, value: string) =>
		isSecretValue(flag, value) ? removed : withoutKnownSecrets(normalizedValue(component, flag, value));
	return new Map([...byName].map(([flag, same]) => [flag, same.map(({ value = '' }) => mask(flag, value))]));
}

function readVolumes(pod: KubeObject): Running {
	const volumes = itemsOf(pod, 'spec', 'volumes');
	return new Map(
		itemsOf(pod, 'spec', 'containers', 0, 'volumeMounts').map(mount => {
			const name = textOf(mount, 'name') ?? '';
			const volume = volumes.find(each => textOf(each, 'name') === name);
			const mountPath = textOf(mount, 'mountPath') ?? '';
			const hostPath = textOf(volume, 'hostPath', 'path') ?? '';
			return [name, [describeVolume({ hostPath, mountPath, isReadOnly: fieldOf(mount, 'readOnly') === true })]];
		}),
	);
}
