import assert from 'node:assert/strict';
import { replayEvidence, unpackEvidence } from '../../drills/replay.ts';
import { keptFolder, readDrill } from '../../drills/store.ts';
import { judgeRecorded } from '../../support/judged-drills.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

async function print(name: string, access: string, ...options: string[]): Promise<string> {
	const folder = makeTempDir('short');
	const args = unpackEvidence(readDrill(keptFolder, name).evidence[access], folder);
	return (await runInProcess([...args, ...options], folder)).stdout.replace(/\s+/g, ' ');
}

describe('The text of a report that would not fit a screen @ci', function () {
	this.timeout(60_000);

	it('counts the warnings beside a known reason, and keeps the errors', async () => {
		const text = await print('kubeadm-8-018', 'ssh');
		assert.match(text, /service-without-endpoints.*1 more warning/);
		assert.doesNotMatch(text, /control-plane-pods-differ/);
		assert.match(await print('kubeadm-8-018', 'ssh', '--details'), /control-plane-pods-differ/);
	});

	it('keeps the warnings if the reason is not known', async () => {
		assert.match(await print('kubeadm-4-013', 'ssh'), /warning Service\/shop\/web/);
	});

	it('keeps the steps of a last cause that warn of a restore, with the known hosts', async () => {
		assert.match(await print('etcd-1-035', 'node'), /Do not restore a snapshot yet.*"host": "10\.78\.0\.11"/);
	});

	it('says once what is the same on several hosts', async () => {
		assert.equal((await print('etcd-1-031', 'ssh')).match(/No route to host/g).length, 1);
	});

	it('has no further cause for members whose hosts each show why they stopped', async () => {
		const text = await print('etcd-1-037', 'ssh');
		assert.match(text, /peer\.key does not exist.* 2\. .*discovery-fallback/);
		assert.doesNotMatch(text, /Members are not running/);
	});

	it('corrects a misspelled value in the configuration file of etcd', async () => {
		const recording = JSON.parse(readDrill(keptFolder, 'etcd-1-037').evidence['ssh'].recording);
		recording.facts.hosts[1].state.components[0].log.lines = [];
		const { report } = await replayEvidence({ recording: JSON.stringify(recording) });
		assert.match(
			report.causes?.find(({ cause }) => cause === 'host/file-refused')?.action ?? '',
			/Set `discovery-fallback` to `proxy`/,
		);
	});

	it('keeps the steps for a lost quorum if one host shows no reason', async () => {
		const recorded = readDrill(keptFolder, 'etcd-1-037').evidence['ssh'].recording;
		// The misspelled value in its configuration file would show the reason, too.
		const recording = JSON.parse(recorded.replaceAll('proyx', 'proxy'));
		const [etcd] = recording.facts.hosts[1].state.components;
		etcd.log.lines = [];
		Object.assign(etcd.unit, { result: 'success', exitStatus: 0 });
		const { report } = await replayEvidence({ recording: JSON.stringify(recording) });
		const down = report.causes?.find(({ cause }) => cause === 'etcd/member-down');
		assert.match(down?.action ?? '', /again with the existing data.*Do not restore a snapshot yet/);
	});

	it('prints the same steps of two causes once', async () => {
		const text = await print('etcd-1-017', 'saved');
		assert.match(
			text,
			/1\. \S+: Configured IP address .*`ip address`.* 2\. \S+: Configured IP address .*→ Follow the steps of cause 1 /,
		);
		assert.equal(text.match(/`ip address`/g).length, 1);
		assert.equal((await print('etcd-1-017', 'saved', '--details')).match(/`ip address`/g).length, 2);
	});

	it('has one entry for each check of several logs without a cause', async () => {
		assert.equal((await print('etcd-1-009', 'saved')).match(/\[log\/peer-lost\]/g).length, 1);
		assert.ok((await print('etcd-1-009', 'saved', '--details')).match(/\[log\/peer-lost\]/g).length > 1);
	});

	it('does not say that the log which shows the cause does not count', async () => {
		assert.doesNotMatch(await print('kubeadm-2-013', 'saved'), /kube-controller-manager\.log do not count/);
	});
});

describe('The words of a report @ci', function () {
	this.timeout(60_000);

	it('quote a line without the fields of its logger, from a pod as from a file', async () => {
		assert.match(await print('kubeadm-8-007', 'kubeconfig'), /StatefulSet: Unauthorized → /);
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

describe('The first line without a cause @ci', function () {
	this.timeout(60_000);

	it('begins with an error, before what works', async () => {
		const beforeNodesAreMarked = ({ nodes, pods }) => {
			for (const { status } of [...nodes.objects, ...pods.objects])
				status.conditions = [{ type: 'Ready', status: 'True' }];
		};
		const { text } = judgeRecorded('kubeadm-2-006/kubeconfig', beforeNodesAreMarked);
		assert.match(text.replace(/\s+/g, ' '), /^Error: Only 1 of 3 API servers .* The API server is up/);
		assert.match(await print('kubeadm-4-016', 'saved'), /^Error: Node\/cp-1 has no pod .* Ready when collected/);
	});

	it('keeps the state before a warning', async () => {
		assert.match(await print('kubeadm-2-009', 'kubeconfig'), /^Warning: .*\sThe API server is up, /);
	});

	it('counts what was not ready in saved output', async () => {
		assert.match(await print('kubeadm-2-005', 'saved'), /^Not ready when collected: 1 of 12 pods\./);
	});
});

describe('A report with a reason @ci', function () {
	this.timeout(60_000);

	it('leaves the infos, and the members of a sound etcd, to --details', async () => {
		const rest = /control-plane-node-count|Members:/;
		assert.doesNotMatch(await print('kubeadm-4-016', 'ssh'), rest);
		assert.match(await print('kubeadm-4-016', 'ssh', '--details'), /control-plane-node-count.*Members:/);
		assert.match(await print('etcd-1-066', 'ssh'), /Members:/);
	});

	it('lists no change of an object that the fault does not involve', async () => {
		for (const [name, access] of [
			['kubeadm-4-022', 'ssh'],
			['kubeadm-8-007', 'kubeconfig'],
		]) {
			assert.doesNotMatch(await print(name, access, '--details'), /What changed/);
		}
	});

	it('lists only the changes of the broken component if the closest one is among them', async () => {
		assert.match(
			await print('kubeadm-2-006', 'node', '--details'),
			/What changed \(.*?\) - \S+apiserver\.yaml on cp-2 changed 1 min ago[^.]*\.(?! - )/,
		);
	});

	it('has no field of a logger in its first line', async () => {
		assert.match(
			await print('kubeadm-2-006', 'node'),
			/a manifest: spec\.containers\[0\]\.image: Required value\. The/,
		);
	});

	it('has the address of the node in what kubeadm would set', async () => {
		assert.match(
			await print('kubeadm-8-028', 'ssh'),
			/kubeadm sets https:\/\/127\.0\.0\.1:2379,https:\/\/10\.78\.0\.11:2379/,
		);
	});
});
