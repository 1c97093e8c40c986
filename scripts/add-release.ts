import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { replaceConnection } from '../src/etcd/client/connections.ts';
import { toggleFavorite } from '../src/vscode/kubernetes/favorites.ts';
import { startApiServerDouble, stateDouble } from '../test/released/doubles.ts';
import {
	filesBelow,
	placeholders,
	promisesOf,
	quorum,
	releasesFolder,
	unpack,
	writeBelow,
} from '../test/released/release.ts';
import { storedFields } from '../test/released/stored-fields.ts';
import { surface } from '../test/released/surface.ts';
import { startCluster, type Cluster } from '../test/support/etcd-cluster.ts';
import { startKubeApiServer } from '../test/support/kube-apiserver.ts';
import { freePort } from '../test/support/ports.ts';
import { makeTempDir } from '../test/support/temp-dir.ts';

/** Adds what the present build stores, and its public names, to `test/released`: `npm run add-release [-- NAME]`. */
const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
const name = process.argv[2] ?? version;
const target = join(releasesFolder, name);
if (!/^\w[\w.-]*$/.test(name) || existsSync(target)) {
	console.error(`"${name}" is not a valid name, or this release exists. Usage: npm run add-release [-- NAME]`);
	process.exit(2);
}

execFileSync(process.execPath, ['scripts/build.ts'], { stdio: 'inherit', timeout: 300_000 });
const home = makeTempDir('release-home');
const draft = makeTempDir('release');
const etcd = await startCluster({ size: 1, names: ['cp-1'] });
try {
	await storeSettings(etcd);
	await storeDiagnoses(etcd);
	await storePlans();
} finally {
	await etcd.close();
}
await storeKubernetes();
pack(etcd);
await saveExpected();
cpSync(draft, target, { recursive: true });
console.log(`Added ${target} with ${filesBelow(target).length} files.`);

async function run(command: string, expectedCode = 0): Promise<string> {
	const { code, stdout, stderr } = await quorum(home, command);
	if (code !== expectedCode) {
		throw new Error(`quorum ${command} exited with ${code}:\n${stdout}${stderr}`);
	}
	return stdout;
}

function jsonText(value: unknown): string {
	return `${JSON.stringify(value, undefined, '\t')}\n`;
}

async function storeSettings({ endpoints }: Cluster): Promise<void> {
	const file = join(home, 'config', 'quorum', 'connections.json');
	await replaceConnection(file, 'lab', { name: 'lab', endpoints, access: 'operations' });
	await replaceConnection(file, 'shop', { name: 'shop', endpoints, caFile: 'ca.crt', user: 'ops', isProduction: true });
	const state = {};
	await toggleFavorite(stateDouble(state), 'lab');
	writeBelow(home, 'editor-state.json', jsonText(state));
}

async function storeDiagnoses(cluster: Cluster): Promise<void> {
	for (const key of ['/app/k1', '/app/k2', '/app/k3']) {
		await cluster.etcdctl(['put', key, 'value']);
	}
	const diagnose = 'diagnose --connection lab --window 1s --fail-on never';
	writeBelow(home, 'report.json', await run(`${diagnose} --keep-runs 1 --record recording.json --format json`));
	writeBelow(home, 'etcd-diagnosis.json', await run(`${diagnose} --format etcd-diagnosis`));
	await run('diagnose --import etcd-diagnosis.json --fail-on never --record recording-imported.json');
}

async function storePlans(): Promise<void> {
	const approved = '--connection lab --yes --cluster lab';
	await run(`snapshot save --output state/quorum/snapshots/lab/lab.db ${approved}`);
	await run(`defrag ${approved}`);
	// Stops at the manual step that starts the member, which leaves an unfinished journal.
	await run(`member add cp-2 http://127.0.0.1:${await freePort()} ${approved}`, 1);
}

async function storeKubernetes(): Promise<void> {
	const server = await startKubeApiServer();
	try {
		await server.createAll(
			[1, 2].map(count => ({
				apiVersion: 'v1',
				kind: 'Event',
				metadata: { name: `event-${count}`, namespace: 'default' },
				involvedObject: { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: `billing-${count}` },
				type: 'Warning',
				reason: 'BackOff',
				message: 'Back-off restarting failed container app',
				source: { component: 'kubelet' },
				lastTimestamp: new Date().toISOString(),
				count,
			})),
		);
		const access = `--kubeconfig ${server.kubeconfig()}`;
		await run(`diagnose ${access} --window 0 --fail-on never --record recording-kubernetes.json`);
		await run(`events ${access} --history`);
		const folder = join(home, 'state', 'quorum', 'events');
		renameSync(join(folder, ...filesBelow(folder)), join(home, 'events.jsonl'));
	} finally {
		await server.close();
	}
}

function pack(cluster: Cluster): void {
	for (const file of filesBelow(home).filter(each => !each.endsWith('.md'))) {
		const bytes = readFileSync(join(home, file));
		// `unpack` removes one layer, so a kept state, which is compressed itself, gets a second one.
		if (/^recording|^etcd-diagnosis|\.db$|\.gz$/.test(file)) {
			writeBelow(draft, `${file}.gz`, gzipSync(bytes));
		} else {
			writeBelow(
				draft,
				file,
				bytes
					.toString()
					.replaceAll(home, placeholders.folder)
					.replaceAll(cluster.member(0).clientUrl, placeholders.endpoint),
			);
		}
	}
	cpSync(join(releasesFolder, '7a79f0e3', 'kubeadm.yaml'), join(draft, 'kubeadm.yaml'));
	writeBelow(draft, 'surface.json', jsonText(surface()));
	writeBelow(draft, 'stored-fields.txt.gz', gzipSync(storedFields().join('\n')));
}

/** Runs the commands in the same way as the tests, without the etcd. */
async function saveExpected(): Promise<void> {
	const commands = [
		...['replay recording', 'replay recording-kubernetes', 'replay recording-imported', 'import etcd-diagnosis'].map(
			source => `diagnose --${source}.json --fail-on never --format json`,
		),
		'diagnose --connection none',
		'diagnose --connection lab --window 0 --timeout 1s --format json',
		'events --kubeconfig kubeconfig --history --format json',
		'plan list',
		...filesBelow(join(draft, 'state', 'quorum', 'plans')).map(file => `plan show ${basename(file, '.jsonl')}`),
		'snapshot list --format json',
		'inspect state/quorum/snapshots/lab/lab.db keys --format json',
		'lint kubeadm.yaml --format json',
	];
	const server = await startApiServerDouble();
	try {
		const copy = unpack(draft, server);
		const expected: Record<string, string[]> = {};
		for (const command of commands) {
			expected[command] = promisesOf(command, await quorum(copy, command));
		}
		writeBelow(draft, 'expected.json', jsonText(expected));
	} finally {
		server.close();
	}
}
