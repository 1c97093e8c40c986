import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { clusterApiFaults } from '../cluster-api/faults.ts';
import { readRecordings } from '../cluster-api/recordings.ts';
import { chartObjects } from '../cluster/stateful-set-objects.ts';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startKubeApiServer, type Creatable, type KubeApiServer } from '../support/kube-apiserver.ts';
import { KubeStage, type Staged } from '../support/kube-stage.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { foldRow, openView, pointInMenu, rowOf, startWindow, webviewOf, widenSideBar } from './workbench.ts';

const fault = clusterApiFaults.find(({ name }) => name === 'no-template') ?? assert.fail();

/** No controller runs here: the objects are those that the real ones wrote in the lab. */
async function createRecordedObjects(stage: KubeStage): Promise<void> {
	const { facts } = JSON.parse(readRecordings()[fault.name] ?? '');
	const names = ['clusters', 'kubeadmControlPlanes', 'machineDeployments', 'machineSets'] as const;
	const staged: Staged = names.map(name => [name, facts[name].objects]);
	await stage.define(staged);
	await stage.put(staged);
	await stage.putOthers(facts.clusterApiReferences.objects);
}

describe('A window on a cluster with a misspelled template and an etcd without pods @release', function () {
	this.timeout(180_000);
	let dir: string;
	let server: KubeApiServer | undefined;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e-causes');
		server = await startKubeApiServer();
		await createRecordedObjects(new KubeStage(server));
		await server.createAll((chartObjects('default') as Creatable[]).filter(({ kind }) => kind === 'StatefulSet'));
		const workspace = join(dir, 'fleet');
		mkdirSync(workspace);
		writeFileSync(join(workspace, 'cluster.yaml'), fault.manifest);
		window = await startWindow(
			{
				workspace,
				settings: { 'quorum.route': 'api', 'quorum.metricsWindow': '0' },
				env: { XDG_CONFIG_HOME: join(dir, 'config'), KUBECONFIG: server.kubeconfig({ name: 'management' }) },
			},
			{ width: 1400, height: 900 },
		);
		await openView(window);
		await widenSideBar(window, 600);
		await open(/^management/);
	});

	after(async () => {
		await window?.close();
		await server?.close();
		removeTempDir(dir);
	});

	const open = (name: RegExp) => foldRow(rowOf(window, name), 'open');

	it('names the template in the tree, and marks its line in the manifest', async () => {
		await open(/^Cluster API/);
		await rowOf(window, /^Cluster\/no-template.*"no-tempalte", which does not exist/s).waitFor({ timeout: 60_000 });
		await pointInMenu(window, rowOf(window, /^management/), 'Diagnose Kubernetes Cluster');
		await window.page.keyboard.press('Enter');
		await webviewOf(window).locator('h1', { hasText: 'no-tempalte' }).waitFor({ timeout: 90_000 });
		await window.screenshot('cluster-api-cause');
		const line = fault.manifest.split('\n').findIndex(text => text.trim() === fault.line) + 1;
		await window.runCommand('Problems: Focus on Problems View');
		await window.page
			.locator('.markers-panel .monaco-list-row', { hasText: new RegExp(`no-tempalte.*Ln ${line},`, 's') })
			.first()
			.click();
		await window.page.locator('.editor-instance .squiggly-error').first().waitFor();
		await window.screenshot('cluster-api-marker');
	});

	it('finds the StatefulSet, and diagnoses its etcd', async () => {
		await open(/^etcd in StatefulSets/);
		await pointInMenu(window, rowOf(window, /^default\/store0\/3/), 'Diagnose etcd');
		await window.page.keyboard.press('Enter');
		await webviewOf(window)
			.locator('h1', { hasText: 'the pod of store-0 does not exist' })
			.waitFor({ timeout: 90_000 });
		await window.screenshot('stateful-set');
	});
});
