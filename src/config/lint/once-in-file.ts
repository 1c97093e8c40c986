import type { CheckId } from '../../model/check-ids.ts';
import type { Finding } from '../../model/finding.ts';

/** Rules about what is outdated. Each document of a file usually has the same, and one decision settles all. */
const deprecations: ReadonlySet<CheckId> = new Set([
	'config/api-version-unsupported',
	'config/byoh-unmaintained',
	'config/cluster-api-version-old',
	'config/cri-socket-invalid',
	'config/etcd-flag-deprecated',
	'config/etcd-version-with-known-bug',
	'config/flag-deprecated',
	'config/registry-frozen',
	'config/release-not-known',
]);

/** Of the equal deprecations in a file, keeps the first, with one fix for all. `findings` are those of one check. */
export function onceInFile(findings: readonly Finding[], fileOf: (finding: Finding) => string | undefined): Finding[] {
	const keyOf = (finding: Finding): Finding | string => {
		const { check, message, severity, fix } = finding;
		const file = deprecations.has(check) ? fileOf(finding) : undefined;
		// The API groups of Cluster API are deprecated together.
		const what = check === 'config/cluster-api-version-old' ? '' : message;
		return file === undefined ? finding : JSON.stringify([file, what, severity, fix?.automatic]);
	};
	return [...Map.groupBy(findings, keyOf).values()].flatMap(([first, ...others]) =>
		first ? [first.fix && others.length > 0 ? withEditsOf(others, first, first.fix) : first] : [],
	);
}

function withEditsOf(others: readonly Finding[], first: Finding, fix: NonNullable<Finding['fix']>): Finding {
	const all = [first, ...others].flatMap(each => each.fix?.edits ?? []);
	// The migration of a file is in the fix of each of its documents.
	const edits = [...new Map(all.map(edit => [JSON.stringify(edit), edit])).values()];
	return { ...first, fix: { ...fix, edits } };
}
