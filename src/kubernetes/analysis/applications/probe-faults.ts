import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import { manual, type Step } from '../../../model/action.ts';
import { classifyHistory } from '../../../model/history.ts';
import { conditionOf, fieldOf, itemsOf, numberOf, textOf } from '../../../model/kubernetes.ts';
import { objectChangeStep, onlyIf } from '../../steps/change-steps.ts';
import { findPortPatch } from '../../steps/template-steps.ts';
import { lastWordsOf } from '../backends.ts';
import { lookUp } from '../lookup.ts';
import { containersOf, isRunning } from '../pods.ts';
import { findBadRollout, followsTemplate, hasReadyTwin } from '../workloads/bad-rollout.ts';
import { readContainerHistory } from '../workloads/container-history.ts';
import { declaredPortsOf, handlerOf, probedPortOf, probeFields } from './container-fault.ts';
import type { ApplicationFacts, ContainerFault, ProbeField, Suspect } from './container-fault.ts';
import { findNamedService } from './named-service.ts';

export interface ProbeFault extends ContainerFault {
	readonly probe: ProbeField;
	/** Waiting does not end it. Otherwise the container can be one that starts slowly. */
	readonly isLasting: boolean;
}

/** A probe that fails. `answer` is from its last event. */
interface Failing extends Suspect {
	readonly probe: ProbeField;
	readonly answer: string | undefined;
	readonly kills: boolean;
}

const probes = {
	startupProbe: { word: 'Startup', name: () => t('the startup probe') },
	livenessProbe: { word: 'Liveness', name: () => t('the liveness probe') },
	readinessProbe: { word: 'Readiness', name: () => t('the readiness probe') },
};

/** Quorum default: until then, an application can refuse connections or lack its routes. */
const listensMs = 60_000;
/** After 25 events about an object, the kubelet reports one in five minutes, of any reason. */
const eventGapMs = 1_800_000;

/** The probe that restarts a container again and again, or that keeps it from being ready. */
export function findProbeFault(suspect: Suspect, facts: ApplicationFacts): ProbeFault | undefined {
	const { status, spec, events } = suspect;
	const failing = probeFields
		.filter(probe => fieldOf(spec, probe) !== undefined)
		.map((probe): Failing => ({ ...suspect, probe, answer: findAnswer(suspect, probe), kills: false }));
	const killing = failing.find(each => isKilledBy(each, facts.now));
	if (killing) {
		return judge({ ...killing, kills: true }, facts);
	}
	const hasStarted = fieldOf(status.json, 'started') ?? !events[0]?.message.startsWith('Startup');
	const awaited = failing.find(({ probe }) => probe === (hasStarted ? 'readinessProbe' : 'startupProbe'));
	return awaited && isRunning(status) && !status.ready ? judge(awaited, facts) : undefined;
}

/** An event does not name its container, so one about another port is that of another container. */
function findAnswer({ events, spec }: Suspect, probe: ProbeField): string | undefined {
	const [start, own] = [`${probes[probe].word} probe `, probedPortOf(spec, probe)];
	const event = events.find(({ message }) => message.startsWith(start) && (!own || (portIn(message) ?? own) === own));
	return event && wholeMessage(event.message, 300);
}

function portIn(message: string): number | undefined {
	return Number(/(?:dial tcp |service "|Get "https?:\/\/)[\da-f.:[\]]{1,47}:(\d{1,5})/.exec(message)?.[1]) || undefined;
}

function isKilledBy(failing: Failing, now: number): boolean {
	const { status, probe, answer, events } = failing;
	const { lastStart, lastEnd, lastLifeMs, isBackingOff } = readContainerHistory(status, now);
	if (probe === 'readinessProbe' || !status.ended || status.ended.reason === 'OOMKilled') {
		return false;
	}
	const start = `Container ${status.name} failed ${probes[probe].word.toLowerCase()} probe`;
	const kill = events.find(({ message, last }) => message.startsWith(start) && last > (lastEnd ?? 0) - eventGapMs);
	const lives = { ends: status.restarts, endsSeen: kill?.count, lastStart, lastEnd, lastLifeMs, isBackingOff };
	const at = isRunning(status) ? now : (lastEnd ?? now);
	if (classifyHistory({ ...lives, now: 'running' }, at).state !== 'crash-loop') {
		return false;
	}
	const isSignaled = [137, 143].includes(status.ended.exitCode ?? 0);
	const hasOtherKiller = events.some(({ message }) => message.startsWith(`Container ${status.name} failed `));
	return (
		kill !== undefined || (isSignaled && !hasOtherKiller && (answer !== undefined || fitsProbe(failing, lastLifeMs)))
	);
}

