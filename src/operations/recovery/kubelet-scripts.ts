import { endAll, processes } from '../../host/pod-restart.ts';
import { sh, type HostScript } from './host-script.ts';
import { keptManifests } from './look.ts';

/**
 * Restarts a kubelet that runs. One that started without an API server does not stop a static pod, and starts no other pod of
 * the same name, until it is restarted. Containers keep running.
 */
export const refreshKubelet = '! systemctl is-active kubelet >/dev/null 2>&1 || systemctl restart kubelet';

/** Also starts a kubelet that was stopped, and ends the delay of up to 5 minutes before it restarts a failed container. */
const restart = '! command -v systemctl >/dev/null 2>&1 || systemctl restart kubelet';

export const restartKubelet = sh(restart);

/** Prints the unit that prevents the start of pods. A kubelet that an administrator stopped is fine: the plan starts it. */
export const canStartPods = sh(`
command -v systemctl >/dev/null 2>&1 || exit 0
case $(systemctl is-active kubelet 2>/dev/null) in
	failed | activating) echo 'systemctl status kubelet'; exit 1 ;;
esac
! grep -qsxE 'containerd|crio|dockerd' /proc/[0-9]*/comm || exit 0
known=
for unit in containerd crio docker; do
	case $(systemctl is-active $unit 2>/dev/null) in
		active) exit 0 ;;
		inactive | failed | activating) [ -z "$(systemctl cat $unit 2>/dev/null)" ] || known=\${known:-$unit} ;;
	esac
done
[ -z "$known" ] || { echo "systemctl status $known"; exit 1; }`);

/** The same folder for all plans, so that a later plan starts what an abandoned one stopped. */
export const stoppedManifests = `${keptManifests}/stopped`;

const controlPlane = `
live=$1 stopped=$2
${processes}
control_plane() { pids kube-apiserver kube-controller kube-scheduler; }
manifests() { grep -lsE '^[^#]*image"?:.*kube-(apiserver|controller-manager|scheduler)' "$live"/* || :; }`;

/** All API servers stop for a restore, so no client can move to another one, and they are killed after 1 s. They store nothing. */
export function stopControlPlane(kubeletFolder: string, refreshesKubelet = false): HostScript {
	return sh(
		`
set -e
${controlPlane}
${endAll}
umask 077
mkdir -p "$stopped"
manifests | while read -r f; do mv "$f" "$stopped/"; done
${refreshesKubelet ? refreshKubelet : ''}
end_all 1 control_plane`,
		kubeletFolder,
		stoppedManifests,
	);
}

export function isControlPlaneStopped(kubeletFolder: string): HostScript {
	return sh(`${controlPlane}\n[ -z "$(manifests)$(control_plane)" ]`, kubeletFolder, stoppedManifests);
}

/** Restarts a control plane that runs. A manifest that was written since the stop is not replaced. */
export function startControlPlane(kubeletFolder: string, planFolder: string): HostScript {
	return sh(
		`
set -e
${controlPlane}
${endAll}
umask 077
mkdir -p "$3"
end_all 1 control_plane
for f in "$stopped"/*; do
	[ -e "$f" ] || continue
	if [ -e "$live/\${f##*/}" ]; then mv "$f" "$3/"; else mv "$f" "$live/"; fi
done
${restart}`,
		kubeletFolder,
		stoppedManifests,
		planFolder,
	);
}

export const isApiServerRunning = sh('grep -qsx kube-apiserver /proc/[0-9]*/comm');

/** Uses the first available client; a kubeconfig determines the API server. */
export function isApiServerReady(kubeletFolder: string): HostScript {
	return sh(
		`
flag() { grep -lsE '^[^#]*image"?:.*kube-apiserver' "$1"/* | while read -r f; do sed -n "s/^[^#]*--$2=\\\\([0-9a-f.:]*\\\\).*/\\\\1/p" "$f"; done | head -n 1; }
port=$(flag "$1" secure-port)
address=$(flag "$1" bind-address)
case $address in '' | 0.0.0.0 | ::) address=127.0.0.1 ;; *:*) address=[$address] ;; esac
at=https://$address:\${port:-6443}/readyz
if command -v curl >/dev/null 2>&1; then exec curl -gfsk --noproxy '*' -m 10 -o /dev/null "$at"; fi
if command -v wget >/dev/null 2>&1; then no_proxy='*' https_proxy= exec wget -q -T 10 -t 1 --no-check-certificate -O /dev/null "$at"; fi
exec kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=10s get --raw=/readyz`,
		kubeletFolder,
	);
}
