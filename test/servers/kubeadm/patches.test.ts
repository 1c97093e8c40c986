import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseQuantity } from '../../../src/base/formats/kubernetes-quantity.ts';
import { renderControlPlanes } from '../../../src/config/kubeadm/render.ts';
import type { RenderedComponent } from '../../../src/config/kubeadm/rendered.ts';
import { parseFile, type SourceFile } from '../../../src/config/parse/index.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { readRows, readWrittenPod } from './manifest-rows.ts';
import { listReleases } from './oracle.ts';
import { randomPatches } from './random-patches.ts';
import { runPhases } from './run-phases.ts';

const patchFolder = 'overrides';

/** The values of a manifest by the names that the preview gives them. */
function flatten(value: unknown, name: string, component: string): [string, string][] {
	if (typeof value !== 'object' || value === null) {
		return [[name.replace(`spec.containers[${component}].`, ''), String(value)]];
	}
	if (name.endsWith('.emptyDir') && Object.keys(value).length === 0) {
		return [[name, '{}']];
	}
	return Object.entries(value).flatMap(([key, inner]) =>
		flatten(inner, Array.isArray(value) ? `${name}[${inner.name ?? key}]` : `${name && `${name}.`}${key}`, component),
	);
}

/** Whether the rows that `readRows` compares show a field. */
function isInRows(name: string, { volumes }: RenderedComponent): boolean {
	const [, volume] = /^spec\.volumes\[(.+)\]\.(?:name|hostPath\.path)$/.exec(name) ?? [];
	return (
		volumes.some(each => each.name === volume) ||
		/^(?:image$|command|args|env\[\w+\]\.(?:name|value)$|volumeMounts\[[\w-]+\]\.(?:name|mountPath|readOnly)$)/.test(
			name,
		) ||
		/^\w+Probe\.httpGet\.(?:host|port|path|scheme)$/.test(name)
	);
}

function listDifferences(component: RenderedComponent, root: string, plainRoot: string): string[] {
	const { name, patched = [] } = component;
	const { real, model } = readRows(component, root);
	const [after, before] = [root, plainRoot].map(each => new Map(flatten(readWrittenPod(each, name), '', name)));
	const isSame = (a: string, b = 'null') => a === b || (parseQuantity(a) ?? NaN) === parseQuantity(b);
	// kubeadm leaves out most fields with a zero.
	const isTrue = (field: string, value: string) =>
		isSame(value, after.get(field)) || (!after.has(field) && /^(?:0|false)$/.test(value));
	// It adds a divisor of 0, which means the default.
	const changed = [...new Set([...after.keys(), ...before.keys()])].filter(
		key => after.get(key) !== before.get(key) && !key.endsWith('.divisor'),
	);
	const wrongRows = [
		...real.filter(row => !model.includes(row)).map(row => `lacks ${row}`),
		...(model.length > real.length ? [`has ${model.filter(row => !real.includes(row))}`] : []),
	];
	return [
		...(wrongRows.length === 0 && real.join() !== model.join() ? ['has another order'] : wrongRows),
		...patched.filter(each => !isTrue(each.name, each.value)).map(each => `claims ${each.name}: ${each.value}`),
		...changed
			.filter(field => !isInRows(field, component) && !patched.some(each => each.name === field))
			.map(field => `omits ${field}: ${after.get(field)}`),
	].map(difference => `${name} ${difference}`);
}

describe('the preview compared to kubeadm, for random patches', function () {
	this.timeout(600_000);
	let folder: string;

	before(() => {
		folder = makeTempDir('patches');
	});

	after(() => removeTempDir(folder));

	for (const [index, { minor, version, apis, findKubeadm }] of listReleases().entries()) {
		const head = `apiVersion: kubeadm.k8s.io/${apis[0]}\nkind:`;
		const variables = 'scheduler: {extraEnvs: [{name: LANG, value: C}, {name: TZ, value: UTC}, {name: A, value: a}]}\n';
		const text = [
			`${head} InitConfiguration\npatches:\n  directory: /${patchFolder}\n`,
			`${head} ClusterConfiguration\nkubernetesVersion: v${version}\n${apis[0] === 'v1beta3' ? '' : variables}`,
		].join('---\n');

		const runKubeadm = async (kubeadm: string, patches: readonly SourceFile[]): Promise<string> => {
			const root = mkdtempSync(join(folder, 'root-'));
			mkdirSync(join(root, patchFolder));
			patches.forEach(each => writeFileSync(join(root, each.path), each.text));
			await runPhases(kubeadm, root, text, ['control-plane all', 'etcd local']);
			return root;
		};

		const compare = async (seed: number, count: number): Promise<void> => {
			const kubeadm = await findKubeadm();
			const plainRoot = await runKubeadm(kubeadm, []);
			const differences: string[] = [];
			for (const [number, patches] of [...randomPatches(patchFolder, seed, count)].entries()) {
				const root = await runKubeadm(kubeadm, patches);
				const others = patches.map(each => parseFile(each));
				const rendering = renderControlPlanes(parseFile({ path: 'kubeadm.yaml', text }), {}, others);
				const [controlPlane] = 'controlPlanes' in rendering ? rendering.controlPlanes : assert.fail(rendering.problem);
				const found = controlPlane.isFinal
					? controlPlane.components.flatMap(each => listDifferences(each, root, plainRoot))
					: ['the result is not known'];
				differences.push(...found.map(each => `folder ${number}: ${each}`));
			}
			assert.equal(differences.length, 0, differences.slice(0, 40).join('\n'));
		};

		it(`has no difference with kubeadm ${minor}`, () => compare(index + 1, 12));

		it(`has no difference for more of them with kubeadm ${minor} @release`, () => compare(index + 101, 100));
	}
});
