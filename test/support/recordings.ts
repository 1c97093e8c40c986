import assert from 'node:assert/strict';
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { once } from '../../src/base/memoize.ts';

const test = join(import.meta.dirname, '..');
const folder = join(test, 'recordings', 'lab');

function readText(path: string): string {
	const bytes = readFileSync(path);
	if (path.endsWith('.br')) return brotliDecompressSync(bytes).toString();
	return (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString();
}

function unpack(path: string) {
	return JSON.parse(readText(path));
}

/** The files of a scenario of the kubeadm lab by their paths, with `recording.json`. */
export function readScenario(name: string): Record<string, string> {
	return unpack(join(folder, `${name}.json.gz`));
}

type Recordings = [name: string, text: string][];

/** A file has one recording, or several by their names. Each can be in a folder with other files. */
function readPacked(group: string, path: string): Recordings {
	const content = unpack(path);
	const whole = content.facts ? content : content['recording.json'];
	const entries = whole
		? [[group, whole]]
		: Object.entries(content).map(([key, value]) => [`${group}/${key}`, Object(value)['recording.json'] ?? value]);
	return entries.map(([name, value]) => [name, typeof value === 'string' ? value : JSON.stringify(value)]);
}

const nameOf = (path: string) => basename(path).replace(/\.json(\.gz|\.br)?$/, '');
const listFiles = (dir: string) =>
	globSync('*.json{,.gz}', { cwd: join(test, dir) }).map(file => join(test, dir, file));

function packed(group: string, path: string): [string, () => Recordings] {
	return [group, once(() => readPacked(group, path))];
}

function inFolder(group: string, dir: string): [string, () => Recordings] {
	return [group, once(() => listFiles(dir).map(path => [`${group}/${nameOf(path)}`, readText(path)]))];
}

const ofLabs = [
	...readdirSync(folder).map(file => packed(nameOf(file), join(folder, file))),
	packed('etcd', join(test, 'fixtures', 'etcd-grades', 'recordings.json.br')),
];

/** The name of a recording begins with its group, so that only the file of that group is unpacked. */
const groups = new Map([
	...ofLabs,
	...listFiles('recordings').map(path => packed(nameOf(path), path)),
	packed('links', join(test, 'fixtures', 'etcd-links', 'recordings.json.br')),
	inFolder('k3s', 'recordings/k3s'),
	inFolder('servers', 'recordings/causes/servers'),
	inFolder('modelled', 'recordings/causes/modelled'),
]);

export const recordingGroups = [...groups.keys()];

export function readGroup(group: string): Recordings {
	return groups.get(group)?.() ?? assert.fail(`No recording begins with ${group}.`);
}

/** The text of a recording, by a name such as `nodes/disk-full`. */
export function readRecording(name: string): string {
	const [group = ''] = name.split('/');
	return new Map(readGroup(group)).get(name) ?? assert.fail(`There is no recording ${name}.`);
}

/** The text of every recording of a lab. */
export function readLabRecordings(): Map<string, string> {
	return new Map(ofLabs.flatMap(([, read]) => read()));
}

/** The text of each recording in a Brotli archive of the kubeadm lab. */
export function readArchive(name: string): Record<string, string> {
	return unpack(join(folder, `${name}.json.br`));
}
