import { isObject } from '../../base/shapes.ts';

/** These have their items by name among the fields. */
const namedLists = ['extraArgs', 'extraEnvs', 'extraVolumes'];

/** A ClusterConfiguration from its values by path, which is all that a recording has of it. */
export function rebuildConfiguration(fields: Readonly<Record<string, string | undefined>>): Record<string, unknown> {
	const root: Record<string, unknown> = Object.create(null);
	for (const [path, value] of Object.entries(fields)) {
		const steps = path.split('.');
		const last = steps.pop() ?? '';
		const parent = steps.reduce((at, step) => {
			const child = at[step];
			return isObject(child) ? child : (at[step] = Object.create(null));
		}, root);
		const isSwitch = last === 'readOnly' || steps[0] === 'featureGates' || last === 'disabled';
		parent[last] = /SANs$|[eE]ndpoints$/.test(last) ? value?.split(', ') : isSwitch ? value === 'true' : value;
	}
	return { apiVersion: 'kubeadm.k8s.io/v1beta4', kind: 'ClusterConfiguration', ...withLists(root) };
}

function withLists(map: Readonly<Record<string, unknown>>): Record<string, unknown> {
	const toItem = ([name, value]: [string, unknown]): unknown =>
		isObject(value) ? { name, ...value } : { name, value };
	const entries = Object.entries(map).map(([key, value]) => {
		if (!isObject(value)) {
			return [key, value];
		}
		return [key, namedLists.includes(key) ? Object.entries(value).map(toItem) : withLists(value)];
	});
	return Object.fromEntries(entries);
}
