import { removed, withoutKnownSecrets } from '../../base/secrets.ts';
import { canBe } from '../../config/kubeadm/value.ts';
import { controlPlanePods, componentOf, imageOf, nodeNameOf } from './pods.ts';
import { fieldOf, itemsOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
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

/** etcd reads these only at its first start, and kubeadm sets them from the members at that time. */
const firstStartFlags = ['initial-cluster', 'initial-cluster-state'];

/** What would change on each node if kubeadm wrote its manifests from the file. `pods` can include all others. */
export function compareWithPods(controlPlane: RenderedControlPlane, pods: readonly KubeObject[]): NodeChanges[] {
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
		return {
			node,
			components: pairs.map(({ component }) => component.name),
			changes: pairs.flatMap(({ component, pod }) => compareComponent(component, pod, isOfFile)),
		};
	});
}

/** The values of a flag, a volume or the image. */
interface Wanted {
	readonly values: readonly string[];
	readonly lines: readonly number[];
	/** It is no change whether the pod has it or not. */
	readonly isOptional?: boolean;
}

function compareComponent(component: RenderedComponent, pod: KubeObject, isOfFile: boolean): Change[] {
	const onNode = ({ value, onOtherNodes }: RenderedValue) => (isOfFile ? value : (onOtherNodes ?? value));
	const running = readFlags(pod);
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
	const image = { values: [component.image.value], lines: component.image.lines };
	const compare = (kind: Change['kind'], wanted: ReadonlyMap<string, Wanted>, actual: Running) =>
		findDifferences(wanted, actual).map(difference => ({ component: component.name, kind, ...difference }));
	return [
		...compare('image', new Map([['', image]]), new Map([['', [imageOf(pod)]]])),
		...compare('flag', flags, running).filter(({ name }) => !firstStartFlags.includes(name)),
		...compare('volume', new Map(volumes), readVolumes(pod)),
	];
}

type Running = ReadonlyMap<string, readonly string[]>;

function findDifferences(wanted: ReadonlyMap<string, Wanted>, running: Running): Omit<Change, 'component' | 'kind'>[] {
	return [...new Set([...wanted.keys(), ...running.keys()])].sort().flatMap(name => {
		const [to, from] = [wanted.get(name), running.get(name)];
		const isSame = from
			? from.length === to?.values.length && from.every((value, index) => canBe(to.values[index] ?? '', value))
			: to?.isOptional;
		const values = { ...(from && { from: from.join(' ') }), ...(to && { to: to.values.join(' ') }) };
		return isSame ? [] : [{ name, ...values, lines: to?.lines ?? [] }];
	});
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
