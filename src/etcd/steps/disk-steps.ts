import { t } from '../../base/localize.ts';
import type { Step } from '../../model/action.ts';
import type { From } from '../../model/facts.ts';
import { onHostOf } from './slowness-steps.ts';

export function checkCpu(replies: readonly From[]): Step {
	const text = t(
		'Only some syncs are slow, as also on a host that is short of CPU. If the CPU has no idle time (column id), fix that first.',
	);
	return onHostOf(replies, text, ['vmstat', '1', '3']);
}

export function findWhatPauses(replies: readonly From[], isShared: boolean): Step {
	const text = isShared
		? t(
				'Check the storage that the members share for what pauses it: snapshots, backups, a failover or a limit of IOPS. A restart of etcd does not help.',
			)
		: t(
				'Check the volume of the data directory for what pauses it: I/O errors, snapshots, backups or a limit of IOPS. A restart of etcd does not help.',
			);
	return onHostOf(replies, text, ['dmesg', '--level=err,warn', '--ctime']);
}
