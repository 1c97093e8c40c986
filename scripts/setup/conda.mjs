import { join } from 'node:path';
import { run } from './exec.mjs';
import { cacheDir, which } from './paths.mjs';
import { publish } from './publish.mjs';

export const condaVersions = { kubernetes: '1.34.3', olderKubernetes: '1.33.4', coredns: '1.8.4' };

export const hasMicromamba = which('micromamba') !== undefined;

/** The folder with the programs of Kubernetes and CoreDNS from conda-forge. Takes seconds instead of the minutes of a build. */
export async function installFromConda(kubernetes = condaVersions.kubernetes) {
	const { coredns } = condaVersions;
	const packages = [`kubernetes-server=${kubernetes}`, `kubernetes-client=${kubernetes}`, `coredns=${coredns}`];
	const dir = join(cacheDir(), 'conda', `kubernetes-${kubernetes}-coredns-${coredns}`);
	const channel = ['--override-channels', '--channel', 'conda-forge'];
	const fresh = await publish(dir, draft => {
		if (!hasMicromamba) throw new Error(`Kubernetes ${kubernetes} comes from conda-forge. Install micromamba.`);
		return run('micromamba', ['create', '--yes', '--prefix', join(draft, 'env'), ...channel, ...packages]);
	});
	return { bin: join(dir, 'env', 'bin'), fresh };
}
