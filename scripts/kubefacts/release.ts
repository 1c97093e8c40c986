import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run, step } from '../setup/exec.mjs';
import { ensureGo } from '../setup/go.mjs';
import { cacheDir, root } from '../setup/paths.mjs';

export const components = [
	'kube-apiserver',
	'kube-controller-manager',
	'kube-scheduler',
	'kubelet',
	'kube-proxy',
	'cloud-controller-manager',
];

/** Kubernetes modules used by the components; their version is 0.N.M. */
const staging = [
	'api',
	'apiextensions-apiserver',
	'apimachinery',
	'apiserver',
	'client-go',
	'cloud-provider',
	'component-base',
	'component-helpers',
	'controller-manager',
	'kube-aggregator',
	'kube-controller-manager',
	'kube-proxy',
	'kube-scheduler',
	'kubelet',
	'pod-security-admission',
];

const others = ['spf13/pflag', 'spf13/cobra', 'google/cadvisor', 'google/cadvisor/lib'].map(
	name => `github.com/${name}`,
);

/** The sources of a release, and the program that reads them. */
export interface ReleaseSources {
	readonly minor: number;
	readonly patch: number;
	/** The sources of a module of `k8s.io`, such as `api`. */
	folderOf(name: string): string;
	/** Folder for results. */
	readonly work: string;
	/** Runs the program: `ask(OUT, COMPONENT…)`, or `ask(OUT, 'try', CASES)`. Returns the path of the result. */
	ask(out: string, ...args: readonly string[]): Promise<string>;
}

function workFolder(): string {
	const work = join(cacheDir(), 'kubefacts');
	mkdirSync(work, { recursive: true });
	return work;
}

/** Returns path and folder of each module. */
export async function downloadModules(names: readonly string[]): Promise<(readonly [string, string])[]> {
	const { go, env } = await ensureGo();
	const options = { cwd: workFolder(), env: { ...env, GOFLAGS: '' } };
	const text = await run(go, ['mod', 'download', '-json', ...names], options);
	const objects = JSON.parse(`[${text.trim().replaceAll(/^\}\n\{/gm, '},\n{')}]`) as { Path: string; Dir: string }[];
	return objects.map(({ Path, Dir }) => [Path, Dir] as const);
}

/** Downloads the sources of a release such as `1.38.0` from the Go module proxy. */
export async function releaseSources(version: string | undefined): Promise<ReleaseSources> {
	const [, minorText, patch] = /^v?1\.(\d+)\.(\d+)$/.exec(version ?? '') ?? [];
	if (minorText === undefined) {
		throw new Error('Name a release, for example 1.38.0.');
	}
	const minor = Number(minorText);
	const work = workFolder();
	const program = join(work, 'kubefacts');
	const { go, env } = await ensureGo();

	await step('Program', () =>
		run(go, ['build', '-o', program, '.'], { cwd: join(root, 'scripts', 'kubefacts'), env }).then(() => undefined),
	);
	const modules = join(work, `${minor}.txt`);
	let folders = new Map<string, string>();
	await step(`Modules of Kubernetes 1.${minor}.${patch}`, async () => {
		const own = [
			`k8s.io/kubernetes@v1.${minor}.${patch}`,
			...staging.map(name => `k8s.io/${name}@v0.${minor}.${patch}`),
		];
		const found = await downloadModules(own);
		folders = new Map(found);
		const required = readFileSync(join(found[0]?.[1] ?? '', 'go.mod'), 'utf8');
		const versions = [...others, 'k8s.io/klog/v2', 'k8s.io/utils'].flatMap(name => {
			const needed = new RegExp(`^\\s*${name} (v\\S+)`, 'm').exec(required)?.[1];
			return needed === undefined ? [] : [`${name}@${needed}`];
		});
		const lines = [...found, ...(await downloadModules(versions))].map(pair => pair.join(' '));
		writeFileSync(modules, `${lines.join('\n')}\n`);
		return `${lines.length} modules`;
	});
	return {
		minor,
		patch: Number(patch),
		folderOf: name => folders.get(`k8s.io/${name}`) ?? '',
		work,
		ask: async (out, ...args) => {
			const path = join(work, out);
			await run(program, [modules, path, ...args]);
			return path;
		},
	};
}
