import assert from 'node:assert/strict';
import { unpackEvidence } from '../../drills/replay.ts';
import { keptFolder, readDrill } from '../../drills/store.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

async function print(name: string, access: string, ...options: string[]): Promise<string> {
	const folder = makeTempDir('short');
	const args = unpackEvidence(readDrill(keptFolder, name).evidence[access], folder);
	return (await runInProcess([...args, ...options], folder)).stdout.replace(/\s+/g, ' ');
}

describe('The text of a report that would not fit a screen', function () {
	this.timeout(60_000);

	it('counts the warnings beside a known reason, and keeps the errors', async () => {
		const text = await print('kubeadm-8-018', 'ssh');
		assert.match(text, /service-without-endpoints.*Other warnings: 1/);
		assert.doesNotMatch(text, /control-plane-pods-differ/);
		assert.match(await print('kubeadm-8-018', 'ssh', '--details'), /control-plane-pods-differ/);
	});

	it('keeps the warnings if the reason is not known', async () => {
		assert.match(await print('kubeadm-4-013', 'ssh'), /warning Service\/shop\/web/);
	});

	it('keeps the steps of a last cause that warn of a restore, with the known hosts', async () => {
		assert.match(await print('etcd-1-037', 'ssh'), /Do not restore a snapshot yet.*"host": "10\.78\.0\.11"/);
	});

	it('says once what is the same on several hosts', async () => {
		assert.equal((await print('etcd-1-031', 'ssh')).match(/No route to host/g).length, 1);
	});

	it('does not say that the log which shows the cause does not count', async () => {
		assert.doesNotMatch(await print('kubeadm-2-013', 'saved'), /kube-controller-manager\.log do not count/);
	});
});

describe('The words of a report', function () {
	this.timeout(60_000);

	it('quote a line without the fields of its logger, from a pod as from a file', async () => {
		assert.match(await print('kubeadm-8-007', 'kubeconfig'), /StatefulSet: Unauthorized type=/);
		assert.match(await print('etcd-1-052', 'saved'), /remote-addr="10\.78\.0\.12:46404" saved\/etcd-3\.log:300/);
	});

	it('name the file to check if the log does', async () => {
		assert.match(
			await print('kubeadm-2-000', 'saved'),
			/`quorum lint \/etc\/kubernetes\/manifests\/kube-apiserver\.yaml`/,
		);
	});

	it('name the members of a saved list', async () => {
		assert.match(
			await print('etcd-1-036', 'saved'),
			/`quorum diagnose --endpoints (?:http:\/\/10\.78\.0\.1\d:2379[,`]){3}/,
		);
	});
});
