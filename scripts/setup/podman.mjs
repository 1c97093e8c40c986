import { aptInstall } from './debian.mjs';
import { which } from './paths.mjs';

/** With runc, because crun refuses a machine that has both versions of cgroups. */
export async function ensurePodman() {
	const missing = ['podman', 'runc'].filter(name => !which(name));
	if (missing.length > 0) await aptInstall(missing, 'The tests of nodes in containers need them.');
}
