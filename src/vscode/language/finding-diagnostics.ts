import { Diagnostic, DiagnosticSeverity, DiagnosticTag, Range } from 'vscode';
import type { Finding, Severity } from '../../model/finding.ts';
import { checkLink } from '../check-page.ts';
import { readRunSettings, readTargets } from '../settings.ts';

export const levels: Readonly<Record<Severity, DiagnosticSeverity>> = {
	error: DiagnosticSeverity.Error,
	warning: DiagnosticSeverity.Warning,
	info: DiagnosticSeverity.Information,
};

/** The editor strikes through what is deprecated, and fades what has no effect. */
const tags: Readonly<Record<string, DiagnosticTag[]>> = {
	'config/cluster-api-version-old': [DiagnosticTag.Deprecated],
	'config/etcd-flag-deprecated': [DiagnosticTag.Deprecated],
	'config/flag-deprecated': [DiagnosticTag.Deprecated],
	'config/documents-ignored': [DiagnosticTag.Unnecessary],
	'config/kind-patch-ignored': [DiagnosticTag.Unnecessary],
};

export function lintOptions() {
	return { settings: readRunSettings().checks, targets: readTargets(), now: Date.now() };
}

export function diagnosticOf(finding: Finding): Diagnostic | undefined {
	const { location, message, remedy, severity, check } = finding;
	if (!location) {
		return undefined;
	}
	const { line, column, endLine, endColumn } = location;
	const range = new Range(line - 1, column - 1, endLine - 1, endColumn - 1);
	const diagnostic = new Diagnostic(range, `${message}\n${remedy}`, levels[severity]);
	diagnostic.source = 'etcd';
	diagnostic.code = { value: check, target: checkLink(check) };
	diagnostic.tags = tags[check] ?? [];
	return diagnostic;
}
