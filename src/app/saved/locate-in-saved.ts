import type { Report } from '../../engine/report.ts';
import { findingKey, locateLine, type Finding, type Location } from '../../model/finding.ts';
import { compareDetail, type Saved } from '../../saved/saved.ts';

/** Gives findings about objects the line where the object begins, or else its first pod, and a cause that of its first finding. */
export function withObjectLocations(report: Report, { objects }: Saved): Report {
	const keyOf = (...parts: readonly (string | undefined)[]): string => parts.join('/');
	// Of several forms of an object, the last one remains.
	const origins = new Map(
		objects.toSorted(compareDetail).map(each => {
			const { kind, metadata } = each.brief ?? each.object;
			return [keyOf(kind, metadata.namespace, metadata.name), each.origin] as const;
		}),
	);
	const locations = new Map<string, Location>();
	const placed = (finding: Finding): Finding => {
		const { subject, pods = [] } = finding;
		const origin =
			subject.kind === 'object' &&
			(origins.get(keyOf(subject.kindName, subject.namespace, subject.name)) ??
				pods.map(name => origins.get(keyOf('Pod', subject.namespace, name))).find(each => each));
		if (!origin || finding.location) {
			return finding;
		}
		const location = locateLine(origin);
		locations.set(findingKey(finding), location);
		return { ...finding, location };
	};
	const verdicts = report.verdicts.map(({ check, verdict }) => ({
		check,
		verdict: verdict.kind === 'failed' ? { ...verdict, findings: verdict.findings.map(placed) } : verdict,
	}));
	const causes = report.causes?.map(cause => {
		const location = cause.location ?? cause.explains.map(key => locations.get(key)).find(each => each);
		return { ...cause, ...(location && { location }) };
	});
	return { ...report, verdicts, ...(causes && { causes }) };
}