/** Without events: whether a run lasted as long as the probe takes to fail, and the kubelet to end it. */
function fitsProbe(failing: Failing, lifeMs = NaN): boolean {
	const { delay, period, failures, timeout } = timingOf(failing);
	const grace = numberOf(failing.pod, 'spec', 'terminationGracePeriodSeconds') ?? 30;
	const [least, most] = [delay + (failures - 1) * period, delay + (failures + 1) * Math.max(period, timeout) + grace];
	return lifeMs >= (least - 1) * 1000 && lifeMs <= (most + 5) * 1000;
}

/** In seconds, with the defaults of Kubernetes. */
function timingOf({ spec, probe }: Failing) {
	return {
		delay: numberOf(spec, probe, 'initialDelaySeconds') ?? 0,
		period: numberOf(spec, probe, 'periodSeconds') ?? 10,
		failures: numberOf(spec, probe, 'failureThreshold') ?? 3,
		timeout: numberOf(spec, probe, 'timeoutSeconds') ?? 1,
	};
}

type Reason = Pick<
	ContainerFault,
	'because' | 'field' | 'replacement' | 'steps' | 'isVague' | 'evidence' | 'service' | 'needsDns'
> & {
	/** How long the container must have run for this to be a mistake. */
	readonly provedAfterMs?: number;
};

function judge(failing: Failing, facts: ApplicationFacts): ProbeFault {
	const { status, probe, answer, kills } = failing;
	const { provedAfterMs = Infinity, ...reason } = withLastError(findReason(failing, facts), failing, facts);
	const { delay, period, failures } = timingOf(failing);
	const { lastStart = 0 } = readContainerHistory(status, facts.now);
	// A startup probe says how long the start can take.
	const allowedMs = (delay + (probe === 'startupProbe' ? period * failures : 0)) * 1000;
	const unseen = kills
		? t(
				'Each run ends when {0} would have failed {1} {1|time|times}. No event confirms this.',
				probes[probe].name(),
				failures,
			)
		: t('It is running, but not ready. No event shows the result of the probe.');
	return {
		...reason,
		kind: 'probe',
		probe,
		effect: kills ? 'restarts' : 'is-unready',
		detail: answer ?? unseen,
		isLasting: kills || facts.now - lastStart - allowedMs > provedAfterMs,
	};
}

/** The log of a running container can be old, so its error is only quoted, and leads to a fault of DNS or of a Service. */
function withLastError(reason: Reason, { pod, status }: Failing, facts: ApplicationFacts): Reason {
	const error = reason.isVague ? lastWordsOf(facts.podLogs ?? [], pod, status.name) : undefined;
	if (error === undefined) {
		return reason;
	}
	const { service, needsDns } = findNamedService(error, pod.metadata.namespace, facts);
	return { ...reason, evidence: [t('Its last error: {0}', error), ...(reason.evidence ?? [])], service, needsDns };
}

/** Source: Kubernetes, pkg/probe. A gRPC probe reports a refused connection as a timeout. */
const answers = {
	refused: /connection refused|failed to connect service/,
	protocol: /malformed HTTP|HTTP response to HTTPS client|not look like a TLS handshake|not implement the grpc health/,
	timeout: /deadline exceeded|timed out|i\/o timeout|did not complete within/,
};

