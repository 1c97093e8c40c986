import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { LogExplanation, LogReason } from '../../logs/explain.ts';
import { findStartFailure } from '../../logs/start-failure.ts';
import type { Step } from '../../model/action.ts';
import type { FileError } from '../../model/derived-facts.ts';
import type { HostComponent } from '../../model/host.ts';
import { conditionOf, needsOf, withDependents } from '../analysis/condition.ts';
import { explainLastRun, finalError, presentLines, waitsOnlyForEtcd } from '../analysis/last-log.ts';
import { agentOf, isRead, layerOf, placeIn, placeOfData, placeOfFlag, type Machine } from '../analysis/machine.ts';
import { enabling, findFormerData, readLog, run, startAgain, unitOf } from '../analysis/steps.ts';
import { conditionInWords } from '../checks/component-down.ts';
import { explainFile, findErrorsOf } from './explain-file.ts';
import { reasonOfKubelet } from './explain-pod-start.ts';
import { listensElsewhere, suspended } from './explain-process.ts';
import { componentFails, serviceStopped, type HostExplanation, type Reason } from './explanation.ts';
import { locateOn } from '../analysis/locate.ts';

/** Explains a component that does not work although all that it needs works. Undefined if it only starts, or fails for a moment. */
export function explainComponent(
	one: HostComponent,
	machine: Machine,
	lint: readonly FileError[],
): HostExplanation | undefined {
	const { state } = machine;
	const log = explainLastRun(one, state);
	const isStarting = conditionOf(one, state) === 'starting';
	const reason =
		suspended(one, machine) ??
		explainStart(one, machine, log, lint) ??
		listensElsewhere(one, machine) ??
		((isStarting && !hasFailed(one, machine, log)) || isHiccup(one, log) ? undefined : unexplained(one, machine, log));
	return (
		reason && {
			machine,
			layer: layerOf(one),
			components: withDependents([one], state),
			findings: [],
			...reason,
			evidence: [conditionInWords(one, machine), ...(reason.evidence ?? [])],
		}
	);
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
	const reasons = logged && (!isStarting || isStuck || logged.layer === 'setup') ? [logged] : [];
	const errors = findErrorsOf(one, machine, lint);
	const failure = findStartFailure({ reasons, errors, isStarting });
	if (failure?.kind === 'file') {
		return {
			...explainFile(failure.error, failure.logged, one, machine),
			findings: errors.map(({ finding }) => finding),
		};
	}
	const [reason] = reasons;
	return (
		reason && ((reason.id === 'etcd-data-lost' && emptyFolder(reason, one, machine)) || fromLog(reason, one, machine))
	);
}

/** Quorum default: an API server that starts before etcd exits after 20 s, and is started again after 10 s. */
const settledMs = 45_000;

/** Whether a run ended for another reason than that what it needs was not there yet. */
function hasFailed(one: HostComponent, { state }: Machine, { ending, reasons }: LogExplanation): boolean {
	const starts = needsOf(one, state).map(({ process }) => process?.startedAt ?? state.now);
	const isError = ending === 'error' || (ending === undefined && finalError(one, state) !== undefined);
	return isError && (reasons.length === 0 || state.now - Math.max(...starts, 0) > settledMs);
}

/** An election or a slow read fails this check once. With a lasting fault, the API server logs the errors of its etcd client. */
function isHiccup(one: HostComponent, { reasons }: LogExplanation): boolean {
	return one.process !== undefined && waitsOnlyForEtcd(one) && reasons.length === 0;
}

function fromLog(reason: LogReason, one: HostComponent, machine: Machine): Reason {
	const { flag, path, address, needsReplacement } = reason;
	const user = reason.id.endsWith('/permission') ? 'runAsUser' : undefined;
	const named = [user, path, address].filter(text => text !== undefined);
	const { state } = machine;
	// A pod also fails at a setting of the runtime or the kubelet.
	const services = needsOf(one, state).filter(({ supervisor }) => supervisor === 'service');
	const places = [one, ...services].flatMap(each => placeIn(each, state, ...named) ?? []);
	const place = (flag && placeOfFlag(one, state, flag)) || places[0];
	const steps = reason.steps.map((step): Step => {
		const text = withoutDiagnosis(step.text);
		return text
			? { ...step, text, host: step.host ?? machine.name }
			: readLog(one, machine, t('Fix what the error says.'));
	});
	return {
		...componentFails(),
		layer: reason.layer,
		because: reason.because,
		evidence: [wholeMessage(reason.line)],
		location: locateOn(machine, place),
		needsReplacement,
		steps: needsReplacement || reason.isSymptom ? steps : [...steps, ...startAgain(one, machine)],
	};
}

