import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { minorOf } from '../../base/version.ts';
import type { CheckSettings } from '../../engine/check.ts';
import { diagnose } from '../../engine/diagnose.ts';
import type { CheckVerdict, Report } from '../../engine/report-shape.ts';
import { findingsOf } from '../../engine/report.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { fieldAt, problemAt, rootOf, type Site } from '../analysis/config-tree.ts';
import { configChecks } from '../checks/index.ts';
import { applyPatches, listSitesBelow, type Patched } from '../patches/apply-patches.ts';
import { listPatchSets, type PatchSet } from '../patches/patch-sets.ts';
import { etcdTagFor } from '../schema/kubernetes-versions.ts';

/** They judge the text of a patch, and not what it makes. */
const ofText: ReadonlySet<string> = new Set([
	'config/yaml-invalid',
	'config/duplicate-key',
	'config/kubeadm-patch-invalid',
]);

/** A patch overrides a flag of kubeadm by repeating it. */
const ofResult = configChecks.filter(
	({ id, comparesFiles }) => !comparesFiles && !ofText.has(id) && id !== 'config/flag-twice',
);

/** Replaces what rules say about a patch as a document of its own with what they say about its result. */
export function withPatchFindings(
	report: Report,
	documents: readonly ConfigDocument[],
	targets: Targets,
	settings: CheckSettings,
): Report {
	const sets = listPatchSets(documents, targets);
	if (sets.length === 0) {
		return report;
	}
	const patches = new Set(sets.flatMap(({ configuration }) => configuration.patchFiles ?? []).map(({ id }) => id));
	const broken = new Set(
		findingsOf(report)
			.filter(({ check }) => check === 'config/kubeadm-patch-invalid')
			.map(readDocumentId),
	);
	const added = sets.flatMap(set =>
		applyPatches(set.configuration)
			.filter(({ steps }) => !steps.some(({ site }) => broken.has(site.document.id)))
			.flatMap(patched => judgePatched(patched, set, settings)),
	);
	const verdicts = report.verdicts.map(({ check, verdict }): CheckVerdict => {
		const own = verdict.kind === 'failed' ? verdict.findings : [];
		const findings = [
			...own.filter(finding => ofText.has(check) || !patches.has(readDocumentId(finding))),
			...added.filter(finding => finding.check === check),
		];
		if (findings.length > 0) {
			return { check, verdict: { kind: 'failed', findings } };
		}
		return { check, verdict: own.length > 0 ? { kind: 'passed' } : verdict };
	});
	return { ...report, verdicts };
}

function readDocumentId({ subject }: Finding): string {
	return subject.kind === 'file' ? subject.document : '';
}

function judgePatched(
	{ before, steps, result }: Patched,
	{ configuration, isComplete }: PatchSet,
	settings: CheckSettings,
): Finding[] {
	const { version, source } = configuration.release;
	const etcd = etcdTagFor(version);
	const targets: Targets =
		source === 'newest' ? {} : { kubernetes: minorOf(version), ...(etcd !== undefined && { etcd }) };
	const judge = memoize((document: ConfigDocument): Finding[] =>
		findingsOf(
			diagnose(ofResult, { facts: { documents: [document], targets, now: 0 }, gaps: {} }, settings, {
				name: '',
				takenAt: 0,
			}),
		),
	);
	const has = (document: ConfigDocument, { check, message }: Finding): boolean =>
		judge(document).some(each => each.check === check && each.message === message);
	return (result ? judge(result) : []).flatMap(finding => {
		const step = has(before, finding) ? undefined : steps.find(({ after }) => has(after, finding));
		if (!step || !result) {
			return [];
		}
		const moved = moveToPatch(finding, result, step.site);
		const doubt = t('This may not apply: the ClusterConfiguration for this patch was not found.');
		return isComplete ? moved : { ...moved, severity: 'info', message: `${moved.message} ${doubt}` };
	});
}

/** Marks the same text or key in the patch. If it has neither, the patch has removed something. */
function moveToPatch({ fix, key, ...finding }: Finding, result: ConfigDocument, step: Site): Finding {
	const { path = [], part = 'key' } = finding.anchor?.kind === 'field' ? finding.anchor : {};
	const marked = JSON.stringify(fieldAt(rootOf(result), ...path)?.node);
	const sites = listSitesBelow(step);
	const alike = sites.filter(({ node }) => JSON.stringify(node) === marked);
	const hasKey = (each: Site): boolean => typeof path.at(-1) === 'string' && each.path.at(-1) === path.at(-1);
	const same = alike.find(hasKey) ?? alike[0];
	const [edit, other] = fix?.edits ?? [];
	const isInPlace = edit?.kind === 'set' || (edit?.kind === 'rename' && same !== undefined && hasKey(same));
	const own =
		fix && same && isInPlace && !other && edit.path.join() === path.join()
			? { title: fix.title, edits: [{ ...edit, document: same.document.id, path: same.path }] }
			: undefined;
	return {
		...finding,
		...problemAt(same ?? sites.find(hasKey) ?? step, finding.message, { part, fix: own }),
		key: `${key} ${step.document.id}`,
	};
}
