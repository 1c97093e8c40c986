import { t } from '../../base/localize.ts';
import { lintParsed } from '../../config/lint/lint.ts';
import { placeFindings } from '../../config/lint/place.ts';
import { manifestSetOf, parseFile, type ParsedFile } from '../../config/parse/index.ts';
import type { CheckSettings } from '../../engine/check.ts';
import type { Collected } from '../../engine/collect.ts';
import { crashNotesOf, findingsOf, type CheckVerdict, type Report } from '../../engine/report.ts';
import { namesOf } from '../../base/name-list.ts';
import { conditionOf } from '../../host/analysis/condition.ts';
import { rootAdvice } from '../../host/analysis/fault.ts';
import { componentIn, machinesOf, type Machine } from '../../host/analysis/machine.ts';
import { explainHost, faultsOf } from '../../host/causes/explain-host.ts';
import { locateOn } from '../../host/causes/locate.ts';
import type { FoundCause } from '../../model/cause.ts';
import type { CheckId } from '../../model/check-ids.ts';
import { findingKey, type Finding } from '../../model/finding.ts';
import { hostFileName } from '../../model/host.ts';
import { commandWriter, type CommandAccess } from '../command-writer.ts';
import { withFormerMembers } from './former-member-cause.ts';
import { joinCauses } from './host-causes.ts';

interface Run {
	readonly collected: Collected;
	readonly report: Report;
}

interface Judging {
	readonly settings: CheckSettings;
	readonly only: readonly string[];
	readonly access?: CommandAccess;
}

/** Adds the errors in the files of the hosts, the lines of findings in these files, and the causes on the hosts. */
export function withHosts(run: Run, options: Judging): Run {
	const { facts, gaps } = run.collected;
	if (!facts.hosts) {
		return run;
	}
	const { settings, only } = options;
	const machines = machinesOf(facts.hosts);
	const files = machines.map(parseFilesOf);
	const placed = placeFindings(run.report, manifestSetOf(files.flat()));
	const linted = only.length > 0 ? [] : files.map(own => lintErrors(own, settings, placed.takenAt));
	const lint = linted.flatMap(findingsOf);
	const faults = machines.map(machine => faultsOf(machine, machines, findingsOf(placed), settings));
	const locations = new Map(
		machines.flatMap((machine, index) =>
			(faults[index] ?? []).map(({ finding, fault }) => [finding, locateOn(machine, fault.place)] as const),
		),
	);
	const located = (finding: Finding): Finding => {
		const location = locations.get(finding);
		return location ? { ...finding, location } : finding;
	};
	const verdicts = [
		...[...Map.groupBy(lint, ({ check }) => check)].map(([check, findings]) => failed(check, findings)),
		...placed.verdicts.map(({ check, verdict }) => ({
			check,
			verdict: verdict.kind === 'failed' ? { ...verdict, findings: verdict.findings.map(located) } : verdict,
		})),
	];
	const explanations = machines.flatMap((machine, index) => explainHost(machine, faults[index] ?? [], lint));
	const writer = commandWriter(facts, options.access);
	const joined = joinCauses(explanations, { ...placed, verdicts }, facts, writer);
	const isStarting = explanations.length === 0 && machines.some(hasStarting);
	const causes = joined.filter(
		cause => !(isStarting && followsFromStart(cause, placed, machines)) && !isOver(cause, placed, machines),
	);
	const notes = [
		...linted.flatMap(crashNotesOf),
		...facts.hosts.flatMap(host => ('failure' in host ? host.failure.message : (rootAdvice(host) ?? []))),
		...placed.notes,
	];
	const crashed = [...linted.flatMap(each => each.crashed ?? []), ...(placed.crashed ?? [])];
	const hostSummary = summaryOf(machines, placed, gaps.apiServerHealth);
	const report = withFormerMembers({ ...placed, verdicts, causes, notes }, facts, writer);
	return {
		...run,
		report: { ...report, ...(crashed.length > 0 && { crashed }), ...(hostSummary !== undefined && { hostSummary }) },
	};
}

function parseFilesOf(machine: Machine): ParsedFile[] {
	return machine.state.files.map(({ path, text }) => parseFile({ path: hostFileName(machine, path), text }));
}

