import { parseQuantity } from '../../../base/formats/kubernetes-quantity.ts';
import { t } from '../../../base/localize.ts';
import { withoutSecretsIn } from '../../../base/secrets.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import { explainPodError } from '../../../logs/explain.ts';
import { kubectl, manual, type ManualStep } from '../../../model/action.ts';
import { fieldOf, itemsOf, textOf } from '../../../model/kubernetes.ts';
import { installationOf } from '../../../procedures/find-installation.ts';
import { onObject } from '../../steps/object-steps.ts';
import { setMemoryLimit } from '../../steps/template-steps.ts';
import { lastWordsOf } from '../backends.ts';
import { endWords } from '../endings.ts';
import { waitsForSandbox } from '../pod-network.ts';
import { containersOf, containerStatusesOf, isRunning } from '../pods.ts';
import { hasCrashed, hasEndedItself, readContainerHistory } from '../workloads/container-history.ts';
import { crashDetail } from '../workloads/waiting.ts';
import { declaredPortsOf, type ApplicationFacts, type ContainerFault, type Suspect } from './container-fault.ts';
import { lastErrorIn } from './last-error.ts';
import { findNamedService } from './named-service.ts';

/** What the runtime said when it could not start the container. */
function findStartError({ status: { waiting, ended } }: Suspect): string | undefined {
	const isNow = /^(?:(?:Run|Create)ContainerError|PostStartHookError)$/.test(waiting?.reason ?? '');
	const isLast = /^(?:StartError|ContainerCannotRun)$/.test(ended?.reason ?? '');
	// `kubectl describe` does not print the message of a waiting container.
	const message = (isNow && waiting?.message) || (isLast && ended?.message);
	return message ? wholeMessage(withoutSecretsIn(message)) : undefined;
}

/** The error of runc, if the limit is too low even for the start of a sandbox or a container. */
export function findKillAtStart(suspect: Suspect): string | undefined {
	const { pod, spec, events } = suspect;
	const ofSandbox = waitsForSandbox(pod) ? events.filter(({ reason }) => reason === 'FailedCreatePodSandBox') : [];
	return fieldOf(spec, 'resources', 'limits', 'memory') === undefined
		? undefined
		: [findStartError(suspect), ...ofSandbox.map(({ message }) => message)].find(each => each?.includes('OOM-killed'));
}

export function findMemoryFault(suspect: Suspect, facts: ApplicationFacts): ContainerFault | undefined {
	const { pod, status, spec } = suspect;
	const atStart = findKillAtStart(suspect);
	const goesOn = (): boolean => !isRunning(status) || readContainerHistory(status, facts.now).state === 'crash-loop';
	if (atStart === undefined && !(status.ended?.reason === 'OOMKilled' && goesOn())) {
		return undefined;
	}
	const limit = textOf(spec, 'resources', 'limits', 'memory');
	const effect = atStart === undefined ? 'restarts' : 'cannot-start';
	const common = { kind: 'memory', effect, detail: wholeMessage(atStart ?? endWords(status.ended)) } as const;
	if (limit === undefined) {
		const text = t('Set a memory request that covers what the application uses, so that its node has room for it.');
		return {
			...common,
			because: t('a container is running out of memory'),
			field: ['resources'],
			steps: () => [manual(text)],
		};
	}
	const text = t(
		'Set LIMIT to a higher memory limit, also in the manifest. If the use keeps growing, look for a leak or a heap size above the limit.',
	);
	return {
		...common,
		because: t('a container needs more memory than its limit of {0}', limit),
		evidence: (parseQuantity(limit) ?? Infinity) < 2 ** 20 ? [t('This limit is less than 1 MiB. Check its unit.')] : [],
		field: ['resources', 'limits', 'memory'],
		steps: () => [manual(text, setMemoryLimit(facts, pod, status.name))],
	};
}

export function findStartFault(suspect: Suspect, facts: ApplicationFacts): ContainerFault | undefined {
	const detail = isRunning(suspect.status) ? undefined : findStartError(suspect);
	if (detail === undefined) {
		return undefined;
	}
	const common = { kind: 'crash', effect: 'cannot-start', detail } as const;
	const [, command] =
		/exec: \\?"([^"\\]{1,300})\\?": |executable file `([^`]{1,300})`/.exec(detail)?.filter(Boolean) ?? [];
	if (command === undefined) {
		const known = explainPodError(detail);
		if (known) {
			return { ...common, because: known.because, field: [], steps: () => known.steps(installationOf(facts)) };
		}
		const text = t("Read the pod's events, and fix what they report.");
		return {
			...common,
			because: t('the container runtime reports "{0}"', detail.split(': ').slice(-3).join(': ')),
			field: [],
			steps: () => [manual(text, { calls: [onObject('describe', suspect.pod)] })],
			isVague: true,
		};
	}
	return {
		...common,
		because: /permission denied|is a directory/.test(detail)
			? t('the command {0} is not executable', command)
			: t('the command {0} is not in the image', command),
		field: [['command', 'args'].find(field => fieldOf(suspect.spec, field) !== undefined) ?? 'image'],
		steps: () => [manual(t('Correct the command of the container, or use an image in which it can run.'))],
	};
}

