import { withTriedFixes } from '../config/lint/fix-files.ts';
import { lintParsed } from '../config/lint/lint.ts';
import type { Workspace } from '../config/lint/place.ts';
import { readCertificateFiles } from '../config/node/certificate-files.ts';
import { certificatePathsOf, nodeOf } from '../config/parse/index.ts';
import { defaultSettings } from '../engine/check.ts';
import { crashNotesOf, findingsOf, type CheckVerdict, type Report } from '../engine/diagnose.ts';
import memberDown from '../etcd/causes/members/member-down.ts';
import { containerStatusesOf, controlPlanePods } from '../kubernetes/analysis/pods.ts';
import { componentSpecsOf } from '../kubernetes/analysis/component-specs.ts';
import type { FoundCause } from '../model/cause.ts';
import type { ComponentSpec, Facts } from '../model/facts.ts';
import { findingKey, type Finding } from '../model/finding.ts';
import { answersOf } from '../model/reply.ts';
import { t } from '../base/localize.ts';
import type { Run } from './diagnose.ts';

/** Checks with findings if a control-plane component does not run on one node. */
const symptoms = new Set([
	...memberDown.explains,
	'etcd/tls-refused',
	'kubernetes/api-endpoints-differ',
	'kubernetes/api-server-loses-etcd',
	'kubernetes/api-server-not-ready',
	'kubernetes/control-plane-pod-crashing',
	'kubernetes/control-plane-pod-missing',
	'kubernetes/control-plane-pod-not-ready',
	'kubernetes/pod-not-ready',
	'kubernetes/static-pod-file-differs',
]);

/** Adds lint errors in the cluster's files. They are the cause if the component does not run with its file's flags. */
export async function withLint(
	{ report, collected: { facts } }: Run,
	{ set, specs }: Workspace,
	paths: readonly string[],
	signal: AbortSignal,
): Promise<Report> {
	const certificateFiles = await readCertificateFiles(certificatePathsOf(set), paths, signal);
	const options = { settings: defaultSettings, targets: {}, now: report.takenAt, certificateFiles };
	const linted = withTriedFixes(lintParsed(set.files, options), options).report;
	const errors = linted.verdicts.flatMap(each => (linted.crashed?.includes(each.check) ? [each] : errorsOf(each)));
	const merged = { ...report, verdicts: [...errors, ...report.verdicts] };
	if (linted.crashed) {
		merged.crashed = [...linted.crashed, ...(report.crashed ?? [])];
		merged.notes = [...crashNotesOf(linted), ...report.notes];
	}
	const causes = specs
		.filter(spec => !isRunning(spec, facts))
		.flatMap(spec => causeOf(spec, nodeOf(spec.document, set), findingsOf(merged)));
	return { ...merged, causes: [...causes, ...(report.causes ?? [])] };
}

function errorsOf({ check, verdict }: CheckVerdict): CheckVerdict[] {
	const findings = verdict.kind === 'failed' ? verdict.findings.filter(({ severity }) => severity === 'error') : [];
	return findings.length > 0 ? [{ check, verdict: { kind: 'failed', findings } }] : [];
}

/** Whether the component runs with the flags of this file; true if unknown. */
function isRunning({ component, memberName, flags }: ComponentSpec, { statuses = [], pods }: Partial<Facts>): boolean {
	if (component === 'etcd' && statuses.length > 0) {
		return answersOf(statuses).some(reply => reply.memberName === memberName);
	}
	const own = controlPlanePods(pods?.objects ?? [], component);
	const ready = own.filter(pod => containerStatusesOf(pod).every(status => status.ready));
	const isSame = (live: ComponentSpec) => Object.entries(flags).every(([flag, value]) => live.flags[flag] === value);
	return own.length === 0 || componentSpecsOf(ready).some(isSame);
}

function causeOf(
	{ document, component }: ComponentSpec,
	node: string | undefined,
	all: readonly Finding[],
): FoundCause[] {
	const errors = all.filter(({ subject }) => subject.kind === 'file' && subject.document === document);
	const [first] = errors;
	if (!first || node === undefined) {
		return [];
	}
	const followers = all.filter(({ check, subject }) => symptoms.has(check) && isAbout(subject, node));
	return [
		{
			cause: 'config/manifest-refused',
			title: t('Component does not start because of an error in its manifest'),
			because: t('{0} on {1} does not start: {2}', component, node, first.message.replace(/[.?!](?: .*)?$/, '')),
			evidence: [...new Set(errors.map(({ message }) => message))],
			action: first.remedy,
			steps: [{ kind: 'manual', text: first.remedy }],
			impact: 'redundancy',
			isFallback: false,
			explains: [...errors, ...followers].map(findingKey),
			...(first.anchor && { anchor: first.anchor }),
			...(first.location && { location: first.location }),
		},
	];
}

/** Whether a finding is about the cluster, or about a member or pod on the node. */
function isAbout(subject: Finding['subject'], node: string): boolean {
	return subject.kind !== 'object' || subject.name.endsWith(node) || subject.kindName === 'EndpointSlice';
}
