import { readdir, readlink, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { MiB } from '../../base/bytes.ts';
import { readWithLimits } from '../../base/node/read-file.ts';
import { walkFolder } from '../../base/node/walk-folder.ts';
import { flagValues } from '../../config/parse/command-line.ts';
import { yamlObjectOf } from '../etcd-setup.ts';
import { nonEmptyText } from '../state/node-files.ts';
import { manifestFolder } from '../static-pods.ts';

/** For a kubelet whose configuration cannot be read: those of kubeadm, RKE2 and K3s. */
const usualFolders = [
	manifestFolder,
	'/var/lib/rancher/rke2/agent/pod-manifests',
	'/var/lib/rancher/k3s/agent/pod-manifests',
];
const readMs = 5000;

/** A process with a kubelet. It can be in a container, and so have its own root. */
interface Kubelet {
	readonly words: readonly string[];
	readonly isK3s: boolean;
	/** Put before each of its paths. Empty if this user may not look into the process. */
	readonly root: string;
	readonly directory: string;
}

/** The files that the kubelets of this machine read as static pods. */
export interface WatchedFiles {
	/** Files are compared by identity, so any link or mount leads to the same answer. */
	has(path: string): Promise<boolean>;
}

/** Looks at the running kubelets. It starts no program and connects to nothing. */
export async function findWatchedFiles(): Promise<WatchedFiles> {
	const watched = new Set<string | undefined>();
	for (const kubelet of await listKubelets()) {
		for (const source of await listPodPaths(kubelet)) {
			// The source can also be one file.
			const names = await readdir(kubelet.root + source).catch(() => []);
			for (const file of [source, ...names.filter(name => !name.startsWith('.')).map(name => join(source, name))]) {
				watched.add(await identify(kubelet.root + file));
			}
		}
	}
	watched.delete(undefined);
	return { has: async path => watched.has(await identify(path)) };
}

function identify(path: string): Promise<string | undefined> {
	return stat(path, { bigint: true }).then(
		({ dev, ino }) => `${dev}:${ino}`,
		() => undefined,
	);
}

/** Undefined for a process that has ended, and for a file that is missing or not for this user. */
function readText(path: string): Promise<string | undefined> {
	return readWithLimits(path, { maxBytes: MiB, signal: AbortSignal.timeout(readMs) }).then(
		({ bytes }) => bytes.toString(),
		() => undefined,
	);
}

async function listKubelets(): Promise<Kubelet[]> {
	const kubelets: Kubelet[] = [];
	const ids = process.platform === 'linux' ? await readdir('/proc').catch(() => []) : [];
	for (const folder of ids.filter(id => /^\d+$/.test(id)).map(id => `/proc/${id}`)) {
		const words = ((await readText(`${folder}/cmdline`)) ?? '').split('\0');
		const [program = '', second = ''] = words.slice(0, 2).map(word => basename(word));
		const isK3s = /^k3s[- ](?:server|agent)\b/.test(`${program} ${second}`);
		// The second word, after hyperkube or an interpreter.
		if (isK3s || program === 'kubelet' || second === 'kubelet') {
			const directory = await readlink(`${folder}/cwd`).catch(() => undefined);
			kubelets.push({
				words,
				isK3s,
				root: directory === undefined ? '' : `${folder}/root`,
				directory: directory ?? '/',
			});
		}
	}
	return kubelets;
}

/** The folders or files from which it starts static pods. A flag overrides the drop-ins, and those override the file. */
async function listPodPaths(kubelet: Kubelet): Promise<string[]> {
	const { words, root, directory, isK3s } = kubelet;
	if (isK3s) {
		return listK3sPaths(kubelet);
	}
	const flags = flagValues('kubelet', words.slice(1));
	if (flags['pod-manifest-path']) {
		return [resolve(directory, flags['pod-manifest-path'])];
	}
	const main = flags['config'] ? [resolve(directory, flags['config'])] : [];
	const dropIns = flags['config-dir'] ? await listFiles(root, resolve(directory, flags['config-dir']), '.conf') : [];
	const files = [...main, ...(dropIns ?? [])];
	const configs = await Promise.all(files.map(async file => yamlObjectOf(await readText(root + file))));
	const at = configs.findLastIndex(config => config?.['staticPodPath'] !== undefined);
	const given = nonEmptyText(configs[at]?.['staticPodPath']);
	// The kubelet resolves a path of its main file from that file, and one of a drop-in from its own directory.
	const base = at < main.length ? dirname(main[0] ?? '') : directory;
	const isUnread = dropIns === undefined || configs.includes(undefined);
	return [...(given === undefined ? [] : [resolve(base, given)]), ...(isUnread ? usualFolders : [])];
}

/** K3s has the kubelet built in, and hides its command line, so its settings come from its files too. */
async function listK3sPaths({ words, root, directory }: Kubelet): Promise<string[]> {
	const main = '/etc/rancher/k3s/config.yaml';
	const files = [main, ...((await listFiles(root, `${main}.d`, '.yaml')) ?? [])];
	const texts = [words.join(' '), ...(await Promise.all(files.map(file => readText(root + file))))].join('\n');
	const valuesOf = (pattern: RegExp): string[] =>
		[...texts.matchAll(pattern)].map(([, value = '']) => resolve(directory, value));
	const dataDirs = ['/var/lib/rancher/k3s', ...valuesOf(/(?:\bdata-dir[=: ]| -d ) *["']?([^\s"']+)/g)];
	return [
		...dataDirs.map(dataDir => join(dataDir, 'agent/pod-manifests')),
		...valuesOf(/\bpod-manifest-path=([^\s"']+)/g),
	];
}

/** In the order in which they apply; undefined if the folder cannot be read. */
async function listFiles(root: string, folder: string, extension: string): Promise<string[] | undefined> {
	const files: string[] = [];
	try {
		for await (const { path } of walkFolder(root + folder, { signal: AbortSignal.timeout(readMs) })) {
			files.push(path.slice(root.length));
		}
	} catch {
		return undefined;
	}
	return files.filter(path => path.endsWith(extension));
}
