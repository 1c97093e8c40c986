import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { readBundleFile } from '../../../../src/app/objects/saved-texts.ts';
import { openSaved } from '../../../../src/saved/node/open-saved.ts';
import { podOf } from '../../../support/kubernetes-objects.ts';
import { leftOfSecret, plant, secretKinds } from '../../../support/secret-kinds.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

const objects = {
	apiVersion: 'v1',
	kind: 'List',
	items: [
		podOf('web', {
			container: {
				command: ['own-client', '-x', 'zq9'],
				args: ['--login=zq9', 'a: zq9\nzq9'],
				env: [
					{ name: 'DSN', value: 'zq9' },
					{ name: 'LONG', value: 'a: zq9\n  zq9: b\nzq9' },
				],
				livenessProbe: { httpGet: { port: 80, httpHeaders: [{ name: 'X-Tenant', value: 'zq9' }] } },
			},
		}),
		podOf('etcd', { container: { command: ['etcd', '--data-dir=/var/lib/etcd'] } }),
		{ apiVersion: 'v1', data: { a: 'zq9', b: 'zq9: a\nzq9' }, kind: 'Secret', metadata: { name: 'db' } },
	],
};

describe('A file of a bundle that is opened from a finding', () => {
	let folder: string;
	before(() => (folder = makeTempDir('bundle-file')));
	after(() => removeTempDir(folder));

	/** Checks that the copy has no secret, and that each of `kept` is on its original line. */
	async function assertRedacted(name: string, text: string, kept: readonly string[]): Promise<void> {
		const path = join(folder, name);
		writeFileSync(path, text);
		const { signal } = new AbortController();
		using open = await openSaved([path], { signal, allKinds: true });
		const copy = await readBundleFile(open, path, [], signal);
		assert.deepEqual(copy.match(leftOfSecret) ?? [], []);
		const findLines = (all: string) => kept.map(part => all.split('\n').findIndex(line => line.includes(part)));
		assert.deepEqual(findLines(copy), findLines(text));
		assert.ok(!findLines(text).includes(-1));
		assert.equal(copy.split('\n').length, text.split('\n').length);
	}

	it('has no data, variables and unknown arguments of objects', async () => {
		const kept = ['registry.example/app:1.0', 'DSN', 'X-Tenant', '--data-dir=/var/lib/etcd', 'Secret'];
		await assertRedacted('objects.yaml', stringify(objects), kept);
		await assertRedacted('objects.json', `${JSON.stringify(objects, undefined, 2)}\n`, kept);
	});

	it('has no secrets of a log', async () => {
		const lines = Object.values(secretKinds).flat().map(plant);
		const pem = '-----BEGIN PRIVATE KEY-----\nzq9\n-----END PRIVATE KEY-----';
		await assertRedacted('kubelet.log', `${[...lines, pem, 'disk is full'].join('\n')}\n`, ['disk is full']);
	});

	it('has only known values of the file of a node, and no variables of a described pod', async () => {
		const text = `root@cp1:~# cat /var/lib/kubelet/config.yaml
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration

own: zq9
cgroupDriver: systemd # zq9
root@cp1:~# kubectl describe pod web
Name:         web
Namespace:    shop
Containers:
  web:
    Args:
      --login
      zq9
    Environment:
      DSN:  zq9
    Mounts:  <none>
Status:       Running
`;
		await assertRedacted('terminal.txt', text, ['cgroupDriver: systemd', 'DSN:', 'Mounts:  <none>', 'Running']);
	});
});
