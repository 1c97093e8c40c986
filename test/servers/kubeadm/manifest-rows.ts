import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { RenderedComponent } from '../../../src/config/kubeadm/rendered.ts';

/** What only the node or the release of kubeadm knows. Any other unknown value is a difference. */
const unknown = /<(?:node address|loopback address|node name|patch)>/g;

type Pod = ReturnType<typeof parse>;

export function readWrittenPod(root: string, name: string): Pod {
	return parse(readFileSync(join(root, `etc/kubernetes/manifests/${name}.yaml`), 'utf8'));
}

/** The image, the command, the variables, the probes and the mounts, as kubeadm wrote them below `root` and as in the preview. */
export function readRows(component: RenderedComponent, root: string): { real: string[]; model: string[] } {
	const real = rowsOfPod(readWrittenPod(root, component.name), component.name);
	const model = rowsOfModel(component, root).map((line, index) => {
		const parts = line.split(unknown).map(part => RegExp.escape(part));
		return new RegExp(`^${parts.join('[^,=/]+')}$`).test(real[index] ?? '') ? (real[index] ?? '') : line;
	});
	return { real, model };
}

function rowsOfPod({ spec: { containers, volumes } }: Pod, component: string): string[] {
	const own = containers.find(({ name }) => name === component);
	const { image, command, args = [], env = [], volumeMounts, ports = [] } = own;
	const probes = ['startup', 'liveness', 'readiness'].flatMap(name => {
		const { httpGet } = own[`${name}Probe`] ?? {};
		const { scheme = 'HTTP', host = 'node', port, path = '' } = httpGet ?? {};
		const number = ports.find(each => each.name === port)?.containerPort ?? port;
		const address = `${host.includes(':') ? `[${host}]` : host}:${number}`;
		return httpGet ? `${name} ${scheme.toLowerCase()}://${address}${path}` : [];
	});
	const mounts = volumeMounts.map(({ name, mountPath, readOnly = false }) => {
		const { name: _name, hostPath, ...other } = volumes.find(each => each.name === name);
		return [name, hostPath?.path ?? `<${Object.keys(other).join()}>`, mountPath, readOnly].join(' ');
	});
	return [
		image,
		...command,
		...args,
		...env.map(({ name, value = '', valueFrom }) => `${name}=${valueFrom ? '<valueFrom>' : value}`),
		...probes,
		...mounts,
	];
}

function rowsOfModel({ name, image, flags, environment, probes, volumes }: RenderedComponent, root: string): string[] {
	return [
		image.value,
		name,
		...flags.map(flag => `--${flag.name}=${flag.value}`),
		...environment.map(variable => `${variable.name}=${variable.value}`),
		...probes.map(probe => `${probe.name} ${probe.value}`),
		...volumes
			.filter(({ isOptional, hostPath }) => !isOptional || existsSync(join(root, hostPath)))
			.map(volume => [volume.name, volume.hostPath, volume.mountPath, volume.isReadOnly].join(' ')),
	];
}
