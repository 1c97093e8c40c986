import { join } from 'node:path';
import { run } from './exec.mjs';
import { cacheDir, which } from './paths.mjs';
import { publish } from './publish.mjs';

export const condaVersions = { kubernetes: '1.34.3', olderKubernetes: '1.33.4', coredns: '1.8.4' };

export const hasMicromamba = which('micromamba') !== undefined;

/** The last releases of conda-forge whose kubeadm writes a dry run to a subfolder. */
export const oldKubeadmVersions = ['1.30.3', '1.31.4'];

/** The folder with the programs of Kubernetes and CoreDNS from conda-forge. Takes seconds instead of the minutes of a build. */
export function installFromConda(kubernetes = condaVersions.kubernetes) {
	const { coredns } = condaVersions;
	const packages = [`kubernetes-server=${kubernetes}`, `kubernetes-client=${kubernetes}`, `coredns=${coredns}`];
	return install(`kubernetes-${kubernetes}-coredns-${coredns}`, packages);
}

/** The folder with kubeadm and the other programs of a node. */
export function installKubeadmFromConda(version) {
	return version === condaVersions.kubernetes
		? installFromConda()
		: install(`kubernetes-node-${version}`, [`kubernetes-node=${version}`]);
}

async function install(name, packages) {
	const dir = join(cacheDir(), 'conda', name);
	const channel = ['--override-channels', '--channel', 'conda-forge'];
	const fresh = await publish(dir, draft => {
		if (!hasMicromamba) throw new Error(`${name} comes from conda-forge. Install micromamba.`);
		return run('micromamba', ['create', '--yes', '--prefix', join(draft, 'env'), ...channel, ...packages]);
	});
	return { bin: join(dir, 'env', 'bin'), fresh };
}
