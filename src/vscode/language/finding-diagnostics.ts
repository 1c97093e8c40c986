import { DiagnosticTag, Range, type Diagnostic, type Uri } from 'vscode';
import type { CheckId } from '../../model/check-ids.ts';
import type { Finding } from '../../model/finding.ts';
import { readRunSettings, readTargets } from '../settings.ts';
import { targetsOf } from './file-targets.ts';
import { createMarker } from './marker.ts';

/** The editor strikes through what is deprecated, and fades what has no effect. */
const tags: Readonly<Partial<Record<CheckId, DiagnosticTag[]>>> = {
	'config/cluster-api-version-old': [DiagnosticTag.Deprecated],
	'config/etcd-flag-deprecated': [DiagnosticTag.Deprecated],
	'config/flag-deprecated': [DiagnosticTag.Deprecated],
	'config/documents-ignored': [DiagnosticTag.Unnecessary],
	'config/kind-patch-ignored': [DiagnosticTag.Unnecessary],
};

export function lintOptions(uri?: Uri) {
	return { settings: readRunSettings().checks, targets: uri ? targetsOf(uri) : readTargets(), now: Date.now() };
}

export function diagnosticOf(finding: Finding): Diagnostic | undefined {
	const { location, message, remedy, severity, check } = finding;
	if (!location) {
		return undefined;
	}
	const { line, column, endLine, endColumn } = location;
	const range = new Range(line - 1, column - 1, endLine - 1, endColumn - 1);
	const diagnostic = createMarker(range, `${message}\n${remedy}`, severity, check);
	diagnostic.tags = tags[check] ?? [];
	return diagnostic;
}
