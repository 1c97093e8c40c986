import { shellCommand } from '../../../base/shell/shell-command.ts';
import { leaderScript } from '../../../host/leader.ts';
import { defaultGraceSeconds, failingGraceSeconds, restartPods } from '../../../host/pod-restart.ts';
import { refreshKubelet } from '../../recovery/kubelet-scripts.ts';
import type { NodeService, NodeWork } from './node-action.ts';

/** Defines `live_members`, which prints the processes that contain a member of etcd, unless they are stopped by a signal. */
const liveMembers = `live_members() { for p in $(pids etcd k3s k3s-server); do grep -qs '^State:.[^TZ]' /proc/$p/status && echo $p; done; }`;

/**
 * Each restart returns once the old process has ended. `--no-block`, because etcd is not ready before there is a quorum. The way
 * back leaves a unit alone that someone has stopped, also if the stop has timed out, after which it counts as failed.
 *
 * The processes of a pod are found by its UID, which is in the name of its log folder and in their cgroup. A kubelet that has
 * never reached an API server neither stops a changed pod nor starts the new one, and a failed pod waits up to 5 minutes. A
 * restart of the kubelet ends both. No process is ended unless a kubelet runs that starts it again.
 *
 * `restart_pod POD WAIT GRACE PIDS LOGS` leaves the old processes to the kubelet for WAIT seconds, because a signal of ours would
 * be their second one. WAIT is `failing` for a pod that did not work.
 *
 * The sandbox of a pod is left alone, because the kubelet answers its end with a second signal. Unlike a container, it has no output.
 *
 * An API server without its etcd lets requests hang, and the kubelet waits for some before it starts a pod: for over a minute,
 * and for two after its own restart. So `end_api_server` ends one that waits for this etcd, and the requests are refused at once.
 */
const library = `${restartPods}
${liveMembers}
await() { left=$(($1 * 2)); shift; until "$@"; do [ $left -gt 0 ] || return 1; left=$((left - 1)); sleep 0.5; done; }
main_pid() { systemctl show -p MainPID "$1" 2>/dev/null | sed -n 's/^MainPID=\\([1-9].*\\)/\\1/p'; }
have_ended() { [ -z "$(alive $old)" ]; }
run_unit() {
	systemctl daemon-reload || return
	systemctl reset-failed "$2" 2>/dev/null
	old=; [ "$1" = start ] || old=$(main_pid "$2")
	systemctl --no-block "$1" "$2" || return
	[ "\${2%.service}" != kubelet ] || refreshed=yes
	await 120 have_ended || :
}
is_stopped() {
	case $(systemctl is-active "$1" 2>/dev/null) in
		inactive) ;;
		failed) journalctl -q -u "$1" -n 50 -o cat | grep -E '^(Stopped|Starting|Started|Failed to start) ' | tail -n 1 | grep -q ^Stopped ;;
		*) return 1 ;;
	esac
}
restart_unless_stopped() { if is_stopped "$1"; then systemctl daemon-reload; else run_unit restart "$1"; fi; }
restart_if_down() { systemctl is-active "$1" >/dev/null 2>&1 || restart_unless_stopped "$1"; }
pod_logs() { ls -d /var/log/pods/*_"$1"_*/*/*.log 2>/dev/null; }
has_new_log() { pod_logs "$1" | grep -qvxF "$logs"; }
is_sandbox() { grep -qsxE 'pause|conmon' /proc/$1/comm || [ "$(readlink /proc/$1/fd/1)" = /dev/null ]; }
pod_pids() {
	for d in /var/log/pods/*_"$1"_*; do
		[ ! -d "$d" ] || grep -lsF "pod\${d##*_}" /proc/[0-9]*/cgroup | cut -d / -f 3
	done | while read -r p; do is_sandbox $p || echo $p; done
}
has_kubelet() { [ -n "$(pids kubelet k3s k3s-server k3s-agent)" ]; }
refresh() {
	[ -z "$refreshed" ] && [ -n "$may_refresh" ] || return 0
	refreshed=yes
	${refreshKubelet}
}
end_old() { have_ended || restart_pods "$1" $old || :; }
end_api_server() {
	[ "$1" = "$etcd_of_api_server" ] && has_kubelet || return
	hanging=$(pids kube-apiserver)
	[ -n "$hanging" ] && kill -s KILL $hanging 2>/dev/null
}
restart_pod() {
	old=$4 logs=$5
	if [ -z "$old" ] || [ "$2" = failing ]; then
		end_api_server "$1"
		refresh || return
		old=$(pod_pids "$1")
		end_old ${failingGraceSeconds}
	else
		await "$2" have_ended || end_old "$3"
		! await 3 has_new_log "$1" || return 0
		if end_api_server "$1"; then refresh; else await 12 has_new_log "$1" || refresh; fi
	fi
}`;