function findReason(failing: Failing, facts: ApplicationFacts): Reason {
	const { pod, spec, probe, answer = '', kills } = failing;
	const [name, handler = 'exec'] = [probes[probe].name(), handlerOf(fieldOf(spec, probe))];
	const port = probedPortOf(spec, probe) ?? portIn(answer);
	const [declared, ofPod] = [declaredPortsOf(spec), containersOf(pod.spec).flatMap(declaredPortsOf)];
	const { delay, period, failures, timeout } = timingOf(failing);
	const say = (text: string) => () => [manual(text)];
	const isRefused = answers.refused.test(answer);
	// Istio redirects each probe to its sidecar, on a port that it does not declare.
	const isRedirected = textOf(spec, probe, handler, 'path')?.startsWith('/app-health/') === true;
	if (port && declared[0] && (isRefused || !answer) && !isRedirected && !ofPod.some(({ number }) => number === port)) {
		const numbers = declared.map(({ number }) => String(number));
		return {
			because: t('{0} connects to port {1}, but the container declares {2}', name, port, namesOf(numbers)),
			field: [probe, handler, 'port'],
			replacement: declared.length === 1 ? { from: port, to: declared[0].number } : undefined,
			steps: () => [correctPort(failing, port, facts)],
			provedAfterMs: listensMs,
		};
	}
	if (port && answers.protocol.test(answer)) {
		const protocol = handler === 'grpc' ? 'gRPC' : (textOf(spec, probe, handler, 'scheme') ?? 'HTTP');
		return {
			because: t('{0} uses {1}, but port {2} responds in another protocol', name, protocol, port),
			field: [probe, handler],
			steps: say(t('Use the kind of probe that fits the port: httpGet with the right scheme, grpc or tcpSocket.')),
			provedAfterMs: 0,
		};
	}
	const [, code] = /statuscode: (40[0-5])/.exec(answer) ?? [];
	if (code !== undefined) {
		return {
			because:
				code === '404'
					? t('{0} requests a path that does not exist (HTTP 404)', name)
					: t('the application rejects the request of {0} (HTTP {1})', name, code),
			field: [probe, handler, code === '400' ? 'scheme' : 'path'],
			steps: say(t('Set the path and the scheme of the probe to a health endpoint that needs no login.')),
			provedAfterMs: listensMs,
		};
	}
	const cpu = textOf(spec, 'resources', 'limits', 'cpu');
	const evidence = cpu === undefined ? [] : [t('Its CPU limit is {0}, which can slow it down.', cpu)];
	if (port && isRefused && kills) {
		const seconds = delay + period * failures;
		return {
			because: t('{0} kills the container after about {1} s, before it listens on port {2}', name, seconds, port),
			evidence,
			field: [probe],
			steps: say(
				t(
					'Allow more time with a startup probe, or raise failureThreshold. If the application never listens on this port, its log shows why.',
				),
			),
		};
	}
	if (!isRefused && answers.timeout.test(answer)) {
		return {
			because: t('{0} gets no response within {1} s', name, timeout),
			evidence,
			field: [probe, 'timeoutSeconds'],
			steps: say(t('If the application is only slow, raise timeoutSeconds of the probe, or its CPU limit.')),
			isVague: true,
		};
	}
	return {
		because: port && isRefused ? t('{0} finds nothing listening on port {1}', name, port) : t('{0} fails', name),
		field: [probe],
		steps: () => [],
		isVague: true,
	};
}

function correctPort(failing: Failing, wrong: number, facts: ApplicationFacts): Step {
	const [declared, second] = declaredPortsOf(failing.spec);
	const patch =
		declared && !second ? findPortPatch(facts, failing.pod, failing.status.name, wrong, declared.number) : undefined;
	if (!declared || !patch) {
		return manual(t('Set the port of the probe to the one on which the application listens, also in its manifest.'));
	}
	const workload = lookUp(facts, patch.object);
	const step = objectChangeStep(patch);
	const isKnown =
		failing.answer !== undefined &&
		declared.protocol === 'TCP' &&
		workload !== undefined &&
		followsTemplate(workload) &&
		!mayHaveOtherPort(failing, wrong, declared.number, facts);
	return isKnown ? step : onlyIf(t('If the application listens as its container declares:'), step);
}

/** The kubelet writes the first conditions of a pod within this time. Quorum default. */
const firstStatusMs = 10_000;

/** Whether the application can have a port for its probe that it does not declare, and fail for another reason. */
function mayHaveOtherPort(failing: Failing, wrong: number, declared: number, facts: ApplicationFacts): boolean {
	const { pod, spec, status, probe, kills } = failing;
	const unreadyAt = Date.parse(conditionOf(pod, 'Ready')?.lastTransitionTime ?? '');
	const wasReady = unreadyAt - Date.parse(textOf(pod, 'status', 'startTime') ?? '') > firstStatusMs;
	const before = containersOf(findBadRollout(facts, pod)?.before).find(each => textOf(each, 'name') === status.name);
	const words = [...itemsOf(spec, 'command'), ...itemsOf(spec, 'args')].join(' ');
	return (
		// Between two kills, a pod can be ready without passing this probe.
		(!kills && (wasReady || hasReadyTwin(facts, pod))) ||
		(probedPortOf(before, probe) ?? declared) !== declared ||
		words.split(/\D+/).includes(String(wrong))
	);
}
