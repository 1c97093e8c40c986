import type { HostState } from '../../model/host.ts';
import type { HostFacts } from '../host-facts.ts';
import { linesOf } from './answers.ts';

/** Each plan that changes the host has a folder in it. Only root can read these. */
export const changesFolder = '/var/lib/quorum/changes';

/** Prints the start, the seconds and the folder of each timer that runs. After a reboot, only the file of a timer is left. */
export const timersScript = String.raw`[ ! -d ${changesFolder} ] || for timer in ${changesFolder}/*/timer.*; do
		[ -e "$timer" ] && printf '%s\n' "$timer" | grep -qsaF -f - /proc/[0-9]*/cmdline || continue
		echo "$(stat -c %Y "$timer") $(sed -n 's/^await \([0-9]*\) is_disarmed$/\1/p' "$timer") $(basename "$(dirname "$timer")")"
	done | put timers`;

/** Each stage of a rollout has a folder of its own, with a number after the ID of the plan. */
export function readTimers(facts: HostFacts): Pick<HostState, 'timers'> {
	const timers = linesOf(facts.get('timers')).flatMap(line => {
		const [, armed, seconds, planId] = /^(\d+) (\d+) ([\w-]+)/.exec(line) ?? [];
		return planId === undefined ? [] : [{ planId, firesAt: (Number(armed) + Number(seconds)) * 1000 }];
	});
	return timers.length > 0 ? { timers } : {};
}
