import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { describeDenial, readDenial, restoreRole } from '../../logs/denial.ts';
import type { LogReason } from '../../logs/explain.ts';
import { findMatchingWarning } from '../../logs/start-failure.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import type { Step } from '../../model/action.ts';
import type { FileErrors } from '../../model/derived-facts.ts';
import type { HostComponent } from '../../model/host.ts';
import { kubeconfigOf } from '../analysis/certificates.ts';
import { layerOf, type Machine } from '../analysis/machine.ts';
import {
	findOngoingErrors,
	findStartError,
	isAboutDuty,
	serverStartIn,
	type OngoingError,
} from '../analysis/ongoing-errors.ts';
import { byHand, starting } from '../analysis/steps.ts';
import { explainFile, findErrorsOf } from './explain-file.ts';
import { fromLog, quoteError } from './explain-log.ts';
import { withoutRbac } from './explain-probe.ts';
import { notRestarted } from './explain-process.ts';
import { accessFails, componentFails, errorRecurs, type HostExplanation, type Reason } from './explanation.ts';

/** What the cluster shows of a component that runs. */
export interface ClusterView {
	/** A sentence that shows that it does no work, such as that its lease is not renewed. */
	readonly idle?: string | undefined;
	/** Its pod has not been ready in this run. */
	readonly isUnready?: boolean;
	/** The messages of the recent warnings about its pod. */
	readonly events: readonly string[];
}

/** Explains a component that passes its probe, if it does no work or keeps logging an error. */
export function explainRunning(
	one: HostComponent,
	machine: Machine,
	lint: FileErrors | undefined,
	view: ClusterView,
): HostExplanation | undefined {
	const errors = findOngoingErrors(one, machine.state);
	const [worst] = errors;
	const isIdle = worst?.weight === 'access' || view.idle !== undefined;
	const reason = isIdle ? explainIdle(one, machine, lint, view, errors) : explainError(errors, one, machine);
	return (
		reason && {
			machine,
			program: one.component,
			layer: layerOf(one),
			components: [one],
			findings: [],
			...reason,
			evidence: [...(view.idle === undefined ? [] : [view.idle]), ...(reason.evidence ?? [])],
		}
	);
}

function explainError(errors: readonly OngoingError[], one: HostComponent, machine: Machine): Reason | undefined {
	const error = errors.find(({ weight }) => weight !== 'other');
	if (!error) {
		return undefined;
	}
	const known = error.weight === 'fault' ? error.reason : undefined;
	const found = known
		? { ...fromLog(known, one, machine), evidence: describeError(error, one, machine) }
		: quoteOngoing(error, one, machine);
	// It works, so nothing is restarted for it.
	const advice = found.steps.filter(({ kind }) => kind === 'manual');
	const steps = known?.isOfClient || known?.target === 'etcd-peer' ? advice.map(withoutHost) : advice;
	const urgentIf = known?.isOfClient ? t('this client matters') : undefined;
	return { ...found, ...errorRecurs(), steps, stillWorks: true, urgentIf };
}

/** Advice about a client or a peer is not for the host that logs its error. A command still runs there. */
function withoutHost(step: Step): Step {
	const { host: _host, ...anywhere } = step;
	return step.calls?.length ? step : anywhere;
}

function explainIdle(
	one: HostComponent,
	machine: Machine,
	lint: FileErrors | undefined,
	{ isUnready, events }: ClusterView,
	errors: readonly OngoingError[],
): Reason | undefined {
	const [error] = errors;
	const evidence = error ? describeError(error, one, machine) : [];
	const outdated = notRestarted(one, machine, lint, error?.reason);
	if (outdated) {
		return { ...outdated, evidence: [...(outdated.evidence ?? []), ...evidence] };
	}
	const warnings = findErrorsOf(one, machine, [...(lint?.errors ?? []), ...(lint?.warnings ?? [])]);
	const matching = findMatchingWarning(warnings, [...errors.map(({ line }) => line), ...events]);
	if (matching) {
		return explainFile(matching.error, matching.line, one, machine);
	}
	const { lines = [], writtenAt } = one.log ?? {};
	const reading = { now: machine.state.now, writtenAt, since: serverStartIn(machine.state) };
	const known = error?.reason ?? (isUnready ? findStartError(lines, one.component, reading) : undefined);
	if (known) {
		const found = {
			...explainAccess(known, one, machine),
			isSymptom: known.isSymptom === true || known.target === 'webhook',
		};
		return error?.reason ? { ...found, evidence } : found;
	}
	if (!error) {
		return undefined;
	}
	const quoted = { ...componentFails(), title: errorRecurs().title, ...quoteOngoing(error, one, machine) };
	return { ...withRestart(quoted, one, machine), isSymptom: !isAboutDuty(error.line) };
}

function quoteOngoing(error: OngoingError, one: HostComponent, machine: Machine): Omit<Reason, 'id' | 'title'> {
	const line = quoteLine(error.line);
	const because = t('{0} keeps logging this error: {1}', one.component, line.replace(/\.$/, ''));
	const evidence = describeError(error, one, machine).filter(sentence => sentence !== line);
	return { ...quoteError(because, error.line, one, machine), evidence };
}

function describeError(
	{ line, count, first, reason }: OngoingError,
	one: HostComponent,
	{ name, state }: Machine,
): string[] {
	const path = reason?.target === 'api-server' ? kubeconfigOf(one, state)?.path : undefined;
	const span = formatRoughly(state.now - (first ?? state.now));
	return [
		...(first === undefined
			? []
			: [t('{0} on {1} has logged the error at least {2} {2|time|times} in {3}.', one.component, name, count, span)]),
		quoteLine(line),
		...(path === undefined ? [] : [t('Its kubeconfig is {0}.', path)]),
	];
}

/** A restart of the kubelet leaves a running pod as it is. The kubelet replaces it only if its manifest changes. */
function withRestart(reason: Reason, one: HostComponent, machine: Machine): Reason {
	const { component, supervisor, process, manifests } = one;
	if (supervisor === 'service' || !process) {
		return reason;
	}
	const isInManifest = manifests.some(path => reason.location?.file.endsWith(path));
	const text = t('If you have changed its kubeconfig, stop the {0} process. The kubelet starts it again.', component);
	const restart =
		isInManifest || !kubeconfigOf(one, machine.state)
			? []
			: [starting(byHand(machine, text, ['kill', String(process.pid)]))];
	return { ...reason, steps: [...reason.steps.filter(({ kind }) => kind === 'manual'), ...restart] };
}

/** A kubelet that does not get through to the API server does not register its Node. */
const ofMissingNode = ['kubernetes/control-plane-node-count', 'kubernetes/etcd-member-without-node'] as const;

function explainAccess(reason: LogReason, one: HostComponent, machine: Machine): Reason {
	const found = withRestart(fromLog(reason, one, machine), one, machine);
	if (reason.target !== 'api-server' || reason.isSymptom) {
		return found;
	}
	const lacksRbac = reason.id === 'api-server/forbidden' ? withoutRbac(machine) : undefined;
	const denial = readDenial(reason.line, one.component);
	// A fault in the state of the component itself is not one of its access.
	const variant = reason.layer !== layerOf(one) && accessFails();
	return {
		...found,
		...variant,
		layer: 'api-server',
		...(one.component === 'kubelet' && { explains: ofMissingNode }),
		...(denial && { key: denial.role, because: describeDenial(denial), steps: [restoreRole(denial)] }),
		...lacksRbac,
	};
}
