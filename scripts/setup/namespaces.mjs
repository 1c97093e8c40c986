import { aptInstall } from './debian.mjs';
import { which } from './paths.mjs';

/** Test hosts and network partitions are Linux namespaces. */
export async function ensureNamespaces() {
	if (process.platform !== 'linux' || process.getuid() !== 0) {
		throw new Error('These tests create namespaces, which requires root on Linux. `npm test` needs neither.');
	}
	if (!which('ip')) await aptInstall(['iproute2'], 'The tests create network namespaces.');
	return which('ip');
}
