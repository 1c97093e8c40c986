import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, symlinkSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { explainCopied } from '../../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import { openSaved } from '../../../../src/saved/node/open-saved.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { savedList, savedNode, savedPod, writeBundle } from '../../../support/saved-bundle.ts';
import { makeTempDir } from '../../../support/temp-dir.ts';

const oldError = 'F0301 08:00:01.000001       1 main.go:1] dial tcp: lookup db.example.com: no such host\n';
const oneLine = (text: string): string => text.replace(/\s+/g, ' ');

/** A must-gather in the folder `in`. */
function gather(hasFault: boolean, more: Readonly<Record<string, unknown>> = {}): string {
	return writeBundle({
		'in/timestamp': '2026-03-02 19:31:00 +0000 UTC\n',
		'in/cluster-scoped-resources/core/nodes.yaml': savedList('Node', [
			savedNode('cp-1'),
			savedNode('w-1', hasFault ? 'PLEG is not healthy' : undefined),
		]),
		'in/namespaces/shop/core/events.yaml': savedList('Event', []),
		'in/namespaces/shop/core/pods.yaml': savedList('Pod', [savedPod('shop', 'db'), savedPod('shop', 'web', hasFault)]),
		'in/namespaces/shop/pods/db/app/app/logs/previous.log': oldError,
		...more,
	});
}

describe('The report on a support bundle', () => {
	it('says what worked, when, and what is missing; an old error of a ready pod is no cause', async () => {
		const folder = gather(false);
		utimesSync(join(folder, 'in/timestamp'), 1, 1);
		const { code, stdout } = await runInProcess(['inspect', 'in'], folder);
		assert.match(stdout, /^Ready when collected: 2\/2 nodes, 2\/2 pods\.\n/);
		assert.match(stdout, /in \(OpenShift must-gather\) was collected at 2026-03-02T19:31:00Z\./);
		assert.match(stdout, /Not collected, so not checked:[^]*The state of etcd: oc adm must-gather/);
		assert.doesNotMatch(stdout, /act now|No problems found|db\.example/);
		assert.equal(code, 0);
	});

	it('has the line of the object that fails, the command for a missing log, and says that steps need the cluster', async () => {
		const folder = gather(true);
		const { code, stdout } = await runInProcess(['inspect', 'in'], folder);
		const [, line] = /in\/cluster-scoped-resources\/core\/nodes\.yaml:(\d+):1/.exec(stdout) ?? [];
		const lines = readFileSync(join(folder, 'in/cluster-scoped-resources/core/nodes.yaml'), 'utf8').split('\n');
		assert.match(lines.slice(Number(line), Number(line) + 5).join(), /"name": "w-1"/);
		assert.match(stdout, /^.*w-1.*\.\nNot ready when collected: 1 of 2 nodes and 1 of 2 pods\./);
		assert.match(oneLine(stdout), /The steps need access to the cluster/);
		assert.match(stdout, /kubectl logs -n shop web --all-containers --previous/);
		assert.equal(code, 1);
	});

	it('is the same with diagnose --import', async () => {
		const folder = gather(true);
		const [inspected, imported] = [
			await runInProcess(['inspect', 'in'], folder),
			await runInProcess(['diagnose', '--import', 'in'], folder),
		];
		assert.deepEqual([imported.stdout, imported.code], [inspected.stdout, 1]);
	});

	it('is also made of a copied text', async () => {
		const text = JSON.stringify(savedNode('cp-1', 'PLEG is not healthy'), undefined, 2);
		const report = await explainCopied(text, 'text', { settings: defaultSettings, targets: {}, now: 0 });
		assert.ok(findingsOf(report).some(({ check }) => check === 'kubernetes/node-not-ready'));
		assert.equal(new Date(report.takenAt).toISOString(), '2026-03-02T19:30:00.000Z');
	});

	it('is also made of the file of quorum collect', async () => {
		const folder = gather(true);
		await runInProcess(['diagnose', '--import', 'in', '--record', 'a.json'], folder);
		const { stdout } = await runInProcess(['inspect', 'a.json'], folder);
		assert.match(stdout, /^.*\nNot ready when collected: 1 of 2 nodes and 1 of 2 pods\.[^]*a\.json \(quorum collect\)/);
	});

	it('finds an alarm of etcd in a folder, with or without a log that shows no fault', async () => {
		const log =
			'{"level":"info","ts":"2026-03-02T19:00:00Z","caller":"embed/serve.go:1","msg":"ready to serve client requests"}\n';
		const status = readFileSync(
			new URL('../../../cases/endpoint-status-with-nospace/input/status.json', import.meta.url),
		);
		for (const files of [{ status }, { status, 'etcd.log': log }]) {
			const { code, stdout } = await runInProcess(['inspect', '.'], writeBundle(files));
			assert.match(stdout, /^.*(quota|full)/);
			assert.equal(code, 1);
		}
	});

	it('finds a full database and a missing leader in a page of metrics alone', async () => {
		const gauges = {
			etcd_server_has_leader: 0,
			etcd_server_quota_backend_bytes: 1e9,
			etcd_mvcc_db_total_size_in_bytes: 0.99e9,
			etcd_mvcc_db_total_size_in_use_in_bytes: 0.98e9,
		};
		const page = Object.entries(gauges).map(([name, value]) => `# TYPE ${name} gauge\n${name} ${value}\n`);
		const { code, stdout } = await runInProcess(['inspect', 'page', '--details'], writeBundle({ page: page.join('') }));
		assert.match(stdout, /page uses 99 % of its space quota/);
		assert.match(stdout, /page has no leader\./);
		assert.equal(code, 1);
	});

	it('names a full database that only the log of a ready API server shows, unless that has ended', async () => {
		const error = 'rpc error: code = ResourceExhausted desc = etcdserver: mvcc: database space exceeded';
		const inspectAt = (minute: string, seconds = ['35', '45', '55']) => {
			const lines = seconds.map(second =>
				JSON.stringify({
					level: 'warn',
					ts: `2026-03-02T19:${minute}:${second}Z`,
					caller: 'v3/retry_interceptor.go:65',
					msg: 'retrying of unary invoker failed',
					error,
				}),
			);
			const between = (container: string, text: string): string =>
				['START', 'END']
					.map(mark => `==== ${mark} logs for container ${container} of pod kube-system/api ====\n`)
					.join(text);
			const logs = between('setup', 'done') + between('kube-apiserver', `${lines.join('\n')}\n`);
			const files = { 'nodes.json': savedList('Node', [savedNode('cp-1')]), 'kube-system/api/logs.txt': logs };
			return runInProcess(['inspect', '.'], writeBundle(files));
		};
		const [current, ended] = [await inspectAt('29'), await inspectAt('20')];
		assert.match(current.stdout, /^.*(quota|full).*\nReady when collected: 1\/1 nodes\.[^]*logs\.txt:[456]:1/);
		// The heartbeat of the node is a write at 19:30:00.
		const beforeWrite = await inspectAt('29', ['10', '20', '30']);
		assert.deepEqual([current.code, ended.code, beforeWrite.code], [1, 0, 0]);
	});

	it('does not take the place of the error about a missing path', async () => {
		const { code, stderr } = await runInProcess(['inspect', 'missing', 'in'], gather(false));
		assert.deepEqual([code, /missing/.test(stderr)], [2, true]);
	});

	it('is not clean if a list is cut off', async () => {
		const whole = JSON.stringify(savedList('Pod', [savedPod('a', 'x'), savedPod('a', 'y')]), undefined, 2);
		const folder = gather(false, { 'in/namespaces/a/core/pods.yaml': whole.slice(0, -200) });
		const { code, stdout } = await runInProcess(['inspect', 'in'], folder);
		assert.match(stdout, /^.*Some files were not read\.[^]*pods\.yaml:1: the output is cut off/);
		assert.equal(code, 2);
	});

	it('follows no link, and does not fail on one', async () => {
		const [folder, other] = [gather(false), writeBundle({ node: savedNode('cp-2', 'PLEG is not healthy') })];
		const before = await runInProcess(['inspect', 'in'], folder);
		symlinkSync(join(other, 'node'), join(folder, 'in/cluster-scoped-resources/core/persistentvolumes.yaml'));
		symlinkSync(join(other, 'node'), join(folder, 'in/outside.log'));
		symlinkSync('..', join(folder, 'in/namespaces/circle'));
		assert.deepEqual(await runInProcess(['inspect', 'in'], folder), before);
	});
});

