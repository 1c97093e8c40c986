import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { digestOwnLog, type LogExplanation, type LogReason } from '../../logs/explain.ts';
import { nameFault } from '../../logs/fault-names.ts';
import { findStartFailure } from '../../logs/start-failure.ts';
import { explainUnreachablePeers } from '../../logs/peers/unreachable-peers.ts';
import type { FileError, FileErrors } from '../../model/derived-facts.ts';
import type { HostComponent } from '../../model/host.ts';
import { conditionOf, findHistory, needsOf, catchUpMs, withDependents } from '../analysis/condition.ts';
import {
	explainLastRun,
	explainRun,
	finalError,
	hasStopTimedOut,
	presentLines,
	waitsOnlyForEtcd,
} from '../analysis/last-log.ts';
import { locateOn } from '../analysis/locate.ts';
import { agentOf, isRead, layerOf, placeIn, placeOfData, type Machine } from '../analysis/machine.ts';
import { findEndedRun } from '../analysis/runs.ts';
import { findFormerData, readLog } from '../analysis/steps.ts';
import { startOf, stepsOfMachineChanges } from '../changes/machine-steps.ts';
import { conditionInWords } from '../checks/component-down.ts';
import { explainDenied } from './explain-access.ts';
import { explainEmptyServer } from './explain-empty-server.ts';
import { explainFile, findErrorsOf } from './explain-file.ts';
import { explainLaunch, explainMissingSettings, explainRefusedUnit } from './explain-launch.ts';
import { fromLog, quoteError } from './explain-log.ts';
import { explainMissingCertificate } from './explain-missing-certificate.ts';
import { reasonOfKubelet } from './explain-pod-start.ts';
import { explainByWarning, explainProbe } from './explain-probe.ts';
import { listensElsewhere, notRestarted, suspended } from './explain-process.ts';
import { serviceStopped, type HostExplanation, type Reason } from './explanation.ts';

/** Explains a component that does not work although all that it needs works. Undefined if it only starts, or fails for a moment. */
export function explainComponent(
	one: HostComponent,
	machine: Machine,
	lint: FileErrors | undefined,
	events: readonly string[],
): HostExplanation | undefined {
	const { state } = machine;
	const log = explainRuns(one, machine);
	const isStarting = conditionOf(one, state) === 'starting';
	const isPassing = (isStarting && !hasFailed(one, machine, log)) || isHiccup(one, log);
	const reason =
		explainEmptyServer(one, machine) ??
		suspended(one, machine) ??
		explainRefusedUnit(one, machine) ??
		explainMissingSettings(one, machine) ??
		explainMissingCertificate(one, machine) ??
		explainDenied(one, machine, log) ??
		explainProbe(one, machine, isStarting) ??
		(isPassing ? undefined : notRestarted(one, machine, lint, log.reasons[0])) ??
		explainStart(one, machine, log, lint?.errors ?? []) ??
		explainLaunch(one, machine) ??
		listensElsewhere(one, machine) ??
		(isPassing ? undefined : (explainByWarning(one, machine, lint, log, events) ?? unexplained(one, machine, log)));
	return (
		reason && {
			machine,
			program: one.component,
			layer: layerOf(one),
			components: withDependents([one], state),
			findings: [],
			...reason,
			evidence: [conditionInWords(one, machine), ...(reason.evidence ?? [])],
		}
	);
}

/** In a crash loop, the run that has ended shows the reason, whatever the present one has logged so far. */
function explainRuns(one: HostComponent, { state }: Machine): LogExplanation {
	const latest = explainLastRun(one, state);
	const ended = findHistory(one, state).state === 'crash-loop' ? findEndedRun(one) : undefined;
	const isEnough = latest.ending !== undefined || latest.reasons.some(({ isSymptom }) => !isSymptom);
	return ended && !isEnough ? explainRun(ended.lines, one.component) : latest;
}

/** By an error in its files, or by its log. */
function explainStart(
	one: HostComponent,
	machine: Machine,
	log: LogExplanation,
	lint: readonly FileError[],
): Reason | undefined {
	const { state } = machine;
	const isStarting = conditionOf(one, state) === 'starting';
	const logged = log.reasons.find(({ isSymptom }) => !isSymptom) ?? reasonOfKubelet(one, state);
	// The probes of a diagnosis make etcd log this.
	const isSilent = presentLines(one, state).every(line => line.includes('rejected connection'));
	// A running program also logs errors that it overcomes.
	const isStuck = !one.process || log.ending !== undefined || isSilent;
	const reasons = logged && (!isStarting || isStuck || outlastsWaiting(logged)) ? [logged] : [];
	const errors = findErrorsOf(one, machine, lint);
	const failure = findStartFailure({ reasons, errors, isStarting });
	if (failure?.kind === 'file') {
		return {
			...explainFile(failure.error, failure.logged?.line, one, machine),
			fault: failure.logged && nameFault(failure.logged)?.fault,
			findings: errors.map(({ finding }) => finding),
		};
	}
	const [reason] = reasons;
	return (
		reason && ((reason.id === 'etcd-data-lost' && emptyFolder(reason, one, machine)) || fromLog(reason, one, machine))
	);
}