function failed(check: CheckId, findings: readonly Finding[]): CheckVerdict {
	return { check, verdict: { kind: 'failed', findings } };
}

/** The texts lack their secrets, so no fix may be made from them, and a removed value cannot be judged. */
function lintErrors(files: readonly ParsedFile[], settings: CheckSettings, now: number): Report {
	const { report } = lintParsed(files, { settings, targets: {}, now });
	const isRedacted = ({ location }: Finding): boolean =>
		files.some(
			({ source }) =>
				source.path === location?.file && source.text.split('\n')[location.line - 1]?.includes('(removed') === true,
		);
	const errors = findingsOf(report).filter(finding => finding.severity === 'error' && !isRedacted(finding));
	return { ...report, verdicts: errors.map(({ fix: _fix, ...finding }) => failed(finding.check, [finding])) };
}

function hasStarting({ state }: Machine): boolean {
	return state.components.some(one => conditionOf(one, state) === 'starting');
}

/** While a node starts, the cluster sees only that it is missing. Members elsewhere that are down remain a cause. */
function followsFromStart(found: FoundCause, report: Report, all: readonly Machine[]): boolean {
	const starting = all.filter(hasStarting).map(({ name }) => name);
	const others = report.members.filter(({ name, reachable, asked }) => asked && !reachable && !starting.includes(name));
	const isOfNode = /^kubernetes\/(?:kubelet-stopped|control-plane-down)$/.test(found.cause);
	return isOfNode ? starting.some(name => isAbout(found, report, name)) : found.isFallback && others.length === 0;
}

/** Whether the cause explains a finding about this node or one of its static pods. */
function isAbout({ explains }: FoundCause, report: Report, node: string): boolean {
	return findingsOf(report).some(finding => {
		const name = finding.subject.kind === 'object' ? finding.subject.name : '';
		return (name === node || name.endsWith(`-${node}`)) && explains.includes(findingKey(finding));
	});
}

/** The status and the log of a pod are older than what its host shows. */
function isOver(found: FoundCause, report: Report, all: readonly Machine[]): boolean {
	const isWell = ({ name, state }: Machine): boolean =>
		isAbout(found, report, state.nodeName ?? name) &&
		state.components.every(one => conditionOf(one, state) === 'works');
	return /^kubernetes\/(?:component-exits|control-plane-down)$/.test(found.cause) && all.some(isWell);
}

/** Undefined if the cluster responded and all components work: then its state says more. */
function summaryOf(
	machines: readonly Machine[],
	{ state, kubernetes }: Report,
	apiGap: string | undefined,
): string | undefined {
	const listOf = (isMeant: (condition: string) => boolean): string[] =>
		machines.flatMap(({ name, state: own }) => {
			const meant = own.components.filter(one => isMeant(conditionOf(one, own)));
			return meant.length > 0 ? t('{0} on {1}', namesOf(meant.map(({ component }) => component)), name) : [];
		});
	if (machines.length === 0) {
		return t('No host could be read.');
	}
	const starting = listOf(condition => condition === 'starting');
	if (starting.length > 0) {
		return t('Not ready yet after a recent start: {0}. Diagnose again in two minutes.', starting.join('; '));
	}
	const failing = listOf(condition => condition === 'failing');
	if (failing.length > 0) {
		return t('A health check failed for an unknown reason: {0}. Diagnose again.', failing.join('; '));
	}
	const hasApiServer = machines.some(each => componentIn(each.state, 'kube-apiserver', 'k3s', 'rke2'));
	if (hasApiServer && state?.reads === 'work' && kubernetes === undefined && apiGap !== undefined) {
		return t('etcd responds, but the API server could not be queried: {0}', apiGap);
	}
	if ((state !== undefined && state.reads !== 'unknown') || kubernetes !== undefined) {
		return undefined;
	}
	const running = listOf(condition => condition === 'works');
	return running.length > 0
		? t('The state of the cluster is not known. Running: {0}.', running.join('; '))
		: t('No running component of Kubernetes or etcd was found on {0}.', namesOf(machines.map(({ name }) => name)));
}
