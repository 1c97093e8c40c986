import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { serveBundle, type ServedBundle } from '../../src/app/saved/serve-saved.ts';
import { shopBundle } from '../support/shop-bundle.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { zipOf } from '../support/zip-of.ts';

describe('kubectl with a support bundle', function () {
	this.timeout(60_000);
	const pod = 'web-5d8f7-x2x9k';
	let folder = '';
	let program = '';
	let served: ServedBundle | undefined;

	before(async () => {
		program = (await ensureKubernetes('kubectl')).file;
		folder = makeTempDir('bundle-kubectl');
		writeFileSync(join(folder, 'bundle.zip'), zipOf(shopBundle));
		served = await serveBundle(join(folder, 'bundle.zip'), new AbortController().signal, false);
		assert.ok(served);
		writeFileSync(join(folder, 'config'), served.kubeconfig, { mode: 0o600 });
	});
	after(() => {
		served?.close();
		removeTempDir(folder);
	});

	function kubectl(words: string): Promise<{ isOk: boolean; stdout: string; stderr: string }> {
		const env = { PATH: process.env['PATH'], HOME: folder, KUBECONFIG: join(folder, 'config') };
		return new Promise(resolve => {
			execFile(program, ['-n', 'shop', ...words.split(' ')], { env }, (error, stdout, stderr) =>
				resolve({ isOk: !error, stdout, stderr }),
			);
		});
	}

	it('gets tables with the ages at the time of collection', async () => {
		const { stdout, stderr } = await kubectl('get pods -o wide -l app=web');
		assert.match(stdout, /^web-\S+ +0\/2 +CrashLoopBackOff +7 \(3m ago\) +125m +<none> +w-1/m, stderr);
		assert.doesNotMatch(stdout, /cache/);
		assert.equal(stderr, '');
	});

	it('gets a custom resource without its definition', async () => {
		assert.match((await kubectl('api-resources')).stdout, /^policies +example\.com\/v1 +true +Policy$/m);
		assert.equal((await kubectl('get policy gold -o jsonpath={.spec.tier}')).stdout, '1');
	});

	it('describes objects and lists events', async () => {
		assert.match((await kubectl(`describe pod ${pod}`)).stdout, /Warning +BackOff .*Back-off restarting/);
		assert.match((await kubectl('events')).stdout, /BackOff +Pod\/web-/);
		const node = await kubectl('describe node w-2');
		assert.match(node.stdout, /container runtime is down/, node.stderr);
		assert.match(node.stderr, /Warning: The bundle may not contain all pods\./);
	});

	it('tells an empty list from one that was not collected', async () => {
		assert.match((await kubectl('get services')).stderr, /^No resources found in shop namespace/);
		const { isOk, stderr } = await kubectl('get statefulsets');
		assert.match(stderr, /The bundle does not contain statefulsets\.apps of namespace shop\./);
		assert.doesNotMatch(stderr, /No resources found/);
		assert.equal(isOk, false);
		assert.match((await kubectl('get pods -A')).stderr, /^Warning: The bundle may not contain all pods\.$/m);
	});

	it('prints logs without secrets, and ends them also with -f', async () => {
		const last = 'fatal: relation "orders" does not exist\n';
		const all = `starting with password=(removed)\nconnecting to db:5432\n${last}`;
		assert.equal((await kubectl(`logs ${pod} -c web -f`)).stdout, all);
		assert.equal((await kubectl('logs deploy/web --tail 1')).stdout, last);
		assert.equal((await kubectl(`logs ${pod} --previous`)).stdout, 'fatal: in the run before\n');
		assert.equal((await kubectl(`logs ${pod} --since 200s`)).stdout, last);
		const { stdout } = await kubectl(`logs ${pod} --all-containers --tail 1`);
		assert.deepEqual(stdout.split(/(?<=\n)/).sort(), [last, 'proxy listens on :8080\n']);
	});

	it('says that a log was not collected', async () => {
		const { isOk, stderr } = await kubectl('logs cache');
		assert.match(stderr, /The bundle does not contain the log of container main in pod shop\/cache\./);
		assert.equal(isOk, false);
	});

	it('refuses a change', async () => {
		assert.match(
			(await kubectl('delete pod cache')).stderr,
			/This is a support bundle\. It can be read but not changed/,
		);
	});
});