/** The advice for a pasted line can end with the command that is running now. */
function withoutDiagnosis(text: string): string {
	const sentences = text.split(/(?<=\. |。)/);
	const at = sentences.findIndex(sentence => sentence.includes('`quorum diagnose`'));
	return at < 0 ? text : sentences.slice(0, at).join('').trim();
}

/** The data can still be on the host. */
function emptyFolder(reason: LogReason, one: HostComponent, machine: Machine): Reason | undefined {
	const { path } = machine.state.etcdData ?? {};
	return path === undefined
		? undefined
		: {
				...fromLog(reason, one, machine),
				because: t('etcd started with an empty data directory {0}', path),
				location: locateOn(machine, placeOfData(one, machine.state)),
				beforeReplacement: [findFormerData(machine)],
			};
}

/** Says only what was seen. */
function unexplained(one: HostComponent, machine: Machine, log: LogExplanation): Reason {
	const { component, unit, process } = one;
	const [symptom] = log.reasons;
	const hasDependents = withDependents([one], machine.state).length > 1;
	const error = log.ending === 'error' ? log.lastError : finalError(one, machine.state);
	const hasError = log.ending === 'error' || error !== undefined;
	const isStopped = unit?.active === 'inactive' && (unit.result === 'success' || !hasError);
	if (!process && isStopped) {
		return {
			...serviceStopped(),
			because: hasDependents ? t('{0} is not running', component) : t('its unit is stopped'),
			evidence: [t('The unit {0} is inactive ({1}).', unit.name, unit.enabled ?? t('stopped'))],
			steps: startService(one, machine),
		};
	}
	if (symptom) {
		return { ...fromLog(symptom, one, machine), layer: layerOf(one), isSymptom: true };
	}
	const unknown = { id: 'host/component-fails', title: t('Component fails for an unknown reason'), isSymptom: true };
	if (error !== undefined) {
		return {
			...unknown,
			title: t('Component exits with an error'),
			isSymptom: false,
			because: t('{0} exits with this error: {1}', component, wholeMessage(error).replace(/\.$/, '')),
			steps: [readLog(one, machine, t('Fix what the error says.')), ...startAgain(one, machine)],
		};
	}
	return { ...unknown, ...describeSilentFailure(one, machine, log) };
}

function describeSilentFailure(
	one: HostComponent,
	machine: Machine,
	log: LogExplanation,
): Omit<Reason, 'id' | 'title'> {
	const { component, process } = one;
	const hasDependents = withDependents([one], machine.state).length > 1;
	const reader = one.log || one.unit ? one : (agentOf(machine.state) ?? one);
	const state = process ? t('{0} runs, but does not work', component) : t('{0} is not running', component);
	const isKilled = log.ending === 'signal' && one.supervisor === 'static-pod';
	return {
		because: hasDependents ? state : t('it fails for a reason that Quorum did not find'),
		evidence: [
			isRead(machine.state, 'logs') ? t('Quorum found no cause in its log.') : t('Its log could not be read.'),
			...(isKilled ? [t('Its last run was stopped by a signal, as after a failed liveness probe.')] : []),
		],
		location: isKilled ? locateOn(machine, placeIn(one, machine.state, 'livenessProbe')) : undefined,
		steps: [readLog(reader, machine, t('Read the end of the log of {0}.', reader.component))],
	};
}

function startService(one: HostComponent, machine: Machine): Step[] {
	const unit = unitOf(one);
	const commands = [
		...enabling(one),
		['systemctl', 'start', ...(['etcd', 'k3s', 'rke2'].includes(one.component) ? ['--no-block'] : []), unit],
	];
	return [run(machine, t('Start {0}, unless it was stopped for maintenance or a recovery.', unit), ...commands)];
}
