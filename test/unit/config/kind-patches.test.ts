import assert from 'node:assert/strict';
import { findings } from './lint-of.ts';

function check(version: string | undefined, patch: string): string[] {
	const image = version === undefined ? '' : `  image: kindest/node:v${version}\n`;
	const text = `kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n- role: control-plane\n${image}  kubeadmConfigPatches:\n  - |\n${patch.replace(/^/gm, '    ')}\n`;
	return findings(text).map(({ check, severity }) => `${severity} ${check.replace('config/', '')}`);
}

const scheduler = 'kind: ClusterConfiguration\nscheduler:\n  extraArgs:\n';
const list = `${scheduler}  - name: kube-api-burst\n    value: "250"`;

describe('a patch of kind without an API version', () => {
	for (const version of ['1.33.1', '1.36.1', undefined]) {
		it(`is checked for fields and types with Kubernetes ${version ?? 'unknown'}`, () => {
			assert.deepEqual(check(version, `${scheduler}    kube-api-burst: "250"`), []);
			assert.deepEqual(check(version, `${scheduler}    kube-api-burst: 250`), ['error wrong-type']);
			assert.deepEqual(check(version, `${scheduler}    extraVolumes: []`), ['error unknown-field']);
			assert.deepEqual(check(version, 'kind: InitConfiguration\nnodeRegistraton: {}'), ['error unknown-field']);
			assert.deepEqual(check(version, 'kind: KubeletConfiguration\nmaxPods: "9"'), ['error wrong-type']);
			assert.deepEqual(check(version, 'kind: KubeProxyConfiguration\nmetricsBindAdress: ""'), [
				'warning unknown-field',
			]);
		});
	}

	it('can have a list of arguments, unless kind generates v1beta3', () => {
		assert.deepEqual(check('1.33.1', list), ['error arguments-shape']);
		assert.deepEqual(check('1.36.1', list), []);
		assert.deepEqual(check(undefined, list), []);
	});

	it('can have the fields of any version if the image is not named', () => {
		const old = 'kind: ClusterConfiguration\napiServer:\n  timeoutForControlPlane: 9m';
		assert.deepEqual(check(undefined, old), []);
		assert.deepEqual(check('1.36.1', old), ['error field-of-another-version']);
	});

	it('differs from one with v1beta4, whose map of arguments kind does not convert', () => {
		const patch = `apiVersion: kubeadm.k8s.io/v1beta4\n${scheduler}    kube-api-burst: "250"`;
		assert.deepEqual(check('1.36.1', patch), ['error arguments-shape']);
	});
});
