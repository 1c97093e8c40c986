import { type Report, findingsOf } from '../engine/diagnose.ts';
import { explain, type ExplainedCause } from '../engine/explain.ts';
import type { Finding, Location, Severity, Subject } from '../model/finding.ts';
import { literal } from './markdown-text.ts';
import { t } from '../base/localize.ts';
import type { ReportedRun } from './run.ts';
import { objectKey, subjectKey } from '../model/subject.ts';
import { describeRemedy } from '../engine/remedy.ts';

const levels: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', info: 'note' };

/** The report as SARIF 2.1.0, for code scanning. Unknown checks are notifications of the invocation. */
export function toSarif(run: ReportedRun, quorum: string): string {
	const log = {
		$schema: 'https://json.schemastore.org/sarif-2.1.0.json',
		version: '2.1.0',
		runs: [sarifRunOf(run, quorum)],
	};
	return `${JSON.stringify(log, undefined, 2)}\n`;
}

function sarifRunOf({ report, checks }: ReportedRun, quorum: string): Record<string, unknown> {
	const ids = report.verdicts.map(({ check }) => check);
	const { causes } = explain(report);
	return {
		tool: { driver: { name: 'Quorum', version: quorum, rules: ids.map(id => ruleOf(id, checks)) } },
		columnKind: 'utf16CodeUnits',
		invocations: [
			{
				executionSuccessful: !report.crashed,
				startTimeUtc: new Date(report.takenAt).toISOString(),
				toolExecutionNotifications: notificationsOf(report),
			},
		],
		results: findingsOf(report).map(finding => ({
			...resultOf(finding, ids.indexOf(finding.check), report),
			...causeOf(finding, causes),
		})),
	};
}

function ruleOf(id: string, checks: ReportedRun['checks']): Record<string, unknown> {
	const check = checks.find(each => each.id === id);
	if (!check) {
		return { id };
	}
	return {
		id,
		shortDescription: { text: t(check.title) },
		// No link: it must be absolute, but the page of the checks is installed with the program.
		help: { text: describeRemedy(check), markdown: literal(describeRemedy(check)) },
		defaultConfiguration: { level: levels[check.severity] },
	};
}

function notificationsOf(report: Report): Record<string, unknown>[] {
	const unseen = report.verdicts.flatMap(({ check, verdict }, index) =>
		(verdict.kind === 'unknown' || verdict.kind === 'failed') && verdict.reason !== undefined
			? [
					{
						descriptor: { id: check },
						associatedRule: { id: check, index },
						level: verdict.kind === 'unknown' ? 'warning' : 'note',
						message: { text: verdict.reason },
					},
				]
			: [],
	);
	return [...unseen, ...report.notes.map(text => ({ level: 'note', message: { text } }))];
}

function resultOf(finding: Finding, ruleIndex: number, report: Report): Record<string, unknown> {
	return {
		ruleId: finding.check,
		ruleIndex,
		level: levels[finding.severity],
		message: { text: `${finding.message} ${finding.remedy}` },
		locations: [
			{
				physicalLocation: finding.location ? physicalOf(finding.location) : fallbackOf(finding.subject, report),
				logicalLocations: [logicalOf(finding.subject, report)],
			},
		],
		partialFingerprints: {
			'checkAndSubject/v1': `${finding.check} ${subjectKey(finding.subject)}${fieldKey(finding)}`,
		},
	};
}

/** Adds the cause of a result, to group results by it. */
function causeOf(finding: Finding, causes: readonly ExplainedCause[]): Record<string, unknown> {
	const found = causes.find(({ findings }) => findings.includes(finding));
	return found ? { properties: { cause: found.cause, because: found.because, action: found.action } } : {};
}

/** One rule can report several fields of a file. */
function fieldKey({ anchor }: Finding): string {
	return anchor?.kind === 'field' ? ` ${[...anchor.path, anchor.part, anchor.occurrence ?? ''].join('/')}` : '';
}

function physicalOf({ file, line, column, endLine, endColumn }: Location): Record<string, unknown> {
	return {
		artifactLocation: { uri: uriOf(file) },
		region: { startLine: line, startColumn: column, endLine, endColumn },
	};
}

/** GitHub rejects a log in which a result has no file. The path names the subject, and is the same in each run. */
function fallbackOf(subject: Subject, report: Report): Record<string, unknown> {
	const region = { startLine: 1, startColumn: 1, endLine: 1, endColumn: 1 };
	if (subject.kind === 'file') {
		return { artifactLocation: { uri: uriOf(subject.document) }, region };
	}
	const { name = '' } = logicalOf(subject, report);
	const own = subject.kind === 'object' ? objectKey(subject).split(/[ /]/) : subject.kind === 'member' ? [name] : [];
	const parts = ['cluster', report.cluster.name || report.cluster.id, ...own].filter(part => part !== '');
	const uri = parts
		.map(part => part.replace(/[^\p{L}\p{N}_.-]+|^\.+/gu, '_'))
		.map(encodeURIComponent)
		.join('/');
	return { artifactLocation: { uri, description: { text: t('Part of the cluster, not a file') } }, region };
}

/** Converts a path to a URI reference; relative paths stay relative. */
export function uriOf(path: string): string {
	if (/^[a-z][a-z0-9+.-]+:/i.test(path)) {
		return path;
	}
	const encoded = path.replace(/\\/g, '/').split('/').map(encodeURIComponent).join('/');
	if (/^[a-z]%3A\//i.test(encoded)) {
		return `file:///${encoded.replace('%3A', ':')}`;
	}
	return encoded.startsWith('/') ? `file://${encoded}` : encoded;
}

function logicalOf(subject: Subject, report: Report): Record<string, string> {
	switch (subject.kind) {
		case 'cluster': {
			const name = report.cluster.name || report.cluster.id || t('cluster');
			return { kind: 'cluster', name, fullyQualifiedName: report.cluster.id || name };
		}
		case 'member': {
			const name = subject.name || subject.endpoint;
			return { kind: 'member', name, fullyQualifiedName: subject.id ?? subject.endpoint };
		}
		case 'file':
			return { kind: 'document', name: subject.document, fullyQualifiedName: subject.document };
		case 'object':
			return { kind: 'object', name: subject.name, fullyQualifiedName: objectKey(subject) };
	}
}
