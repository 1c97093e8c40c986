import { aptInstall } from './debian.mjs';
import { isExecutable, which } from './paths.mjs';

/** The SSH servers for test hosts, which use Linux namespaces, and the other programs that they run. */
export async function ensureSshd() {
	const missing = ['sudo', 'curl', 'wget', 'busybox'].filter(name => !which(name));
	if (!find()) missing.push('openssh-server', 'openssh-client');
	if (!which('dropbearconvert')) missing.push('dropbear-bin');
	if (!isExecutable('/lib/systemd/systemd')) missing.push('systemd');
	const why = 'The recovery tests start simulated hosts. Run the suite as root on Linux, for example in a container.';
	if (missing.length > 0) await aptInstall(missing, why);
	return find();
}

/** sshd must be started by its absolute path and is often not on the PATH. */
function find() {
	return which('sshd') ?? ['/usr/sbin/sshd', '/usr/local/sbin/sshd'].find(isExecutable);
}
