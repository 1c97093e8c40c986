import { join } from 'node:path';
import { condaVersions, hasMicromamba, installFromConda } from './conda.mjs';
import { run } from './exec.mjs';
import { buildGo, pinnedVersion } from './go-build.mjs';
import { cacheDir, exeSuffix, isExecutable } from './paths.mjs';
import { publish } from './publish.mjs';

/** The release of all tests that name none. */
export const defaultKubernetesVersion = hasMicromamba
	? condaVersions.kubernetes
	: pinnedVersion('kubernetes-1.36', 'k8s.io/kubernetes');

const minorOf = version => version.split('.', 2).join('.');

/** Linker variables for the version; without them, commands report 0.0.0. */
function stampsOf(version) {
	const [major, minor] = version.split('.');
	const variable = 'k8s.io/component-base/version.git';
	return { [`${variable}Version`]: `v${version}`, [`${variable}Major`]: major, [`${variable}Minor`]: minor };
}

/**
 * A Kubernetes command, such as `kube-apiserver` of 1.36: from the folder in KUBEBUILDER_ASSETS, else from the cache.
 * 1.34 comes from conda-forge. The others are built once from `test/servers/go/kubernetes-MINOR`, which takes some minutes.
 */
export async function ensureKubernetes(command, minor = minorOf(defaultKubernetesVersion)) {
	const named = process.env.KUBEBUILDER_ASSETS && join(process.env.KUBEBUILDER_ASSETS, command + exeSuffix);
	if (named && isExecutable(named) && (await versionOf(named)).startsWith(`${minor}.`)) {
		return { file: named, version: await versionOf(named), source: 'KUBEBUILDER_ASSETS' };
	}
	if (minor === minorOf(condaVersions.kubernetes)) {
		const { bin, fresh } = await installFromConda();
		const file = join(bin, command + exeSuffix);
		return { file, version: condaVersions.kubernetes, source: fresh ? 'conda-forge' : 'cache' };
	}
	const name = `kubernetes-${minor}`;
	const version = pinnedVersion(name, 'k8s.io/kubernetes');
	if (version === undefined) {
		throw new Error(
			`No ${command} ${minor}: put one into a folder and name the folder in KUBEBUILDER_ASSETS, or add the module ` +
				`test/servers/go/${name}.`,
		);
	}
	const dir = join(cacheDir(), command, version);
	const fresh = await publish(dir, draft =>
		buildGo(name, `k8s.io/kubernetes/cmd/${command}`, join(draft, command), stampsOf(version)),
	);
	return { file: join(dir, command + exeSuffix), version, source: fresh ? 'made' : 'cache' };
}

/** `Kubernetes v1.36.3` for the API server; kubeadm has a subcommand instead of the flag. */
async function versionOf(file) {
	const output = await run(file, ['--version']).catch(() => run(file, ['version', '-o', 'short']));
	return /v(\d\S*)/.exec(output)?.[1] ?? '';
}
