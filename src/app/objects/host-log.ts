import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { withDeadline } from '../../base/node/with-deadline.ts';
import { lookMs, rootShell } from '../../host/node/shell.ts';
import type { HostReply } from '../../model/host.ts';
import { routeTo } from '../../net/route/route-to.ts';
import { destinationOf } from '../../net/ssh/ssh-host.ts';
import type { SshLogin } from '../nodes/open-node.ts';
import { pollTail, type LogSource } from './log-source.ts';

/** The units that run each program, or that embed it. */
const units = {
	etcd: ['etcd', 'etcd-member', 'k3s'],
	kubelet: ['kubelet', 'k3s', 'k3s-agent', 'rke2-server', 'rke2-agent'],
} as const;

export type HostProgram = keyof typeof units;

/** Prints where the log is, then its end: of a static pod, a unit or a file. `back` is 1 for the previous run or boot. */
const script = String.raw`
program=$1 lines=$2 back=$3; shift 3
show() { [ -r "$1" ] || exit 1; echo "$1"; tail -n "$lines" "$1"; exit; }
pod=$(ls -td /var/log/pods/kube-system_"$program"-*/"$program" 2>/dev/null | head -n 1)
run=$(ls "$pod" 2>/dev/null | sed -n 's/^\([0-9]*\)\.log$/\1/p' | sort -n | tail -n 1)
[ -z "$run" ] || show "$pod/$((run - back)).log"
boot=; [ "$back" = 0 ] || boot=' -b -1'
for unit; do
	out=$(journalctl -q -u "$unit" $boot -n "$lines" -o short-iso-precise --no-pager 2>/dev/null)
	[ -z "$out" ] || { echo "journalctl -u $unit$boot"; printf '%s\n' "$out"; exit; }
done
[ "$back" = 0 ] && show "/var/log/$program.log"`;

/** Longer than the pause between two reads, so that they share one login. */
const idleMs = 15_000;

/** The log of a program over ssh. A failed read is not repeated, because failed logins can lock an account. */
export function openHostLog({ ssh, secrets }: SshLogin, program: HostProgram, previous: boolean): LogSource {
	const route = routeTo(ssh, secrets, idleMs);
	const readTail = async (lines: number, signal: AbortSignal) => {
		const argv = ['sh', '-c', script, 'sh', program, String(lines), previous ? '1' : '0', ...units[program]];
		const { code, stdout } = await rootShell(route, signal).run(argv);
		if (code !== 0) {
			throw new ExpectedError(
				previous
					? t('No previous log of {0} found on {1}.', program, ssh.name)
					: t('No log of {0} found on {1}.', program, ssh.name),
			);
		}
		const end = stdout.indexOf('\n');
		return { origin: t('{0} on {1}', stdout.slice(0, end), ssh.name), text: stdout.slice(end + 1) };
	};
	return pollTail((lines, signal) => withDeadline(lookMs, [signal], inTime => readTail(lines, inTime)), {
		previous,
		retries: false,
	});
}

/** The one login that leads to the machine with one of these names or addresses. `replies` tell what is behind an alias. */
export function findLogin(
	logins: readonly SshLogin[],
	names: readonly string[],
	replies: readonly HostReply[],
): SshLogin | undefined {
	// Every machine has a loopback address.
	const telling = names.filter(name => !/^(?:localhost$|127\.|::1$|$)/.test(name));
	const fitting = logins.filter(({ ssh }) => {
		const reply = replies.find(({ destination }) => destination === destinationOf(ssh));
		const state = reply && 'state' in reply ? reply.state : undefined;
		const known = [ssh.name, ssh.destination, state?.nodeName, state?.hostname, ...(state?.addresses ?? [])];
		return telling.some(name => known.includes(name));
	});
	return fitting.length === 1 ? fitting[0] : undefined;
}
