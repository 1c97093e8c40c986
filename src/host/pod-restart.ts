// How each plan and each printed step ends the processes of static pods. The scripts are POSIX.
import { yamlObjectOf } from './etcd-setup.ts';

/** The default of `terminationGracePeriodSeconds`. */
export const defaultGraceSeconds = 30;
/** A process that does not work has no requests to finish. Quorum default. */
export const failingGraceSeconds = 5;
/** A longer one is a mistake, and must not keep the old file away. Quorum default. */
const longestGraceSeconds = 1800;

/** The longest time that these pods get to shut down, and at least the default. Texts that are no manifests do not count. */
export function readGraceSeconds(texts: readonly string[]): number {
	const periods = texts.map(text => Number(Object(yamlObjectOf(text)?.['spec']).terminationGracePeriodSeconds) || 0);
	return Math.ceil(Math.min(Math.max(defaultGraceSeconds, ...periods), longestGraceSeconds));
}

/** Defines `pids NAME…`. Processes outside the network of the host belong to clusters that run in pods. */
export const processes = `pids() { for n; do for p in $(grep -lsx "$n" /proc/[0-9]*/comm | cut -d/ -f3); do [ ! /proc/$p/ns/net -ef /proc/self/ns/net ] || echo $p; done; done; }`;

/**
 * Defines `end_all SECONDS COMMAND…`, which ends the processes that the command prints, and kills what is left after that time. It
 * sends SIGTERM only once, because an API server exits at once on the second, without its `--shutdown-delay-duration`.
 */
export const endAll = `end_all() {
	grace=$(($1 * 5)) n=0; shift
	while ending=$("$@"); [ -n "$ending" ] && [ $n -lt $((grace + 50)) ]; do
		if [ $n -ge $grace ]; then kill -s KILL $ending; elif [ $n -eq 0 ]; then kill $ending; kill -s CONT $ending; fi 2>/dev/null || :
		sleep 0.2; n=$((n + 1))
	done
}`;

/** Defines `alive PID…`, and `restart_pods SECONDS PID…`. That ends the processes, or fails if no kubelet would start them again. */
export const restartPods = `${processes}
${endAll}
alive() { for p; do ! grep -qs '^State:.[^Z]' /proc/$p/status || echo $p; done; }
kubelet_stays() { k=$(pids kubelet k3s k3s-server k3s-agent); sleep 3; [ -n "$(alive $k)" ]; }
restart_pods() {
	kubelet_stays || kubelet_stays || kubelet_stays || kubelet_stays || return
	seconds=$1; shift; end_all "$seconds" alive "$@"
}`;
