import type { Run } from '../../app/diagnosis.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { unmatched } from '../../config/lint/added-errors.ts';
import { lint } from '../../config/lint/lint.ts';
import { findRefusal } from '../../config/lint/refusals.ts';
import type { SourceFile } from '../../config/parse/index.ts';
import { defaultSettings } from '../../engine/check.ts';
import { findingsOf } from '../../engine/report.ts';
import { filesOf, type Machine } from '../../host/analysis/machine.ts';
import { kubeletVersionOf } from '../../kubernetes/analysis/nodes.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Targets } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { answersOf } from '../../model/reply.ts';
import { isWorking, listOtherMachines, type FileEdit } from './edited-host.ts';
import { isOldLine } from './effects/edited-settings.ts';

const syntaxChecks: readonly string[] = ['config/yaml-invalid', 'config/containerd-toml-invalid'];

/** With a new finding of these checks, others can read or change more, or data is less safe. */
const securityChecks: readonly CheckId[] = [
	'config/apiserver-authorization-off',
	'config/certificate-validity-long',
	'config/encryption-identity-first',
	'config/encryption-provider-weak',
	'config/etcd-client-auth-off',
	'config/etcd-endpoint-doubtful',
	'config/etcd-metrics-exposed',
	'config/etcd-plain-http',
	'config/etcd-tls-versions',
	'config/etcd-unsafe-setting',
	'config/kubelet-anonymous-access',
	'config/kubelet-authorization-off',
	'config/sample-value-kept',
	'config/secret-in-clear',
];

export interface LintedEdit {
	/** The warnings and errors that the edit adds. */
	readonly added: readonly Finding[];
	/** About the errors that a repair only brings to light. */
	readonly notes: readonly string[];
}

/**
 * Throws for a new error with which a program that works now would not start. The repair of a broken file can bring its next
 * error to light, so there only a new syntax error is refused.
 */
export function lintEdit(edit: FileEdit, machine: Machine, run: Run): LintedEdit {
	const { path } = edit;
	const targets = findVersionsOn(machine, run);
	const before = listFindings([{ path, text: edit.before }], targets);
	const after = listFindings([{ path, text: edit.after }], targets);
	const errors = unmatched(after, before, identify).filter(isError);
	const readers = machine.state.components.filter(each =>
		filesOf(each, machine.state).some(file => file.path === path),
	);
	const works = readers.some(({ component }) => isWorking(machine, component));
	const fatal = errors.filter(error => syntaxChecks.includes(error.check) || (works && findRefusal(error)));
	if (fatal.length > 0) {
		const lead = t('The program would not start with the new text. No changes were made.');
		throw new ExpectedError([lead, ...fatal.slice(0, 3).map(describeError)].join('\n'));
	}
	const isRepair = (readers.length > 0 && !works) || before.some(each => isError(each) && findRefusal(each));
	// A repair can take a lost line from the other nodes, with the warning that it has there.
	const copies = listOtherMachines(machine, run).flatMap(({ state }) => state.files.filter(file => file.path === path));
	const known = [...before, ...(isRepair ? copies.flatMap(({ text }) => listFindings([{ path, text }], targets)) : [])];
	const wasHidden = ({ location }: Finding): boolean => isRepair && (!location || isOldLine(edit, location.line));
	const added = selectNew(after, known).filter(finding => !wasHidden(finding));
	refuseFindings(added.filter(breaksKubeadm));
	const uncovered = errors.filter(error => !added.includes(error));
	return {
		added,
		notes: uncovered.map(error => t('Lint reports an error in the new text: {0}', describeError(error))),
	};
}

/** The errors of lint that the files did not have before. */
export function listNewErrors(
	before: readonly SourceFile[],
	after: readonly SourceFile[],
	targets: Targets,
): Finding[] {
	return unmatched(listFindings(after, targets), listFindings(before, targets), identify).filter(isError);
}

/** The warnings and errors of lint that the files did not have before. */
export function listNewFindings(
	before: readonly SourceFile[],
	after: readonly SourceFile[],
	targets: Targets,
): Finding[] {
	return selectNew(listFindings(after, targets), listFindings(before, targets));
}

/** Throws `ExpectedError` if there are any. */
export function refuseFindings(findings: readonly Finding[]): void {
	if (findings.length > 0) {
		const lines = findings
			.slice(0, 5)
			.map(each => (breaksKubeadm(each) ? `${describeError(each)} ${each.remedy}` : describeError(each)));
		throw new ExpectedError([t('Fix these errors first. No changes were made.'), ...lines].join('\n'));
	}
}

export function breaksKubeadm({ check }: Finding): boolean {
	return check === 'config/setting-breaks-kubeadm';
}

export function isOfSecurity({ check }: Finding): boolean {
	return securityChecks.includes(check);
}

export function describeError({ location, message }: Finding): string {
	return location ? `${location.file}:${location.line}: ${message}` : message;
}

/** Without its place, so that a plan has it once for all nodes. */
export function describeFinding({ title, message }: Finding): string {
	return t('{0}: {1}', title, message);
}

/** A finding about a corrected address or path is still the same one. */
function selectNew(after: readonly Finding[], known: readonly Finding[]): Finding[] {
	const withoutValues = (finding: Finding): string => identify(finding).replace(/ \S*[\d/]\S*/g, '');
	return unmatched(unmatched(after, known, identify), unmatched(known, after, identify), withoutValues);
}

function identify({ check, severity, message }: Finding): string {
	return `${check} ${severity} ${message}`;
}

function isError({ severity }: Finding): boolean {
	return severity === 'error';
}

function listFindings(files: readonly SourceFile[], targets: Targets): Finding[] {
	const { report } = lint(files, { settings: defaultSettings, targets, now: 0 });
	return findingsOf(report).filter(({ severity }) => severity !== 'info');
}

/** For files that do not name their version, as an image does. */
export function findVersionsOn({ state }: Machine, { collected: { facts } }: Run): Targets {
	const node = facts.nodes?.objects.find(({ metadata }) => metadata.name === state.nodeName);
	const kubernetes = node && kubeletVersionOf(node).replace(/^v/, '');
	const own = state.components.find(({ component }) => component === 'etcd')?.flags['name'];
	const statuses = answersOf(facts.statuses ?? []);
	const etcd = (statuses.find(({ memberName }) => memberName === own) ?? statuses[0])?.answer.version;
	return { ...(kubernetes && { kubernetes }), ...(etcd && { etcd }) };
}
