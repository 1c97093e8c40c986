import type { Run } from '../../app/diagnosis.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { lint } from '../../config/lint/lint.ts';
import { findRefusal } from '../../config/lint/refusals.ts';
import type { SourceFile } from '../../config/parse/index.ts';
import { defaultSettings } from '../../engine/check.ts';
import { findingsOf } from '../../engine/report.ts';
import { filesOf, type Machine } from '../../host/analysis/machine.ts';
import { kubeletVersionOf } from '../../kubernetes/analysis/nodes.ts';
import type { Targets } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { answersOf } from '../../model/reply.ts';
import { isWorking, type FileEdit } from './edited-host.ts';

const syntaxChecks: readonly string[] = ['config/yaml-invalid', 'config/containerd-toml-invalid'];

/**
 * Throws for a new error with which a program that works now would not start, and returns the other new errors. The repair of
 * a broken file can bring its next error to light, so there only a new syntax error is refused.
 */
export function lintEdit({ path, before, after }: FileEdit, machine: Machine, run: Run): string[] {
	const added = listNewErrors([{ path, text: before }], [{ path, text: after }], findVersionsOn(machine, run));
	const readers = machine.state.components.filter(each =>
		filesOf(each, machine.state).some(file => file.path === path),
	);
	const works = readers.some(({ component }) => isWorking(machine, component));
	const fatal = added.filter(error => syntaxChecks.includes(error.check) || (works && findRefusal(error)));
	if (fatal.length > 0) {
		const lead = t('The program would not start with the new text. No changes were made.');
		throw new ExpectedError([lead, ...fatal.slice(0, 3).map(describeError)].join('\n'));
	}
	return added.map(error => t('Lint reports an error in the new text: {0}', describeError(error)));
}

/** The errors of lint that the files did not have before. */
export function listNewErrors(
	before: readonly SourceFile[],
	after: readonly SourceFile[],
	targets: Targets,
): Finding[] {
	const known = listErrors(before, targets).map(identify);
	return listErrors(after, targets).filter(error => !known.includes(identify(error)));
}

export function describeError({ location, message }: Finding): string {
	return location ? `${location.file}:${location.line}: ${message}` : message;
}

function identify({ check, message }: Finding): string {
	return `${check} ${message}`;
}

function listErrors(files: readonly SourceFile[], targets: Targets): Finding[] {
	const { report } = lint(files, { settings: defaultSettings, targets, now: 0 });
	return findingsOf(report).filter(({ severity }) => severity === 'error');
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
