import { isInside } from '../../base/host-paths.ts';
import { t } from '../../base/localize.ts';
import type { LogReason } from '../../logs/explain.ts';
import type { ErrorFiles } from '../../logs/rules/file-remedy.ts';
import { askForWholeLines } from '../../logs/records/cut-lines.ts';
import { isCutLine } from '../../logs/records/cut-mark.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import { warnOfEmptyStart } from '../../logs/empty-start.ts';
import type { Step } from '../../model/action.ts';
import type { HostComponent } from '../../model/host.ts';
import { needsOf } from '../analysis/condition.ts';
import { locateOn } from '../analysis/locate.ts';
import { placeIn, placeOfFlag, type Machine, type Place } from '../analysis/machine.ts';
import { identifyReason } from '../analysis/same-reason.ts';
import { byHand, readLog, startAgain } from '../analysis/steps.ts';
import { installationOfHost } from '../../procedures/find-installation.ts';
import { changeOwner } from './explain-access.ts';
import { componentFails, type Reason } from './explanation.ts';
import { proposeReason } from './propose-reason.ts';
import { findRecipe } from '../../procedures/proof.ts';

/** A reason in the log of a component, with the line of its files that it names. */
export function fromLog(reason: LogReason, one: HostComponent, machine: Machine): Reason {
	const proxy = reason.id === 'etcd-member-removed' ? explainProxy(reason, one, machine) : undefined;
	if (proxy) {
		return proxy;
	}
	const { name, ...proposed } = proposeReason(reason, {
		installation: installationOfHost(machine.state),
		files: findFiles(reason, one, machine),
		cure: advice => cureOnHost(advice, reason, one, machine),
	});
	return {
		...componentFails(),
		...name,
		...proposed,
		key: identifyReason(reason, one.component),
		layer: reason.layer,
		location: locateOn(machine, findPlace(reason, one, machine)),
		needsReplacement: reason.needsReplacement,
	};
}

/** A host alone does not show whether its member can be replaced. Its cause decides that with the checks in these steps. */
function cureOnHost(advice: readonly Step[], reason: LogReason, one: HostComponent, machine: Machine): Step[] {
	const own = advice.map((step): Step => ({ ...step, host: step.host ?? machine.name }));
	const cure =
		own.length > 0
			? [...own, ...changeOwner(reason, one, machine)]
			: [readLog(one, machine, t('Fix the error that it logs.'))];
	const steps = warnOnHost(reason.line, cure, machine);
	return reason.needsReplacement || reason.isSymptom || reason.includesStart ? steps : withStart(steps, one, machine);
}

function warnOnHost(error: string, steps: readonly Step[], { state }: Machine): Step[] {
	const data = state.etcdData;
	// A database in another folder than that of the error says nothing about what etcd will find.
	const hasDatabase =
		data?.databaseBytes !== undefined && error.split(/[\s:"]/).some(word => isInside(word, data.path));
	return warnOfEmptyStart(error, steps, hasDatabase);
}

/** A rule knows only its line. The host also shows its files. */
function findFiles(reason: LogReason, one: HostComponent, machine: Machine): ErrorFiles {
	const file = machine.state.files.find(({ path }) => reason.line.includes(path)) ?? findPlace(reason, one, machine);
	const certificate = reason.line.includes('peer endpoint') ? one.flags['peer-cert-file'] : undefined;
	return { configuration: file?.path ?? reason.path, certificate };
}

/** The start follows the fix, and never the loss of data that a remedy offers as its last resort. */
function withStart(steps: readonly Step[], one: HostComponent, machine: Machine): Step[] {
	const recipe = findRecipe(steps);
	return steps.toSpliced(recipe < 0 ? steps.length : recipe, 0, ...startAgain(one, machine));
}

/** etcd takes any response 403 to a peer request for its removal. Through a proxy, only plain HTTP gets such a response. */
function explainProxy(reason: LogReason, one: HostComponent, machine: Machine): Reason | undefined {
	const place = placeIn(one, machine.state, 'HTTP_PROXY', 'http_proxy');
	if (!place || one.flags['initial-advertise-peer-urls']?.startsWith('https:')) {
		return undefined;
	}
	const fix = t(
		'Keep the data where it is. Add the hosts of all peer URLs to NO_PROXY, or remove {0}. If etcd then ends with the same error, diagnose again with all members.',
		place.text,
	);
	return {
		...componentFails(),
		title: t('Proxy is blocking the connection'),
		key: [one.component, 'peer-proxy'],
		layer: 'setup',
		because: t("the proxy in {0} is probably refusing etcd's connections to its peers", place.text),
		evidence: [quoteLine(reason.line), t('etcd logs this for any response 403, also for that of a proxy.')],
		location: locateOn(machine, place),
		steps: [byHand(machine, fix), ...startAgain(one, machine)],
	};
}

/** What a file has to say for these errors, which name no setting. */
const settings: Readonly<Record<string, readonly string[]>> = {
	permission: ['runAsUser'],
	proxy: ['HTTPS_PROXY', 'https_proxy', 'HTTP_PROXY', 'http_proxy'],
};

function findPlace(reason: LogReason, one: HostComponent, { state }: Machine): Place | undefined {
	const { id, flag, path, value, address, line } = reason;
	// The flag is right, and the lines of a kubeconfig do not leave the host.
	if (id === 'kubelet-kubeconfig-invalid') {
		return undefined;
	}
	const named = [...(settings[id.replace(/^.*\//, '')] ?? []), path, value, address].filter(text => text !== undefined);
	// A pod also fails at a setting of the runtime or the kubelet.
	const services = needsOf(one, state).filter(({ supervisor }) => supervisor === 'service');
	const places = [one, ...services].flatMap(each => placeIn(each, state, ...named) ?? []);
	const ofFlag = (name: string | undefined) => (name === undefined ? undefined : placeOfFlag(one, state, name));
	return ofFlag(flag) ?? places[0] ?? ofFlag(findNamedFlag(line, one.flags));
}

/** A flag that an error names, also in words such as "cluster cidr", or whose value it quotes. */
export function findNamedFlag(line: string, flags: HostComponent['flags']): string | undefined {
	const words = ` ${line.toLowerCase().replace(/[^a-z\d]+/g, ' ')} `;
	const names = Object.keys(flags).toSorted((a, b) => b.length - a.length);
	const isQuoted = (value = ''): boolean =>
		!/^(?:[\d.]*|true|false)$/.test(value) && line.includes(value.length < 8 ? `"${value}"` : value);
	return (
		names.find(name => name.includes('-') && words.includes(` ${name.replaceAll('-', ' ')} `)) ??
		names.find(name => isQuoted(flags[name]))
	);
}

/** An error that no rule knows, with the flag that it names. */
export function quoteError(
	because: string,
	error: string,
	one: HostComponent,
	machine: Machine,
): Omit<Reason, 'id' | 'title'> {
	const flag = findNamedFlag(error, one.flags);
	return {
		because,
		key: [one.component, error.replace(/[\da-f]{8,}|\d+/g, '')],
		isQuote: true,
		location: locateOn(machine, flag === undefined ? undefined : placeOfFlag(one, machine.state, flag)),
		steps: isCutLine(error)
			? [byHand(machine, askForWholeLines())]
			: warnOnHost(
					error,
					[readLog(one, machine, t('Fix the error that it logs.')), ...startAgain(one, machine)],
					machine,
				),
	};
}
