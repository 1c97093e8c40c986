import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { clusterApiRows } from '../../../../src/app/browse/cluster-api-rows.ts';
import { sortFiles } from '../../../../src/config/belonging/sort-files.ts';
import { locate, parseFiles } from '../../../../src/config/parse/index.ts';
import { walkAll } from '../../../../src/kubernetes/cluster-api/blockers/walk.ts';
import { clusterApiTree } from '../../../../src/kubernetes/cluster-api/tree.ts';
import { clusterApiToText } from '../../../../src/kubernetes/report/cluster-api-text.ts';
import { clusterApiFaults } from '../../../cluster-api/faults.ts';
import { plainCluster } from '../../../cluster-api/manifests.ts';
import { alarmsOf, assertNamed, readRecordings } from '../../../cluster-api/recordings.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { makeTempDir } from '../../../support/temp-dir.ts';

describe('Recordings of real Cluster API controllers', () => {
	const recordings = readRecordings();
	const factsOf = (name: string) => JSON.parse(recordings[name] ?? '').facts;

	async function replay(name: string, manifest = '') {
		const folder = makeTempDir('replay');
		writeFileSync(join(folder, 'recording.json'), recordings[name] ?? '');
		writeFileSync(join(folder, 'cluster.yaml'), manifest);
		const args = ['diagnose', '--replay', 'recording.json', '--manifests', 'cluster.yaml', '--format', 'json'];
		const { stdout, stderr } = await runInProcess(args, folder);
		assert.notEqual(stdout, '', stderr);
		return JSON.parse(stdout);
	}

	const rowsOf = (name: string) =>
		clusterApiRows(async () => ({ facts: factsOf(name), gaps: {} }), {
			signal: new AbortController().signal,
			bug: assert.ifError,
			workload: () => undefined,
		});

	it('have no warning while Clusters are created or upgraded', async () => {
		for (const name of ['creating', 'upgrading-workers']) assert.deepEqual(alarmsOf(await replay(name)), []);
		// This one also has broken Clusters.
		const { verdicts } = await replay('upgrading-control-plane');
		const alarms = alarmsOf({ causes: [], verdicts } as never);
		assert.deepEqual(
			alarms.filter(each => /default\/(?:healthy|rollout-cp)/.test(each)),
			[],
		);
	});

	it('name a crashing controller first, and mark the tree as stale', async () => {
		const { summary, causes } = await replay('core-crashing');
		assert.match(summary, /capi-controller-manager, has no ready pod/);
		assert.ok(causes[0].explains.some(({ check }) => check === 'kubernetes/webhook-without-endpoints'));
		for (const { description } of await rowsOf('core-crashing')) assert.match(description, /is stale/);
	});

	it('name the failing pod of a controller in the action, and not one that is being deleted', async () => {
		const recording = JSON.parse(recordings['core-crashing'] ?? '');
		const { objects } = recording.facts.pods;
		const pod = objects.find(({ metadata }) => metadata.namespace === 'capi-system');
		const deletionTimestamp = new Date(recording.facts.now).toISOString();
		objects.unshift({ ...pod, metadata: { ...pod.metadata, name: 'a-former', uid: 'former', deletionTimestamp } });
		recordings['core-replaced'] = JSON.stringify(recording);
		const { causes } = await replay('core-replaced');
		assert.ok(causes[0].action.includes(`describe pod/${pod.metadata.name}`), causes[0].action);
	});

	it('give each of eleven broken Clusters one cause, also in the tree', async () => {
		const { causes } = await replay('side-by-side');
		assert.equal(causes.length, 11);
		const rows = await rowsOf('side-by-side');
		for (const [name, cause] of Object.entries({
			'bad-var': /spec\.topology\.variables\[nope\].*variable is not defined/,
			hook: /waits for the deletion hook \S+\/backup/,
			'lost-template': /DevMachineTemplate "lost-template", which does not exist/,
			'no-boot': /KubeadmConfigTemplate "typo"/,
			'no-class': /ClusterClass "in-memroy"/,
			'no-secret': /Secret "gone"/,
			'no-template': /DevMachineTemplate "typo"/,
			'no-vm': /DevMachine no-vm-cp-\w+ is not ready: VMProvisioned: WaitingForStartupTimeout/,
			paused: /it is paused/,
			'short-circuit': /too many are unhealthy/,
			skew: /v1\.36\.0, which is newer than the control plane \(v1\.35\.0\)/,
		})) {
			assert.equal(causes.filter(({ because }) => cause.test(because)).length, 1, name);
			assert.match(rows.find(({ label }) => label.endsWith(`Cluster/${name}`))?.description ?? '', cause);
		}
	});

	for (const name of ['lost-ca', 'denied', 'replaced', 'unwatched', 'finalizer']) {
		it(`name the cause of ${name}`, async () => {
			const fault = clusterApiFaults.find(each => each.name === name);
			assert.ok(fault);
			assertNamed(fault, await replay(name, fault.manifest));
		});
	}

	it('say that a machine that only starts can be normal, and advise to wait first', async () => {
		const { summary, causes } = await replay('no-vm');
		assert.match(
			summary,
			/^This can be normal: Cluster default\/no-vm waits for a control plane Machine.* The API server is up\./,
		);
		assert.equal(causes[0].impact, 'load');
		assert.match(causes[0].steps[0].text, /Wait as long as this step usually takes/);
	});

	it('print every line of a message in the tree', () => {
		const facts = factsOf('side-by-side');
		const cluster = facts.clusters.objects.find(({ metadata }) => metadata.name === 'no-vm');
		const text = clusterApiToText([clusterApiTree(cluster, facts, { now: facts.now })], facts.now, []);
		assert.match(text, /\* InfrastructureReady:\n[│ ]+\* VMProvisioned: WaitingForStartupTimeout\n/);
	});

	it('find the misspelled name in a workspace file that the user has not named', () => {
		const facts = factsOf('side-by-side');
		const text = plainCluster('no-template', { controlPlaneTemplate: 'typo' });
		const set = parseFiles([
			{ path: 'own.yaml', text },
			{ path: 'other.yaml', text: plainCluster('elsewhere') },
		]);
		const { own } = sortFiles(set, facts, () => undefined);
		assert.deepEqual(
			own.files.map(({ source, descriptions }) => [source.path, descriptions]),
			[['own.yaml', []]],
		);
		const anchor = walkAll(facts).find(({ family }) => family.cluster.metadata.name === 'no-template')?.blockers[0]
			?.anchor;
		const place = anchor && locate(anchor, own);
		assert.equal(text.slice(place?.start, place?.end), 'typo');
	});
});
