import { fieldAt, itemSites, type Site } from '../analysis/config-tree.ts';

export const podKinds = ['pod', 'static-pod', 'workload'];

/** The pod spec in a pod or workload. */
export function podSpecOf(root: Site): Site | undefined {
	return (
		fieldAt(root, 'spec', 'jobTemplate', 'spec', 'template', 'spec') ??
		fieldAt(root, 'spec', 'template', 'spec') ??
		fieldAt(root, 'spec')
	);
}

/** All containers of a pod, including init containers. */
export function containersIn(spec: Site): Site[] {
	return ['initContainers', 'containers', 'ephemeralContainers'].flatMap(key => {
		const list = fieldAt(spec, key);
		return list ? itemSites(list) : [];
	});
}

/** Whether a resource is a device, such as `nvidia.com/gpu`; native resources have no domain. */
export function isDevice(name: string): boolean {
	return name.includes('/') && !/^(?:[\w.-]*\.)?kubernetes\.io\//.test(name);
}
