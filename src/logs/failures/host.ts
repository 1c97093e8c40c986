import { byInstallation } from '../../procedures/remedy.ts';
import type { FailureRow, MeaningRow } from './failure.ts';

/** Each wording with the same layer and remedy. */
function worded(wordings: readonly MeaningRow[], common: Pick<MeaningRow, 'layer' | 'remedy'>): MeaningRow[] {
	return wordings.map(wording => ({ ...common, ...wording }));
}

const fileUnusable = [{ because: '{0} cannot use {3}: {2}' }, { because: '{0} cannot use a file: {2}' }];

export const hostFailures = [
	{
		id: 'address-in-use',
		pattern: /address already in use/,
		meanings: [
			{
				layer: 'setup',
				because: '{0} cannot listen on {4}: another process is using it',
				remedy: byInstallation({
					usual: 'Check which process uses {4} (`ss -ltnp`).',
					talos: 'Check which process uses the port (`talosctl --nodes=NODE netstat --listening --programs`).',
				}),
			},
			{
				layer: 'setup',
				because: '{0} cannot listen on its port: another process is using it',
				remedy: byInstallation({
					usual: 'Check which process uses its port (`ss -ltnp`).',
					talos: 'Check which process uses the port (`talosctl --nodes=NODE netstat --listening --programs`).',
				}),
			},
		],
	},
	{
		id: 'no-address',
		pattern: /bind: cannot assign requested address/,
		meanings: worded(
			[
				{ because: '{0} cannot listen on {4}: this host does not have that address' },
				{ because: '{0} cannot listen on its port: this host does not have that address' },
			],
			{
				layer: 'host',
				remedy: byInstallation({
					usual:
						'Compare it with `ip address`. If the address of the host changed, restore the old one, unless another machine has it: certificates and the other members depend on it. Otherwise, correct the listen address.',
					talos:
						'Compare it with `talosctl --nodes=NODE get addresses`. If the address of the node changed, restore the old one, unless another machine has it: certificates and the other members depend on it.',
				}),
			},
		),
	},
	{
		id: 'no-space',
		pattern: /no space left on device|disk quota exceeded/,
		meanings: worded([{ because: '{0} cannot write {3}: the disk is full' }, { because: 'the disk of {0} is full' }], {
			layer: 'host',
			remedy: byInstallation({
				usual:
					'Check `df -h` and `df -i`, and free space on that file system, for example old logs and unused images. Do not delete files in the data directory of etcd.',
				talos:
					'Check `talosctl --nodes=NODE mounts` and `talosctl --nodes=NODE usage /var`, and free space, for example unused images and volumes. Do not delete files in the data directory of etcd.',
			}),
		}),
		ofPull: {
			id: 'no-space',
			fault: 'node',
			because: 'the disk of the node is full',
			remedy: 'Free space on the file system of the container runtime.',
		},
	},
	{
		id: 'read-only',
		pattern: /read-only file system/,
		meanings: worded(fileUnusable, {
			layer: 'host',
			remedy: byInstallation({
				usual:
					'In a pod, check that a volume without readOnly is mounted there. On the host, read `dmesg`: the kernel makes a file system read-only after disk errors.',
				talos:
					'In a pod, check that a volume without readOnly is mounted there. Talos can write only below /var. There, read `talosctl --nodes=NODE dmesg` for disk errors.',
			}),
		}),
	},
	{
		id: 'io-error',
		pattern: /input\/output error|disk I\/O error$|structure needs cleaning/,
		meanings: worded(fileUnusable, {
			layer: 'host',
			remedy: byInstallation({
				usual:
					'Read `dmesg` for errors of the disk or the file system. Copy the data to another disk before you repair it.',
				talos:
					'Read `talosctl --nodes=NODE dmesg` for errors of the disk or the file system. Copy the data to another disk before you repair it.',
			}),
		}),
	},
	{
		id: 'too-many-files',
		pattern: /too many open files/,
		meanings: [
			{
				layer: 'host',
				because: '{0} has too many open files',
				remedy: byInstallation({
					usual:
						'Raise LimitNOFILE of its unit, or of the container runtime. Also check fs.inotify.max_user_instances.',
					talos: 'Find what opens so many files. Also check fs.inotify.max_user_instances.',
					statefulSet: 'Find what opens so many files. Also check fs.inotify.max_user_instances.',
				}),
			},
		],
	},
	{
		id: 'no-memory',
		pattern: /cannot allocate memory/,
		meanings: [
			{
				layer: 'host',
				because: '{0} cannot allocate memory',
				remedy: byInstallation({
					usual: 'Check `free -m`, the memory limit of the unit or pod, and `dmesg`.',
					talos:
						'Check `talosctl --nodes=NODE memory`, the memory limit of the pod, and `talosctl --nodes=NODE dmesg`.',
				}),
			},
		],
	},
	{
		id: 'no-process',
		pattern:
			/(?<=(?:fork\/exec \S{1,300}|fork|pthread_create failed): )[Rr]esource temporarily unavailable|failed to create new OS thread/,
		meanings: [
			{
				layer: 'host',
				because: '{0} cannot start a process or thread: the limit is reached',
				remedy: byInstallation({
					usual:
						'Find the process with the most threads (`ps -eo nlwp,pid,comm --sort=-nlwp`). Compare the total with kernel.pid_max, kernel.threads-max and TasksMax of the unit.',
					talos:
						'Find the process with the most threads (`talosctl --nodes=NODE processes`). Compare the total with kernel.pid_max and kernel.threads-max.',
				}),
			},
		],
	},
	{
		id: 'clock',
		pattern: /time is not in sync|token is not valid yet|[Tt]oken used before issued/,
		meanings: [
			{
				layer: 'host',
				because: 'the clock of a host is not synchronized ({2})',
				remedy: 'Compare the clocks of the hosts, and check that each reaches its time server (NTP, UDP port 123).',
			},
		],
	},
] as const satisfies readonly FailureRow[];
