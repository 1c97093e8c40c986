import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { savedList, savedNode, savedPod, writeBundle } from '../test/support/saved-bundle.ts';
import { makeTempDir } from '../test/support/temp-dir.ts';
import { measureCommand } from './command-cost.ts';

/** Measures `inspect` on generated must-gathers, as a folder and packed. The arguments are their sizes in MB. Needs tar. */
const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [100, 1000];

/** A namespace has about 2 MB, in the shares of a real must-gather: half is logs, and most of the rest is ConfigMaps. */
const [podsPerNamespace, eventsPerNamespace, logBytes] = [5, 120, 220_000];
const at = '2026-03-02T19:00:00Z';
const logLine = `${at} I0302 19:00:00.000001       1 controller.go:120] "Synced the object" key="shop/web" took="3ms"\n`;
const log = logLine.repeat(logBytes / logLine.length);

function podOf(namespace: string, name: string, isCrashing: boolean): object {
	const pod = savedPod(namespace, name, isCrashing);
	const env = Array.from({ length: 120 }, (_, index) => ({ name: `SETTING_${index}`, value: `value-${index}` }));
	return { ...pod, spec: { nodeName: 'cp-1', containers: [{ name: 'app', image: 'example.com/app:1', env }] } };
}

function filesOfNamespace(namespace: string, hasFault: boolean): Record<string, string> {
	const metadataOf = (name: string) => ({ name, namespace, uid: `uid-${name}`, creationTimestamp: at });
	const names = Array.from({ length: podsPerNamespace }, (_, index) => `web-${index}`);
	const pods = names.map((name, index) => podOf(namespace, name, hasFault && index === 0));
	const events = Array.from({ length: eventsPerNamespace }, (_, index) => ({
		apiVersion: 'v1',
		kind: 'Event',
		metadata: metadataOf(`web.${index}`),
		involvedObject: { apiVersion: 'v1', kind: 'Pod', namespace, name: names[index % names.length] },
		...{ type: 'Normal', reason: 'Pulled', message: `Container image "example.com/app:${index}" is already present` },
		...{ count: 1, firstTimestamp: at, lastTimestamp: at, source: { component: 'kubelet', host: 'cp-1' } },
	}));
	const data = { 'ca.crt': `${'A'.repeat(64)}\n`.repeat(2300) };
	const maps = names.map(name => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: metadataOf(name), data }));
	const yamlOf = (value: object) => stringify(value, { aliasDuplicateObjects: false, indentSeq: false });
	return {
		'core/pods.yaml': yamlOf(savedList('Pod', pods)),
		'core/events.yaml': yamlOf(savedList('Event', events)),
		'core/configmaps.yaml': yamlOf(savedList('ConfigMap', maps)),
		...Object.fromEntries(names.map((name, index) => [`pods/${name}/${name}.yaml`, yamlOf(pods[index] ?? {})])),
		...Object.fromEntries(names.map(name => [`pods/${name}/app/app/logs/current.log`, log])),
	};
}

function generate(folder: string, megabytes: number): void {
	const node = stringify(savedNode('cp-1'));
	writeBundle(
		{ timestamp: '2026-03-02 19:30:00 +0000 UTC\n', 'cluster-scoped-resources/core/nodes/cp-1.yaml': node },
		folder,
	);
	const [faulty, healthy] = [filesOfNamespace('NAME', true), filesOfNamespace('NAME', false)];
	for (let [index, bytes] = [0, 0]; bytes < megabytes * 1e6; index++) {
		const texts = Object.entries(index === 0 ? faulty : healthy);
		const own = texts.map(([name, text]) => [name, text.replaceAll('NAME', `team-${index}`)] as const);
		writeBundle(Object.fromEntries(own), join(folder, 'namespaces', `team-${index}`));
		bytes += own.reduce((sum, [, text]) => sum + text.length, 0);
	}
}

const first = new Map<string, number>();
for (const megabytes of sizes) {
	const dir = makeTempDir('bundle');
	generate(join(dir, 'folder'), megabytes);
	execFileSync('sh', ['-c', 'tar -c folder | gzip -1 >folder.tar.gz'], { cwd: dir });
	for (const name of ['folder', 'folder.tar.gz']) {
		// The first line names the pod that crashes.
		const { seconds, peakMiB } = await measureCommand(['inspect', join(dir, name)], /^.*web-0/, dir);
		first.set(name, first.get(name) ?? seconds);
		const ratio = (seconds / (first.get(name) ?? NaN)).toFixed(1);
		console.log(`${megabytes} MB, ${name}: ${seconds.toFixed(1)} s, ${peakMiB.toFixed(0)} MiB, ratio ${ratio}`);
	}
	rmSync(dir, { recursive: true });
}
