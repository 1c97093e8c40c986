import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const cluster = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: prod\n';

describe('quorum lint --render', () => {
	let folder: string;
	const render = (...args: string[]) => runInProcess(['lint', '--render', ...args], folder);

	before(() => {
		folder = makeTempDir('render');
		writeFileSync(join(folder, 'a.yaml'), cluster);
		writeFileSync(join(folder, 'other.yaml'), 'a: b\n');
		writeFileSync(join(folder, 'broken.yaml'), `${cluster}\tnetworking: {}\n`);
	});

	after(() => removeTempDir(folder));

	it('prints each value of the file with its line', async () => {
		const { code, stdout } = await render('a.yaml', '--kubernetes-version', '1.33');
		assert.equal(code, 0);
		assert.match(stdout, /--cluster-name=prod +# line 3\n/);
		assert.match(stdout, /kube-scheduler:v1\.33\./);
	});

	it('prints JSON', async () => {
		const { controlPlanes } = JSON.parse((await render('a.yaml', '--format', 'json')).stdout);
		const flag = controlPlanes[0].components[2].flags.find(({ name }) => name === 'cluster-name');
		assert.deepEqual(flag, { name: 'cluster-name', value: 'prod', lines: [3] });
	});

	for (const [args, message] of [
		[['other.yaml'], /other.yaml: The file has no ClusterConfiguration/],
		[['broken.yaml'], /not valid YAML at line 4/],
		[['a.yaml', 'other.yaml'], /exactly one/],
		[['a.yaml', '--fix'], /changes no file/],
		[['a.yaml', '--format', 'sarif'], /text and json/],
	] as const) {
		it(`refuses ${args.join(' ')}`, async () => {
			const { code, stdout, stderr } = await render(...args);
			assert.deepEqual([code, stdout], [2, '']);
			assert.match(stderr, message);
		});
	}
});
