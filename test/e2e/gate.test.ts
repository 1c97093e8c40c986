import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { divergedClusters } from '../support/diverged-clusters.ts';
import type { Cluster } from '../support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { planOf, pressInPlan } from './plan.ts';
import { openView, photographInBothThemes, runAndPick, startWindow } from './workbench.ts';

describe('A window on a cluster whose two running members differ @release', function () {
	this.timeout(120_000);
	let dir: string;
	let cluster: Cluster;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e-gate');
		({ cluster } = await divergedClusters['a damaged leader, while the third member is down']());
		['quorum', 'workspace'].forEach(name => mkdirSync(join(dir, name)));
		const connection = { name: 'shop', endpoints: cluster.endpoints, access: 'operations' };
		writeFileSync(join(dir, 'quorum', 'connections.json'), JSON.stringify([connection]));
		window = await startWindow({
			workspace: join(dir, 'workspace'),
			settings: { 'quorum.metricsWindow': '0', 'git.enabled': false },
			env: { XDG_CONFIG_HOME: dir, XDG_STATE_HOME: join(dir, 'state') },
		});
		await openView(window);
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	it('lists the keys of each side, and saves the snapshot of the member that the user chooses', async () => {
		await window.runCommand('Quorum: Save Snapshot');
		await planOf(window, /Keys on m1 that are missing or different on m0 \(20\): \/orders\/00/).waitFor();
		await photographInBothThemes(window, 'members-differ');
		await pressInPlan(window, 'Use the Data of m1');
		await planOf(window, /no majority confirms the data of m1/).waitFor();
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'Save a snapshot of m1: completed').waitFor();
	});

	it('offers the plan that can go on in place of a refused one', async () => {
		await runAndPick(window, 'Quorum: Run Maintenance', 'Add a member');
		await planOf(window, /No changes were made/).waitFor();
		await pressInPlan(window, 'Keep the Data of m1: Remove m2…');
		await planOf(window, /The plan keeps the data of m1/).waitFor();
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'Remove member m2: completed').waitFor();
		assert.doesNotMatch(await cluster.etcdctl(['member', 'list']), /m2/);
	});
});