/** No start overcomes a mistake in its setup, or the data of another cluster. */
function outlastsWaiting({ layer, line }: LogReason): boolean {
	return layer === 'setup' || line.includes('cluster ID mismatch');
}

/** Whether a run ended for another reason than that what it needs was not there yet. */
function hasFailed(one: HostComponent, { state }: Machine, { ending, reasons }: LogExplanation): boolean {
	const starts = needsOf(one, state).map(({ process }) => process?.startedAt ?? state.now);
	const isError = ending === 'error' || (ending === undefined && finalError(one, state) !== undefined);
	return isError && (reasons.length === 0 || state.now - Math.max(...starts, 0) > catchUpMs);
}

/** An election or a slow read fails this check once. With a lasting fault, the API server logs the errors of its etcd client. */
function isHiccup(one: HostComponent, { reasons }: LogExplanation): boolean {
	return one.process !== undefined && waitsOnlyForEtcd(one) && reasons.length === 0;
}

/** The data can still be on the host. */
function emptyFolder(reason: LogReason, one: HostComponent, machine: Machine): Reason | undefined {
	const { path } = machine.state.etcdData ?? {};
	return path === undefined
		? undefined
		: {
				...fromLog(reason, one, machine),
				because: t('etcd started without its former data in {0}', path),
				location: locateOn(machine, placeOfData(one, machine.state)),
				beforeReplacement: [{ ...findFormerData(machine), isProof: true }],
			};
}

/** Says only what was seen. */
function unexplained(one: HostComponent, machine: Machine, log: LogExplanation): Reason {
	const { component, unit, process } = one;
	const [symptom] = log.reasons;
	const hasDependents = withDependents([one], machine.state).length > 1;
	const error = log.ending === 'error' ? log.lastError : finalError(one, machine.state);
	const hasError = log.ending === 'error' || error !== undefined;
	// systemd always restarts K3s and RKE2, so their unit stays failed only after a stop that was not clean.
	const isRestarted = ['k3s', 'rke2'].includes(component) && unit?.result !== 'start-limit-hit';
	const isOff = unit?.active === 'inactive' || (unit?.active === 'failed' && isRestarted);
	const isStopped = unit !== undefined && isOff && (unit.result === 'success' || !hasError);
	if (unit && !process && (isStopped || hasStopTimedOut(one))) {
		return {
			...serviceStopped(),
			key: component,
			because: hasDependents ? t('{0} is not running', component) : t('its unit is stopped'),
			evidence: [t('The unit {0} is inactive ({1}).', unit.name, unit.enabled ?? t('stopped'))],
			steps: stepsOfMachineChanges([startOf(one, machine)], machine),
		};
	}
	if (symptom) {
		return { ...fromLog(withAllPeers(symptom, one), one, machine), layer: layerOf(one), isSymptom: true };
	}
	const unknown = { id: 'host/component-fails', title: t('Not working'), isSymptom: true };
	if (error !== undefined) {
		return {
			...unknown,
			title: t('Exited with an error'),
			isSymptom: false,
			...quoteError(
				t('{0} exits with this error: {1}', component, wholeMessage(error).replace(/\.$/, '')),
				error,
				one,
				machine,
			),
		};
	}
	return { ...unknown, ...describeSilentFailure(one, machine, log) };
}

/** A member works without one peer. */
function withAllPeers(symptom: LogReason, { component, log }: HostComponent): LogReason {
	const isOfPeer = component === 'etcd' && symptom.target === 'etcd-peer';
	const all = isOfPeer && log ? explainUnreachablePeers(digestOwnLog(log.lines, component), component) : undefined;
	return all ? { ...symptom, because: all.because, steps: all.steps, stepsOnHost: all.steps } : symptom;
}

function describeSilentFailure(
	one: HostComponent,
	machine: Machine,
	log: LogExplanation,
): Omit<Reason, 'id' | 'title'> {
	const { component, process } = one;
	const hasDependents = withDependents([one], machine.state).length > 1;
	const { isSaved, nodeName } = machine.state;
	const isUnsaved = isSaved === true && !one.log;
	const reader = one.log || one.unit ? one : (agentOf(machine.state) ?? one);
	const state = process ? t('{0} is running, but not working', component) : t('{0} is not running', component);
	const isKilled = log.ending === 'signal' && one.supervisor === 'static-pod';
	return {
		key: component,
		because: hasDependents ? state : t('something failed that Quorum could not identify'),
		evidence: [
			isRead(machine.state, 'logs') && !isUnsaved
				? t('Quorum found no cause in its log.')
				: t('Its log could not be read.'),
			...(isKilled ? [t('Its last run was stopped by a signal, as after a failed liveness probe.')] : []),
		],
		location: isKilled ? locateOn(machine, placeIn(one, machine.state, 'livenessProbe')) : undefined,
		steps: [
			isUnsaved && !one.unit && nodeName !== undefined
				? diagnoseHosts(t('Read the end of the {0} log.', component), [nodeName])
				: readLog(reader, machine, t('Read the end of the {0} log.', reader.component)),
		],
	};
}
