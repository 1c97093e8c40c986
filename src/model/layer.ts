/** Lowest first: each layer needs those before it. `setup` is the manifest, image and certificates of a component. */
export const layers = [
	'host',
	'runtime',
	'kubelet',
	'setup',
	'etcd',
	'api-server',
	'admission',
	'controllers',
	'workloads',
] as const;
export type Layer = (typeof layers)[number];

export function layerHeight(layer: Layer = 'etcd'): number {
	return layers.indexOf(layer);
}