/** The kubelet refuses the container before it asks the runtime. A missing Secret or ConfigMap has a cause of its own. */
export function findConfigurationFault({ pod, status: { waiting }, spec }: Suspect): ContainerFault | undefined {
	if (waiting?.reason !== 'CreateContainerConfigError' || waiting.message === '') {
		return undefined;
	}
	const detail = wholeMessage(withoutSecretsIn(waiting.message));
	const common = { kind: 'crash', effect: 'cannot-start', detail } as const;
	if (/runAsNonRoot|non-root policy/.test(detail)) {
		const text = t('Set runAsUser to the numeric ID of a user other than root, with which the application can run.');
		return {
			...common,
			because: t('runAsNonRoot is set, but the user of a container is root or has no numeric ID'),
			field: [fieldOf(spec, 'securityContext') === undefined ? 'image' : 'securityContext'],
			steps: () => [manual(text)],
		};
	}
	const text = t("Read the pod's events, and fix what they report.");
	return {
		...common,
		because: t('the kubelet reports "{0}"', detail),
		field: [],
		steps: () => [manual(text, { calls: [onObject('describe', pod)] })],
		isVague: true,
	};
}

export function findCrash(suspect: Suspect, facts: ApplicationFacts): ContainerFault | undefined {
	const { pod, status } = suspect;
	const { name, waiting, ended } = status;
	if (
		waiting?.reason !== 'CrashLoopBackOff' &&
		crashDetail(pod, status, facts.now) === undefined &&
		!isOnNextTry(suspect, facts.now)
	) {
		return undefined;
	}
	const message = withoutSecretsIn(ended?.message ?? '');
	const error = lastWordsOf(facts.podLogs ?? [], pod, name) ?? lastErrorIn(message.split('\n'), name);
	// The message can be the whole end of the log.
	const detail = endWords(ended && { ...ended, message: '' });
	const common = { kind: 'crash', effect: 'restarts', detail, field: [], steps: (): ManualStep[] => [] } as const;
	const reason =
		findSharedPort(suspect, error) ?? (error === undefined ? undefined : explainError(suspect, error, facts));
	if (reason) {
		const quote = error === undefined || reason.because.includes(error) ? [] : [t('Its last error: {0}', error)];
		const doubt =
			ended?.exitCode === 0
				? [t('The error can also be harmless. A command that is meant to end belongs in a Job.')]
				: [];
		return { ...common, ...reason, evidence: [...quote, ...(reason.evidence ?? []), ...doubt] };
	}
	if (ended?.exitCode === 0) {
		const text = t('Keep the process in the foreground. If it is meant to end, run it as a Job.');
		return { ...common, because: t("a container's command exits without an error"), steps: () => [manual(text)] };
	}
	const code = ended?.exitCode;
	const because = code === undefined ? t('a container keeps crashing') : t('a container exits with code {0}', code);
	return { ...common, because, isVague: true };
}

/** It has crashed several times, and nothing shows that its present run gets any further. */
function isOnNextTry({ status, events }: Suspect, now: number): boolean {
	const { lastStart = 0 } = readContainerHistory(status, now);
	const isProbed = events.some(({ reason, last }) => reason === 'Unhealthy' && last > lastStart);
	const isUnready = isRunning(status) && !status.ready && !isProbed;
	return isUnready && status.restarts >= 3 && hasEndedItself(status.ended) && hasCrashed(status, now);
}

type Reason = Pick<ContainerFault, 'because'> & Partial<ContainerFault>;

/** The containers of a pod have one network. Without the error, the declared ports decide. */
function findSharedPort({ pod, status, spec }: Suspect, error: string | undefined): Reason | undefined {
	const running = containerStatusesOf(pod).flatMap(each =>
		isRunning(each) && each.name !== status.name ? each.name : [],
	);
	const others = containersOf(pod.spec).filter(each => running.includes(textOf(each, 'name') ?? ''));
	if (
		error !== undefined &&
		!/address (?:already )?in use|port \d{1,5} (?:is|was) already in use|EADDRINUSE/i.test(error)
	) {
		return undefined;
	}
	const steps = () => [manual(t('Let one of the containers listen on another port, and change its containerPort.'))];
	for (const [index, { number, protocol }] of declaredPortsOf(spec).entries()) {
		const other = others.find(each =>
			declaredPortsOf(each).some(one => one.number === number && one.protocol === protocol),
		);
		if (other) {
			const [a = '', b = ''] = [status.name, textOf(other, 'name') ?? ''].sort();
			const field = ['ports', index, 'containerPort'];
			return { because: t('the containers {0} and {1} both use port {2}', a, b, number), field, steps };
		}
	}
	return error !== undefined && others.length > 0 && fieldOf(pod, 'spec', 'hostNetwork') !== true
		? { because: t('a port is in use, probably by another container of the pod'), field: ['ports'], steps }
		: undefined;
}

function explainError({ pod, spec }: Suspect, error: string, facts: ApplicationFacts): Reason {
	const { namespace } = pod.metadata;
	const { service, needsDns, mistake, hint } = findNamedService(error, namespace, facts);
	if (mistake !== undefined) {
		const text = t('Correct the address in the variables or the configuration of the container, or add the Service.');
		const steps = () => [manual(text, { calls: [kubectl(`--namespace=${namespace}`, 'get', 'services')] })];
		return { because: mistake, evidence: hint ? [hint] : [], field: ['env'], steps };
	}
	const because = t('a container exits with "{0}"', error);
	const mounts = /permission denied|not permitted|read-only file/i.test(error) ? itemsOf(spec, 'volumeMounts') : [];
	const index = mounts.findIndex(mount => error.includes(textOf(mount, 'mountPath') ?? '\n'));
	if (index < 0) {
		return { because, service, needsDns };
	}
	const text = t(
		'{0} is a volume. Compare its owner and readOnly with runAsUser and fsGroup of the pod.',
		textOf(mounts[index], 'mountPath') ?? '',
	);
	return { because, field: ['volumeMounts', index], steps: () => [manual(text)] };
}
