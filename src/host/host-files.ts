import { findingsOf, type Report } from '../engine/report.ts';
import type { Facts } from '../model/facts.ts';
import { findingKey, type Location } from '../model/finding.ts';
import { hostFileName, type HostFile } from '../model/host.ts';

/** The files that were read on the hosts, by their names in locations. */
export function hostFilesOf({ hosts = [] }: Partial<Facts>): Map<string, HostFile & { readonly host: string }> {
	return new Map(
		hosts.flatMap(reply =>
			('state' in reply ? reply.state.files : []).map(
				file => [hostFileName(reply, file.path), { ...file, host: reply.name }] as const,
			),
		),
	);
}

/** Puts findings and causes that `judged` has in a file of a host back there. A file of the workspace is only a copy of it. */
export function withHostLocations(placed: Report, judged: Report, facts: Partial<Facts>): Report {
	const files = hostFilesOf(facts);
	if (files.size === 0) {
		return placed;
	}
	const onHost = (location: Location | undefined) => (location && files.has(location.file) ? location : undefined);
	const findings = new Map(
		findingsOf(judged).flatMap(finding => (onHost(finding.location) ? [[findingKey(finding), finding] as const] : [])),
	);
	const verdicts = placed.verdicts.map(({ check, verdict }) => ({
		check,
		verdict:
			verdict.kind === 'failed'
				? { ...verdict, findings: verdict.findings.map(each => findings.get(findingKey(each)) ?? each) }
				: verdict,
	}));
	const causes = (placed.causes ?? []).map((cause, index) => {
		const location = onHost(judged.causes?.[index]?.location);
		return location ? { ...cause, location } : cause;
	});
	return { ...placed, verdicts, causes };
}
