import { Diagnostic, DiagnosticSeverity, type Range } from 'vscode';
import { withoutCodeMarks } from '../../config/editor/marker-text.ts';
import type { Severity } from '../../model/finding.ts';
import { checkLink } from '../findings/check-page.ts';

const source = 'Quorum';

const levels: Readonly<Record<Severity, DiagnosticSeverity>> = {
	error: DiagnosticSeverity.Error,
	warning: DiagnosticSeverity.Warning,
	info: DiagnosticSeverity.Information,
};

export function createMarker(range: Range, message: string, severity: Severity, check: string): Diagnostic {
	const diagnostic = new Diagnostic(range, withoutCodeMarks(message), levels[severity]);
	diagnostic.source = source;
	diagnostic.code = { value: check, target: checkLink(check) };
	return diagnostic;
}

export function isOwnMarker(diagnostic: Diagnostic): boolean {
	return diagnostic.source === source;
}
