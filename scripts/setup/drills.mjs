import { aptInstall } from './debian.mjs';
import { which } from './paths.mjs';

/** What the hosts of the drills use, only in namespaces of their own. */
export async function ensureDrillTools() {
	const missing = ['iptables', 'bindfs'].filter(name => !which(name));
	if (missing.length > 0)
		await aptInstall(missing, 'The drills block ports of their hosts, and give their files an age.');
	return which('iptables');
}