describe('A packed support bundle', () => {
	const usual = process.env['TMPDIR'];
	afterEach(() => (usual === undefined ? delete process.env['TMPDIR'] : (process.env['TMPDIR'] = usual)));

	it('can have xz within xz, also of several streams, and can be in a folder', async () => {
		const folder = gather(true);
		const script = `pods=in/namespaces/shop/core/pods.yaml
			(head -n 20 $pods | xz -0; tail -n +21 $pods | xz -0) >packed && mv packed $pods
			mkdir sent && tar -c in | xz -0 >sent/a.tar.xz`;
		execFileSync('sh', ['-ec', script], { cwd: folder });
		for (const path of ['sent/a.tar.xz', 'sent']) {
			const { stdout } = await runInProcess(['inspect', path], folder);
			assert.match(
				stdout,
				/^.*\nNot ready when collected: 1 of 2 nodes and 1 of 2 pods[^]*sent\/a\.tar\.xz\/in\/cluster-scoped/,
			);
		}
	});

	it('is unpacked without its Secrets, and nothing is left after it is closed or canceled', async () => {
		const folder = gather(false, { 'in/namespaces/shop/core/secrets.yaml': savedList('Secret', []) });
		execFileSync('tar', ['-czf', 'a.tgz', 'in'], { cwd: folder });
		const temporary = (process.env['TMPDIR'] = makeTempDir('unpacked'));
		const unpacked = () => readdirSync(temporary, { recursive: true, encoding: 'utf8' }).join();
		const cancel = new AbortController();
		{
			using _open = await openSaved([join(folder, 'a.tgz')], cancel);
			assert.deepEqual([/pods\.yaml/.test(unpacked()), /secrets/.test(unpacked())], [true, false]);
		}
		const onRead = () => (unpacked() === '' ? undefined : cancel.abort());
		await assert.rejects(openSaved([join(folder, 'a.tgz')], { signal: cancel.signal, onRead }), /aborted/);
		assert.equal(unpacked(), '');
	});

	it('that Talos has encrypted is refused with the way to read it', async () => {
		const folder = writeBundle({ 'support.zip.age': 'age-encryption.org/v1\n-> X25519 abc\n' });
		const { code, stderr } = await runInProcess(['inspect', 'support.zip.age'], folder);
		assert.match(oneLine(stderr), /encrypted with age.*age --decrypt.*talosctl support --no-encryption/);
		assert.equal(code, 2);
	});
});
