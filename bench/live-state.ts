import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openView, rowOf, startWindow } from '../test/e2e/workbench.ts';
import { startCluster } from '../test/support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../test/support/temp-dir.ts';

/** Measures in a window how soon the tree lists members and shows a loss, next to etcdctl on the same cluster. Build first. */
async function secondsOf(work: () => Promise<unknown>): Promise<number> {
	const started = performance.now();
	await work();
	return (performance.now() - started) / 1000;
}

const dir = makeTempDir('bench');
const cluster = await startCluster({ size: 3 });
const [workspace, config] = [join(dir, 'workspace'), join(dir, 'config')];
mkdirSync(workspace);
mkdirSync(join(config, 'quorum'), { recursive: true });
const connections = ['first', 'second'].map(name => ({ name, endpoints: cluster.endpoints.slice(0, 1) }));
writeFileSync(join(config, 'quorum', 'connections.json'), JSON.stringify(connections));
const window = await startWindow({ workspace, env: { XDG_CONFIG_HOME: config } });
try {
	await openView(window);
	await rowOf(window, /^second/).waitFor();
	// The start of VS Code keeps both cores busy for some time.
	await window.page.waitForTimeout(10_000);
	const etcdctl = await secondsOf(() => cluster.etcdctl(['endpoint', 'status', '--cluster']));
	console.log(`etcdctl endpoint status --cluster: ${etcdctl.toFixed(2)} s`);
	// Playwright's own waiting pauses for up to half a second between two looks.
	const untilShown = (text: string, count = 1) =>
		window.page.waitForFunction(
			`document.querySelector('.sidebar').innerText.split(${JSON.stringify(text)}).length > ${count}`,
		);
	for (const [index, { name }] of connections.entries()) {
		const seconds = await secondsOf(async () => {
			await rowOf(window, new RegExp(`^${name}`))
				.locator('.monaco-tl-twistie')
				.click();
			await untilShown('leader', index + 1);
		});
		console.log(`expanding the ${name} cluster: ${seconds.toFixed(2)} s, ${(seconds / etcdctl).toFixed(1)} × etcdctl`);
	}
	const faults = {
		'a member hangs': [() => cluster.member(2).pause(), '2/3 healthy'],
		'it continues': [() => cluster.member(2).resume(), '3/3 healthy'],
		'two members are killed': [() => Promise.all([0, 1].map(index => cluster.member(index).kill())), 'no quorum'],
	} as const;
	for (const [name, [cause, text]] of Object.entries(faults)) {
		await cause();
		console.log(`${name}: shown after ${(await secondsOf(() => untilShown(text, 2))).toFixed(1)} s`);
	}
} finally {
	await window.close();
	await cluster.close();
	removeTempDir(dir);
}