/** The kubelet watches its folder, and lists it every 20 s. */
const noticeSeconds = { watched: 5, listed: 25 };

/** Defines `restart_new`, `restart_old` and `is_member_healthy`. */
export function restartFunctions(work: NodeWork): string {
	const { services, mayRestartKubelet, etcdOfApiServer = '' } = work;
	// The kubelet replaces one pod while the script waits for another, so all are looked at first.
	const look = services.flatMap(({ pod }, index) =>
		pod === undefined
			? []
			: `pids${index}=$(pod_pids ${shellCommand([pod])}) logs${index}=$(pod_logs ${shellCommand([pod])}); `,
	);
	const chain = (verbOf: (service: NodeService) => Verb): string =>
		look.join('') + [...services.flatMap(service => commandFor(service, verbOf(service), work)), ':'].join(' && ');
	return `${library}
refreshed= may_refresh=${mayRestartKubelet ? 'yes' : ''}
etcd_of_api_server=${shellCommand([etcdOfApiServer])}
restart_new() { ${chain(({ action }) => action)}; }
restart_old() { ${chain(({ back }) => (back === 'restart' ? 'restart-unless-stopped' : back))}; }
is_member_healthy() { ${healthCheck(work)}; }`;
}

/** How long the old pods can take to end: the script waits for the kubelet, and then does it in its place. */
export function longestShutdownMs(services: readonly NodeService[]): number {
	const pods = services.filter(({ pod, worked }) => pod !== undefined && worked);
	return pods.reduce((sum, { graceSeconds = defaultGraceSeconds }) => sum + 2 * graceSeconds * 1000, 0);
}

type Verb = NodeService['action'] | NodeService['back'] | 'restart-unless-stopped';

function commandFor(service: NodeService, verb: Verb, { services, hasLinks }: NodeWork): string[] {
	const { unit = '', pod, worked, keepsManifest, graceSeconds = defaultGraceSeconds } = service;
	if (verb === 'none') {
		return [];
	}
	if (pod !== undefined) {
		const notice = hasLinks ? noticeSeconds.listed : noticeSeconds.watched;
		const waitSeconds = keepsManifest ? 0 : notice + graceSeconds;
		const index = services.indexOf(service);
		const call = shellCommand(['restart_pod', pod, worked ? String(waitSeconds) : 'failing', String(graceSeconds)]);
		return [`${call} "$pids${index}" "$logs${index}"`];
	}
	const words = {
		restart: ['run_unit', 'restart', unit],
		start: ['run_unit', 'start', unit],
		stop: ['run_unit', 'stop', unit],
		'restart-unless-stopped': ['restart_unless_stopped', unit],
		'restart-if-down': ['restart_if_down', unit],
	};
	return [shellCommand(words[verb])];
}

/** A member that was down counts once it keeps running, because it may wait for the others. */
function healthCheck({ member, services }: NodeWork): string {
	if (!member) {
		return 'false';
	}
	const { flags, urls } = member.probe;
	const files = ['trusted-ca-file', 'cert-file', 'key-file'].map(flag => flags[flag] ?? '');
	const hasLeader = shellCommand(['sh', '-c', `${leaderScript}[ "$value" = 1 ]`, 'sh', ...files, ...urls]);
	const unit = services.find(({ component }) => component === member.component)?.unit;
	const isReady = unit === undefined ? ':' : `${shellCommand(['systemctl', 'is-active', unit])} >/dev/null`;
	const keepsRunning = 'old=$(live_members) && sleep 10 && [ -n "$old" ] && [ "$old" = "$(live_members)" ]';
	return member.hadLeader ? `${hasLeader} && ${isReady}` : keepsRunning;
}
