import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import type { Condition, IfStuck, Step } from '../plan.ts';
import type { ActHost } from './act-host.ts';
import {
	isApiServerReady,
	isApiServerRunning,
	isControlPlaneStopped,
	restartKubelet,
	startControlPlane,
	stopControlPlane,
	stoppedManifests,
} from './kubelet-scripts.ts';
import { allOf, commandMs, condition, noAction, onHost, startMs } from './step-parts.ts';

/** A kubelet that works starts a static pod within a few seconds. */
const kubeletMs = 10_000;

export function kubeletRestart({ name }: ActHost, unless: Condition): IfStuck {
	return {
		afterMs: kubeletMs,
		unless,
		title: t('Restart the kubelet on {0}.', name),
		action: { kind: 'ssh', host: name, ...restartKubelet },
	};
}

/**
 * An API server would serve a cache that is newer than the data, and controllers would act on it. Its requests also hang
 * without quorum, which delays each start of a static pod by the kubelet.
 */
export function stopControlPlaneStep(host: ActHost): Step {
	const stopped = condition(
		host,
		isControlPlaneStopped(host.manifestFolder),
		t('The control plane on {0} is stopped.', host.name),
		t('The control plane on {0} is still running.', host.name),
	);
	return {
		id: `stop-control-plane-${host.name}`,
		title: t('Stop the API server, controller manager and scheduler on {0}', host.name),
		...onHost(host, stopControlPlane(host.manifestFolder)),
		postcheck: stopped,
		ifStuck: {
			...kubeletRestart(host, stopped),
			afterMs: 2000,
			action: { kind: 'ssh', host: host.name, ...stopControlPlane(host.manifestFolder, true) },
		},
		undo: t('On {0}: {1}', host.name, `mv ${stoppedManifests}/* ${shellCommand([host.manifestFolder])}`),
		canRepeat: true,
		timeoutMs: commandMs,
	};
}

/** Caches may be newer than the data, and the kubelet delays restarts of failed containers by up to 5 minutes. */
export function restartStep(host: ActHost): Step {
	return {
		id: `restart-${host.name}`,
		title: t('Restart the control plane and the kubelet on {0}', host.name),
		...onHost(host, startControlPlane(host.manifestFolder, host.runs.folder)),
		canRepeat: true,
		timeoutMs: startMs,
	};
}

/** The API server responds only if it can read from etcd. */
export function apiServerStep(host: ActHost): Step {
	const running = condition(
		host,
		isApiServerRunning,
		t('The API server on {0} is running.', host.name),
		t('The API server on {0} is not running.', host.name),
	);
	const ready = condition(
		host,
		isApiServerReady(host.manifestFolder),
		t('The API server on {0} is ready.', host.name),
		t('The API server on {0} is not ready, or could not be checked (requires curl, wget or kubectl):', host.name),
	);
	return {
		id: `api-server-${host.name}`,
		title: t('Wait until the API server on {0} is ready', host.name),
		action: noAction(host),
		command: `# ${host.name}\ncurl -k https://127.0.0.1:6443/readyz`,
		postcheck: allOf(running, ready),
		ifStuck: kubeletRestart(host, running),
		canRepeat: true,
		timeoutMs: startMs,
	};
}

/** For API servers that are no static pods on these hosts, as with external etcd. `addresses` are those that are known. */
export function stopApiServersByHandStep(addresses: readonly string[]): Step {
	return {
		id: 'stop-api-servers-by-hand',
		title: t('Stop all API servers'),
		action: {
			kind: 'manual',
			instructions: [
				addresses.length > 0
					? t(
							'The plan cannot stop the API servers at {0}. Their caches can be newer than the data.',
							addresses.join(', '),
						)
					: t('The data contains Kubernetes objects, but no API server was found on these hosts.'),
				t(
					'Stop kube-apiserver, kube-controller-manager and kube-scheduler on each control plane node that this plan does not stop.',
				),
				t('Start them again when this plan is completed.'),
			],
		},
		command: '',
		undo: t('Start the API servers, controller managers and schedulers again.'),
		canRepeat: true,
		timeoutMs: commandMs,
	};
}
