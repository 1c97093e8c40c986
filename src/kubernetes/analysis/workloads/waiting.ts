import { t } from '../../../base/localize.ts';
import { withoutSecretsIn } from '../../../base/secrets.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import { fieldOf, numberOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { endWords, isLost } from '../endings.ts';
import { isRunning, phaseOf, type ContainerStatus, type Termination } from '../pods.ts';
import { readContainerHistory } from './container-history.ts';

/** What is wrong, by the reason that the kubelet reports. */
const hints: Readonly<Record<string, (ended: Termination | undefined) => string>> = {
	// The kubelet also gives this reason to a container that ends without an error.
	CrashLoopBackOff: ended => (ended?.exitCode === 0 ? t('it keeps exiting') : t('it keeps crashing')),
	ImagePullBackOff: () => t('its image cannot be pulled'),
	ErrImagePull: () => t('its image cannot be pulled'),
	ErrImageNeverPull: () => t('its image is not on the node, and imagePullPolicy is Never'),
	InvalidImageName: () => t('its image name is not valid'),
	ImageInspectError: () => t('its image cannot be inspected'),
	RegistryUnavailable: () => t('the registry is not available'),
	SignatureValidationFailed: () => t('the signature of its image is rejected'),
	CreateContainerConfigError: () => t('its configuration cannot be applied'),
	CreateContainerError: () => t('it cannot be created'),
	RunContainerError: () => t('it cannot be started'),
	PreCreateHookError: () => t('its pre-create hook fails'),
	PreStartHookError: () => t('its pre-start hook fails'),
	PostStartHookError: () => t('its postStart hook fails'),
};

/** Undefined unless the container waits because of a fault. */
export function waitingDetail({ name, waiting, ended }: ContainerStatus): string | undefined {
	const hint = waiting && Object.hasOwn(hints, waiting.reason) ? hints[waiting.reason] : undefined;
	if (!waiting || !hint) {
		return undefined;
	}
	const how = waiting.reason === 'CrashLoopBackOff' ? endWords(ended) : wholeMessage(withoutSecretsIn(waiting.message));
	return t('container {0} is waiting because {1} ({2}): {3}', name, hint(ended), waiting.reason, how);
}

/**
 * Between two crashes, the kubelet can report the container as terminated instead of waiting in CrashLoopBackOff. With `now`,
 * it can also run.
 */
export function crashDetail(pod: KubeObject, status: ContainerStatus, now?: number): string | undefined {
	const { name, restarts, ended, json } = status;
	const isRestarted = /^(?:Running|Pending)$/.test(phaseOf(pod)) && pod.metadata.deletionTimestamp === undefined;
	const [last, before] = [fieldOf(json, 'state', 'terminated'), fieldOf(json, 'lastState', 'terminated')];
	const hasFailedTwice = [last, before].every(run => (numberOf(run, 'exitCode') ?? 0) !== 0);
	const [start, end] = ['startedAt', 'finishedAt'].map(field => Date.parse(textOf(last, field) ?? ''));
	const hasJustFailed = restarts >= 2 && hasFailedTwice && (end ?? NaN) - (start ?? NaN) < backOffResetMs;
	const failsAgain = now !== undefined && isRunning(status) && readContainerHistory(status, now).state === 'crash-loop';
	return isRestarted && !(ended && isLost(ended)) && (hasJustFailed || failsAgain)
		? t('container {0} keeps crashing: {1}', name, endWords(ended))
		: undefined;
}

/** Source: Kubernetes, the kubelet forgets earlier crashes after a run of this length. */
const backOffResetMs = 600_000;
