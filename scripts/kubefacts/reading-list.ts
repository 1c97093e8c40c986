import { spawnSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { downloadModules } from './release.ts';

/** Sources from which a person writes a table or a rule. Each pattern starts with the name of a module in `k8s.io`. */
interface Topic {
	readonly name: string;
	readonly sources: readonly string[];
	/** Below `src`. */
	readonly places: string;
}

const kubeadm = 'kubernetes/cmd/kubeadm/app';

const topics: readonly Topic[] = [
	{
		name: 'fields',
		sources: [
			`${kubeadm}/apis/kubeadm/v1*/types.go`,
			'kubelet/config/v1beta1/types.go',
			'kube-proxy/config/*/types.go',
			'component-base/{config/v1alpha1,logs/api/v1}/types.go',
		],
		places: 'config/schema: data/config-fields.json, laterFields in kubernetes-versions.ts, descriptions, strings',
	},
	{
		name: 'other-fields',
		sources: [
			'apiserver/pkg/apis/{apiserver,audit}/v1*/types*.go',
			'kube-scheduler/config/v1/types*.go',
			'kubelet/config/v1/types.go',
			'kubernetes/pkg/scheduler/framework/plugins/names/names.go',
		],
		places: 'config/schema/api-server-fields.ts, config/schema/runtime, component-config-invalid.ts',
	},
	{
		name: 'validation',
		sources: [
			`${kubeadm}/{apis/kubeadm/validation/validation,util/config/common}.go`,
			'kubernetes/pkg/{kubelet,proxy}/apis/config/validation/*.go',
			'kubernetes/cmd/kube-apiserver/app/options/validation.go',
			'kubernetes/pkg/kubelet/cm/*/policy_options.go',
			'component-helpers/node/util/sysctl/namespace.go',
		],
		places: 'config/checks/kubeadm, config/schema/strings, config/schema/data/kubernetes-flag-rules.json',
	},
	{
		name: 'kubeadm-releases',
		sources: [`${kubeadm}/{features/features,constants/constants,util/patches/patches}.go`],
		places: 'config/schema/kubernetes-versions.ts, config/analysis/patch-names.ts',
	},
	{
		name: 'kubeadm-manifests',
		sources: [`${kubeadm}/{phases/controlplane,phases/etcd,util/staticpod,componentconfigs}/*.go`],
		places: 'config/kubeadm',
	},
	{
		name: 'kubeadm-phases',
		sources: [`${kubeadm}/cmd/{init,join,reset,upgrade/apply,upgrade/node}.go`],
		places: 'config/schema/kubeadm-phases.ts',
	},
	{
		name: 'stored-values',
		sources: ['apiserver/pkg/storage/value/{*,*/format}.go'],
		places: 'storage/format',
	},
];

/**
 * Writes how the sources of each topic differ between two releases, such as `37.4` and `38.0`, into `folder`. Returns a line
 * for each topic that has changed.
 */
export async function writeReadingList(before: string, after: string, folder: string): Promise<string[]> {
	rmSync(folder, { recursive: true, force: true });
	const modules = [...new Set(topics.flatMap(({ sources }) => sources.map(each => each.split('/')[0] ?? '')))];
	for (const release of [before, after]) {
		const names = modules.map(name => `k8s.io/${name}@v${name === 'kubernetes' ? 1 : 0}.${release}`);
		const found = new Map(await downloadModules(names));
		for (const { name, sources } of topics) {
			sources.forEach(pattern => copyCode(found, pattern, join(folder, release, name)));
		}
	}
	return topics.flatMap(({ name, places }) => {
		const folders = [before, after].map(release => join(release, name));
		const args = ['diff', '--no-index', '--no-color', '--ignore-all-space', ...folders];
		const { status, stdout, stderr } = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 26 });
		if (status !== 0 && status !== 1) {
			throw new Error(`git diff failed: ${stderr}`);
		}
		const count = stdout.match(/^[-+](?![-+]{2} )/gm)?.length ?? 0;
		const file = join(folder, `${name}.diff`);
		writeFileSync(file, stdout);
		return count === 0 ? [] : `${file} (${count} lines), for ${places}`;
	});
}

/** Copies the files without tests, comments and empty lines. */
function copyCode(modules: ReadonlyMap<string, string>, pattern: string, target: string): void {
	const [name = '', ...rest] = pattern.split('/');
	const cwd = modules.get(`k8s.io/${name}`) ?? '';
	const files = existsSync(cwd) ? globSync(rest.join('/'), { cwd, exclude: ['**/*_test.go'] }) : [];
	if (files.length === 0) {
		throw new Error(`${pattern} matches no file in ${cwd}. Correct it in ${import.meta.filename}.`);
	}
	for (const file of files) {
		const lines = readFileSync(join(cwd, file), 'utf8').split('\n');
		mkdirSync(dirname(join(target, name, file)), { recursive: true });
		writeFileSync(join(target, name, file), `${lines.filter(line => !/^\s*(?:\/\/|$)/.test(line)).join('\n')}\n`);
	}
}
