import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { hasControlPlane, renderControlPlanes } from '../../../src/config/kubeadm/render.ts';
import type { RenderedComponent } from '../../../src/config/kubeadm/rendered.ts';
import { parseFile } from '../../../src/config/parse/index.ts';
import { compareWithPods } from '../../../src/kubernetes/analysis/compare-with-pods.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { basesFor, kubeadmOf } from './oracle.ts';
import { runPhases } from './run-phases.ts';
import { variations } from './variations.ts';

const releases = [
	{ minor: '1.30', version: '1.30.4', apis: ['v1beta3'] },
	{ minor: '1.36', version: '1.36.3', apis: ['v1beta4', 'v1beta3', 'v1beta4'] },
] as const;

/** What only the node or the release of kubeadm knows. Any other unknown value is a difference. */
const unknown = /<(?:node address|loopback address|node name|patch)>/g;

function linesOfManifest(text: string): string[] {
	const { containers, volumes } = parse(text).spec;
	const [{ image, command, env = [], volumeMounts, ports = [], ...container }] = containers;
	const probes = ['startup', 'liveness', 'readiness'].flatMap(name => {
		const { scheme, host = 'node', port, path } = container[`${name}Probe`]?.httpGet ?? {};
		const number = ports.find(each => each.name === port)?.containerPort ?? port;
		return path ? `${name} ${scheme.toLowerCase()}://${host.includes(':') ? `[${host}]` : host}:${number}${path}` : [];
	});
	const mounts = volumeMounts.map(({ name, mountPath, readOnly = false }) =>
		[name, volumes.find(each => each.name === name).hostPath.path, mountPath, readOnly].join(' '),
	);
	return [
		image,
		...command,
		...env.map(({ name, value = '', valueFrom }) => `${name}=${valueFrom ? '<valueFrom>' : value}`),
		...probes,
		...mounts,
	];
}

function linesOfModel({ name, image, flags, environment, probes, volumes }: RenderedComponent, root: string): string[] {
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

async function compare(kubeadm: string, text: string, root: string, hasCaFolders: boolean): Promise<void> {
	const rendering = renderControlPlanes(parseFile({ path: 'kubeadm.yaml', text }), {});
	assert.ok('controlPlanes' in rendering, text);
	const components = rendering.controlPlanes[0]?.components ?? [];
	const folders = hasCaFolders ? ['etc/pki/ca-trust', 'etc/pki/tls/certs', 'usr/share/ca-certificates'] : [];
	const patches = /^ +directory: *(\S+)/m.exec(text)?.slice(1) ?? [];
	[...folders, ...patches].forEach(folder => mkdirSync(join(root, folder), { recursive: true }));
	await runPhases(kubeadm, root, text, ['control-plane all', 'etcd local']);
	const manifests = join(root, 'etc/kubernetes/manifests');
	assert.deepEqual(
		components.map(({ name }) => `${name}.yaml`),
		readdirSync(manifests).sort(),
		text,
	);
	const pods = readdirSync(manifests).map(name => parse(readFileSync(join(manifests, name), 'utf8')));
	const changes = rendering.controlPlanes.flatMap(each => compareWithPods(each, pods)).map(node => node.changes);
	assert.deepEqual({ changes, text }, { changes: [[]], text });
	for (const component of components) {
		const real = linesOfManifest(readFileSync(join(manifests, `${component.name}.yaml`), 'utf8'));
		const model = linesOfModel(component, root).map((line, index) => {
			const parts = line.split(unknown).map(part => part.replace(/[^\w ]/g, '\\$&'));
			return new RegExp(`^${parts.join('[^,=/]+')}$`).test(real[index] ?? '') ? real[index] : line;
		});
		assert.deepEqual({ lines: model, text }, { lines: real, text });
	}
}

describe('the rendered control plane compared to the manifests of kubeadm', function () {
	this.timeout(600_000);
	let folder: string;

	before(() => {
		folder = makeTempDir('manifests');
	});

	after(() => removeTempDir(folder));

	for (const { minor, version, apis } of releases) {
		const compareAll = async (texts: readonly string[]) => {
			const kubeadm = await kubeadmOf(minor);
			for (const [index, text] of texts.entries()) {
				await compare(kubeadm, text, mkdtempSync(join(folder, 'root-')), index % 2 === 0);
			}
		};

		it(`is the same for the fixtures with kubeadm ${minor}`, async () => {
			const texts = basesFor(minor)
				.filter(text => hasControlPlane(parseFile({ path: 'kubeadm.yaml', text }).configs))
				.map(text => text.replace(/(kubernetesVersion: *)[^\s,}]+/, `$1v${version}`))
				.map(text => text.replace('LOAD_BALANCER_DNS:LOAD_BALANCER_PORT', 'api.example.com:6443'));
			assert.ok(texts.length >= 2);
			await compareAll(texts);
		});

		it(`is the same for random settings with kubeadm ${minor}`, () =>
			compareAll([...variations(version, apis, 1, 15)]));

		it(`is the same for more random settings with kubeadm ${minor} @release`, () =>
			compareAll([...variations(version, apis, 2, 200)]));
	}
});
