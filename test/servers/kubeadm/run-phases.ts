import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

export const withAddress = 'ip link set lo up && ip address add 192.0.2.9/24 dev lo && exec "$@"';

/**
 * Runs phases of `kubeadm init` with `root` as the root of the file system, and without a network. Rejects with the
 * output of kubeadm if it fails.
 */
export async function runPhases(kubeadm: string, root: string, text: string, phases: readonly string[]): Promise<void> {
	mkdirSync(join(root, 'proc/net'), { recursive: true });
	// A default route, for files that leave the address to kubeadm.
	writeFileSync(join(root, 'proc/net/route'), 'Iface Destination Gateway\nlo 00000000 010200C0 0003\n');
	writeFileSync(join(root, 'kubeadm.yaml'), text);
	for (const phase of phases) {
		const command = [kubeadm, 'init', 'phase', ...phase.split(' '), '--rootfs', root, '--config', '/kubeadm.yaml'];
		// kubeadm copies its proxy variables into the manifests.
		await promisify(execFile)('unshare', ['--net', 'sh', '-c', withAddress, 'sh', ...command], {
			env: { PATH: process.env['PATH'] },
			timeout: 30_000,
		});
	}
}
