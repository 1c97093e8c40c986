import { isObject } from '../../../base/shapes.ts';
import { isKubeletField } from '../../../host/mask/listed-fields.ts';
import { listedValue } from '../../../host/mask/listed.ts';
import type { KubeletDisk } from '../../../model/kubernetes.ts';

/** The known fields of `configz` by their paths. A list of scalars is one value. */
export function readKubeletConfig(config: unknown): Record<string, string> {
	const listFields = (value: unknown, path: readonly string[]): [string, string][] => {
		if (isObject(value)) {
			return path.length > maxDepth
				? []
				: Object.entries(value).flatMap(([key, each]) => listFields(each, [...path, key]));
		}
		const isPlain = [value].flat().every(each => typeof each !== 'object');
		return isPlain && isKubeletField(path) ? [[path.join('.'), listedValue(String(value))]] : [];
	};
	return Object.fromEntries(listFields(config, []));
}

const maxDepth = 5;

/** The file systems of `stats/summary` that the kubelet watches. */
export function readKubeletDisks(summary: unknown): KubeletDisk[] {
	const node = isObject(summary) && isObject(summary['node']) ? summary['node'] : {};
	const disks = { nodefs: node['fs'], imagefs: isObject(node['runtime']) ? node['runtime']['imageFs'] : undefined };
	return Object.entries(disks).flatMap(([name, disk]) => {
		const read = (field: string): number => (isObject(disk) && typeof disk[field] === 'number' ? disk[field] : NaN);
		const [totalBytes, availableBytes] = [read('capacityBytes'), read('availableBytes')];
		const inodes = { total: read('inodes'), available: read('inodesFree') };
		return totalBytes > 0 && availableBytes >= 0
			? [{ name, totalBytes, availableBytes, ...(inodes.total > 0 && inodes.available >= 0 && { inodes }) }]
			: [];
	});
}
